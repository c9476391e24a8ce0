#include "report/model/study_sizes.h"
#include "lib/format/deflate.h"
#include "lib/format/text.h"
#include "lib/net/address.h"
#include "report/out/column.h"
#include "schema/sql.h"

/* Returns the host of a URL; all loopback addresses give "localhost". */
static const char *host_of(const char *url)
{
	return address_is_loopback(url) ? "localhost" : keep(address_host(url));
}

static bool share_machine(struct store *store, int64_t study_id, struct err *err)
{
	name_list hosts = {0};
	bool is_docker = false;

	store_for (row, store, SQL_REPORT_NODE_URLS, err, STORE_INT(study_id)) {
		const char *url = text_column(row, REPORT_NODE_URLS_HTTP_URL);

		is_docker |= str_same(store_text(row, REPORT_NODE_URLS_DRIVER), "docker");
		if (url)
			name_keep(&hosts, host_of(url));
	}
	return is_docker || hosts.n == 1;
}

/* Returns the host of the first line such as "timed out after [5s] resolving host [es04]"; newer
 * servers have more words in the middle. NULL: there is no such line. */
static const char *find_slow_seed_host(const struct str *log)
{
	enum { MAX_HOST_BYTES = 255 };
	static const char before[] = "timed out after [", after[] = " resolving host [";

	for (size_t at = 0, n; at < log->n; at += n + 1) {
		const char *line = log->s + at, *found;

		n = strcspn(line, "\n");
		found = memmem(line, n, after, strlen(after));
		if (!found || !memmem(line, (size_t)(found - line), before, strlen(before)))
			continue;
		found += strlen(after);
		if (strcspn(found, "]\n") <= MAX_HOST_BYTES)
			return keep(text_clean(textf("%.*s", (int)strcspn(found, "]\n"), found)));
	}
	return NULL;
}

static void read_logs(struct model_trial *trial, struct store *store, struct err *err)
{
	store_for (row, store, SQL_REPORT_TRIAL_LOGS, err, STORE_INT(trial->id)) {
		str_auto struct str log = STR_INIT;
		size_t n_packed;
		const void *packed = store_blob(row, REPORT_TRIAL_LOGS_LINES, &n_packed);

		/* A damaged log breaks the seal, which is reported anyway. */
		if (!trial->slow_seed_host &&
		    !deflate_unpack(packed, n_packed,
				    (size_t)store_int(row, REPORT_TRIAL_LOGS_N_BYTES), &log,
				    &(struct err)ERR_INIT))
			trial->slow_seed_host = find_slow_seed_host(&log);
	}
}

static bool has_node_left(const struct model_study *study)
{
	vec_for (left, &study->left)
		if (action_by_name(left->action) != ACTION_AFTER_REJOIN)
			return true;
	return false;
}

int study_sizes_load(struct model *model, struct store *store, struct err *err)
{
	struct model_study *study;
	struct model_trial *trial;

	vec_each (study, &model->studies) {
		if (!study->stops_spares)
			continue;
		study->shares_machine = share_machine(store, study->id, err);
		/* To restore the cluster is to bring its nodes back, so the verdict names them. */
		if (has_node_left(study))
			study->is_unrestored = false;
	}
	vec_each (trial, &model->trials) {
		if (!model->studies.v[trial->study].stops_spares)
			continue;
		store_for (row, store, SQL_REPORT_VICTIM_HOLDS_DATA, err, STORE_INT(trial->id))
			trial->victim_role =
				store_int(row, 0) ? VICTIM_WITH_DATA : VICTIM_WITHOUT_DATA;
		read_logs(trial, store, err);
	}
	return err->code;
}

struct stopped_roles study_sizes_count_roles(const struct model *model)
{
	struct stopped_roles roles = {0};

	vec_for (trial, &model->trials) {
		if (trial->victim_role == VICTIM_UNKNOWN || model_is_extra(trial) ||
		    !outcome_is_measured(trial->outcome))
			continue;
		roles.n_with_data += trial->victim_role == VICTIM_WITH_DATA;
		roles.n_without_data += trial->victim_role == VICTIM_WITHOUT_DATA;
		roles.has_follower |= !str_same(trial->victim, trial->old_master);
	}
	return roles;
}

bool study_sizes_mix_roles(const struct model *model, enum metric metric)
{
	struct stopped_roles roles;

	if (metric != METRIC_NOT_GREEN && metric != METRIC_REJOIN)
		return false;
	roles = study_sizes_count_roles(model);
	return roles.n_with_data && roles.n_without_data;
}
