#include "collector/plan/study_text.h"
#include "lib/format/quantity.h"
#include "lib/mem.h"
#include <inttypes.h>
#include <string.h>

enum { MAX_SHOWN = 10 };

static const char *noun_of(const struct plan *plan)
{
	return plan->varies == VARIES_SIZE ? "size" : "variant";
}

static char *describe_turns(const struct plan *plan)
{
	int64_t n_turns = plan_turns_of_variant(plan);
	vec_auto VEC(const char *) labels = {0};
	struct str text = STR_INIT;

	vec_for (cluster, &plan->clusters)
		vec_push(&labels, cluster->label);
	str_addf(&text, "each %s gets %" PRId64 " turn%s%s: ", noun_of(plan), n_turns,
		 plural(n_turns), plan->interleave ? ", in random order" : "");
	for (size_t i = 0; i < labels.n && i < MAX_SHOWN; i++)
		str_addf(&text, "%s%s",
			 i == 0			    ? ""
			 : strchr(labels.v[i], ',') ? "; "
						    : ", ",
			 labels.v[i]);
	if (labels.n > MAX_SHOWN)
		str_addf(&text, ", and %zu more", labels.n - MAX_SHOWN);
	return str_take(&text);
}

static void describe_hooks(const struct plan *plan, plan_texts *ret_sentences)
{
	const char *first = plan->clusters.v[0].label;

	if (plan->hooks.restore)
		vec_push(ret_sentences, mem_strdup("hooks.apply changes the cluster before each "
						   "turn, and hooks.restore after the last one"));
	else
		vec_push(ret_sentences,
			 mem_printf("hooks.apply changes the cluster before each turn, and applies "
				    "%s again after the last one",
				    first));
	vec_push(ret_sentences, mem_strdup("a hook may restart any node, so the checks before a "
					   "stop cover all nodes"));
	vec_push(
		ret_sentences,
		mem_printf("rejoin waits up to %s for each hook (limits.apply), even after Ctrl-C; "
			   "the hooks' elections do not count in limits.max_downtime",
			   quantity_time(plan->limit.apply_us).s));
}

/* A name does not tell the values, which the user is about to confirm. */
static char *describe_values(const struct plan_cluster *cluster)
{
	struct str text = STR_INIT;
	size_t n = 0;

	str_add(&text, cluster->label);
	vec_for (setting, &cluster->settings) {
		if (str_same(setting->value, PLAN_AS_FOUND))
			continue;
		str_add(&text, n++ ? ", and " : " ");
		if (str_same(setting->value, PLAN_NOT_SET))
			str_addf(&text, "removes %s", setting->key);
		else
			str_addf(&text, "sets %s to %s", setting->key, setting->value);
	}
	str_add(&text, n ? "" : " leaves the settings as they are");
	return str_take(&text);
}

static void describe_settings(const struct plan *plan, plan_texts *ret_sentences)
{
	if (plan->has_named_settings)
		vec_for (cluster, &plan->clusters)
			vec_push(ret_sentences, describe_values(cluster));
	vec_for (setting, &plan->clusters.v[0].settings)
		vec_push(ret_sentences, mem_printf("rejoin changes the persistent setting %s, and "
						   "restores it at the end",
						   setting->key));
}

void study_text_describe(const struct plan *plan, plan_texts *ret_sentences)
{
	if (!plan->varies)
		return;
	vec_push(ret_sentences, describe_turns(plan));
	if (plan->varies == VARIES_BY_HOOK)
		describe_hooks(plan, ret_sentences);
	if (plan->varies == VARIES_SIZE)
		vec_push(ret_sentences,
			 mem_printf("rejoin stops up to %zu dedicated master%s for the smaller "
				    "sizes, and "
				    "starts %s again at the end",
				    plan_most_stopped(plan), plural(plan_most_stopped(plan)),
				    plan_most_stopped(plan) > 1 ? "them" : "it"));
	describe_settings(plan, ret_sentences);
}

char *study_text_of_few_turns(const struct plan *plan)
{
	int64_t n_turns = plan_turns_of_variant(plan);

	if (!plan->varies || plan->clusters.n < 2 || n_turns >= PLAN_TURNS_FOR_A_TEST)
		return NULL;
	if (!plan->interleave)
		return mem_strdup("the set-ups do not alternate, so changing load can pass for a "
				  "difference between them; set order.interleave: true");
	return mem_printf("each %s gets only %" PRId64 " turn%s, but a significance test needs "
			  "%d; set trials: %" PRId64,
			  noun_of(plan), n_turns, plural(n_turns), PLAN_TURNS_FOR_A_TEST,
			  PLAN_TURNS_FOR_A_TEST * plan->block);
}
