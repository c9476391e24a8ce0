/* study_sizes: a study that compares sizes of an existing cluster by stopping spares. Reports treat
 * it like a study of local clusters, except that all rows in model.clusters are one cluster. */
#ifndef REJOIN_REPORT_MODEL_STUDY_SIZES_H
#define REJOIN_REPORT_MODEL_STUDY_SIZES_H

#include "report/model/model.h"

/* Sets what the model has only for such studies. Call it after the trials have been loaded. */
int study_sizes_load(struct model *model, struct store *store, struct err *err);

/* Counts the measured trials of such studies by the roles of the node that they stopped. */
struct stopped_roles {
	size_t n_with_data, n_without_data;
	bool has_follower; /* Some trial stopped a node that was not the master. */
};
struct stopped_roles study_sizes_count_roles(const struct model *model);

/* True if this time depends on whether the stopped node held data, and the trials differ in that.
 */
bool study_sizes_mix_roles(const struct model *model, enum metric metric);

#endif
