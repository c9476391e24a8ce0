/* members: reads the lists of nodes in a message: who left, joined, was added or removed, and which
 * of them are master-eligible.
 *
 * at is an event with the time, node and place of the line, of which each function adds copies. */
#ifndef REJOIN_COLLECTOR_INSPECT_LOGS_READ_MEMBERS_H
#define REJOIN_COLLECTOR_INSPECT_LOGS_READ_MEMBERS_H

#include "collector/inspect/logs/read/scan_state.h"

/* A node in a list, and what the list says of it: "{name}{id}{process}{...} remark". */
struct member {
	struct log_slice name, id, process, remark;
	enum past_role role;
};

/* Takes the next node from a list. Returns false if there is none. */
bool members_take(struct log_slice *list, struct member *ret_member);

/* Adds an event for each node in "node-left[{a}{id}... reason: disconnected, {b}...", or in the
 * same list of "node-join". at->kind says which it is. */
void members_add_tasks(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds an event for each node that an applied state removes or adds. */
void members_add_changes(struct scan *scan, struct log_slice message, const struct past_event *at);
/* Adds an event for each node whose roles the message has, unless the file has told them before. */
void members_add_roles(struct scan *scan, struct log_slice message, const struct past_event *at);

#endif
