/* The nodes whose shards were rebuilt, with a row for each set-up and node. */
#include "report/model/rebuilds.h"
#include "lib/format/quantity.h"
#include "report/out/phrase.h"
#include "report/sections/sections.h"

typedef VEC(struct model_rebuild) node_list;

/* Keeps the largest figures of each node. */
static void add_rebuild(node_list *nodes, const struct model_rebuild *rebuild)
{
	struct model_rebuild *most;

	vec_each (most, nodes) {
		if (!str_same(most->node, rebuild->node))
			continue;
		if (rebuild->held_bytes > most->held_bytes)
			most->held_bytes = rebuild->held_bytes;
		if (rebuild->n_shards > most->n_shards)
			most->n_shards = rebuild->n_shards;
		if (rebuild->delay_us > most->delay_us)
			most->delay_us = rebuild->delay_us;
		if (rebuild->fullest_share > most->fullest_share) {
			most->fullest_share = rebuild->fullest_share;
			most->fullest_node = rebuild->fullest_node;
		}
		return;
	}
	keep_push(nodes, *rebuild);
}

static node_list nodes_of(const struct model *model, const struct group *group)
{
	node_list nodes = {0};

	vec_for (place, &group->trials) {
		const struct model_trial *trial = &model->trials.v[*place];

		if (trial->rebuild && outcome_counts(trial->outcome))
			add_rebuild(&nodes, trial->rebuild);
	}
	return nodes;
}

/* Names the set-up only by what tells it from the others, apart from the node. */
static const char *row_name(const struct grouping *grouping, const struct group *group,
			    const char *node)
{
	const char *label = group_brief_label(grouping, group);

	if (grouping->groups.n == 1 || str_same(label, textf("node %s", node)))
		return node;
	return textf("%s (%s)", node, label ? label : group_label(grouping, group, NULL));
}

static void add_figures(struct section_table *table, const struct model_rebuild *node)
{
	section_cell(table, node->held_bytes < 0
				    ? "unknown"
				    : keep_copy(quantity_size((double)node->held_bytes).s));
	section_number(table, (double)node->n_shards);
	section_cell(table, keep_copy(quantity_time(node->delay_us).s));
	section_cell(table, node->fullest_node
				    ? textf("%s%% on %s", phrase_percent(node->fullest_share),
					    node->fullest_node)
				    : "unknown");
}

void section_rebuilds(const struct report *report, struct section *ret)
{
	const struct recording *r = section_compared(report).recording;
	struct section_table *table;

	if (!model_has_rebuilds(&r->model))
		return;
	table = SECTION_TABLE(ret, "Data nodes that were kept down", COL_KEY("node"),
			      COL(TEXT, "size"), COL(COUNT, "shard copies"),
			      COL(TEXT, "longest allocation delay"),
			      COL(TEXT, "fullest remaining disk"));
	vec_for (group, &r->grouping.groups) {
		node_list nodes = nodes_of(&r->model, group);

		vec_for (node, &nodes) {
			section_cell(table, row_name(&r->grouping, group, node->node));
			add_figures(table, node);
		}
	}
}
