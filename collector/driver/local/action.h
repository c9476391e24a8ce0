/* action: carries out what a trial does to a node: a start, a signal, a cut, a frozen disk. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_ACTION_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_ACTION_H

#include "collector/driver/local/state.h"

/* The operation begin. */
int local_begin(struct driver *driver, int index, enum action action, struct err *err);

#endif
