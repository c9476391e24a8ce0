#include "collector/inspect/forecast/forecast.h"
#include "collector/inspect/forecast/scan.h"
#include "collector/inspect/forecast/topology.h"
#include "lib/clock.h"
#include "lib/keep.h"
#include <inttypes.h>
#include <string.h>

#define KNOWN_VERSIONS "the forecast supports Elasticsearch 7 to 9 and OpenSearch 1 to 3"
enum { MAX_KINDS_OF_NODES = 100 }; /* The model's work grows with their cube. */

/* The forecast of one cluster. */
struct forecast {
	const struct forecast_options *options;
	struct topology *topology;
	struct forecast_cluster model;
	enum product product;
	const char *indent;
	texts *lines;
};

#define say(forecast, ...)                                                                         \
	keep_push((forecast)->lines, textf("%s%s", (forecast)->indent, textf(__VA_ARGS__)))

/* ---- 1. does the model describe this version? ------------------------------------------------ */

static const struct fact *find_fact_of_era(const struct topology *topology, enum setting_era era)
{
	for (size_t i = 0; i < topology->all.n; i++)
		for (size_t k = 0; k < topology->all.v[i]->facts.n; k++)
			if (topology->all.v[i]->facts.v[k]->setting->era == era)
				return topology->all.v[i]->facts.v[k];
	return NULL;
}

static int check_versions(const struct topology *topology, struct err *err)
{
	const struct fact *old = find_fact_of_era(topology, ERA_BEFORE_7);
	bool is_new = find_fact_of_era(topology, ERA_SINCE_7) != NULL;

	for (size_t i = 0; i < topology->all.n; i++) {
		const struct forecast_group *group = topology->all.v[i];
		bool is_opensearch = group->product == PRODUCT_OPENSEARCH;

		/* A low version alone does not tell OpenSearch from an early Elasticsearch. */
		is_new |=
			group->major >= 7 || (is_opensearch && group->scope->kind != SCOPE_MEMBER);
		if (!group->major)
			continue;
		if (!is_opensearch && group->major < 7)
			return tree_fail(group->version, err,
					 "Elasticsearch %s uses an older election "
					 "algorithm; " KNOWN_VERSIONS,
					 group->version->text);
		if (group->major > (is_opensearch ? 3 : 9))
			return tree_fail(group->version, err,
					 "version %s is not recognized; " KNOWN_VERSIONS,
					 group->version->text);
	}
	/* Version 7 still takes the old settings, so they only count if nothing is newer. */
	if (old && !is_new)
		return tree_fail(tree_new_text(old->value, old->line, ""), err,
				 "%s: this setting is from version 6 or older, which uses a "
				 "different election algorithm; " KNOWN_VERSIONS,
				 old->setting->name);
	return 0;
}

/* ---- 2. the cluster as the model sees it ----------------------------------------------------- */

static void add_to_model(struct forecast_cluster *model, const struct model_group *added)
{
	struct model_group *group;

	vec_each (group, &model->groups) {
		if (group->only_votes == added->only_votes &&
		    memcmp(&group->settings, &added->settings, sizeof group->settings) == 0) {
			group->n_nodes += added->n_nodes;
			return;
		}
	}
	keep_push(&model->groups, *added);
}

static int make_model(struct forecast *forecast, struct err *err)
{
	const struct topology *topology = forecast->topology;
	int64_t n_groups = (int64_t)topology->masters.n;

	forecast->model.is_recent_elasticsearch = true;
	for (int64_t i = 0; i < n_groups; i++) {
		struct forecast_group *group = topology->masters.v[i];
		struct model_group modeled = {.n_nodes = group->n_nodes,
					      .only_votes = group->only_votes};

		if (group_read_settings(group, err))
			return err->code;
		modeled.settings = group->settings;
		if (forecast->options->n_retries >= 0)
			modeled.settings.n_retries = forecast->options->n_retries;
		/* The groups then stand for all nodes, in equal shares. */
		if (!topology->is_counted) {
			modeled.n_nodes = (topology->n_masters + n_groups - 1 - i) / n_groups;
			modeled.only_votes = false;
		}
		add_to_model(&forecast->model, &modeled);
		if (forecast->model.groups.n > MAX_KINDS_OF_NODES)
			return tree_fail(group->scope->map, err,
					 "too many master-eligible nodes with different settings");
		if (!forecast->product)
			forecast->product = group->product;
		if (group->major < 8)
			forecast->model.is_recent_elasticsearch = false;
	}
	return 0;
}

/* ---- 3. who can take over? ------------------------------------------------------------------- */

static void say_nodes(const struct forecast *forecast)
{
	const struct topology *topology = forecast->topology;

	if (topology->is_guessed && model_has_successor(&forecast->model))
		say(forecast,
		    "the file does not list the master-eligible nodes; if there are fewer than "
		    "three, no node can take over, so pass their number with --master-eligible");
	if (topology->basis)
		say(forecast, "%" PRId64 " master-eligible node%s%s", topology->n_masters,
		    plural((size_t)topology->n_masters), topology->basis);
	else
		say(forecast,
		    "assuming %" PRId64
		    " master-eligible nodes, because the file does not say how many there are",
		    topology->n_masters);
}

static void say_why_nobody_takes_over(const struct forecast *forecast)
{
	int64_t n_masters = forecast->topology->n_masters;
	const char *why = "";

	if (n_masters == 2)
		why = "only one of two nodes has a vote, so ";
	else if (n_masters > 2)
		why = "the others are voting-only, so ";
	say(forecast, "%sno node can take over; the cluster is down until the master is back", why);
	say(forecast,
	    "advice: use three master-eligible nodes, of which at most one is voting-only");
}

/* ---- 4. the times ---------------------------------------------------------------------------- */

static int64_t rounded_up_s(int64_t us)
{
	return (us + US_PER_S - 1) / US_PER_S;
}

static const char *phrase_range(struct model_range range)
{
	return textf("%" PRId64 " to %" PRId64 " s", (int64_t)(range.least_us / US_PER_S),
		     rounded_up_s(range.most_us));
}

static bool keeps_master_with_hung_disk(const struct forecast *forecast)
{
	vec_for (group, &forecast->model.groups)
		if (!group->settings.checks_disk)
			return true;
	return forecast->product == PRODUCT_ELASTICSEARCH;
}

static const char *phrase_disk(const struct forecast *forecast)
{
	const char *range = phrase_range(model_downtime(&forecast->model, MODEL_DISK));

	if (keeps_master_with_hung_disk(forecast))
		return "until the disk recovers";
	if (forecast->product == PRODUCT_OPENSEARCH)
		return range;
	return textf("%s on OpenSearch; on Elasticsearch, until the disk recovers", range);
}

/* Returns "12 indices, 300 fields, 12 primary shards and 1 replica", without what is not known. */
static const char *phrase_state(const struct state_size *state)
{
	const struct {
		int64_t n;
		const char *one, *many;
	} counts[] = {{state->n_indices, "index", "indices"},
		      {state->n_fields, "field", "fields"},
		      {state->n_primaries, "primary shard", "primary shards"},
		      {state->n_replicas, "replica", "replicas"}};
	texts parts = {0};

	for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
		if (counts[i].n != STATE_UNKNOWN)
			keep_push(&parts, textf("%" PRId64 " %s", counts[i].n,
						counts[i].n == 1 ? counts[i].one : counts[i].many));
	return topology_join(&parts);
}

static double seconds_of(int64_t us)
{
	return (double)us / US_PER_S;
}

static double delay_s(struct state_size state)
{
	return seconds_of(state_cost_delay_us(&state));
}

/* Only this time is short enough for the size of the cluster state to matter. */
static void say_time_after_stop(const struct forecast *forecast)
{
	static const char head[] = "its process is stopped or killed";
	const struct state_size *state = &forecast->options->state;
	struct model_range stop = model_downtime(&forecast->model, MODEL_STOP);
	double least_s = seconds_of(stop.least_us), most_s = seconds_of(stop.most_us);
	bool is_beyond = state_size_is_beyond_study(state);

	if (state_size_is_known(state) && !is_beyond) {
		say(forecast, "%s: %.1f to %.1f s with its %s", head, least_s,
		    most_s + delay_s(*state), phrase_state(state));
		return;
	}
	say(forecast, "%s: %.1f to %.1f s if there are only a few indices", head, least_s, most_s);
	say(forecast,
	    "  in our tests on two CPU cores, %d indices added %.1f s, %d fields added %.1f s, and "
	    "%d replicas added %.1f s",
	    STATE_MOST_INDICES, delay_s((struct state_size){.n_indices = STATE_MOST_INDICES}),
	    STATE_MOST_FIELDS, delay_s((struct state_size){.n_fields = STATE_MOST_FIELDS}),
	    STATE_MOST_REPLICAS, delay_s((struct state_size){.n_replicas = STATE_MOST_REPLICAS}));
	if (is_beyond)
		say(forecast,
		    "  this cluster has %s, which is more than we tested, so run a drill to "
		    "measure it",
		    phrase_state(state));
}

static bool drill_has_loss(const struct forecast *forecast, enum model_loss loss)
{
	return forecast->options->drill->losses & 1U << loss;
}

static bool is_state_tested(const struct forecast *forecast)
{
	const struct state_size *state = &forecast->options->state;

	return state_size_is_known(state) && !state_size_is_beyond_study(state);
}

/* Includes what the size of the cluster state adds to a stop, if that is known. */
static struct model_range downtime_of(const struct forecast *forecast, enum model_loss loss)
{
	struct model_range range = model_downtime(&forecast->model, loss);

	if (loss == MODEL_STOP && is_state_tested(forecast))
		range.most_us += state_cost_delay_us(&forecast->options->state);
	if (loss == MODEL_DISK && keeps_master_with_hung_disk(forecast))
		range.least_us = range.most_us = INT64_MAX;
	return range;
}

/* A dead machine is always included. A drill that spares the master gets the time of a stop. */
static void say_times_of_drill(const struct forecast *forecast)
{
	struct model_range stop = downtime_of(forecast, MODEL_STOP);
	const char *others = "";

	if (drill_has_loss(forecast, MODEL_STOP) || !forecast->options->drill->losses)
		others = textf("%.1f to %.1f s if the master is stopped (with %s), ",
			       seconds_of(stop.least_us), seconds_of(stop.most_us),
			       is_state_tested(forecast) ? "nearby nodes"
							 : "few indices and nearby nodes");
	if (drill_has_loss(forecast, MODEL_HANG))
		others = textf("%s%s if %s hangs, ", others,
			       phrase_range(downtime_of(forecast, MODEL_HANG)),
			       *others ? "it" : "the master");
	say(forecast, "failover takes %s%s%s if %s machine dies%s", others, *others ? "or " : "",
	    phrase_range(downtime_of(forecast, MODEL_SILENCE)), *others ? "its" : "the master's",
	    drill_has_loss(forecast, MODEL_SILENCE) ? " or its network fails" : "");
	if (drill_has_loss(forecast, MODEL_DISK))
		say(forecast, "downtime if the master's disk hangs: %s", phrase_disk(forecast));
}

/* True if the drill would keep its RTO, although a dead machine may miss it. */
static bool does_only_silence_miss_rto(const struct forecast *forecast)
{
	const struct forecast_drill *drill = forecast->options->drill;

	if (!drill->rto_us || !drill->losses)
		return false;
	for (enum model_loss loss = 0; loss < N_MODEL_LOSSES; loss++)
		if (drill_has_loss(forecast, loss) &&
		    downtime_of(forecast, loss).most_us > drill->rto_us)
			return false;
	return downtime_of(forecast, MODEL_SILENCE).most_us > drill->rto_us;
}

/* For a range that reaches beyond the RTO. */
static const char *would_or_could(const struct forecast_drill *drill, struct model_range range)
{
	return range.least_us > drill->rto_us ? "would" : "could";
}

static bool may_miss_rto(const struct forecast *forecast, enum model_loss loss)
{
	const struct forecast_drill *drill = forecast->options->drill;

	if (!drill->rto_us || !(drill->judged_losses & 1U << loss))
		return false;
	return downtime_of(forecast, loss).most_us > drill->rto_us;
}

static void say_misses_of_rto(const struct forecast *forecast)
{
	static const char *const events[N_MODEL_LOSSES] = {
		[MODEL_STOP] = "the master is stopped",
		[MODEL_SILENCE] = "the master's machine dies or its network fails",
		[MODEL_HANG] = "the master hangs",
		[MODEL_DISK] = "the master's disk hangs"};
	const struct forecast_drill *drill = forecast->options->drill;

	for (enum model_loss loss = 0; loss < N_MODEL_LOSSES; loss++)
		if (may_miss_rto(forecast, loss))
			say(forecast, "this drill %s miss the RTO when %s",
			    would_or_could(drill, downtime_of(forecast, loss)), events[loss]);
	if (does_only_silence_miss_rto(forecast))
		say(forecast, "a dead machine %s miss the RTO, but this plan does not test that%s",
		    would_or_could(drill, downtime_of(forecast, MODEL_SILENCE)),
		    drill->how_to_vanish ? textf("; %s", drill->how_to_vanish) : "");
}

static void say_times(const struct forecast *forecast)
{
	const struct forecast_cluster *model = &forecast->model;

	say_time_after_stop(forecast);
	say(forecast, "its machine dies or its network fails: %s",
	    phrase_range(model_downtime(model, MODEL_SILENCE)));
	say(forecast, "its process hangs: %s", phrase_range(model_downtime(model, MODEL_HANG)));
	say(forecast, "its disk hangs: %s", phrase_disk(forecast));
}

/* ---- 5. what they rest on -------------------------------------------------------------------- */

/* Adds the line unless the cluster has it already. Its lines begin at `first`. */
static void say_once(const struct forecast *forecast, size_t first, const char *text)
{
	for (size_t i = first; i < forecast->lines->n; i++)
		if (str_same(forecast->lines->v[i] + strlen(forecast->indent), text))
			return;
	say(forecast, "%s", text);
}

static const struct used_setting *find_used(const struct forecast_group *group,
					    const struct setting *setting)
{
	vec_for (used, &group->used)
		if (used->fact->setting == setting)
			return used;
	return NULL;
}

/* Returns "already set: NAME: VALUE on n1 and n2 (lines 3 and 9)" for all groups that have this
 * value. */
static const char *phrase_setting(const groups *masters, const struct used_setting *used)
{
	const struct setting *setting = used->fact->setting;
	const char *where = "";
	line_numbers lines = {0};
	texts names = {0};

	for (size_t i = 0; i < masters->n; i++) {
		const struct used_setting *other = find_used(masters->v[i], setting);
		const struct scope *scope = masters->v[i]->scope;

		if (!other || !str_same(other->value.text, used->value.text))
			continue;
		keep_push(&lines, other->fact->line);
		keep_push(&names, scope->name ? scope->name : "some nodes");
	}
	if (names.n < masters->n)
		where = textf(", only on %s", topology_join(&names));
	else if (used->fact->level >= LEVEL_PERSISTENT)
		where = ", as a cluster setting";
	else if (!used->fact->line)
		where = ", on every master-eligible node";
	return textf("already set: %s: %s%s%s", setting->name, used->value.text, where,
		     topology_cite_lines(&lines));
}

static void say_settings(const struct forecast *forecast)
{
	const groups *masters = &forecast->topology->masters;
	int64_t n_retries = forecast->options->n_retries;
	size_t first = forecast->lines->n;

	for (size_t i = 0; i < masters->n; i++)
		vec_for (used, &masters->v[i]->used)
			if (n_retries < 0 || !str_same(used->fact->setting->name, SETTING_RETRIES))
				say_once(forecast, first, phrase_setting(masters, used));
	if (n_retries >= 0)
		say(forecast,
		    "already set: " SETTING_RETRIES ": %" PRId64 ", according to --tcp-retries",
		    n_retries);
	if (forecast->lines->n == first)
		say(forecast, "settings: all relevant settings are at their default values");
}

/* Names the settings that the file has only where they have no effect. */
static void say_misplaced(const struct forecast *forecast)
{
	const groups *masters = &forecast->topology->masters;
	line_numbers lines = {0};
	texts names = {0};

	for (size_t i = 0; i < masters->n; i++) {
		for (size_t k = 0; k < masters->v[i]->misplaced.n; k++) {
			const struct fact *fact = masters->v[i]->misplaced.v[k];

			if (find_used(masters->v[i], fact->setting))
				continue;
			keep_push(&names, fact->setting->name);
			keep_push(&lines, fact->line);
		}
	}
	if (names.n)
		say(forecast, "ignored: %s%s, because the server does not read settings from there",
		    topology_join(&names), topology_cite_lines(&lines));
}

/* Says what was assumed to count and read the nodes. */
static void say_assumptions(const struct forecast *forecast)
{
	const struct topology *topology = forecast->topology;
	size_t first = forecast->lines->n;
	texts files = {0};

	for (size_t i = 0; i < topology->assumptions.n; i++)
		say(forecast, "assumed: %s", topology->assumptions.v[i]);
	for (size_t i = 0; i < topology->masters.n; i++) {
		const struct forecast_group *group = topology->masters.v[i];

		for (size_t k = 0; k < group->assumptions.n; k++)
			say_once(forecast, first, textf("assumed: %s", group->assumptions.v[k]));
		vec_for (file, &group->scope->other_files)
			keep_push(&files, file->key);
	}
	if (files.n && !topology->all.v[0]->single_node)
		say(forecast,
		    "assumed: there are no relevant settings in %s, which rejoin has not read",
		    topology_join(&files));
}

/* Says what the times depend on, although no setting of a server shows it. */
static void say_network_assumptions(const struct forecast *forecast)
{
	const struct setting *retries = setting_at_end_of(SETTING_RETRIES);
	const groups *masters = &forecast->topology->masters;
	bool knows_retries = true, relies_on_probes = false;

	say(forecast, "assumed: the nodes are nearby, as in the zones of one region");
	for (size_t i = 0; i < masters->n; i++)
		knows_retries &= find_used(masters->v[i], retries) != NULL;
	if (!knows_retries && forecast->options->n_retries < 0)
		say(forecast, "assumed: " SETTING_RETRIES " is at the Linux default of %s",
		    retries->preset);
	/* A proxy answers the probes itself. */
	vec_for (group, &forecast->model.groups)
		relies_on_probes |= model_relies_on_keep_alives(&group->settings);
	if (relies_on_probes)
		say(forecast, "assumed: there is no proxy or service mesh between the nodes");
}

/* ---- 6. what would help ---------------------------------------------------------------------- */

/* Whether the times or the advice depend on what an unknown image does with its environment. */
static bool relies_on_unknown_image(const groups *masters, const struct forecast_advice *advice)
{
	for (size_t i = 0; i < masters->n; i++) {
		if (place_image_variables(masters->v[i]->scope) != VARIABLES_UNKNOWN)
			continue;
		if (advice->is_for_environment)
			return true;
		vec_for (used, &masters->v[i]->used)
			if (place_is_environment(used->fact))
				return true;
	}
	return false;
}

static bool find_advice(const struct forecast *forecast, struct forecast_advice *ret_advice)
{
	const struct forecast_group *first = forecast->topology->masters.v[0];

	return advice_find(&forecast->model, first->scope, first->deployment, forecast->product,
			   ret_advice);
}

/* Returns "10 to 16 s", and says if that is not enough for a drill. */
static const char *phrase_advised_time(const struct forecast *forecast,
				       const struct forecast_advice *advice)
{
	const struct forecast_drill *drill = forecast->options->drill;
	const char *range = phrase_range(advice->downtime);

	if (!drill || advice->downtime.most_us <= drill->rto_us)
		return range;
	return textf("%s (which %s still miss the RTO)", range,
		     would_or_could(drill, advice->downtime));
}

static void say_keep_alives(const struct forecast *forecast, const struct forecast_advice *advice)
{
	say(forecast,
	    "advice: TCP keep-alives would cut the failover time after a machine or network "
	    "failure to %s, unless there is a proxy between the nodes",
	    phrase_advised_time(forecast, advice));
	say(forecast, "  they also apply to remote cluster connections, so a network outage of "
		      "that length would interrupt cross-cluster search and replication");
	say(forecast, "  set this in %s:", advice->place);
	for (size_t i = 0; i < advice->lines.n; i++)
		say(forecast, "    %s", advice->lines.v[i]);
}

static void say_advice(const struct forecast *forecast)
{
	struct forecast_advice advice;
	bool has_advice = find_advice(forecast, &advice);

	if (relies_on_unknown_image(&forecast->topology->masters, &advice))
		say(forecast, "assumed: the image passes environment variables to the server as "
			      "settings, as the official images do");
	if (has_advice)
		say_keep_alives(forecast, &advice);
}

/* Keep-alives only help if the master's kernel is silent, so no other loss gets them. */
static void advise_drill(const struct forecast *forecast)
{
	struct forecast_cure *cure = forecast->options->drill->ret_cure;

	if (!may_miss_rto(forecast, MODEL_SILENCE) || !find_advice(forecast, &cure->advice))
		return;
	say_keep_alives(forecast, &cure->advice);
	cure->text =
		textf("TCP keep-alives should cut the failover time after a machine or network "
		      "failure to %s, unless there is a proxy between the nodes. They also "
		      "apply to remote cluster connections. Set %s in %s.",
		      phrase_advised_time(forecast, &cure->advice),
		      topology_join(&cure->advice.settings), cure->advice.place);
}

/* ---- the whole ------------------------------------------------------------------------------- */

static void say_brief(const struct forecast *forecast)
{
	if (!model_has_successor(&forecast->model)) {
		say(forecast,
		    "no node can take over, so the cluster is down until the master is back");
		return;
	}
	say_times_of_drill(forecast);
	say_misses_of_rto(forecast);
	advise_drill(forecast);
}

static int forecast_one_cluster(struct forecast *forecast, struct err *err)
{
	if (check_versions(forecast->topology, err))
		return err->code;
	topology_count(forecast->topology, forecast->options->n_master_eligible);
	if (make_model(forecast, err))
		return err->code;
	if (forecast->options->drill) {
		say_brief(forecast);
		return 0;
	}
	say_nodes(forecast);
	if (!model_has_successor(&forecast->model)) {
		say_why_nobody_takes_over(forecast);
		say_assumptions(forecast);
		return 0;
	}
	say_times(forecast);
	say_settings(forecast);
	say_misplaced(forecast);
	say_assumptions(forecast);
	say_network_assumptions(forecast);
	say_advice(forecast);
	return 0;
}

static int fail_without_settings(const struct tree *documents, struct err *err)
{
	const struct tree *first = documents->items.n ? documents->items.v[0].value : documents;
	const char *kind = tree_text(first, "kind");
	const char *what = "no Elasticsearch or OpenSearch settings or nodes found";

	if (!documents->items.n)
		what = "the file is empty, or has only comments";
	else if (tree_get(first, "error"))
		what = "this is an error response";
	else if (tree_get(first, "persistent") && !tree_get(first, "defaults"))
		what = "this response does not include the node-level settings";
	else if (kind && documents->items.n == 1)
		what = textf("this %s contains no Elasticsearch or OpenSearch settings or nodes",
			     kind);
	return tree_fail(first, err,
			 "%s; pass a node's configuration file, its Compose file, manifest or Helm "
			 "values, or the response to GET _nodes/settings",
			 what);
}

int forecast_documents(const struct tree *documents, const struct forecast_options *options,
		       texts *ret_lines, struct err *err)
{
	scopes all_scopes = {0};
	groups all_groups = {0};
	topologies clusters;

	if (scan_documents(documents, &all_scopes, err) ||
	    group_find_all(&all_scopes, &all_groups, err))
		return err->code;
	if (!all_groups.n)
		return fail_without_settings(documents, err);
	clusters = topology_divide(&all_groups);
	for (size_t i = 0; i < clusters.n && !err->code; i++) {
		struct forecast forecast = {.options = options,
					    .topology = &clusters.v[i],
					    .indent = "",
					    .lines = ret_lines};

		if (clusters.n > 1) {
			say(&forecast, "%s:", topology_name(forecast.topology));
			forecast.indent = "  ";
		}
		forecast_one_cluster(&forecast, err);
	}
	return err->code;
}

int forecast_text(const char *name, const char *text, size_t n,
		  const struct forecast_options *options, texts *ret_lines, struct err *err)
{
	static const char as_shipped[] = "cluster.name: as shipped";
	const struct tree *documents = tree_read(name, text, n, err);

	/* The products come with a configuration that has only comments. */
	if (documents && !documents->items.n &&
	    memmem(text, n, "cluster.name", strlen("cluster.name")))
		documents = tree_read(name, as_shipped, strlen(as_shipped), err);
	return documents ? forecast_documents(documents, options, ret_lines, err) : err->code;
}
