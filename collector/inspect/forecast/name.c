#include "collector/inspect/forecast/name.h"
#include "lib/keep.h"
#include <ctype.h>
#include <string.h>

enum { MAX_WORD = 32 };

static const char *const servers[] = {"elasticsearch",	   "opensearch", "elasticsearchcluster",
				      "opensearchcluster", "opendistro", NULL};
/* They run beside the servers, and share names or settings with them. */
static const char *const companions[] = {"kibana",    "dashboards", "logstash",	 "exporter",
					 "curator",   "cerebro",    "filebeat",	 "metricbeat",
					 "heartbeat", "beat",	    "apmserver", "fluentd",
					 "dejavu",    "elastichq",  NULL};
/* A server's name may have these, and the names of roles. */
static const char *const additions[] = {
	"cluster",  "node",  "nodes", "server", "eck",	      "es",  "docker", "oss",  "basic",
	"platinum", "wolfi", "ubi",   "for",	"kubernetes", "hot", "warm",   "cold", NULL};

/* Copies the next run of letters in lower case. Returns the rest, or NULL if there is none. */
static const char *next_word(const char *text, char ret_word[MAX_WORD])
{
	size_t n = 0;

	while (*text && !isalpha((unsigned char)*text))
		text++;
	for (; isalpha((unsigned char)*text); text++)
		if (n + 1 < MAX_WORD)
			ret_word[n++] = (char)tolower((unsigned char)*text);
	ret_word[n] = '\0';
	return n ? text : NULL;
}

enum likeness name_likeness(const char *name)
{
	bool has_server = false, has_other = false;
	char word[MAX_WORD];

	if (!name || !*name)
		return LIKENESS_NONE;
	if (str_same(name, "wazuh-indexer"))
		return LIKENESS_SERVER;
	for (const char *rest = next_word(name, word); rest; rest = next_word(rest, word)) {
		if (str_find(companions, word) >= 0)
			return LIKENESS_COMPANION;
		if (str_find(servers, word) >= 0)
			has_server = true;
		else if (str_find(additions, word) < 0 && name_role(word) == ROLE_NONE)
			has_other = true;
	}
	if (has_server && !has_other)
		return LIKENESS_SERVER;
	/* A variable may stand for anything. */
	if (has_server || strcasestr(name, "elastic") || strpbrk(name, "${"))
		return LIKENESS_SIMILAR;
	return LIKENESS_OTHER;
}

enum product name_product(const char *name)
{
	if (strcasestr(name, "opensearch") || str_same(name, "wazuh-indexer"))
		return PRODUCT_OPENSEARCH;
	return strcasestr(name, "elasticsearch") ? PRODUCT_ELASTICSEARCH : PRODUCT_UNKNOWN;
}

const char *name_of_image(const char *image)
{
	const char *base = str_base_name(image);

	return keep(mem_strndup(base, strcspn(base, ":@")));
}

const char *name_version_of_image(const char *image, const char *tag)
{
	const char *name = name_of_image(image), *colon = strchr(str_base_name(image), ':');
	long major;

	if (!tag && colon)
		tag = colon + 1;
	/* These two count their versions in their own way. */
	if (!tag || strstr(name, "opendistro") || strstr(name, "wazuh"))
		return NULL;
	if (strchr(tag, '$'))
		return tag;
	/* People number their own images as they like. */
	if (!strchr(image, '/') || strstr(image, "docker.elastic.co/") ||
	    strstr(image, "opensearchproject/"))
		return tag;
	major = strtol(tag, NULL, 10);
	if (name_product(name) == PRODUCT_ELASTICSEARCH && major >= 5 && major <= 9)
		return tag;
	return NULL;
}

enum image_variables name_variables_of_image(const char *image, const char *tag)
{
	const char *name = name_of_image(image), *colon = strchr(str_base_name(image), ':');

	if (!tag)
		tag = colon ? colon + 1 : "";
	if (strstr(image, "bitnami"))
		return VARIABLES_IGNORED;
	if (str_same(name, "wazuh-indexer") && str_starts(tag, "4."))
		return VARIABLES_IGNORED;
	if (strstr(image, "docker.elastic.co/") || strstr(image, "opensearchproject/"))
		return VARIABLES_PASSED;
	/* Docker Hub has Elastic's image under these names. */
	if (str_starts(image, "docker.io/"))
		image += strlen("docker.io/");
	if (str_same(name, "elasticsearch") &&
	    (!strchr(image, '/') || str_starts(image, "library/") || str_starts(image, "elastic/")))
		return VARIABLES_PASSED;
	return VARIABLES_UNKNOWN;
}

enum role name_role(const char *word)
{
	static const char *const masters[] = {"master",	 "masters",  "cluster_manager",
					      "manager", "managers", "clusterManager",
					      NULL};
	static const char *const others[] = {
		"data",	       "ingest", "ml",	   "transform",	   "remote_cluster_client",
		"search",      "warm",	 "client", "coordinating", "coordinating_only",
		"coordinator", NULL};

	if (str_find(masters, word) >= 0)
		return ROLE_MASTER;
	if (str_same(word, "voting_only"))
		return ROLE_VOTING_ONLY;
	return str_find(others, word) >= 0 || str_starts(word, "data_") ? ROLE_OTHER : ROLE_NONE;
}
