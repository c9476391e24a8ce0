#include "collector/cluster/tuning.h"
#include "collector/cluster/api/response.h"
#include "collector/inspect/forecast/setting.h"
#include "lib/clock.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include "lib/vec.h"
#include "schema/types/limits.h"
#include "schema/types/setting_names.h"
#include <inttypes.h>
#include <stdlib.h>

#define ALLOCATION "cluster.routing.allocation."
#define DEFAULT_DELAY_US (60 * US_PER_S)

bool tuning_has_setting(const char *name)
{
	if (str_starts(name, ALLOCATION "exclude.") || str_starts(name, ALLOCATION "include._") ||
	    str_starts(name, ALLOCATION "require._"))
		return false;
	if (str_starts(name, ALLOCATION) || str_starts(name, "indices.recovery."))
		return true;
	for (const struct setting *setting = settings; setting->name; setting++)
		if (setting->kind == SETTING_SERVER && str_same(setting->name, name))
			return true;
	return false;
}

/* An index keeps its value as it was typed, so "0", "0s" and "0ms" must become one text. */
static void add_delay(struct str *text, int64_t us)
{
	static const struct {
		const char *name;
		int64_t us;
	} units[] = {{"h", 3600 * US_PER_S}, {"m", 60 * US_PER_S}, {"s", US_PER_S}};

	for (size_t i = 0; us && i < sizeof units / sizeof *units; i++) {
		if (us % units[i].us == 0) {
			str_addf(text, "%" PRId64 "%s", us / units[i].us, units[i].name);
			return;
		}
	}
	str_addf(text, "%" PRId64 "ms", (int64_t)(us / US_PER_MS));
}

static void add_distinct_delays(struct str *text, const int64_t *sorted_us, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (i && sorted_us[i] == sorted_us[i - 1])
			continue;
		str_add(text, i ? ", " : "");
		add_delay(text, sorted_us[i]);
	}
}

bool tuning_read_delay(const json_t *index, const char *cluster_delay, int64_t *ret_us)
{
	static const struct setting delay = {.type = TYPE_TIME, .most = INT64_MAX};
	const char *value = json_text_at(index, "settings." SETTING_DELAY);

	if (!value)
		value = cluster_delay;
	*ret_us = DEFAULT_DELAY_US;
	return !value || setting_parse(&delay, value, ret_us);
}

char *tuning_list_delays(const json_t *state, const char *cluster_delay, bool *ret_is_set)
{
	vec_auto VEC(int64_t) delays_us = {0};
	str_auto struct str text = STR_INIT;
	const json_t *index;
	const char *name;
	int64_t default_us;

	if (!json_text_at(state, "cluster_uuid") ||
	    !tuning_read_delay(NULL, cluster_delay, &default_us))
		return NULL;
	json_object_foreach (json_at(state, "metadata.indices"), name, index) {
		int64_t us;

		/* Servers create system indices at any time, and users cannot change them. */
		if (response_is_probe_index(name) || response_is_system_index(name) ||
		    str_same(json_text_at(index, "state"), "close"))
			continue;
		if (!tuning_read_delay(index, cluster_delay, &us))
			return NULL;
		*ret_is_set |= json_text_at(index, "settings." SETTING_DELAY) != NULL;
		vec_push(&delays_us, us);
	}
	if (!delays_us.n)
		vec_push(&delays_us, default_us);
	vec_sort(&delays_us, vec_compare_int64);
	add_distinct_delays(&text, delays_us.v, delays_us.n);
	return text.n <= LIMIT_TEXT_BYTES ? str_take(&text) : NULL;
}
