#include "lib/pidfd.h"
#include <sys/syscall.h>
#include <unistd.h>

/* The symbol is weak, so that a test can simulate a kernel without this call. */
__attribute__((weak)) int pidfd_open(pid_t pid, unsigned int flags)
{
	return (int)syscall(SYS_pidfd_open, pid, flags);
}

int pidfd_send_signal(int pidfd, int signal_number, siginfo_t *info, unsigned int flags)
{
	return (int)syscall(SYS_pidfd_send_signal, pidfd, signal_number, info, flags);
}
