/* The nftables table on a host, for plans whose commands have {block} and {unblock}. commands.c
 * cuts the node off as it does for any other plan. */
#include "tests/sim/script.h"
#include <stdlib.h>
#include <string.h>

struct firewall_command firewall_read(const char *text)
{
	const char *timeout = text ? strstr(text, "; timeout ") : NULL;

	return (struct firewall_command){
		.block_us = timeout ? atoi(timeout + strlen("; timeout ")) * US_PER_S : 0,
		.confirms_block = text && strstr(text, "echo rejoin: blocked"),
		.unblocks = text && strstr(text, "list tables")};
}

bool firewall_run(struct firewall_command command, int node, struct str *out)
{
	struct host *host = &sim->world.hosts[node];

	if (command.block_us) {
		host->has_table = true;
		host->blocked_until_us = sim->world.now_us + command.block_us;
	}
	if (command.confirms_block)
		str_add(out, "rejoin: blocked\n");
	if (!command.unblocks)
		return true;
	if (script && !str_same(overrides_of_command("nft", node), "works"))
		return false;
	str_addf(out, "table inet filter\n%srejoin: unblocked\n",
		 host->has_table ? "table inet rejoin\n" : "");
	host->has_table = false;
	host->blocked_until_us = 0;
	return true;
}

static void lift_block(int node)
{
	sim->world.hosts[node].blocked_until_us = 0;
	sim->world.nodes[node].is_cut = false;
	world_touch();
}

void firewall_flush(int node)
{
	world_note("flush", node);
	sim->world.hosts[node].has_table = false;
	lift_block(node);
}

void firewall_tick(void)
{
	each_node (i) {
		int64_t until_us = sim->world.hosts[i].blocked_until_us;

		if (!until_us || !world_has_come(until_us))
			continue;
		world_note("block expires", i);
		rules_require(sim->happened & (COMMAND_TROUBLES | NETWORK_GAPS | EVENT(KILL)),
			      RULE_BLOCK_OUTLASTS_FAULT);
		lift_block(i);
	}
}

void firewall_add_ports(int node, struct str *body)
{
	str_addf(body,
		 "{\"nodes\":{\"id%d\":{\"http\":{\"bound_address\":[\"[::]:9200\"]},"
		 "\"transport\":{\"bound_address\":[\"[::]:9300\"],"
		 "\"publish_address\":\"[2001:db8::%d]:9300\"}}}}",
		 node + 1, node + 1);
}
