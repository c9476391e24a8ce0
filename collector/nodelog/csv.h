/* csv: reads logs that Kibana, Graylog or another program has exported as CSV. */
#ifndef REJOIN_COLLECTOR_NODELOG_CSV_H
#define REJOIN_COLLECTOR_NODELOG_CSV_H

#include "lib/str.h"
#include <stddef.h>

enum csv_column { CSV_TIME, CSV_LEVEL, CSV_LOGGER, CSV_NODE, CSV_MESSAGE, N_CSV_COLUMNS };

struct csv {
	char separator;		    /* 0: this is no table */
	int columns[N_CSV_COLUMNS]; /* the number of each in a row; -1: not there */
	struct str row;		    /* the last row, or the lines of it that are there */
	bool in_quotes;		    /* the row goes on in the next line */
	bool is_cut;		    /* The row was ended early, at MAX_ROW_BYTES. */
	bool is_merged; /* The row seems to have swallowed the next, for lack of a quote. */
	size_t n_lines, row_line; /* row_line is the number of the row's first line. */
};

/* Returns true if the line is the head of a table with a time and a message. */
bool csv_begin(struct csv *table, const char *line, size_t n);
/* Adds a line. Returns true if it ends a row. Its cells are then in ret_cells, "" for those that
 * are not there, and valid until the next call. */
bool csv_add(struct csv *table, const char *line, size_t n, const char *ret_cells[N_CSV_COLUMNS]);
void csv_done(struct csv *table);

/* Adds the cell whose quote stands before s, up to its end, with single quotes instead of double
 * ones. */
void csv_add_cell(const char *s, size_t n, struct str *text);

#endif
