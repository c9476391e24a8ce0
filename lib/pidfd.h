/* pidfd: the system calls pidfd_open(2) and pidfd_send_signal(2), for which glibc has no functions
 * before 2.36. On failure, both return -1 and set errno. */
#ifndef REJOIN_LIB_PIDFD_H
#define REJOIN_LIB_PIDFD_H

#include <signal.h>
#include <sys/types.h>

int pidfd_open(pid_t pid, unsigned int flags);
int pidfd_send_signal(int pidfd, int signal_number, siginfo_t *info, unsigned int flags);

#endif
