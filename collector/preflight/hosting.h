/* hosting: would the container or pod of a node come back as it was? Most of that only the driver
 * can tell: see collector/driver/risk.h. */
#ifndef REJOIN_COLLECTOR_PREFLIGHT_HOSTING_H
#define REJOIN_COLLECTOR_PREFLIGHT_HOSTING_H

#include "collector/preflight/inquiry.h"

/* Fills in the risks of each node. Call it once, before the checks. */
void hosting_ask_driver(struct inquiry *inquiry);

/* Checks of comeback.c. */
void hosting_check_data(struct inquiry *inquiry);
void hosting_check_template(struct inquiry *inquiry);
void hosting_check_machine(struct inquiry *inquiry);
void hosting_check_terminating(struct inquiry *inquiry);

#endif
