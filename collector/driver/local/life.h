/* life: one life of a node: starting it, finding its server, signals, and its end. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_LIFE_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_LIFE_H

#include "collector/driver/local/state.h"

/* life_start and life_signal set issued_us and done_us. */
int life_start(struct local_node *node, struct err *err);
/* Signals the server, or the launcher's group while the server is not known. */
int life_signal(struct local_node *node, int signal_number, struct err *err);
bool life_running(const struct local_node *node);
/* Does nothing if there is no pid file yet. */
void life_find_server(struct local_node *node);
/* Kills all its processes, even if they are paused. Their ends come from the loop. */
void life_kill(struct local_node *node);
void life_abandon(struct local_node *node); /* forgets a life that does not end */
/* Pauses the server for good. To everybody outside, it has ended. */
int life_vanish(struct local_node *node, struct err *err);

#endif
