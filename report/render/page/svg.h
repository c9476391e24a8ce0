/* svg: axes and shapes of the page's charts. Pure.
 *
 * A chart is SVG_WIDTH units wide, about the width of a phone in pixels, so that its text can be
 * read there. Wider screens enlarge it. Shapes only have classes; page.css sets their colours, line
 * widths and fonts.
 *
 * A shape that readers can point at is a mark: it has the class "m" and a title. Browsers show the
 * title after a moment; page.js shows it at once, and also by keyboard. */
#ifndef REJOIN_REPORT_RENDER_PAGE_SVG_H
#define REJOIN_REPORT_RENDER_PAGE_SVG_H

#include "lib/str.h"
#include <stddef.h>

enum { SVG_WIDTH = 400, SVG_MAX_TICKS = 16 };

/* Maps the values from..to to the positions at..at + length. A negative length goes upward. */
struct svg_axis {
	double from, to;
	double at, length;
	bool log;
	bool whole;    /* counts: no ticks between integers */
	bool is_share; /* ticks are shown in percent */
	const char *title;
	double ticks[SVG_MAX_TICKS];
	size_t n_ticks;
	int digits; /* decimals of the tick labels */
};

/* Chooses about n_wanted round ticks. Changes from and to only if they are equal or not finite, so
 * that there is something to draw on. */
void svg_ticks(struct svg_axis *axis, int n_wanted);
/* Extends the axis so that it begins and ends at a tick. Call this after svg_ticks. */
void svg_round(struct svg_axis *axis);
/* Makes the axis logarithmic, with ticks at 1, 2, 5, 10, 20, ..., or only at powers of ten if it
 * spans three of them or more. */
void svg_ticks_log(struct svg_axis *axis);

/* Returns the position of a value. Values outside the axis are at its end. */
double svg_place(const struct svg_axis *axis, double value);

/* Draw grid lines, tick labels and the title. svg_axis_x is horizontal, for a plot from top to
 * bottom; svg_axis_y is vertical, for one from left to right. */
void svg_axis_x(struct str *out, const struct svg_axis *axis, double top, double bottom);
void svg_axis_y(struct str *out, const struct svg_axis *axis, double left, double right);

/* Draws the marker of series i around (x, y): circle, square, triangle or diamond, filled for the
 * first four series and hollow for the next four. title can be NULL. */
void svg_marker(struct str *out, size_t i, double x, double y, const char *title);

void svg_text(struct str *out, double x, double y, const char *classes, const char *text);

#endif
