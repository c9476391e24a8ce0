/* How much longer set-ups take than others: a row for each pair. */
#include "report/render/page/impl.h"
#include <math.h>

enum { HEIGHT = 30 };
#define BY "longer by"
#define INTERVAL "95% confidence interval"

static void draw(struct str *out, const struct section_shift *shift, const struct rows_axis *axis)
{
	double zero = svg_place(&axis->x, 0);

	rows_draw(out, HEIGHT, shift->name);
	rows_grid(out, axis, HEIGHT);
	rows_line(out, "zero", zero, zero, 0, HEIGHT);
	if (section_shift_has_interval(shift))
		rows_line(out, shift->is_shown ? "range" : "range unshown",
			  svg_place(&axis->x, shift->lo), svg_place(&axis->x, shift->hi),
			  HEIGHT / 2.0, HEIGHT / 2.0);
	html_add(out,
		 "<circle class=\"m point%s\" cx=\"%.2f%%\" cy=\"%d\" r=\"5.5\"><title>%s: %+.3f "
		 "s, difference: %s</title></circle>",
		 shift->is_shown ? "" : " unshown", svg_place(&axis->x, shift->value), HEIGHT / 2,
		 shift->name, shift->value, shift->difference);
	rows_draw_end(out);
}

static void add_row(struct str *out, const struct section_shift *shift,
		    const struct rows_axis *axis)
{
	struct section_cell by = {.number = shift->value, .upper = NAN};
	struct section_cell interval = {.number = shift->lo, .upper = shift->hi};

	rows_name(out, shift->name, NULL);
	draw(out, shift, axis);
	rows_number(out, "main", BY, section_cell_text(&by, SECTION_SHIFT));
	rows_number(out, "", INTERVAL, section_cell_text(&interval, SECTION_SHIFT_INTERVAL));
	rows_end(out);
}

void page_shifts(struct page *page, const struct section_shifts *shifts)
{
	struct str *out = page->out;
	struct rows_axis axis;
	double from = 0, to = 0;

	vec_for (shift, &shifts->rows) {
		from = fmin(from, fmin(shift->value, shift->lo));
		to = fmax(to, fmax(shift->value, shift->hi));
	}
	axis = rows_time_axis(from - (to - from) * 0.04, to + (to - from) * 0.04, 0);
	svg_round(&axis.x);
	rows_open(out, "", shifts->title,
		  "Difference between set-ups, in seconds, with its 95% confidence interval. A "
		  "hollow dot is not significant.");
	rows_heads(out);
	rows_draw(out, 2, NULL);
	rows_draw_end(out);
	rows_head(out, BY);
	rows_head(out, INTERVAL);
	rows_body(out);
	vec_for (shift, &shifts->rows)
		add_row(out, shift, &axis);
	rows_close(out, &axis, 2);
}
