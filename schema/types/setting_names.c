#include "schema/types/setting_names.h"
#include "lib/str.h"
#include <string.h>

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

bool setting_lists_seeds(const char *name)
{
	return str_same(name, "discovery.seed_hosts") || str_same(name, "discovery.seed_providers");
}

static bool does_other_end_with(const char *ending, const char *name, const char *const *names,
				size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!str_same(names[i], name) && str_ends(names[i], ending))
			return true;
	return false;
}

const char *setting_unique_ending(const char *name, const char *const *names, size_t n)
{
	for (size_t i = strlen(name); i-- > 0;)
		if (name[i] == '.' && !does_other_end_with(name + i, name, names, n))
			return name + i + 1;
	return name;
}

const char *setting_short_name(const char *name, const char *const *names, size_t n)
{
	const char *ending = setting_unique_ending(name, names, n);

	return strchr(ending, '.') ? name : ending;
}
