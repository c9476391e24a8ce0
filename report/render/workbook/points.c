/* The hidden sheets from which the charts of dots, differences and timelines are drawn. */
#include "report/render/workbook/sheet.h"
#include "report/sections/dots.h"
#include <math.h>

#define FIRST_SHEET "Chart data"
#define OTHER_SHEET "More chart data"
enum { HEAD_ROW = 1 };
enum { COL_GROUP_NUMBER, COL_WHAT, COL_X, COL_Y, COL_CHART, N_COLS };

void points_add(struct book *book, struct chart_point point)
{
	enum metric first = section_first_metric(&book->report);

	/* Programs find only the time of the headline on the first sheet. */
	if (first < N_TRIAL_METRICS && str_same(point.chart, dots_title(first)))
		vec_push(&book->first_points.all, point);
	else
		vec_push(&book->other_points.all, point);
}

lxw_chart_series *points_series(struct book *book, lxw_chart *chart, const char *name,
				bool is_named)
{
	bool is_first = book->first_points.n_drawn < book->first_points.all.n;
	struct chart_points *points = is_first ? &book->first_points : &book->other_points;
	struct chart_cells cells = {
		.sheet = is_first ? FIRST_SHEET : OTHER_SHEET,
		.first = (lxw_row_t)points->n_drawn + HEAD_ROW + 1,
		.last = (lxw_row_t)points->all.n + HEAD_ROW,
		.x = is_named ? COL_WHAT : COL_X,
		.y = is_named ? COL_X : COL_Y,
	};

	points->n_drawn = points->all.n;
	return chart_add(chart, cells, name, STYLE_INK);
}

static void write_points(struct book *book, const char *name, const struct chart_points *points)
{
	struct sheet sheet;

	if (!points->all.n)
		return;
	sheet_open(&sheet, book, name, "Data for the charts", false);
	sheet_head(&sheet, COL_GROUP_NUMBER, "group", 10, STYLE_WHOLE);
	sheet_head(&sheet, COL_WHAT, "trial", 14, STYLE_WHOLE);
	sheet_head(&sheet, COL_X, "time [s]", 14, STYLE_SECONDS);
	sheet_head(&sheet, COL_Y, "height", 14, STYLE_SECONDS);
	sheet_head(&sheet, COL_CHART, "chart", 40, STYLE_TEXT);
	sheet.row++;
	vec_for (point, &points->all) {
		sheet_number(&sheet, COL_GROUP_NUMBER, point->group ? (double)point->group : NAN,
			     STYLE_WHOLE);
		if (point->what)
			sheet_text(&sheet, COL_WHAT, point->what, STYLE_NEEDS);
		else
			sheet_number(&sheet, COL_WHAT, (double)point->trial, STYLE_WHOLE);
		sheet_number(&sheet, COL_X, point->x, STYLE_SECONDS);
		sheet_number(&sheet, COL_Y, point->y, STYLE_SECONDS);
		sheet_text(&sheet, COL_CHART, point->chart, STYLE_TEXT);
		sheet.row++;
	}
	sheet_is_table(&sheet, HEAD_ROW, N_COLS, 0);
}

void sheet_points(struct book *book)
{
	write_points(book, FIRST_SHEET, &book->first_points);
	write_points(book, OTHER_SHEET, &book->other_points);
	vec_done(&book->first_points.all);
	vec_done(&book->other_points.all);
}
