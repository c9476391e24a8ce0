/* guess: decides from the signs whether nodes are services, containers or pods, and so which driver
 * init writes into the plan. Pure. The rules are the table in guess.c. */
#ifndef REJOIN_COLLECTOR_INSPECT_DISCOVER_GUESS_H
#define REJOIN_COLLECTOR_INSPECT_DISCOVER_GUESS_H

#include "collector/driver/driver.h"
#include "collector/inspect/discover/signs.h"

/* Whether to ask the container engine, and what it must show. */
enum container_search {
	SEARCH_NOT,
	SEARCH_BY_NAME, /* any container that the driver docker would take for the node */
	/* The container must also have the node's address or port. The nodes may be services, and a
	 * container of the same name one of another cluster. */
	SEARCH_BY_PLACE,
};

struct guess {
	enum container_search search; /* if it finds one for each node, they are containers */
	enum hosting otherwise;
};

struct guess_facts {
	const struct hosting_signs *signs;
	const char *driver;   /* that the user has named; NULL: none */
	bool is_planless_run; /* run --hosts */
	bool is_opensearch;
};

struct guess guess_hosting(const struct guess_facts *facts);

#endif
