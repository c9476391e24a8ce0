/* client_times: the times that clients feel. The write probe indexes documents at a fixed rate, and
 * the change probe asks for a change of the cluster state once there is a new master. */
#ifndef REJOIN_SCHEMA_DERIVE_CLIENT_TIMES_H
#define REJOIN_SCHEMA_DERIVE_CLIENT_TIMES_H

#include "schema/derive/derive.h"

/* Adds "write gap" and "works again", for the probes that ran. Call it after replay_trial. */
void client_times_add_metrics(const struct trial_rows *rows, struct derived *to);

/* Finds the longest time without an acknowledged write that ends after fault_us. Right-censored if
 * it lasted until writing ended; left-censored if it is no longer than the time between any two
 * writes. Returns false if no write was acknowledged before fault_us. */
bool client_times_write_gap(const struct trial_rows *rows, int64_t fault_us,
			    struct metric_value *ret_value);

#endif
