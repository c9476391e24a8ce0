/* master_load: how hard the new masters had to work, if the plan had probe.master_load. */
#ifndef REJOIN_REPORT_SECTIONS_MASTER_LOAD_H
#define REJOIN_REPORT_SECTIONS_MASTER_LOAD_H

#include "report/sections/sections.h"

/* Adds a table with a row for each set-up that has readings, or nothing. */
section_fn section_master_load;

#endif
