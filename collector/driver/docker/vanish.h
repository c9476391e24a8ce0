/* docker_vanish: the fault vanish. The container is disconnected from its networks, so that the
 * others hear no goodbye when it is killed.
 *
 * Once it is dead, it is connected again at once: then anybody can start it, and it is whole. Until
 * that is done, a volume of the engine lists its networks. That is made before the first network is
 * cut, and removed after the last one is back. So heal can connect the container even if rejoin or
 * the engine ended in between. */
#ifndef REJOIN_COLLECTOR_DRIVER_DOCKER_VANISH_H
#define REJOIN_COLLECTOR_DRIVER_DOCKER_VANISH_H

#include "collector/driver/docker/docker.h"

/* ACTION_VANISH: disconnects the container from its networks, kills it, and connects it again. */
void docker_vanish_begin(struct docker_node *node);
/* ACTION_START of a container that may lack networks: connects it to them, then starts it. */
void docker_vanish_undo(struct docker_node *node);
void docker_vanish_done(struct docker_vanish *vanish);

#endif
