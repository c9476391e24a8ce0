#include "schema/store/resumable.h"
#include "schema/types/version.h"

bool resumable_version(int64_t first_version)
{
	return first_version >= version_number(RESUMABLE_SINCE);
}

const char *resumable_condition(struct store *store, int64_t study_id)
{
	struct err ignored = ERR_INIT; /* The condition is true even where it is not needed. */
	int64_t may_plan_be_wrong = true;

	store_query_int(store, SQL_PLAN_MAY_BE_WRONG, &STORE_INT(study_id), 1, &may_plan_be_wrong,
			&ignored);
	if (!may_plan_be_wrong)
		return NULL;
	return "if you have to correct the plan, start a new drill with another --db";
}
