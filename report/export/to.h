/* export_to: writes the views of a recording as documents into Elasticsearch or OpenSearch.
 *
 * v_master_change goes to the index rejoin-master-change, and so on. The index template rejoin sets
 * the types of the fields. A document's _id says which row it is, not what the row contains.
 * Exporting again therefore updates the documents of changed rows, leaves the others as they are,
 * and completes an export that was cut short. Rows of trials that have not ended are left out.
 * A request has less than 1 MiB, unless a single document is larger. */
#ifndef REJOIN_REPORT_EXPORT_TO_H
#define REJOIN_REPORT_EXPORT_TO_H

#include "report/export/client.h"
#include "schema/store/view.h"

/* Numbers of documents. */
struct export_count {
	int64_t created, updated, there, failed; /* there: already, and unchanged */
};

/* are_named: the user has chosen the views. Otherwise v_sample and v_write are left out.
 * Documents that the cluster rejects are counted, and the first few are logged. Only what ends the
 * export is an error; ret_count then tells how far it came. */
int export_to(struct store *store, const struct store_views *views, bool are_named,
	      struct client *client, struct export_count *ret_count, struct err *err);

#endif
