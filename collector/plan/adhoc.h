/* adhoc: reads the hosts of a command line. plan.h declares adhoc_plan. */
#ifndef REJOIN_COLLECTOR_PLAN_ADHOC_H
#define REJOIN_COLLECTOR_PLAN_ADHOC_H

/* Returns the URL of a node from what users call it: "9200", "es1", "es1:9200", "HTTPS://es1". A
 * host without a scheme has the servers' usual port, not that of the scheme. The caller frees it.
 */
char *adhoc_url_of(const char *text);

#endif
