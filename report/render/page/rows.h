/* rows: charts that are tables. Each row has a name, a drawing and numbers.
 *
 * The drawing takes the width that is left, and its positions are percentages of that. So its text
 * has the same size on a phone, on a wide screen and on paper. On a phone, page.css puts the
 * drawing below name and numbers; the roles keep it a table for screen readers.
 *
 *	rows_open(out, "", "Rejoin", "Each dot is one trial.");
 *	rows_heads(out);
 *	rows_draw(out, 18, NULL); ... rows_draw_end(out);
 *	rows_head(out, "worst");
 *	rows_body(out);
 *	rows_name(out, "3 master-eligible", NULL);
 *	rows_draw(out, 40, "One dot for each trial"); ... rows_draw_end(out);
 *	rows_number(out, "", "worst", "0.910");
 *	rows_end(out);
 *	rows_close(out, &axis, 1);
 */
#ifndef REJOIN_REPORT_RENDER_PAGE_ROWS_H
#define REJOIN_REPORT_RENDER_PAGE_ROWS_H

#include "report/render/page/svg.h"
#include <stdint.h>

/* How many pixels one percent of a drawing has, at least: to judge whether a text fits. */
#define ROWS_WIDE_PX 5.6  /* on screens and paper */
#define ROWS_PHONE_PX 3.2 /* on a phone, where page.css hides texts of the class "wide" */
#define ROWS_CHAR_PX 7.5  /* a character */

struct rows_axis {
	struct svg_axis x; /* positions in percent */
	double goal;	   /* the objective, a thick line; NAN: none */
	bool is_cut;	  /* the objective is far beyond the values, so it has a place of its own */
	const char *unit; /* follows the last tick's label */
	int64_t utc_us;	  /* the wall clock at 0, for times of day; 0: the labels are seconds */
};

/* Makes an axis from 0, or from lo if all values lie close together. */
struct rows_axis rows_axis(double lo, double hi, double goal, bool is_log);
/* Makes an axis with exactly these ends. utc_us is that of struct rows_axis. */
struct rows_axis rows_time_axis(double from, double to, int64_t utc_us);
double rows_goal_at(const struct rows_axis *axis);
void rows_grid(struct str *out, const struct rows_axis *axis, double height);
/* Draws a line in a drawing: x in percent, y in pixels. */
void rows_line(struct str *out, const char *class, double x1, double x2, double y1, double y2);

/* Begins the table and its caption. classes: more classes of the table. title and text can be "".
 */
void rows_open(struct str *out, const char *classes, const char *title, const char *text);
/* Ends the caption and begins the head, which starts with a drawing. */
void rows_heads(struct str *out);
/* Adds the head of a column of numbers. */
void rows_head(struct str *out, const char *text);
/* Ends the head. */
void rows_body(struct str *out);
/* Begins a row. note: in small letters below the name; NULL: none. */
void rows_name(struct str *out, const char *name, const char *note);
/* Begins a drawing. label is for screen readers; NULL: the drawing says nothing that the rows do
 * not say. */
void rows_draw(struct str *out, double height, const char *label);
void rows_draw_end(struct str *out);
void rows_number(struct str *out, const char *classes, const char *head, const char *text);
/* Ends a row. */
void rows_end(struct str *out);
/* Adds the axis and ends the table. n_numbers: how many columns follow the drawing. */
void rows_close(struct str *out, const struct rows_axis *axis, size_t n_numbers);

#endif
