#include "report/model/amounts.h"
#include "schema/sql.h"

int amounts_load(struct model *model, struct store *store, struct err *err)
{
	struct model_trial *trial;

	vec_each (trial, &model->trials) {
		for (int amount = 0; amount < N_AMOUNTS; amount++)
			trial->amounts[amount] = -1;
		store_for (row, store, SQL_REPORT_AMOUNTS, err, STORE_INT(trial->id))
			trial->has_shards = store_int(row, 0);
	}
	return err->code;
}
