#include "report/model/model.h"
#include "schema/sql.h"

static_assert((int)REPORT_AMOUNTS_HAS_SHARDS == (int)N_AMOUNTS, "each amount has a column");

int amounts_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;

	vec_each (trial, &model->trials) {
		store_for (row, store, SQL_REPORT_AMOUNTS, err, STORE_INT(trial->id)) {
			for (int amount = 0; amount < N_AMOUNTS; amount++)
				trial->amounts[amount] = store_int_or(row, amount, -1);
			trial->least_copied_bytes =
				store_int_or(row, REPORT_AMOUNTS_LEAST_COPIED_BYTES, 0);
			trial->has_shards = store_int(row, REPORT_AMOUNTS_HAS_SHARDS);
			trial->health_before =
				(uint8_t)store_int(row, REPORT_AMOUNTS_HEALTH_BEFORE);
		}
	}
	return err->code;
}
