/* limits: the largest values in a recording. The collector accepts no larger ones from a node, and
 * the reports refuse a file that has them (schema/README.md). */
#ifndef REJOIN_SCHEMA_TYPES_LIMITS_H
#define REJOIN_SCHEMA_TYPES_LIMITS_H

#include <stdint.h>

#define LIMIT_INT (INT64_C(1) << 60) /* exclusive, for both signs; 36,000 years in us */
enum {
	LIMIT_NAME_BYTES = 1000,
	LIMIT_TEXT_BYTES = 64 << 10, /* plans and cluster states may be longer */
	LIMIT_NODES = 5000,	     /* of a cluster; TRACK_MAX_NODES of them can be watched */
};

#endif
