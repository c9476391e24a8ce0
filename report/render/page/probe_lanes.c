/* The lanes of searches, alerts and checks, below those of the nodes. probes.css has the colours.
 */
#include "lib/format/text.h"
#include "report/render/page/impl.h"
#include <math.h>

enum { MOST_SPANS = 100 }; /* of a lane; more are simplified, and lose their details */
#define LEAST_PERCENT 0.6  /* so that a single answer can be seen */

static const char *const classes[N_PROBE_LOOKS] = {
	[PROBE_LOOK_OK] = "fine",	  [PROBE_LOOK_OLD] = "old",
	[PROBE_LOOK_FIRING] = "firing",	  [PROBE_LOOK_SLOW] = "slow",
	[PROBE_LOOK_UNKNOWN] = "unknown", [PROBE_LOOK_PARTIAL] = "partial",
	[PROBE_LOOK_FAILED] = "failed",
};

void page_probe_key(struct str *out, const struct probe_lanes *lanes)
{
	bool is_there[N_PROBE_LOOKS] = {false};

	vec_for (lane, &lanes->all)
		vec_for (span, &lane->spans)
			is_there[span->look] = true;
	html_add(out, "<span class=\"legend\">");
	for (enum probe_look look = PROBE_LOOK_OK; look < N_PROBE_LOOKS; look++)
		if (is_there[look])
			html_add(
				out,
				"<span class=\"key\"><svg viewBox=\"0 0 12 12\" "
				"aria-hidden=\"true\">"
				"<rect class=\"p-%s\" width=\"12\" height=\"12\"/></svg> %s</span>",
				classes[look], probe_look_words[look]);
	html_add(out, "</span>");
}

static void add_span(struct str *out, const struct svg_axis *axis, const struct probe_lane *lane,
		     const struct probe_span *span)
{
	double from = fmin(svg_place(axis, span->from_s), 100 - LEAST_PERCENT);
	bool has_detail = span->detail && *span->detail;

	html_add(out,
		 "<rect class=\"m p-%s\" x=\"%.2f%%\" width=\"%.2f%%\" y=\"%d\" height=\"%d\">"
		 "<title>%s: %s, from %.3f to %.3f s%s%s</title></rect>",
		 classes[span->look], from, fmax(LEAST_PERCENT, svg_place(axis, span->to_s) - from),
		 PAGE_LANE_TOP, PAGE_LANE_BAR, lane->name, probe_lane_word(lane, span->look),
		 span->from_s, span->to_s, has_detail ? "; " : "", has_detail ? span->detail : "");
}

void page_probe_spans(struct str *out, const struct svg_axis *axis, const struct probe_lane *lane)
{
	probe_spans spans = lane->spans;

	if (spans.n > MOST_SPANS)
		spans = probe_lane_simplify(lane, axis->from, axis->to, MOST_SPANS);
	/* What is worse comes later, so that nothing covers it. */
	for (enum probe_look look = PROBE_LOOK_OK; look < N_PROBE_LOOKS; look++)
		vec_for (span, &spans)
			if (span->look == look && span->to_s >= axis->from)
				add_span(out, axis, lane, span);
}

void page_probe_words(struct str *out, const struct svg_axis *axis, const struct probe_lane *lane)
{
	/* These do not overlap, and they begin at the fault, whose line would cross a word. */
	probe_spans spans = probe_lane_simplify(lane, 0, axis->to, MOST_SPANS);

	vec_for (span, &spans) {
		const char *word = probe_lane_word(lane, span->look);
		double from = svg_place(axis, span->from_s),
		       room = svg_place(axis, span->to_s) - from;
		double width = (double)text_width(word) * ROWS_CHAR_PX + 10;

		if (!*word || room * ROWS_WIDE_PX <= width)
			continue;
		html_add(
			out,
			"<svg x=\"%.2f%%\" aria-hidden=\"true\"><text class=\"in on-%s%s\" x=\"7\" "
			"y=\"%.1f\">%s</text></svg>",
			from, classes[span->look], room * ROWS_PHONE_PX > width ? "" : " wide",
			PAGE_LANE_HEIGHT / 2.0 + 4.5, word);
	}
}
