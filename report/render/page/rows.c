#include "report/render/page/rows.h"
#include "lib/clock.h"
#include "lib/format/text.h"
#include "lib/mem.h"
#include "report/out/html.h"
#include <math.h>
#include <string.h>

/* An axis with a cut ends at CUT, and the objective stands at GOAL percent. */
enum { N_TICKS = 5, CUT = 86, GOAL = 95, UTC_SIZE = 32 };
enum { SHORT_NAME = 26 }; /* longer ones are broken into lines */

struct rows_axis rows_axis(double lo, double hi, double goal, bool is_log)
{
	bool is_cut = goal > 1.6 * hi;
	struct rows_axis axis = {.x = {.to = hi, .length = is_cut ? CUT : 100},
				 .goal = goal,
				 .is_cut = is_cut,
				 .unit = " s"};

	lo = fmin(lo, goal);
	axis.x.from = lo < 0.45 * hi || lo >= hi ? 0 : lo;
	if (goal <= 1.6 * hi)
		axis.x.to = fmax(hi, goal * 1.04);
	if (is_log) {
		axis.x.from = lo * 0.9;
		axis.x.to *= 1.1;
		svg_ticks_log(&axis.x);
	} else {
		svg_ticks(&axis.x, N_TICKS);
		svg_round(&axis.x);
	}
	return axis;
}

struct rows_axis rows_time_axis(double from, double to, int64_t utc_us)
{
	double second = (double)(utc_us % 86400000000) / 1e6; /* of the day, at 0 */
	struct rows_axis axis = {.x = {.from = from + second, .to = to + second, .length = 100},
				 .goal = NAN,
				 .unit = utc_us ? "" : " s",
				 .utc_us = utc_us};

	svg_ticks(&axis.x, N_TICKS);
	axis.x.from -= second;
	axis.x.to -= second;
	for (size_t i = 0; i < axis.x.n_ticks; i++)
		axis.x.ticks[i] -= second;
	return axis;
}

double rows_goal_at(const struct rows_axis *axis)
{
	return axis->is_cut ? GOAL : svg_place(&axis->x, axis->goal);
}

void rows_line(struct str *out, const char *class, double x1, double x2, double y1, double y2)
{
	html_add(out, "<line class=\"%s\" x1=\"%.2f%%\" x2=\"%.2f%%\" y1=\"%.1f\" y2=\"%.1f\"/>",
		 class, x1, x2, y1, y2);
}

void rows_grid(struct str *out, const struct rows_axis *axis, double height)
{
	double goal = rows_goal_at(axis);

	for (size_t i = 0; i < axis->x.n_ticks; i++) {
		double at = svg_place(&axis->x, axis->x.ticks[i]);

		rows_line(out, "tick", at, at, 0, height);
	}
	if (!isnan(axis->goal))
		rows_line(out, "goal", goal, goal, 0, height);
}

void rows_open(struct str *out, const char *classes, const char *title, const char *text)
{
	html_add(out, "<div class=\"chart\"><table role=\"table\" class=\"rows%s%s\"><caption>",
		 *classes ? " " : "", classes);
	if (*title)
		html_add(out, "<b>%s</b> ", title);
	html_add(out, "%s", text);
}

void rows_heads(struct str *out)
{
	html_add(out, "</caption>\n<thead role=\"rowgroup\"><tr role=\"row\">"
		      "<td role=\"cell\" class=\"blank\"></td>");
}

void rows_head(struct str *out, const char *text)
{
	html_add(out, "<th role=\"columnheader\" scope=\"col\" class=\"nr\">%s</th>", text);
}

void rows_body(struct str *out)
{
	html_add(out, "</tr></thead>\n<tbody role=\"rowgroup\">");
}

/* Adds a long name so that it is broken after its commas first. */
static void add_parts(struct str *out, const char *name)
{
	while (*name) {
		size_t n = strcspn(name, ",") + (strchr(name, ',') != NULL);
		mem_auto char *part = mem_strndup(name, n);

		html_add(out, "<span>%s</span>", part);
		name += n;
		if (*name == ' ') {
			html_add(out, " ");
			name++;
		}
	}
}

void rows_name(struct str *out, const char *name, const char *note)
{
	bool is_long = text_width(name) > SHORT_NAME;

	html_add(out, "\n<tr role=\"row\"><th role=\"rowheader\" scope=\"row\" class=\"%s\">",
		 is_long ? "long" : "short");
	if (is_long)
		add_parts(out, name);
	else
		html_add(out, "%s", name);
	if (note)
		html_add(out, "<small>%s</small>", note);
	html_add(out, "</th>");
}

void rows_draw(struct str *out, double height, const char *label)
{
	html_add(out, "<td role=\"cell\" class=\"draw\"><svg height=\"%.0f\" ", height);
	if (label)
		html_add(out, "role=\"img\" aria-label=\"%s\">", label);
	else
		html_add(out, "aria-hidden=\"true\">");
}

void rows_draw_end(struct str *out)
{
	html_add(out, "</svg></td>");
}

void rows_number(struct str *out, const char *classes, const char *head, const char *text)
{
	html_add(out, "<td role=\"cell\" class=\"nr%s%s\" data-h=\"%s\">%s</td>",
		 *classes ? " " : "", classes, head, text);
}

void rows_end(struct str *out)
{
	html_add(out, "</tr>");
}

static void add_label(struct str *out, const struct rows_axis *axis, double tick)
{
	char utc[UTC_SIZE];

	if (axis->utc_us) {
		clock_utc_text(axis->utc_us + (int64_t)round(tick * 1e6), utc);
		utc[axis->x.digits ? 20 + axis->x.digits : 19] = '\0';
		html_add(out, "%s", utc + 11);
	} else if (axis->x.log) {
		html_add(out, "%.6g", tick);
	} else {
		html_add(out, "%s%.*f", tick < 0 ? "−" : "", axis->x.digits, fabs(tick));
	}
}

/* Returns the class of a label at this place, so that it does not leave the drawing. Half a label
 * takes more of a phone's width than of a wide screen's. */
static const char *label_class(const struct rows_axis *axis, double at, bool is_last_column)
{
	double half_on_phone = axis->utc_us ? 12 : 5;

	if (at > 95 && is_last_column)
		return " end";
	if (at > 100 - half_on_phone)
		return " last";
	return at < half_on_phone ? " first" : "";
}

/* is_last_column: no column follows the drawing, so the last label must end there. */
static void add_labels(struct str *out, const struct rows_axis *axis, bool is_last_column)
{
	const struct svg_axis *x = &axis->x;

	for (size_t i = 0; i < x->n_ticks; i++) {
		bool is_last = i + 1 == x->n_ticks;
		double at = svg_place(x, x->ticks[i]);

		html_add(out, "<text class=\"mid%s%s\" x=\"%.2f%%\" y=\"16\">",
			 label_class(axis, at, is_last_column),
			 (is_last && axis->is_cut) || (axis->utc_us && i % 2) ? " wide" : "", at);
		add_label(out, axis, x->ticks[i]);
		html_add(out, "%s</text>", is_last ? axis->unit : "");
	}
}

void rows_close(struct str *out, const struct rows_axis *axis, size_t n_numbers)
{
	html_add(out, "</tbody>\n<tfoot role=\"rowgroup\"><tr role=\"row\">"
		      "<td role=\"cell\" class=\"blank\"></td>");
	rows_draw(out, 22, NULL);
	rows_line(out, "floor", 0, axis->x.length, 0.5, 0.5);
	add_labels(out, axis, n_numbers == 0);
	if (axis->is_cut)
		html_add(out,
			 "<line class=\"floor\" x1=\"91%%\" x2=\"100%%\" y1=\".5\" y2=\".5\"/>"
			 "<svg x=\"88.5%%\" aria-hidden=\"true\">"
			 "<path class=\"cut\" d=\"M-5 5l5-10M0 5l5-10\"/></svg>"
			 "<text class=\"mid last\" x=\"%d%%\" y=\"16\">%.6g s</text>",
			 GOAL, axis->goal);
	rows_draw_end(out);
	for (size_t i = 0; i < n_numbers; i++)
		html_add(out, "<td role=\"cell\" class=\"blank\"></td>");
	html_add(out, "</tr></tfoot></table></div>\n");
}
