/* filter: leaves out of an answer what the request has not asked for, as the servers do. */
#ifndef REJOIN_TESTS_FAKE_FILTER_H
#define REJOIN_TESTS_FAKE_FILTER_H

#define FILTER_WHO_IS_MASTER "/_cluster/state/master_node"

/* patterns is the request's filter_path, or NULL. The caller frees the result. */
char *filter_answer(const char *whole, const char *url, const char *patterns);

#endif
