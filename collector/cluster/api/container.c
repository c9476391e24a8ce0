#include "collector/cluster/api/container.h"
#include "lib/format/json.h"
#include "lib/str.h"
#include <string.h>

const char *container_group_of(const json_t *os_stats)
{
	return json_text_or_empty(json_at(os_stats, "os.cgroup.cpu"), "control_group");
}

static bool has_data_on_overlay(const json_t *fs_stats)
{
	const json_t *folder;
	size_t i;

	json_array_foreach (json_at(fs_stats, "fs.data"), i, folder)
		if (str_same(json_text_at(folder, "type"), "overlay"))
			return true;
	return false;
}

bool container_holds_node(const json_t *info, const json_t *os_stats, const json_t *fs_stats)
{
	const char *build = json_text_at(info, "build_type");
	const char *group = container_group_of(os_stats);

	/* Only Elasticsearch's images say so. Others say how their files were packed: "tar" for
	 * OpenSearch, "rpm" for Wazuh. */
	if (str_same(build, "docker"))
		return true;
	/* Only in a container can a node be process 1. */
	if (json_integer_value(json_at(info, "jvm.pid")) == 1)
		return true;
	if (has_data_on_overlay(fs_stats))
		return true;
	if (*group && !str_same(group, "/"))
		return !strstr(group, ".service") && !str_starts(group, "/user.slice");
	/* OpenSearch's image has the archive where a host would have the package. */
	return str_same(build, "tar") &&
	       str_same(json_text_at(info, "settings.path.home"), "/usr/share/opensearch");
}
