/* read: what the YAML parser and the reader of the keys share for their error messages. The
 * functions of both are declared in impl.h. */
#ifndef REJOIN_COLLECTOR_PLAN_PARSE_READ_H
#define REJOIN_COLLECTOR_PLAN_PARSE_READ_H

#define PLAN_IS_CONFIGURATION                                                                      \
	"this is the configuration of a server, not a plan; 'rejoin init --hosts URL' writes a "   \
	"plan, and 'rejoin forecast' reads this file"

#endif
