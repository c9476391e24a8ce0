#include "report/render/text/section.h"
#include <math.h>
#include <string.h>

static const struct section_cell blank_cell = {.number = NAN, .is_blank = true};

static struct section_table copy_with_own_columns(const struct section_table *table)
{
	struct section_table copy = *table;

	copy.columns = keep_alloc(table->n_columns * sizeof *copy.columns);
	memcpy(copy.columns, table->columns, table->n_columns * sizeof *copy.columns);
	return copy;
}

static bool is_constant_column(const struct section_table *table, size_t column)
{
	enum section_kind kind = table->columns[column].kind;
	const char *first = section_cell_text(&table->cells.v[column], kind);

	for (size_t i = column; i < table->cells.n; i += table->n_columns)
		if (!str_same(first, section_cell_text(&table->cells.v[i], kind)))
			return false;
	return true;
}

/* Returns table->n_columns if no optional column is left. */
static size_t least_useful_column(const struct section_table *table)
{
	size_t first = table->n_columns;

	for (size_t c = 0; c < table->n_columns; c++) {
		if (!table->columns[c].is_optional || !section_has_column(table, c, IN_TERMINAL))
			continue;
		if (is_constant_column(table, c))
			return c;
		if (c < first)
			first = c;
	}
	return first;
}

bool narrow_drop_column(struct section_table *table)
{
	size_t column = least_useful_column(table);

	if (column == table->n_columns)
		return false;
	*table = copy_with_own_columns(table);
	table->columns[column].only = IN_PAGE;
	return true;
}

/* ---- a line for each time ---- */

/* Where the columns of a table are. */
struct places {
	const bool *is_shown;
	size_t key; /* the first column that is shown */
	size_t first_time, n_per_time;
};

static struct places places_of(const struct section_table *table)
{
	struct places places = {.is_shown = section_shown_columns(table, IN_TERMINAL)};

	while (!places.is_shown[places.key])
		places.key++;
	while (places.first_time < table->n_columns &&
	       table->columns[places.first_time].kind != SECTION_SECONDS)
		places.first_time++;
	for (size_t c = places.first_time; c < table->n_columns; c++)
		if (table->columns[c].span == table->columns[places.first_time].span)
			places.n_per_time++;
	return places;
}

static void stack_row(const struct section_table *table, const struct places *places,
		      const struct section_cell *row, struct section_table *to)
{
	for (size_t c = 0; c < to->n_columns; c++)
		keep_push(&to->cells, c < places->first_time ? row[c] : blank_cell);
	for (size_t time = places->first_time; time < table->n_columns;
	     time += places->n_per_time) {
		struct section_cell name = {
			.text = textf("  %s", table->columns[time].span->brief)};

		if (!places->is_shown[time])
			continue;
		for (size_t c = 0; c < places->first_time; c++)
			keep_push(&to->cells, c == places->key ? name : blank_cell);
		for (size_t c = time; c < time + places->n_per_time; c++)
			keep_push(&to->cells, row[c]);
	}
}

struct section_table narrow_stack_times(const struct section_table *table)
{
	struct section_table narrow = copy_with_own_columns(table);
	struct places places = places_of(table);

	if (!places.n_per_time)
		return narrow;
	narrow.n_columns = places.first_time + places.n_per_time;
	for (size_t c = places.first_time; c < narrow.n_columns; c++)
		narrow.columns[c].span = NULL;
	memset(&narrow.cells, 0, sizeof narrow.cells);
	for (size_t i = 0; i < table->cells.n; i += table->n_columns)
		stack_row(table, &places, &table->cells.v[i], &narrow);
	return narrow;
}
