#include "collector/driver/command/firewall.h"
#include "lib/cli/log.h"
#include "lib/clock.h"
#include "lib/net/address.h"
#include <inttypes.h>
#include <string.h>

#define TABLE "table inet rejoin"
/* "delete" alone would fail if there is no such table. */
#define DELETE_TABLE "add " TABLE "; delete " TABLE
#define ADDED "rejoin: blocked"
#define REMOVED "rejoin: unblocked"
#define BY_HAND "'sudo nft delete " TABLE "'"

/* ---- the rules ------------------------------------------------------------------------------- */

/* The lists have the syntax of nftables. */
struct rules {
	bool is_ipv6;
	const char *ports; /* of the node */
	const char *peers; /* "10.0.0.2 . 9300, 10.0.0.3 . 9300" */
	const char *side;  /* the addresses that it can still reach; NULL: none */
	int64_t expiry_s;
};

/* remote and local are "s" and "d" for incoming packets, and the reverse for outgoing ones. */
static void add_chain(struct str *text, const struct rules *rules, const char *hook,
		      const char *remote, const char *local)
{
	const char *ip = rules->is_ipv6 ? "ip6" : "ip";

	str_addf(text, "chain %s { type filter hook %s priority -300; ", hook, hook);
	if (rules->side)
		str_addf(text, "%s %saddr { %s } accept; ", ip, remote, rules->side);
	str_addf(text, "tcp %sport @ports drop; %s %saddr . tcp %sport @peers drop; }; ", local, ip,
		 remote, remote);
}

/* One call of nft is atomic, and this one also replaces any leftover. */
static char *format_call(const char *options, const struct rules *rules)
{
	struct str text = STR_INIT;

	str_addf(&text, "sudo -n nft %s'" DELETE_TABLE "; " TABLE " { ", options);
	str_addf(&text,
		 "set ports { type inet_service; timeout %" PRId64 "s; elements = { %s }; }; ",
		 rules->expiry_s, rules->ports);
	str_addf(&text,
		 "set peers { type %s_addr . inet_service; timeout %" PRId64
		 "s; elements = { %s }; }; ",
		 rules->is_ipv6 ? "ipv6" : "ipv4", rules->expiry_s, rules->peers);
	add_chain(&text, rules, "input", "s", "d");
	add_chain(&text, rules, "output", "d", "s");
	str_add(&text, "}'");
	return str_take(&text);
}

static bool is_ipv6(const struct command_node *node)
{
	const char *address = command_process_of(node)->address;

	return address && strchr(address, ':');
}

char *firewall_block(const struct command_node *node, enum command_template which)
{
	const struct plan_process *own = command_process_of(node);
	str_auto struct str ports = STR_INIT, peers = STR_INIT, side = STR_INIT;

	str_addf(&ports, "%ld", own->transport_port);
	if (which == TEMPLATE_VANISH)
		str_addf(&ports, ", %ld", own->http_port);
	str_add(&peers, "");
	vec_for (other, &node->command->nodes) {
		const struct plan_process *process = command_process_of(other);

		/* firewall_check refuses the fault in that case. */
		if (!process->address || !address_is_ip(process->address))
			continue;
		if (other->index != node->index)
			str_addf(&peers, "%s%s . %ld", peers.n ? ", " : "", process->address,
				 process->published_transport_port);
		if (other->index != node->index &&
		    node->command->base.nodes.v[other->index].cut_off)
			str_addf(&side, "%s%s", side.n ? ", " : "", process->address);
	}
	mem_auto char *call =
		format_call("", &(struct rules){.is_ipv6 = is_ipv6(node),
						.ports = ports.s,
						.peers = peers.s,
						.side = which == TEMPLATE_CUT ? side.s : NULL,
						.expiry_s = node->command->expiry_us / US_PER_S});

	/* A kill follows, so the exit code of the whole command does not tell whether this worked.
	 */
	return mem_printf("%s%s", call, which == TEMPLATE_VANISH ? " && echo " ADDED : "");
}

/* Its output shows whether the table was still there, and whether it is gone now. */
const char *firewall_unblock(void)
{
	return "sudo -n nft list tables inet && sudo -n nft '" DELETE_TABLE "' && echo " REMOVED;
}

char *firewall_sample(const struct command_node *node)
{
	/* These addresses are reserved for documentation, and port 9 discards everything. */
	const char *address = is_ipv6(node) ? "2001:db8::1" : "192.0.2.1";
	mem_auto char *peers = mem_printf("%s . 9", address);

	return format_call("-c ", &(struct rules){.is_ipv6 = is_ipv6(node),
						  .ports = "9",
						  .peers = peers,
						  .side = address,
						  .expiry_s = 1});
}

/* ---- what the rules cannot do ---------------------------------------------------------------- */

static int check_addresses(const struct command *command, struct err *err)
{
	if (command->has_unlisted_nodes)
		return err_set(err, ERR_ENV,
			       "they would cover only the %zu nodes that rejoin watches",
			       command->nodes.n);
	if (command->nodes.n < 2)
		return err_set(err, ERR_ENV, "the cluster has no other node");
	vec_for (node, &command->nodes) {
		const struct plan_process *process = command_process_of(node);

		if (!process->published_transport_port || !process->address ||
		    !address_is_ip(process->address))
			return err_set(err, ERR_ENV, "%s has not reported its transport address",
				       node->name);
	}
	return 0;
}

static int check_node(const struct command_node *node, struct err *err)
{
	const struct plan_process *own = command_process_of(node);

	vec_for (peer, &node->command->nodes) {
		if (peer->index == node->index)
			continue;
		if (command_share_host(node, peer))
			return err_set(err, ERR_ENV,
				       "they would also cut off %s, which is on the same host",
				       peer->name);
		if (is_ipv6(node) != is_ipv6(peer))
			return err_set(err, ERR_ENV,
				       "%s and %s publish addresses of different IP versions",
				       node->name, peer->name);
	}
	if (!own->http_port || !own->transport_port)
		return err_set(err, ERR_ENV,
			       "%s does not listen on exactly one HTTP port and one transport port",
			       node->name);
	/* A proxy in between would keep the connections alive, or close them. */
	if (own->transport_port != own->published_transport_port)
		return err_set(err, ERR_ENV, "%s listens on transport port %ld, but publishes %ld",
			       node->name, own->transport_port, own->published_transport_port);
	return 0;
}

int firewall_check(const struct command_node *node, struct err *err)
{
	if (check_addresses(node->command, err) == 0 && check_node(node, err) == 0)
		return 0;
	err_wrap(err, "cannot use the firewall rules of {block}");
	return err_advise(err, "choose another fault, or write your own commands");
}

/* ---- whether a block is in force ------------------------------------------------------------- */

static bool has_line(const struct str *out, const char *line)
{
	for (const char *at = out->n ? out->s : ""; *at; at += strspn(at, "\r\n")) {
		size_t n = strcspn(at, "\r\n");

		if (n == strlen(line) && memcmp(at, line, n) == 0)
			return true;
		at += n;
	}
	return false;
}

static bool has_expired(const struct command_node *node)
{
	return clock_anchor_read().utc_us >= node->block.until_utc_us;
}

static void note_unblock(struct command_node *node, const struct subprocess_result *result)
{
	struct command_block *block = &node->block;

	if (has_line(&result->out, REMOVED)) {
		block->had_ended =
			block->is_certain && (!has_line(&result->out, TABLE) || has_expired(node));
		block->until_utc_us = 0;
	} else if (has_expired(node)) {
		log_warn("the rules of the firewall " TABLE
			 " for %s have expired, but rejoin could not remove the table; run " BY_HAND
			 " on its host",
			 node->name);
		block->had_ended = block->is_certain;
		block->until_utc_us = 0;
	}
	/* An attempt whose output got lost may have removed the table. */
	block->is_certain = false;
}

bool firewall_is_left(const struct command_node *node)
{
	return node->block.until_utc_us &&
	       command_action_has(node->command->plan, node->action, WORD_UNBLOCK);
}

void firewall_note_result(struct command_node *node, const struct subprocess_result *result)
{
	if (firewall_is_left(node))
		note_unblock(node, result);
	/* A command that has failed may have added the table, too. */
	if (command_action_has(node->command->plan, node->action, WORD_BLOCK))
		node->block = (struct command_block){
			.until_utc_us = clock_anchor_read().utc_us + node->command->expiry_us -
					(clock_us() - result->issued_us),
			.is_certain = subprocess_worked(result) || has_line(&result->out, ADDED)};
}

char *firewall_describe_leftover(const struct command_node *node)
{
	char until[32];

	clock_utc_text(node->block.until_utc_us, until);
	until[strlen("2026-01-01T00:00:00")] = '\0';
	return mem_printf("the firewall " TABLE " may still block the node until about %s UTC, or "
			  "until you run " BY_HAND " on its host",
			  strchr(until, 'T') + 1);
}
