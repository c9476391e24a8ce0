#include "report/aggregate/probe_words.h"
#include "lib/format/text.h"
#include "report/out/phrase.h"
#include <math.h>
#include <string.h>

enum { NAME_CHARS = 48, DETAIL_CHARS = 120, LABELS_CHARS = 160 };

static const char *shorten(const char *text, size_t n_chars)
{
	if (!text[text_prefix(text, n_chars)])
		return text;
	return textf("%.*s…", (int)text_prefix(text, n_chars - 1), text);
}

const char *probe_words_name(const char *name)
{
	return name && *name ? shorten(name, NAME_CHARS) : "(no name)";
}

const char *probe_words_detail(const char *detail)
{
	return detail ? shorten(detail, DETAIL_CHARS) : NULL;
}

const char *probe_words_labels(const char *labels)
{
	json_t *object = labels ? json_loads(labels, 0, NULL) : NULL, *value;
	str_auto struct str text = STR_INIT;
	const char *key;

	if (!json_is_object(object)) {
		json_decref(object);
		return labels ? shorten(labels, LABELS_CHARS) : "";
	}
	json_object_foreach (object, key, value) {
		if (strcmp(key, "alertname") == 0 || !json_is_string(value))
			continue;
		phrase_comma(&text);
		str_addf(&text, "%s=%s", key, json_string_value(value));
	}
	json_decref(object);
	/* Decoding has turned escapes back into control characters. */
	return shorten(keep(text_clean(text.n ? text.s : "")), LABELS_CHARS);
}

/* ---- times ---- */

#define LEAST_SHOWN_S 0.01

/* The decimals for a time that is known to within error_s. Two digits are enough for people. */
static int decimals_for(double seconds, double error_s)
{
	if (seconds >= 9.95 || (seconds >= 2 && error_s >= 0.25))
		return 0;
	return seconds >= 0.95 || (seconds >= 0.2 && error_s >= 0.025) ? 1 : 2;
}

/* rounding is round, or floor or ceil for a bound that must stay one. */
static const char *number_text(double seconds, double error_s, double (*rounding)(double))
{
	int decimals = decimals_for(seconds, error_s);
	double steps = pow(10, decimals);
	/* 0.29 is 28.999999999999996 hundredths. */
	double rounded = rounding(round(fmax(0, seconds) * steps * 1e6) / 1e6) / steps;

	return decimals ? textf("%g", rounded) : phrase_integer((uint64_t)rounded);
}

const char *probe_words_floor(double seconds)
{
	return textf("%s s", number_text(seconds, 0, floor));
}

const char *probe_words_range(const struct probe_range *range)
{
	const char *least, *most;

	if (!range->n)
		return NULL;
	if (isinf(range->hi_s))
		return textf("at least %s", probe_words_floor(range->lo_s));
	if (range->is_vague || range->least_s < LEAST_SHOWN_S) {
		least = number_text(range->lo_s, range->error_s, floor);
		most = number_text(range->hi_s, range->error_s, ceil);
		if (range->lo_s < LEAST_SHOWN_S)
			return textf("at most %s s", most);
	} else {
		least = number_text(range->least_s, range->error_s, round);
		most = number_text(range->most_s, range->error_s, round);
	}
	return strcmp(least, most) == 0 ? textf("%s s", most) : textf("%s to %s s", least, most);
}

const char *probe_words_share(double part_s, double whole_s)
{
	const char *whole = number_text(whole_s, 0, round);

	if (part_s >= whole_s)
		return textf("%s s", whole);
	return textf("%s of %s s", number_text(fmax(part_s, LEAST_SHOWN_S), whole_s / 100, round),
		     whole);
}

const char *probe_words_outage_end(const struct model *model)
{
	if (model_subject(model) == METRIC_REBUILD)
		return "the rebuild ended";
	return model_subject(model) == METRIC_USABLE ? "the failover ended"
						     : "the cluster had a stable master";
}
