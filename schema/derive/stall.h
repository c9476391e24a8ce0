/* stall: allows for a collector that was busy or stood still, and so saw something late. */
#ifndef REJOIN_SCHEMA_DERIVE_STALL_H
#define REJOIN_SCHEMA_DERIVE_STALL_H

#include "schema/types/rows.h"

/* Returns when a request or a command can have ended at the earliest, whose end the collector saw
 * at seen_us. If it kept polling, that is about one period of the polls before. */
int64_t stall_earliest_end_us(const struct trial_rows *rows, int64_t begun_us, int64_t seen_us);

#endif
