#include "collector/capacity/settings.h"
#include "collector/capacity/allocation.h"
#include "lib/format/json.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <string.h>

#define ALLOCATION "cluster.routing.allocation."

/* These are the same in all supported versions. Other rules restrict nothing by default. */
static const struct {
	const char *name, *value;
	const char *headroom; /* of a watermark, in the versions that have one */
} built_in[] = {
	{ALLOCATION "enable", "all", NULL},
	{ALLOCATION "disk.threshold_enabled", "true", NULL},
	{ALLOCATION "disk.watermark.low", "85%", "200GB"},
	{ALLOCATION "disk.watermark.high", "90%", "150GB"},
	{ALLOCATION "disk.watermark.flood_stage", "95%", "100GB"},
	{ALLOCATION_MAX_SHARDS, "1000", NULL},
};

/* ---- flat names ------------------------------------------------------------------------------ */

static json_t *join_items(const json_t *list)
{
	str_auto struct str text = STR_INIT;
	const json_t *item;
	size_t i;

	str_add(&text, "");
	json_array_foreach (list, i, item)
		if (json_is_string(item))
			str_addf(&text, "%s%s", i ? "," : "", json_string_value(item));
	return json_from_text(text.s);
}

static void flatten_value(json_t *flat, const char *name, json_t *value, const char *prefix)
{
	const char *key;
	json_t *below;

	json_object_foreach (value, key, below) {
		mem_auto char *path = mem_printf("%s%s%s", name, *name ? "." : "", key);

		flatten_value(flat, path, below, prefix);
	}
	if (!str_starts(name, prefix))
		return;
	if (json_is_string(value))
		json_set(flat, name + strlen(prefix), value);
	else if (json_is_array(value))
		json_set_new(flat, name + strlen(prefix), join_items(value));
}

void settings_flatten(json_t *flat, json_t *tree, const char *prefix)
{
	flatten_value(flat, "", tree, prefix);
}

settings_items settings_split(const char *list)
{
	settings_items items = {0};

	for (list += strspn(list, ", "); *list; list += strspn(list, ", ")) {
		size_t length = strcspn(list, ",");

		while (list[length - 1] == ' ')
			length--;
		vec_push(&items, mem_strndup(list, length));
		list += length;
	}
	return items;
}

/* ---- the nodes' files ------------------------------------------------------------------------ */

/* Returns the node's allocation settings with flat names, or NULL if it hides its settings. */
static json_t *read_file(const json_t *info)
{
	const json_t *own = json_object_get(info, "settings");
	json_t *flat;

	/* Every node has this setting, even if its file does not. */
	if (!json_text_at(own, "cluster.name"))
		return NULL;
	flat = json_object();
	flatten_value(flat, "cluster.routing", json_at(own, "cluster.routing"), "");
	flatten_value(flat, ALLOCATION_MAX_SHARDS, json_at(own, ALLOCATION_MAX_SHARDS), "");
	return flat;
}

static void add_differences(json_t *names, json_t *file, const json_t *other_file)
{
	const json_t *value;
	const char *name;

	json_object_foreach (file, name, value)
		if (!json_equal(value, json_object_get(other_file, name)))
			json_set_new(names, name, json_true());
}

/* Returns an object whose keys are the settings in which the files differ. */
static json_t *list_differences(const json_t *nodes)
{
	json_t *infos = json_object_get(nodes, "nodes"), *names = json_object(), *info;
	json_auto_t *first_file = NULL;
	const char *id;

	json_object_foreach (infos, id, info) {
		json_auto_t *file = read_file(info);

		if (!file)
			continue;
		if (!first_file)
			first_file = json_incref(file);
		add_differences(names, file, first_file);
		add_differences(names, first_file, file);
	}
	return names;
}

bool settings_depend_on_master(const json_t *nodes)
{
	json_auto_t *names = list_differences(nodes);

	return json_object_size(names) > 0;
}

/* ---- the master's values --------------------------------------------------------------------- */

static void restore_built_in(json_t *defaults, const json_t *differences, const json_t *master_file)
{
	for (size_t i = 0; i < sizeof built_in / sizeof *built_in; i++) {
		const char *name = built_in[i].name;
		mem_auto char *headroom = mem_printf("%s.max_headroom", name);
		bool differs = json_object_get(differences, name) != NULL;

		if (differs)
			json_set_new(defaults, name, json_from_text(built_in[i].value));
		/* A watermark in the file turns off its default headroom. */
		if (json_object_get(master_file, name))
			json_object_del(defaults, headroom);
		else if (json_object_get(differences, headroom) ||
			 (differs && json_object_get(defaults, headroom)))
			json_set_new(defaults, headroom, json_from_text(built_in[i].headroom));
	}
}

void settings_use_master(json_t *settings, const json_t *nodes, const char *master_id)
{
	json_auto_t *differences = list_differences(nodes), *defaults = json_object();
	json_auto_t *master_file = NULL;
	const json_t *ignored;
	const char *name;

	if (!settings || !json_object_size(differences))
		return;
	settings_flatten(defaults, json_object_get(settings, "defaults"), "");
	json_object_foreach (differences, name, ignored) {
		json_object_del(defaults, name);
	}
	if (master_id)
		master_file =
			read_file(json_object_get(json_object_get(nodes, "nodes"), master_id));
	if (master_file) {
		restore_built_in(defaults, differences, master_file);
		json_object_update(defaults, master_file);
	}
	json_set(settings, "defaults", defaults);
}
