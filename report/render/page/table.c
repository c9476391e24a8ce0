/* Tables, and the charts that belong to them. */
#include "report/render/page/impl.h"
#include <string.h>

static void begin_table(struct page *page, const char *classes, const char *caption)
{
	size_t id = ++page->n_ids;

	html_add(page->out,
		 "<div class=\"%s\" role=\"group\" aria-labelledby=\"x%zu\" tabindex=\"0\">"
		 "<table><caption id=\"x%zu\">%s</caption>\n<thead><tr>",
		 classes, id, id, caption);
}

void page_table(struct page *page, const char *caption)
{
	begin_table(page, "scroll", caption);
}

void page_table_end(struct page *page)
{
	html_add(page->out,
		 page->in_row ? "</tr></tbody></table></div>\n" : "</tbody></table></div>\n");
	page->in_row = false;
}

void page_head(struct page *page, const char *title, bool is_number)
{
	html_add(page->out,
		 is_number ? "<th scope=\"col\" class=\"nr\">%s</th>" : "<th scope=\"col\">%s</th>",
		 title);
}

void page_body(struct page *page)
{
	html_add(page->out, "</tr></thead>\n<tbody>");
}

void page_row(struct page *page)
{
	html_add(page->out, page->in_row ? "</tr>\n<tr>" : "\n<tr>");
	page->in_row = true;
}

void page_cell(struct page *page, const char *text)
{
	html_add(page->out, "<td>%s</td>", text);
}

/* Returns the attribute with its space; "": there is no class. A phone hides the class "wide". */
static const char *class_of(const char *name, const struct section_column *column)
{
	if (column->is_optional)
		name = textf("%s%swide", name, *name ? " " : "");
	return *name ? textf(" class=\"%s\"", name) : "";
}

static const char *alignment_of(const struct section_column *column)
{
	if (column->kind == SECTION_WORD)
		return "nb";
	return section_is_number(column->kind) ? "nr" : "";
}

static void add_cell(struct page *page, const struct section_table *table, size_t i)
{
	const struct section_column *column = &table->columns[i % table->n_columns];
	const struct section_cell *cell = &table->cells.v[i];
	const char *name = column->kind == SECTION_CODE ? "code" : alignment_of(column);
	const char *tag = column->is_key ? "th" : "td";

	str_addf(page->out, "<%s%s%s>", tag, column->is_key ? " scope=\"row\"" : "",
		 class_of(name, column));
	if (cell->link)
		html_add(page->out, "<a href=\"#%s\">%s</a>", cell->link, cell->text);
	else
		html_add(page->out, cell->is_marked ? "<strong>%s</strong>" : "%s",
			 section_cell_text(cell, column->kind));
	str_addf(page->out, "</%s>", tag);
}

/* Draws the table's charts. Returns whether they show all of its numbers. */
static bool add_charts(struct page *page, const struct section_table *table)
{
	if (table->dots)
		return page_dots(page, table);
	vec_for (bars, &table->bars)
		page_bars(page, table, bars);
	return false;
}

static size_t count_optional(const struct section_table *table, const struct section_span *span)
{
	size_t n = 0;

	for (size_t c = 0; c < table->n_columns; c++)
		n += table->columns[c].span == span && table->columns[c].is_optional &&
		     section_has_column(table, c, IN_PAGE);
	return n;
}

/* Lets a line break before the unit, so that a span's title does not widen its columns on a phone.
 */
static const char *with_loose_unit(const char *title)
{
	const char *space = strstr(title, "\u00a0[");

	return space ? textf("%.*s %s", (int)(space - title), title, strchr(space, '[')) : title;
}

/* The optional columns of a span are its last. They get a cell of their own, which a phone hides.
 */
static void add_span(struct page *page, const struct section_table *table, size_t column)
{
	const struct section_column *first = &table->columns[column];
	size_t n_optional = count_optional(table, first->span);

	html_add(page->out, "<th scope=\"col\" colspan=\"%zu\" class=\"span\">%s</th>",
		 section_span_length(table, column, IN_PAGE) - n_optional,
		 with_loose_unit(section_with_unit(first->span->title, first)));
	if (n_optional)
		html_add(page->out, "<td colspan=\"%zu\" class=\"span wide\"></td>", n_optional);
}

/* Adds the row above the heads. */
static void add_spans(struct page *page, const struct section_table *table)
{
	for (size_t c = 0; c < table->n_columns; c++) {
		const struct section_column *column = &table->columns[c];

		if (section_span_length(table, c, IN_PAGE))
			add_span(page, table, c);
		else if (!column->span && section_has_column(table, c, IN_PAGE))
			str_addf(page->out, "<td%s></td>", class_of("", column));
	}
	html_add(page->out, "</tr>\n<tr>");
}

static void add_head(struct page *page, const struct section_column *column)
{
	str_addf(page->out, "<th scope=\"col\"%s>", class_of(alignment_of(column), column));
	html_add(page->out, "%s</th>", column->span ? column->head : section_head(column));
}

void page_add_table(struct page *page, const struct section_table *table)
{
	const bool *is_shown = section_shown_columns(table, IN_PAGE);
	size_t before = page->out->n;
	bool is_folded;

	if (!table->n_columns || add_charts(page, table))
		return;
	is_folded = table->is_folded || page->out->n > before;
	if (is_folded)
		html_add(page->out, "<details><summary>%s</summary>\n", table->caption);
	begin_table(page, section_has_spans(table) ? "scroll spanned" : "scroll", table->caption);
	if (section_has_spans(table))
		add_spans(page, table);
	for (size_t c = 0; c < table->n_columns; c++)
		if (is_shown[c])
			add_head(page, &table->columns[c]);
	page_body(page);
	for (size_t i = 0; i < table->cells.n; i++) {
		if (i % table->n_columns == 0)
			page_row(page);
		if (is_shown[i % table->n_columns])
			add_cell(page, table, i);
	}
	page_table_end(page);
	html_add(page->out, is_folded ? "</details>\n" : "");
}
