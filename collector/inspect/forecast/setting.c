#include "collector/inspect/forecast/setting.h"
#include "lib/clock.h"
#include "lib/keep.h"
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <strings.h>

/* The servers take more, but such values are mistakes, and would not fit into the sums. */
#define DAY_US (24 * 3600 * US_PER_S)
#define LONGEST_US (365 * DAY_US)
#define MOST_TRIES 1000

#define MODELED(name_, kind_, type_, member, preset_, least_, most_)                               \
	.name = (name_), .kind = (kind_), .type = (type_),                                         \
	.offset = offsetof(struct model_settings, member), .preset = (preset_), .least = (least_), \
	.most = (most_)
#define TIME(name, member, preset, least_ms)                                                       \
	MODELED(name, SETTING_SERVER, TYPE_TIME, member, preset, (least_ms)*US_PER_MS, LONGEST_US)
#define NUMBER(name, member, preset, least, most)                                                  \
	MODELED(name, SETTING_SERVER, TYPE_NUMBER, member, preset, least, most)
#define SWITCH(name, member) MODELED(name, SETTING_SERVER, TYPE_SWITCH, member, "true", 0, 1)
#define KERNEL(name, member, preset, least, most)                                                  \
	MODELED(name, SETTING_KERNEL, TYPE_NUMBER, member, preset, least, most)
#define LEADER "cluster.fault_detection.leader_check."
#define FOLLOWER "cluster.fault_detection.follower_check."
#define SINCE_7 .era = ERA_SINCE_7
#define BEFORE_7 .era = ERA_BEFORE_7

const struct setting settings[] = {
	{TIME(LEADER "interval", leader.interval_us, "1s", 100), SINCE_7},
	{TIME(LEADER "timeout", leader.timeout_us, "10s", 1), SINCE_7},
	{NUMBER(LEADER "retry_count", leader.n_tries, "3", 1, MOST_TRIES), SINCE_7},
	{TIME(FOLLOWER "interval", follower.interval_us, "1s", 100), SINCE_7},
	{TIME(FOLLOWER "timeout", follower.timeout_us, "10s", 1), SINCE_7},
	{NUMBER(FOLLOWER "retry_count", follower.n_tries, "3", 1, MOST_TRIES), SINCE_7},
	{TIME("cluster.publish.timeout", publish_timeout_us, "30s", 1), SINCE_7},
	{TIME("cluster.follower_lag.timeout", lag_timeout_us, "90s", 1), SINCE_7},
	{TIME("cluster.election.initial_timeout", election_wait_us, "100ms", 1), SINCE_7},
	{SWITCH("monitor.fs.health.enabled", checks_disk)},
	/* Elasticsearch has another default, but keeps a master whose disk hangs. */
	{TIME("monitor.fs.health.refresh_interval", disk_interval_us, "60s", 1)},
	{TIME("monitor.fs.health.healthy_timeout_threshold", disk_timeout_us, "60s", 1),
	 .product = PRODUCT_OPENSEARCH},
	{SWITCH("network.tcp.keep_alive", keeps_alive)},
	{NUMBER("network.tcp.keep_idle", keep_alive.idle_s, "-1", -1, 300)},
	{NUMBER("network.tcp.keep_interval", keep_alive.interval_s, "-1", -1, 300)},
	{NUMBER("network.tcp.keep_count", keep_alive.n_probes, "-1", -1, INT32_MAX)},
	{SWITCH("transport.tcp.keep_alive", keeps_alive)},
	{NUMBER("transport.tcp.keep_idle", keep_alive.idle_s, "-1", -1, 300)},
	{NUMBER("transport.tcp.keep_interval", keep_alive.interval_s, "-1", -1, 300)},
	{NUMBER("transport.tcp.keep_count", keep_alive.n_probes, "-1", -1, INT32_MAX)},
	{TIME("transport.ping_schedule", ping_us, "-1", -1000)},
	{KERNEL(SETTING_RETRIES, n_retries, "15", 0, 255)},
	{KERNEL("net.ipv4.tcp_keepalive_time", kernel_keep_alive.idle_s, "7200", 1, INT32_MAX)},
	{KERNEL("net.ipv4.tcp_keepalive_intvl", kernel_keep_alive.interval_s, "75", 1, INT32_MAX)},
	{KERNEL("net.ipv4.tcp_keepalive_probes", kernel_keep_alive.n_probes, "9", 1, 255)},

	{"node.roles", .kind = SETTING_ROLES, SINCE_7},
	{"node.master", .kind = SETTING_IS_MASTER},
	{"node.voting_only", .kind = SETTING_ONLY_VOTES, SINCE_7},
	{"discovery.type", .kind = SETTING_DISCOVERY_TYPE},
	{"cluster.initial_master_nodes", .kind = SETTING_INITIAL_MASTERS, SINCE_7},
	{"cluster.initial_cluster_manager_nodes", .kind = SETTING_INITIAL_MASTERS, SINCE_7,
	 .product = PRODUCT_OPENSEARCH},
	{"discovery.seed_hosts", .kind = SETTING_SEEDS, SINCE_7},
	{"discovery.seed_providers", .kind = SETTING_DISCOVERY, SINCE_7},
	{"discovery.zen.ping.unicast.hosts", .kind = SETTING_SEEDS, BEFORE_7},
	{"discovery.zen.ping.multicast.enabled", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.ping.timeout", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.ping_timeout", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.hosts_provider", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.minimum_master_nodes", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.fd.ping_interval", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.fd.ping_timeout", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"discovery.zen.fd.ping_retries", .kind = SETTING_DISCOVERY, BEFORE_7},
	{"bootstrap.mlockall", .kind = SETTING_COMMON, BEFORE_7},
	{"path.conf", .kind = SETTING_COMMON, BEFORE_7},

	{"cluster.name", .kind = SETTING_CLUSTER_NAME},
	{"node.name", .kind = SETTING_COMMON},
	{"path.data", .kind = SETTING_COMMON},
	{"path.logs", .kind = SETTING_COMMON},
	{"network.host", .kind = SETTING_COMMON},
	{"http.port", .kind = SETTING_COMMON},
	{"bootstrap.memory_lock", .kind = SETTING_COMMON},
	{"xpack.security.enabled", .kind = SETTING_COMMON, .product = PRODUCT_ELASTICSEARCH},
	{"plugins.security.disabled", .kind = SETTING_COMMON, .product = PRODUCT_OPENSEARCH},
	{"plugins.security.nodes_dn", .kind = SETTING_COMMON, .product = PRODUCT_OPENSEARCH},
	{"node.attr.k8s_node_name", .kind = SETTING_OF_OPERATOR},
	{0},
};

/* ---- names ----------------------------------------------------------------------------------- */

bool setting_is_modeled(const struct setting *setting)
{
	return setting->kind == SETTING_SERVER || setting->kind == SETTING_KERNEL;
}

bool setting_proves_server(const struct setting *setting)
{
	return setting->kind != SETTING_KERNEL && setting->kind < SETTING_CLUSTER_NAME;
}

const struct setting *setting_at_end_of(const char *path)
{
	const struct setting *longest = NULL;
	size_t n_path = strlen(path);

	/* These are about the connection to another cluster, or no longer in force. */
	if (strstr(path, "cluster.remote.") || strstr(path, "archived."))
		return NULL;
	for (const struct setting *setting = settings; setting->name; setting++) {
		size_t n = strlen(setting->name);

		if (n > n_path || strcmp(path + n_path - n, setting->name) != 0)
			continue;
		if (n < n_path && path[n_path - n - 1] != '.')
			continue;
		if (!longest || n > strlen(longest->name))
			longest = setting;
	}
	return longest;
}

/* Compares from the end. One or two underscores of the variable stand for a dot or an underscore.
 */
static bool ends_in_name(const char *variable, const char *name)
{
	const char *at = variable + strlen(variable);

	for (size_t i = strlen(name); i > 0; i--) {
		int expected = name[i - 1] == '.' ? '_' : name[i - 1];

		if (at == variable || tolower((unsigned char)*--at) != expected)
			return false;
		if (expected == '_' && at > variable && at[-1] == '_')
			at--;
	}
	return at == variable || at[-1] == '_';
}

const struct setting *setting_respelled_as(const char *variable)
{
	for (const struct setting *setting = settings; setting->name; setting++)
		if (setting->kind <= SETTING_CLUSTER_NAME && ends_in_name(variable, setting->name))
			return setting;
	return NULL;
}

/* ---- values ---------------------------------------------------------------------------------- */

/* Returns what follows the number and the blanks after it; NULL if the text begins with none. */
static const char *read_number(const char *text, int64_t *ret_value)
{
	char *rest;

	errno = 0;
	*ret_value = strtoll(text, &rest, 10);
	return rest == text || errno ? NULL : rest + strspn(rest, " ");
}

bool setting_parse_number(const char *text, int64_t *ret_value)
{
	return str_same(read_number(text, ret_value), "");
}

bool setting_parse_switch(const char *text, int64_t *ret_value)
{
	*ret_value = strcasecmp(text, "true") == 0 || strcasecmp(text, "yes") == 0;
	return *ret_value || strcasecmp(text, "false") == 0 || strcasecmp(text, "no") == 0;
}

/* The servers take a whole number and a unit in any case, with blanks around both. */
static bool parse_time(const char *text, int64_t *ret_us)
{
	static const struct {
		const char *name;
		int64_t us; /* 0: a thousandth */
	} units[] = {{"nanos", 0},    {"micros", 1},	    {"ms", US_PER_MS},
		     {"s", US_PER_S}, {"m", 60 * US_PER_S}, {"h", 3600 * US_PER_S},
		     {"d", DAY_US}};
	int64_t number;
	const char *unit = read_number(text, &number);
	size_t n = unit ? strcspn(unit, " ") : 0;

	/* M might mean months. */
	if (!unit || number < -1 || unit[n + strspn(unit + n, " ")] || (n == 1 && *unit == 'M'))
		return false;
	*ret_us = number;
	if (!n)
		return number <= 0;
	for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
		if (strlen(units[i].name) != n || strncasecmp(unit, units[i].name, n) != 0)
			continue;
		if (units[i].us)
			return !__builtin_mul_overflow(number, units[i].us, ret_us);
		*ret_us = number / 1000;
		return true;
	}
	return false;
}

bool setting_parse(const struct setting *setting, const char *text, int64_t *ret_value)
{
	static bool (*const parsers[])(const char *, int64_t *) = {
		[TYPE_TIME] = parse_time,
		[TYPE_NUMBER] = setting_parse_number,
		[TYPE_SWITCH] = setting_parse_switch,
	};

	return parsers[setting->type](text, ret_value) && *ret_value >= setting->least &&
	       *ret_value <= setting->most;
}

const char *setting_expectation(const struct setting *setting)
{
	if (setting->type == TYPE_SWITCH)
		return "true or false";
	if (setting->type == TYPE_NUMBER)
		return textf("a whole number from %" PRId64 " to %" PRId64, setting->least,
			     setting->most);
	if (setting->least < 0)
		return "-1, or a whole number with a unit, such as 5s";
	return textf("a whole number with a unit, such as %s, from %" PRId64 "ms to 365d",
		     setting->preset, (int64_t)(setting->least / US_PER_MS));
}

int64_t *setting_member(const struct setting *setting, struct model_settings *values)
{
	return (int64_t *)((char *)values + setting->offset);
}

void setting_fill_defaults(struct model_settings *ret_values)
{
	for (const struct setting *setting = settings; setting->name; setting++)
		if (setting_is_modeled(setting))
			setting_parse(setting, setting->preset,
				      setting_member(setting, ret_values));
}
