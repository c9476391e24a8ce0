/* run: checks plan and machine before a run, makes its folder, and removes that of a dead one. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_RUN_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_RUN_H

#include "collector/driver/driver.h"

/* The operations init and sweep. run_sweep refuses folders that the driver did not make. */
int run_init(struct driver *driver, const char *work_dir, struct err *err);
int run_sweep(struct loop *loop, const char *work_dir, int *ret_n, struct err *err);

#endif
