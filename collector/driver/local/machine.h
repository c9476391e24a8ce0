/* machine: does this machine have what the nodes need? Ports, users, memory and disk. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_MACHINE_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_MACHINE_H

#include "lib/err.h"
#include <stdint.h>
#include <sys/types.h>

struct port_pair {
	int http, transport;
};

bool machine_port_free(int port);
/* Finds n pairs of ports: those that the plan gives, or free ones. Free ones are outside the range
 * for outgoing connections, so that a stopped node finds its port free again. */
int machine_ports(int n, int http_first, int transport_first, struct port_pair *ret_ports,
		  struct err *err);
/* Finds n consecutive user ids that no account and no process has. Returns the first. */
int machine_free_uids(int n, uid_t *ret_first, struct err *err);
int machine_check_kernel(struct err *err);
int machine_check_memory(int n_nodes, int64_t heap_bytes, struct err *err);
int machine_check_disk(const char *dir, int n_nodes, struct err *err);

#endif
