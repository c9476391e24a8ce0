#include "collector/inspect/discover/guess.h"

enum clue {
	WANTS_CONTAINERS = 1 << 0, /* by the driver that the user has named */
	WANTS_PODS = 1 << 1,
	RUNS_WITHOUT_DRIVER = 1 << 2, /* run --hosts, without --driver */
	OPENSEARCH = 1 << 3,
	/* See struct hosting_signs. */
	PODS = 1 << 4,
	MAYBE_PODS = 1 << 5,
	CONTAINERS = 1 << 6,
	MAYBE_CONTAINERS = 1 << 7,
	SERVICES = 1 << 8,
};

/* The first row that fits decides. */
static const struct rule {
	unsigned with, without; /* it needs all of these clues, and none of those */
	struct guess guess;
} rules[] = {
	/* The user knows best. */
	{WANTS_CONTAINERS, 0, {SEARCH_BY_NAME, HOSTING_CONTAINERS}},
	{WANTS_PODS, 0, {SEARCH_NOT, HOSTING_PODS}},
	{PODS, 0, {SEARCH_NOT, HOSTING_PODS}},
	/* A container may be called like a pod, so the engine is asked first. */
	{CONTAINERS | MAYBE_PODS, 0, {SEARCH_BY_NAME, HOSTING_PODS}},
	{CONTAINERS, 0, {SEARCH_BY_NAME, HOSTING_CONTAINERS}},
	/* OpenSearch does not say that it is in a container, so its name has to do. */
	{OPENSEARCH | MAYBE_PODS | MAYBE_CONTAINERS, SERVICES, {SEARCH_BY_PLACE, HOSTING_PODS}},
	{OPENSEARCH | MAYBE_PODS, SERVICES, {SEARCH_BY_NAME, HOSTING_PODS}},
	{MAYBE_CONTAINERS, 0, {SEARCH_BY_PLACE, HOSTING_SERVICES}},
	/* Without a plan, rejoin cannot drill services, so containers are its only chance. */
	{SERVICES | RUNS_WITHOUT_DRIVER, 0, {SEARCH_BY_PLACE, HOSTING_SERVICES}},
	{SERVICES, 0, {SEARCH_NOT, HOSTING_SERVICES}},
	/* The nodes tell nothing. This row always fits. */
	{0, 0, {SEARCH_BY_NAME, HOSTING_SERVICES}},
};

static unsigned clue_if(bool is_there, enum clue clue)
{
	return is_there ? clue : 0;
}

static unsigned clues_of(const struct guess_facts *facts)
{
	const struct hosting_signs *signs = facts->signs;
	const struct driver_ops *named = facts->driver ? driver_ops_by_name(facts->driver) : NULL;
	enum hosting wanted = named ? named->hosting : HOSTING_NONE;
	unsigned clues = 0;

	clues |= clue_if(wanted == HOSTING_CONTAINERS, WANTS_CONTAINERS);
	clues |= clue_if(wanted == HOSTING_PODS, WANTS_PODS);
	clues |= clue_if(facts->is_planless_run && !facts->driver, RUNS_WITHOUT_DRIVER);
	clues |= clue_if(facts->is_opensearch, OPENSEARCH);
	clues |= clue_if(signs->pods, PODS);
	clues |= clue_if(signs->maybe_pods, MAYBE_PODS);
	clues |= clue_if(signs->containers, CONTAINERS);
	clues |= clue_if(signs->maybe_containers, MAYBE_CONTAINERS);
	clues |= clue_if(signs->services, SERVICES);
	return clues;
}

struct guess guess_hosting(const struct guess_facts *facts)
{
	unsigned clues = clues_of(facts);
	const struct rule *rule = rules;

	while ((clues & rule->with) != rule->with || (clues & rule->without))
		rule++;
	return rule->guess;
}
