#include "schema/types/setting_names.h"
#include "lib/str.h"

bool setting_is_of_elections(const char *name)
{
	static const char *const prefixes[] = {"cluster.election.",
					       "cluster.fault_detection.",
					       "discovery.",
					       "cluster.publish.",
					       "cluster.auto_shrink_voting_configuration",
					       "cluster.join.",
					       "cluster.follower_lag."};

	for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++)
		if (str_starts(name, prefixes[i]))
			return true;
	return false;
}
