#include "schema/store/split.h"
#include "lib/mem.h"
#include "lib/str.h"
#include "schema/types/version.h"

enum { MAX_NODES_NAMED = 5 };

static enum split_result result_of(const struct store_row *row)
{
	bool is_kept = store_int(row, SPLIT_IS_KEPT);

	if (store_is_null(row, SPLIT_MASTER))
		return SPLIT_CUT_OFF_UNSEEN;
	if (store_int(row, SPLIT_IS_CUT_OFF))
		return is_kept ? SPLIT_CUT_OFF_KEPT : SPLIT_CUT_OFF_ELECTED;
	return is_kept ? SPLIT_OTHERS_KEPT : SPLIT_OTHERS_ELECTED;
}

static char *describe_side(struct store *store, int64_t trial_id, const struct store_row *split,
			   struct err *err)
{
	VEC(char *) names = {0};
	struct str text = STR_INIT;

	store_for (row, store, SQL_SPLIT_SIDE, err, STORE_INT(trial_id),
		   STORE_INT(store_int(split, SPLIT_IS_CUT_OFF)))
		vec_push(&names, mem_strdup(store_text(row, 0)));
	str_add_list(&text, (const char *const *)names.v, names.n, MAX_NODES_NAMED);
	str_addf(&text, " %s %s as master", store_int(split, SPLIT_IS_KEPT) ? "kept" : "elected",
		 store_text(split, SPLIT_MASTER));
	vec_free(&names);
	return str_take(&text);
}

int split_read(struct store *store, int64_t trial_id, struct split *ret_split, struct err *err)
{
	*ret_split = (struct split){SPLIT_NO_SIDE, NULL};
	store_for (row, store, SQL_SPLIT, err, STORE_INT(trial_id),
		   STORE_INT(SINCE_PARTITION_SIDES)) {
		ret_split->result = result_of(row);
		if (ret_split->result != SPLIT_CUT_OFF_UNSEEN)
			ret_split->text = describe_side(store, trial_id, row, err);
	}
	return err->code;
}
