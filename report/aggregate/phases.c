#include "report/aggregate/phases.h"

/* clang-format off */
const struct phase phases[N_PHASES] = {
	{"detection",       "from the fault until the first survivor no longer shows the old master", "detection",       -1,                METRIC_DETECTION},
	{"voting",          "then until the first survivor shows the new master",                     "election",        METRIC_DETECTION,  METRIC_REELECTION},
	{"announcing",      "then until the last survivor shows it",                                  "agreement",       METRIC_REELECTION, METRIC_AGREEMENT},
	{"second election", "then until the master that lasts, if that is another one",               "second election", METRIC_AGREEMENT,  METRIC_LASTING},
	{"first change",    "then until the cluster works again; below 0 if it did so earlier",       NULL,              METRIC_LASTING,    METRIC_USABLE},
	{"boot",            "from the start command until the node first responds",                   "boot",            -1,                METRIC_BOOT},
	{"admission",       "then until the first survivor lists it as a new process",                "rejoin",          METRIC_BOOT,       METRIC_REJOIN},
	{"catching up",     "then until voters and health are as before the fault",                   "redundancy",      METRIC_REJOIN,     METRIC_REDUNDANCY},
};
/* clang-format on */

void phases_collect(const struct model *model, const struct group *group, const struct phase *phase,
		    group_values *ret)
{
	ret->n = 0;
	for (size_t i = 0; i < group->trials.n; i++) {
		const struct model_trial *t = &model->trials.v[group->trials.v[i]];
		const struct model_value *to = model_counted(t, phase->to);
		const struct model_value *from =
			phase->from < 0 ? to : model_counted(t, phase->from);

		if (!to || to->censored > 0 || !from || from->censored > 0)
			continue;
		vec_push(ret, model_value_s(to) - (phase->from < 0 ? 0 : model_value_s(from)));
	}
	stats_sort(ret->v, ret->n);
}
