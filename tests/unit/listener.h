/* listener: a TCP port on loopback, at which connections wait until the test accepts them. */
#ifndef REJOIN_TESTS_UNIT_LISTENER_H
#define REJOIN_TESTS_UNIT_LISTENER_H

/* Returns a socket that does not block. The caller closes it. */
int listener_open(int *ret_port);

#endif
