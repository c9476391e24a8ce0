/* search_request: checks the index and the query of probe.search, and makes a request of them;
 * pure.
 *
 * Whatever a plan says, the request goes to _search, changes nothing and leaves nothing open.
 * Errors are ERR_USAGE, with one line that does not name the key. */
#ifndef REJOIN_COLLECTOR_PLAN_PROBES_SEARCH_REQUEST_H
#define REJOIN_COLLECTOR_PLAN_PROBES_SEARCH_REQUEST_H

#include "lib/err.h"

/* index has names, aliases, patterns or date math, separated by commas. */
int search_request_check_index(const char *index, struct err *err);
/* Returns "/INDEX/_search" for an index that passed that check. The caller frees it. */
char *search_request_path(const char *index);

/* Makes the body of the request. The caller frees it; it is NULL after an error. query is one of:
 *
 *     a body        {"query": {"match": {"title": "shoe"}}, "size": 20}
 *     a query       {"match": {"title": "shoe"}}
 *     Lucene's      title:shoe
 *     NULL          for all documents */
int search_request_body(const char *query, char **ret_body, struct err *err);

#endif
