#include "collector/nodelog/csv.h"
#include "collector/nodelog/entry.h"
#include <string.h>

/* Parts of the names that columns have. The first that fits decides. */
static const struct {
	const char *part;
	enum csv_column column;
} heads[] = {
	{"node.name", CSV_NODE},   {"message", CSV_MESSAGE}, {"_raw", CSV_MESSAGE},
	{"line", CSV_MESSAGE},	   {"level", CSV_LEVEL},     {"logger", CSV_LOGGER},
	{"component", CSV_LOGGER}, {"time", CSV_TIME},	     {"date", CSV_TIME},
};

/* Takes the next cell out of the row at *at, without its quotes, and ends it with a NUL. Returns
 * NULL after the last. */
static char *next_cell(char **at, char separator)
{
	char *cell = *at, *to = cell, *from = cell;
	bool is_quoted = false;

	if (!cell)
		return NULL;
	for (; *from && (is_quoted || *from != separator); from++)
		if (*from != '"')
			*to++ = *from;
		else if (is_quoted && from[1] == '"')
			*to++ = *from++;
		else
			is_quoted = !is_quoted;
	*at = *from ? from + 1 : NULL;
	*to = '\0';
	return cell;
}

/* Notes what a column has, unless an earlier one has it. No name is as long as a line of a log. */
static void note_head(struct csv *table, int i, const char *name)
{
	enum { MOST_BYTES = 40 };

	if (strlen(name) > MOST_BYTES)
		return;
	for (size_t k = 0; k < sizeof heads / sizeof *heads; k++) {
		if (!strcasestr(name, heads[k].part))
			continue;
		if (table->columns[heads[k].column] < 0)
			table->columns[heads[k].column] = i;
		return;
	}
}

bool csv_begin(struct csv *table, const char *line, size_t n)
{
	static const char separators[] = ",;\t";
	char *cell;

	n = entry_trimmed(line, n);
	if (memchr(line, '{', n) || memchr(line, '[', n)) /* names have none, but entries do */
		return false;
	for (const char *separator = separators; *separator; separator++) {
		str_auto struct str row = STR_INIT;
		char *at;

		for (int i = 0; i < N_CSV_COLUMNS; i++)
			table->columns[i] = -1;
		str_add_n(&row, line, n);
		at = row.s;
		for (int i = 0; (cell = next_cell(&at, *separator)); i++)
			note_head(table, i, cell);
		if (table->columns[CSV_TIME] >= 0 && table->columns[CSV_MESSAGE] >= 0) {
			table->separator = *separator;
			return true;
		}
	}
	return false;
}

/* The line continues a quoted cell. Returns true if that cell seems to end without a separator
 * after it, because the quote that ends it was meant to begin a cell of another row. */
static bool closes_cell_wrongly(const char *line, size_t n, char separator)
{
	n = entry_trimmed(line, n);
	for (size_t i = 0; i + 1 < n; i++) {
		if (line[i] != '"')
			continue;
		if (line[i + 1] != '"')
			return line[i + 1] != separator;
		i++;
	}
	return false;
}

bool csv_add(struct csv *table, const char *line, size_t n, const char *ret_cells[N_CSV_COLUMNS])
{
	char *at, *cell;

	/* A program that writes CRLF in text mode on Windows produces CR CR LF. */
	while (n && line[n - 1] == '\r')
		n--;
	table->n_lines++;
	if (!table->in_quotes) {
		str_clear(&table->row);
		table->row_line = table->n_lines;
		table->is_merged = false;
	} else {
		str_add(&table->row, "\n");
		table->is_merged |= closes_cell_wrongly(line, n, table->separator);
	}
	str_add_n(&table->row, line, n);
	for (size_t i = 0; i < n; i++)
		table->in_quotes ^= line[i] == '"';
	table->is_cut = table->in_quotes && table->row.n > MAX_ROW_BYTES;
	if (table->is_cut)
		table->in_quotes = false;
	if (table->in_quotes)
		return false;
	for (int i = 0; i < N_CSV_COLUMNS; i++)
		ret_cells[i] = "";
	at = table->row.s;
	for (int i = 0; (cell = next_cell(&at, table->separator)); i++)
		for (int k = 0; k < N_CSV_COLUMNS; k++)
			if (table->columns[k] == i)
				ret_cells[k] = cell;
	return true;
}

void csv_add_cell(const char *s, size_t n, struct str *text)
{
	for (size_t i = 0; i < n; i++) {
		if (s[i] == '"' && (i + 1 == n || s[i + 1] != '"'))
			return;
		str_add_n(text, s + i, 1);
		i += s[i] == '"';
	}
}

void csv_done(struct csv *table)
{
	str_done(&table->row);
	table->separator = 0;
}
