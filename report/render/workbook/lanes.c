/* A timeline as a chart of stacked bars, from the start of the outage on: first a bar for each time
 * that it marks, then one for each node. The n-th series has the n-th piece of every bar. A second
 * chart has the searches, alerts and checks of the whole trial. */
#include "lib/format/text.h"
#include "report/render/workbook/sheet.h"
#include <math.h>

enum { MAX_NODES = 16, MAX_PIECES = 60, BAR_PX = 30, AXIS_PX = 50 };
enum { CHARS_ACROSS = 110 }; /* that fit into a bar of the whole length */

/* The colours of the page. A node that does not respond has no bar. */
static const lxw_color_t colors[N_LOOKS] = {[LOOK_OLD] = 0xd5dae0,
					    [LOOK_NONE] = 0xb93d0b,
					    [LOOK_NEW] = 0xa8cdec,
					    [LOOK_PASSING] = 0xecd38c};

static const lxw_color_t probe_colors[N_PROBE_LOOKS] = {
	[PROBE_LOOK_OK] = 0xc3e4d3,	 [PROBE_LOOK_OLD] = 0xd5dae0,
	[PROBE_LOOK_FIRING] = 0xcfc0f0,	 [PROBE_LOOK_SLOW] = 0xfbe3cf,
	[PROBE_LOOK_PARTIAL] = 0xf0a470, [PROBE_LOOK_FAILED] = 0xb93d0b};

struct piece {
	double length_s; /* Negative lengths are stacked from zero to the left. */
	const char *word;
	lxw_color_t color; /* 0: none */
	bool is_dark;
	bool is_dashed; /* its outline */
};

struct bar {
	const char *name;
	VEC(struct piece) pieces;
};

typedef VEC(struct bar) bars;

static struct bar node_bar(const struct section_lanes *lanes, const struct timeline_node *node,
			   double to_s)
{
	struct bar bar = {.name = node->name};

	for (size_t i = 0; i < node->spans.n && bar.pieces.n < MAX_PIECES; i++) {
		const struct timeline_span *span = &node->spans.v[i];
		enum timeline_look look = timeline_look(lanes->timeline, node, i);
		double length_s = fmin(span->to_s, to_s) - fmax(span->from_s, 0);

		if (length_s > 0)
			keep_push(&bar.pieces,
				  (struct piece){length_s, timeline_word(span), colors[look],
						 look == LOOK_NONE, false});
	}
	return bar;
}

static struct piece probe_piece(const struct probe_lane *lane, const struct probe_span *span,
				double sign)
{
	return (struct piece){.length_s = sign * (span->to_s - span->from_s),
			      .word = probe_lane_word(lane, span->look),
			      .color = probe_colors[span->look],
			      .is_dark = span->look == PROBE_LOOK_FAILED,
			      .is_dashed = span->look == PROBE_LOOK_UNKNOWN};
}

static struct bar probe_bar(const struct probe_lane *lane, double from_s, double to_s)
{
	probe_spans after = probe_lane_simplify(lane, 0, to_s, MAX_PIECES), before = {0};
	struct bar bar = {.name = lane->note ? textf("%s (%s)", lane->name, lane->note)
					     : lane->name};

	if (from_s < 0)
		before = probe_lane_simplify(lane, from_s, 0, MAX_PIECES);
	vec_for (span, &after)
		keep_push(&bar.pieces, probe_piece(lane, span, 1));
	for (size_t i = before.n; i > 0; i--)
		keep_push(&bar.pieces, probe_piece(lane, &before.v[i - 1], -1));
	return bar;
}

static bars bracket_bars(const struct section_lanes *lanes, double to_s)
{
	bars all = {0};

	vec_for (bracket, &lanes->brackets) {
		struct bar bar = {.name = bracket->text};
		double until_s = fmin(bracket->until_s, to_s);

		keep_push(&bar.pieces,
			  (struct piece){until_s, "", all.n ? style_parts[1] : STYLE_INK, true,
					 false});
		keep_push(&all, bar);
	}
	return all;
}

/* The word of a piece, if there is room for it; else NULL. A leading '=' would make it a formula.
 */
static char *label_of(const struct piece *piece, double whole_s)
{
	double room = CHARS_ACROSS * fabs(piece->length_s) / whole_s;

	if (!*piece->word || *piece->word == '=' || (double)text_width(piece->word) + 1 > room)
		return NULL;
	return (char *)piece->word;
}

static void add_series(struct book *book, lxw_chart *chart, const bars *all, size_t nth,
		       double whole_s)
{
	static const struct piece no_piece = {.word = ""};
	lxw_chart_font on_light = {.size = 9, .color = STYLE_INK},
		       on_dark = {.size = 9, .color = LXW_COLOR_WHITE};
	lxw_chart_line dashed = {
		.color = STYLE_SOFT, .width = 0.75F, .dash_type = LXW_CHART_LINE_DASH_DASH};
	lxw_chart_fill *fills = keep_alloc(all->n * sizeof *fills);
	lxw_chart_point *points = keep_alloc(all->n * sizeof *points);
	lxw_chart_data_label *labels = keep_alloc(all->n * sizeof *labels);
	VEC(lxw_chart_point *) point_list = {0};
	VEC(lxw_chart_data_label *) label_list = {0};
	lxw_chart_series *series;

	for (size_t i = 0; i < all->n; i++) {
		const struct bar *bar = &all->v[i];
		const struct piece *piece = nth < bar->pieces.n ? &bar->pieces.v[nth] : &no_piece;

		points_add(book,
			   (struct chart_point){"Timeline", 0, bar->name, 0, piece->length_s, NAN});
		fills[i] = (lxw_chart_fill){.color = piece->color, .none = !piece->color};
		points[i].fill = &fills[i];
		points[i].line = piece->is_dashed ? &dashed : NULL;
		labels[i].value = label_of(piece, whole_s);
		labels[i].hide = !labels[i].value;
		labels[i].font = piece->is_dark ? &on_dark : &on_light;
		keep_push(&point_list, &points[i]);
		keep_push(&label_list, &labels[i]);
	}
	keep_push(&point_list, NULL);
	keep_push(&label_list, NULL);
	series = points_series(book, chart, textf("state %zu", nth + 1), true);
	chart_series_set_points(series, point_list.v);
	chart_series_set_labels(series);
	chart_series_set_labels_custom(series, label_list.v);
}

static lxw_chart *make_chart(struct book *book, const bars *all, double from_s, double to_s)
{
	lxw_chart *chart = chart_new(book->workbook, LXW_CHART_BAR_STACKED, "", NULL, NULL);
	size_t most = 1;

	vec_for (bar, all)
		most = bar->pieces.n > most ? bar->pieces.n : most;
	for (size_t nth = 0; nth < most; nth++)
		add_series(book, chart, all, nth, to_s - from_s);
	chart_title_off(chart);
	chart_legend_set_position(chart, LXW_CHART_LEGEND_NONE);
	chart_chartarea_set_line(chart, &(lxw_chart_line){.none = LXW_TRUE});
	chart_set_series_gap(chart, 35);
	chart_axis_set_reverse(chart->y_axis); /* the first bar on top */
	chart_axis_set_label_position(chart->y_axis, LXW_CHART_AXIS_LABEL_POSITION_LOW);
	chart_axis_set_label_position(chart->x_axis, LXW_CHART_AXIS_LABEL_POSITION_HIGH);
	chart_time_axis(chart->x_axis, from_s, to_s, CHART_STEPS);
	chart_axis_set_max(chart->x_axis, to_s);
	return chart;
}

static void put_chart(struct sheet *sheet, const bars *all, double from_s, double to_s)
{
	double height_px = (double)all->n * BAR_PX + AXIS_PX;

	chart_put_sized(sheet->ws, make_chart(sheet->book, all, from_s, to_s), sheet->row, 0,
			sheet_pixels(sheet, 0, sheet->last), height_px);
	sheet->row += (lxw_row_t)ceil(height_px / CHART_ROW_PX);
}

static void draw_nodes(struct sheet *sheet, const struct section_block *block)
{
	const struct section_lanes *lanes = block->lanes;
	const struct timeline *timeline = lanes->timeline;
	double to_s = isnan(lanes->close_up_s) ? timeline->to_s : lanes->close_up_s;
	bars all;

	/* Without a fault or a sign of one, nothing happened that could be drawn. */
	if (!timeline->has_outage || to_s <= 0 || !timeline->nodes.n)
		return;
	all = bracket_bars(lanes, to_s);
	for (size_t i = 0; i < timeline->nodes.n && i < MAX_NODES; i++)
		keep_push(&all, node_bar(lanes, &timeline->nodes.v[i], to_s));
	sheet_paragraph(sheet, 0, block->text, STYLE_NOTE_WRAP);
	put_chart(sheet, &all, 0, to_s);
	if (timeline->nodes.n > MAX_NODES)
		sheet_line(sheet,
			   textf("Only the first %d of %zu nodes are shown.", MAX_NODES,
				 timeline->nodes.n),
			   STYLE_NOTE);
}

static void draw_probes(struct sheet *sheet, const struct section_lanes *lanes)
{
	const struct probe_lanes *probes = &lanes->probes;
	/* A delay that is too short to be seen would only cost room on the axis. */
	double from_s = -probes->from_s > probes->to_s / CHARS_ACROSS ? probes->from_s : 0;
	bars all;

	if (!probes->all.n || probes->to_s <= 0)
		return;
	all = bracket_bars(lanes, probes->to_s);
	vec_for (lane, &probes->all)
		keep_push(&all, probe_bar(lane, from_s, probes->to_s));
	sheet->row++;
	sheet_line(sheet, "Who would have noticed?", STYLE_SECTION);
	sheet_paragraph(sheet, 0,
			textf("This chart covers the whole trial. Green means OK; light, medium "
			      "and dark orange mean slow, partial and failed; violet marks an "
			      "alert; dashed means unknown.%s%s",
			      probes->left_out ? " " : "",
			      probes->left_out ? probes->left_out : ""),
			STYLE_NOTE_WRAP);
	put_chart(sheet, &all, from_s, probes->to_s);
}

void lanes_draw(struct sheet *sheet, const struct section_block *block)
{
	draw_nodes(sheet, block);
	draw_probes(sheet, block->lanes);
}
