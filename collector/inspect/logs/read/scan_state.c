#include "collector/inspect/logs/read/scan_state.h"

struct scan_node *scan_state_node(struct scan *scan, const char *name)
{
	struct scan_node *node;

	vec_each (node, &scan->nodes)
		if (node->name == name)
			return node;
	vec_push(&scan->nodes, (struct scan_node){.name = name});
	return &scan->nodes.v[scan->nodes.n - 1];
}

bool scan_state_is_shared(const struct scan *scan)
{
	int n_named = 0;

	/* A few lines of a single node may lack its name. */
	vec_for (node, &scan->nodes)
		n_named += node->name != scan->fallback_node;
	return n_named > 1;
}
