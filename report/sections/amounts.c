/* What the cluster of each set-up held, and what its trials copied. */
#include "report/out/phrase.h"
#include "report/sections/sections.h"
#include <math.h>

static double largest_of(const struct answer_row *rows, size_t n_rows, enum amount amount)
{
	double largest = NAN;

	for (size_t i = 0; i < n_rows; i++)
		largest = fmax(largest, rows[i].group->amounts[amount].max);
	return largest;
}

static struct section_column column_below(const struct section_span *span, enum section_kind kind,
					  const char *head)
{
	return (struct section_column){.head = head, .kind = kind, .span = span};
}

static void say_missing(const struct answer_row *rows, size_t n_rows, struct section *to)
{
	size_t n_known = 0, n_trials = 0;

	for (size_t i = 0; i < n_rows; i++) {
		n_known += rows[i].group->amounts[AMOUNT_COPIED].n;
		n_trials += rows[i].group->n_trials;
	}
	if (n_known < n_trials)
		section_note(to,
			     "What was copied is not known for %zu of %s; the view v_amount has "
			     "the reasons.",
			     n_trials - n_known, phrase_count(n_trials, "trial", "trials"));
}

void section_amounts(const struct answer_row *rows, size_t n_rows, struct section *ret)
{
	static const struct section_span held = {"Held", "held"};
	static const struct section_span copies = {"Shard copies per trial", "shard copies"};
	struct phrase_size_unit held_unit =
		phrase_size_unit(largest_of(rows, n_rows, AMOUNT_HELD_BYTES));
	struct phrase_size_unit copied_unit =
		phrase_size_unit(largest_of(rows, n_rows, AMOUNT_COPIED_BYTES));
	struct section_span *copied = keep_alloc(sizeof *copied);
	struct section_table *table;

	/* A cluster without shards has nothing to copy. */
	if (!(largest_of(rows, n_rows, AMOUNT_SHARDS) > 0))
		return;
	*copied = (struct section_span){textf("Copied per trial\u00a0[%s]", copied_unit.name),
					textf("copied\u00a0[%s]", copied_unit.name)};
	table = SECTION_TABLE(ret, "What the cluster held, and what a trial copied",
			      COL_KEY("data"), column_below(&held, SECTION_COUNT, "documents"),
			      column_below(&held, SECTION_SIZE, held_unit.name),
			      column_below(&copies, SECTION_SIZE, "reused"),
			      column_below(&copies, SECTION_SIZE, "copied"),
			      column_below(copied, SECTION_SIZE, "median"),
			      column_below(copied, SECTION_SIZE, "most"));
	for (const struct answer_row *row = rows; row < rows + n_rows; row++) {
		const struct group_amount *amounts = row->group->amounts;

		section_cell(table, row->label);
		section_number(table, round(amounts[AMOUNT_DOCUMENTS].median));
		section_number(table, amounts[AMOUNT_HELD_BYTES].median / held_unit.bytes);
		section_number(table, amounts[AMOUNT_REUSED].median);
		section_number(table, amounts[AMOUNT_COPIED].median);
		section_number(table, amounts[AMOUNT_COPIED_BYTES].median / copied_unit.bytes);
		section_number(table, amounts[AMOUNT_COPIED_BYTES].max / copied_unit.bytes);
	}
	say_missing(rows, n_rows, ret);
}
