#include "collector/inspect/logs/print/ending.h"
#include "lib/format/text.h"
#include "lib/str.h"

/* Pods with random names never come back, so a long log can have hundreds. */
enum { MOST_NODES = 5 };

#define NOT_BACK ", and had not returned by the end of these logs"

static void add_beginning(const struct past_absence *absence, struct str *text)
{
	const char *or_later = absence->lacks_time ? " or later" : "";
	char at[32];

	clock_second_text(absence->since_us, at);
	switch (absence->how) {
	case ABSENT_NOT:
		break;
	case ABSENT_LEFT:
		str_addf(text, "left the cluster at %s" NOT_BACK, at);
		break;
	case ABSENT_STOPPED:
		str_addf(text, "was stopped at %s" NOT_BACK, at);
		break;
	case ABSENT_KILLED:
		str_addf(text, "was killed by the kernel at %s%s" NOT_BACK, at, or_later);
		break;
	case ABSENT_CRASHED:
		str_addf(text, "crashed at %s%s" NOT_BACK, at, or_later);
		break;
	case ABSENT_FAILED_START:
	case ABSENT_STARTED:
		str_addf(text, "has been absent since %s or earlier" NOT_BACK, at);
		break;
	case ABSENT_NEVER_JOINED:
		str_addf(text,
			 "has had no master since %s or earlier, and has not joined a cluster", at);
		break;
	}
}

static char *absence_sentence(const struct past_absence *absence)
{
	struct str text = STR_INIT;

	str_addf(&text, "%s ", absence->node);
	add_beginning(absence, &text);
	if (absence->n_failed_starts)
		str_addf(&text, "; %d start%s failed", absence->n_failed_starts,
			 plural(absence->n_failed_starts));
	return str_take(&text);
}

static void add_absence(const struct past_absence *absence, ending_sentences *sentences)
{
	char at[32];

	if (absence->started_us != absence->since_us)
		vec_push(sentences, absence_sentence(absence));
	if (absence->started_us)
		vec_push(sentences,
			 mem_printf("%s was started at %s and had not found a master by the end of "
				    "its log",
				    absence->node, clock_second_text(absence->started_us, at)));
}

/* Names the absent nodes from this one on. */
static char *others_sentence(const struct past *past, size_t first)
{
	vec_auto VEC(const char *) names = {0};
	struct str text = STR_INIT;
	char at[32];

	for (size_t i = first; i < past->absent.n; i++)
		vec_push(&names, past->absent.v[i].node);
	str_add_list(&text, names.v, names.n, 4 * MOST_NODES);
	str_addf(&text, " have been absent since %s or earlier",
		 clock_second_text(past->absent.v[first].since_us, at));
	return str_take(&text);
}

static bool has_unknown_role(const struct past *past)
{
	vec_for (absence, &past->absent)
		if (absence->role == ROLE_UNKNOWN)
			return true;
	return false;
}

static char *count_sentence(const struct past_quorum *quorum, const char *meaning)
{
	return mem_printf("Of the %d master-eligible nodes mentioned in these logs, %d %s left, %s",
			  quorum->n_eligible, quorum->n_left, quorum->n_left == 1 ? "is" : "are",
			  meaning);
}

static char *quorum_sentence(const struct past *past)
{
	const struct past_quorum *quorum = &past->quorum;

	switch (quorum->state) {
	case QUORUM_UNAFFECTED:
		return mem_strdup(
			"No absent node is master-eligible, so the quorum is not affected");
	case QUORUM_HOLDS:
		return count_sentence(quorum, "which is enough for a quorum");
	case QUORUM_NO_SPARE:
		return count_sentence(quorum, "so unless there are others, the cluster cannot "
					      "afford to lose another one");
	case QUORUM_MINORITY:
		return count_sentence(quorum, "which may be too few for a quorum");
	case QUORUM_NONE_LEFT:
		return mem_strdup("No master-eligible node is left, so the cluster is down");
	case QUORUM_LOST:
		if (quorum->names_all && quorum->n_eligible == 1)
			return mem_printf(
				"%s is the only master-eligible node, so the cluster is down",
				past->eligible.v[0]);
		return mem_strdup("Half or more of the voters are down or have no master, so the "
				  "cluster is down");
	case QUORUM_UNKNOWN:
	case N_QUORUM_STATES:
		break;
	}
	if (quorum->n_left < quorum->n_eligible || !has_unknown_role(past))
		return mem_strdup(
			"These logs do not say how many master-eligible nodes are left, so the "
			"quorum may be at risk");
	return mem_strdup("These logs do not show whether any of the absent nodes is "
			  "master-eligible, so the quorum may be at risk");
}

ending_sentences ending_tell(const struct past *past)
{
	size_t n_told = past->absent.n > MOST_NODES ? MOST_NODES - 1 : past->absent.n;
	ending_sentences sentences = {0};

	if (!past->absent.n)
		return sentences;
	for (size_t i = 0; i < n_told; i++)
		add_absence(&past->absent.v[i], &sentences);
	if (n_told < past->absent.n)
		vec_push(&sentences, others_sentence(past, n_told));
	vec_push(&sentences, quorum_sentence(past));
	return sentences;
}
