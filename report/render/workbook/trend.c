/* A chart of one kind's drills by date: the median and the worst time of each, and the RTO. */
#include "report/out/phrase.h"
#include "report/render/workbook/sheet.h"
#include <math.h>

enum { HEIGHT_ROWS = 13, N_DATES = 6, N_TIMES = 5 };

struct plot {
	struct book *book;
	const struct section_trend *trend;
	lxw_chart *chart;
	double top_s;
};

static void add_point(const struct plot *plot, const char *what, int64_t utc_us, double seconds)
{
	points_add(plot->book, (struct chart_point){plot->trend->title, 0, what, 0,
						    sheet_date(utc_us), seconds});
}

static bool has_median(const struct section_point *point)
{
	return isfinite(point->times.of[STATS_P50].value);
}

static bool is_first_of_its_row(const struct section_trend *trend,
				const struct section_point *point)
{
	for (const struct section_point *other = trend->points.v; other < point; other++)
		if (has_median(other) && str_same(other->label, point->label))
			return false;
	return true;
}

/* Each row of the first table has a series, in its own colour. */
static void add_medians(const struct plot *plot)
{
	vec_for (first, &plot->trend->points) {
		if (!has_median(first) || !is_first_of_its_row(plot->trend, first))
			continue;
		vec_for (point, &plot->trend->points)
			if (has_median(point) && str_same(point->label, first->label))
				add_point(plot, "median", point->utc_us,
					  point->times.of[STATS_P50].value);
		chart_as_dots(points_series(plot->book, plot->chart,
					    textf("%s: median", first->label), false),
			      style_series[first->series], 7);
	}
}

static void add_marks(const struct plot *plot, const char *name, uint8_t marker, lxw_color_t color)
{
	lxw_chart_series *series = points_series(plot->book, plot->chart, name, false);

	chart_as_dots(series, color, 6);
	chart_series_set_marker_type(series, marker);
}

static void add_worst_times(const struct plot *plot)
{
	bool has_any = false;

	vec_for (point, &plot->trend->points) {
		if (point->times.n_censored || point->times.n < 2)
			continue;
		add_point(plot, "worst", point->utc_us, point->times.last_s);
		has_any = true;
	}
	if (has_any)
		add_marks(plot, "worst", LXW_CHART_MARKER_TRIANGLE, STYLE_INK);
}

/* Such a drill has no worst time, so it is marked at the top. */
static void add_time_outs(const struct plot *plot)
{
	const char *name = NULL;

	vec_for (point, &plot->trend->points) {
		if (!point->times.n_censored)
			continue;
		name = phrase_censored(point->times.last_s);
		add_point(plot, name, point->utc_us, plot->top_s);
	}
	if (name)
		add_marks(plot, name, LXW_CHART_MARKER_SQUARE, STYLE_BAD_COLOR);
}

static void add_objectives(const struct plot *plot)
{
	vec_for (objective, &plot->trend->objectives) {
		add_point(plot, "objective", objective->from_utc_us, objective->seconds);
		add_point(plot, "objective", objective->to_utc_us, objective->seconds);
		chart_as_line(points_series(plot->book, plot->chart, phrase_rto(objective->seconds),
					    false),
			      STYLE_INK, 2.25F);
	}
}

/* The ticks are whole days, or else whole hours or minutes. */
static void set_date_axis(lxw_chart_axis *axis, double from, double to)
{
	enum { HOURS = 24, MINUTES = 24 * 60 };
	double per_day = to - from > 3 ? 1 : to - from > 3.0 / HOURS ? HOURS : MINUTES;
	double margin = fmax(0.02 * (to - from), 0.5 / MINUTES);
	double first = floor((from - margin) * per_day);
	double step = ceil(((to + margin) * per_day - first) / N_DATES);

	chart_axis_set_min(axis, first / per_day);
	chart_axis_set_max(axis, (first + N_DATES * step) / per_day);
	chart_axis_set_major_unit(axis, step / per_day);
	chart_axis_set_num_format(axis, per_day > 1 ? "yyyy-mm-dd hh:mm" : "yyyy-mm-dd");
}

void trend_draw(struct sheet *sheet, const struct section_trend *trend)
{
	struct plot plot = {.book = sheet->book,
			    .trend = trend,
			    .chart = chart_new(sheet->book->workbook, LXW_CHART_SCATTER,
					       trend->title, NULL, NULL),
			    .top_s = section_trend_top_s(trend)};

	add_medians(&plot);
	add_worst_times(&plot);
	add_time_outs(&plot);
	add_objectives(&plot);
	set_date_axis(plot.chart->x_axis, sheet_date(trend->from_utc_us),
		      sheet_date(trend->to_utc_us));
	chart_time_axis(plot.chart->y_axis, 0, 1.05 * plot.top_s, N_TIMES);
	chart_put_sized(sheet->ws, plot.chart, ++sheet->row, 0, sheet_pixels(sheet, 0, sheet->last),
			HEIGHT_ROWS * CHART_ROW_PX);
	sheet->row += HEIGHT_ROWS;
}
