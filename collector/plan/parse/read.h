/* read: what the readers of a plan's text and of its keys both say. impl.h declares their
 * functions. */
#ifndef REJOIN_COLLECTOR_PLAN_PARSE_READ_H
#define REJOIN_COLLECTOR_PLAN_PARSE_READ_H

#define PLAN_IS_CONFIGURATION                                                                      \
	"this is the configuration of a server, not a plan; 'rejoin init --hosts URL' writes a "   \
	"plan, and 'rejoin forecast' reads this file"

#endif
