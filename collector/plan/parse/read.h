/* read: what the YAML parser and the reader of the keys share for their error messages. The
 * functions of both are declared in impl.h. */
#ifndef REJOIN_COLLECTOR_PLAN_PARSE_READ_H
#define REJOIN_COLLECTOR_PLAN_PARSE_READ_H

#define PLAN_IS_CONFIGURATION                                                                      \
	"this is a server configuration file, not a plan; create a plan with 'rejoin init "        \
	"--hosts URL', or pass this file to 'rejoin forecast'"

#endif
