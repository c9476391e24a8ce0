/* docker_assess: what would go wrong if a container were stopped now. See driver_assess. */
#ifndef REJOIN_COLLECTOR_DRIVER_DOCKER_ASSESS_H
#define REJOIN_COLLECTOR_DRIVER_DOCKER_ASSESS_H

#include "collector/driver/docker/docker.h"

void docker_assess(struct driver *driver, int index, const plan_texts *data_folders,
		   struct risks *ret_risks);

#endif
