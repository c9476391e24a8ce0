#include "collector/driver/local/state.h"

void local_node_acted(struct local_node *node, const char *error)
{
	const struct driver_event event = {.action = node->action,
					   .issued_us = node->issued_us,
					   .done_us = node->done_us,
					   .error = error};

	driver_acted(&node->local->base, node->index, &event);
}
