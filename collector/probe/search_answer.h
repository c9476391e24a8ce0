/* search_answer: what a node's answer to a search means for the user who sent it; pure.
 *
 * It reads only counts and the types of errors, so nothing of a document gets into a recording. */
#ifndef REJOIN_COLLECTOR_PROBE_SEARCH_ANSWER_H
#define REJOIN_COLLECTOR_PROBE_SEARCH_ANSWER_H

#include "lib/net/http.h"
#include "schema/types/words.h"

/* The parts of an answer that are read, for filter_path. */
#define SEARCH_ANSWER_PARTS                                                                        \
	"timed_out,hits.total,_shards.total,_shards.successful,_shards.failed,"                    \
	"_shards.failures.reason.type,_clusters.total,_clusters.successful,error"

struct search_verdict {
	enum probe_state state; /* never PROBE_SLOW, which the answer alone does not tell */
	char detail[200];	/* why it is not PROBE_OK */
	bool is_worth_retry;	/* a client would now ask another node */
	bool found_no_index;
};

/* n_documents is how many a complete answer finds; 0: not known. */
struct search_verdict search_answer_judge(const struct http_answer *answer, int64_t n_documents);

#endif
