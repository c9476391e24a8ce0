/* How much longer set-ups take than others: a row for each pair, with its numbers, and beside them
 * a dot on the line of its interval. */
#include "report/render/workbook/sheet.h"
#include <math.h>

enum { COL_NAME, COL_SHIFT, COL_FROM, COL_TO, COL_WORD, COL_CHART };
enum { ROW_PX = 28, LONG_NAME = 44, CHART_PX = 460 };

static void add_heads(struct sheet *sheet)
{
	sheet_text(sheet, COL_NAME, "pair", STYLE_HEAD_KEY);
	sheet_text(sheet, COL_SHIFT, "longer by\u00a0[s]", STYLE_HEAD_NR);
	sheet_merged(sheet, COL_FROM, COL_TO, "95% CI", STYLE_HEAD_MIDDLE);
	sheet_text(sheet, COL_WORD, "difference", STYLE_HEAD);
	sheet->row++;
}

/* Returns how many lines its name takes. */
static double add_row(struct sheet *sheet, const struct section_shift *shift)
{
	sheet->lines = 1;
	sheet_fitted(sheet, COL_NAME, shift->name, LONG_NAME, STYLE_KEY);
	sheet_number(sheet, COL_SHIFT, shift->value, STYLE_SIGNED);
	if (section_shift_has_interval(shift)) {
		sheet_number(sheet, COL_FROM, shift->lo, STYLE_SIGNED_FROM);
		sheet_number(sheet, COL_TO, shift->hi, STYLE_SIGNED_TO);
	}
	sheet_fitted(sheet, COL_WORD, shift->difference, LONG_NAME,
		     shift->is_shown ? STYLE_STRONG : STYLE_FAINT);
	sheet->row++;
	return sheet->lines;
}

static void add_point(struct book *book, const struct section_shifts *shifts, const char *what,
		      double x, double y)
{
	points_add(book,
		   (struct chart_point){textf("%s: differences", shifts->title), 0, what, 0, x, y});
}

/* A difference that the trials show is black, any other grey. level is its place on the y axis. */
static void draw_shift(struct book *book, lxw_chart *chart, const struct section_shifts *shifts,
		       const struct section_shift *shift, double level)
{
	lxw_color_t color = shift->is_shown ? STYLE_INK : style_parts[1];

	if (section_shift_has_interval(shift)) {
		add_point(book, shifts, "interval", shift->lo, level);
		add_point(book, shifts, "interval", shift->hi, level);
		chart_as_line(points_series(book, chart, "95% confidence interval", false), color,
			      2);
	}
	if (isfinite(shift->value)) {
		add_point(book, shifts, "difference", shift->value, level);
		chart_as_dots(points_series(book, chart, shift->name, false), color, 8);
	}
}

/* Returns NULL if no pair has a number. */
static lxw_chart *make_chart(struct book *book, const struct section_shifts *shifts)
{
	double from_s = 0, to_s = 0;
	bool has_number = false;
	lxw_chart *chart;

	vec_for (shift, &shifts->rows) {
		has_number |= isfinite(shift->value);
		from_s = fmin(from_s, section_shift_has_interval(shift) ? shift->lo : shift->value);
		to_s = fmax(to_s, section_shift_has_interval(shift) ? shift->hi : shift->value);
	}
	if (!has_number)
		return NULL;
	chart = chart_new_rows(book->workbook, shifts->rows.n);
	chart_time_axis(chart->x_axis, from_s - 0.03 * (to_s - from_s),
			to_s + 0.03 * (to_s - from_s), CHART_STEPS);
	add_point(book, shifts, "no difference", 0, 0);
	add_point(book, shifts, "no difference", 0, -(double)shifts->rows.n);
	chart_as_line(points_series(book, chart, "no difference", false), STYLE_INK, 0.75F);
	for (size_t i = 0; i < shifts->rows.n; i++)
		draw_shift(book, chart, shifts, &shifts->rows.v[i], -0.5 - (double)i);
	return chart;
}

void shifts_draw(struct sheet *sheet, const struct section_shifts *shifts)
{
	double row_px = ROW_PX;
	lxw_row_t top;
	lxw_chart *chart;

	sheet->row++;
	sheet_line(sheet, shifts->title, STYLE_SECTION);
	add_heads(sheet);
	top = sheet->row++;
	sheet_row_pixels(sheet, top, CHART_ABOVE_PX);
	vec_for (shift, &shifts->rows)
		row_px = fmax(row_px, add_row(sheet, shift) * (CHART_ROW_PX + 1));
	sheet->lines = 0;
	/* The rows of the chart have one height, so those of the cells need it too. */
	for (lxw_row_t row = top + 1; row < sheet->row; row++)
		sheet_row_pixels(sheet, row, row_px);
	chart = make_chart(sheet->book, shifts);
	if (!chart)
		return;
	sheet_row_pixels(sheet, sheet->row++, CHART_BELOW_PX);
	chart_put_sized(sheet->ws, chart, top, COL_CHART, CHART_PX,
			CHART_ABOVE_PX + row_px * (double)shifts->rows.n + CHART_BELOW_PX);
}
