#include "collector/cluster/observe/roster.h"
#include "lib/mem.h"
#include <stdlib.h>
#include <string.h>

/* Two nodes may have the same name, so the process decides between them. */
static int by_name_and_process(const void *a, const void *b)
{
	const struct roster_member *x = a, *y = b;
	int order = strcmp(x->name, y->name);

	return order ? order : strcmp(x->ephemeral_id, y->ephemeral_id);
}

static int by_name(const void *a, const void *b)
{
	const struct roster_member *x = a, *y = b;

	return strcmp(x->name, y->name);
}

struct roster *roster_new(struct roster_member *members, size_t n, struct roster *like)
{
	struct str texts = STR_INIT;
	struct roster *roster;
	const char *text;

	if (!n)
		return NULL;
	qsort(members, n, sizeof *members, by_name_and_process);
	for (size_t i = 0; i < n; i++) {
		str_add_n(&texts, members[i].name, strlen(members[i].name) + 1);
		str_add_n(&texts, members[i].ephemeral_id, strlen(members[i].ephemeral_id) + 1);
	}
	if (like && like->texts.n == texts.n && memcmp(like->texts.s, texts.s, texts.n) == 0) {
		str_done(&texts);
		return roster_ref(like);
	}

	roster = mem_alloc(sizeof *roster);
	*roster = (struct roster){.n_references = 1, .n = n, .texts = texts};
	hash_sha256_hex(texts.s, texts.n, roster->digest);
	roster->members = mem_resize(NULL, n, sizeof *roster->members);
	text = texts.s;
	for (size_t i = 0; i < n; i++) {
		roster->members[i].name = text;
		text += strlen(text) + 1;
		roster->members[i].ephemeral_id = text;
		text += strlen(text) + 1;
	}
	return roster;
}

struct roster *roster_ref(struct roster *roster)
{
	if (roster)
		roster->n_references++;
	return roster;
}

void roster_unref(struct roster *roster)
{
	if (!roster || --roster->n_references > 0)
		return;
	free(roster->members);
	str_done(&roster->texts);
	free(roster);
}

void roster_set(struct roster **at, struct roster *roster)
{
	struct roster *old = *at;

	*at = roster_ref(roster);
	roster_unref(old);
}

enum roster_fate roster_fate_of(const struct roster_member *member, const struct roster *now)
{
	if (!now)
		return ROSTER_MISSING;
	if (bsearch(member, now->members, now->n, sizeof *member, by_name_and_process))
		return ROSTER_SAME;
	if (bsearch(member, now->members, now->n, sizeof *member, by_name))
		return ROSTER_RESTARTED;
	return ROSTER_MISSING;
}

void roster_add_names(const char *const names[2], size_t n, struct str *text)
{
	if (n == 1)
		str_add(text, names[0]);
	else if (n == 2)
		str_addf(text, "%s and %s", names[0], names[1]);
	else
		str_addf(text, "%s and %zu other nodes", names[0], n - 1);
}

void roster_add_fate(const struct roster *before, const struct roster *now, enum roster_fate fate,
		     struct str *text)
{
	const char *names[2] = {NULL, NULL};
	size_t n = 0;

	for (size_t i = 0; before && i < before->n; i++) {
		if (roster_fate_of(&before->members[i], now) != fate)
			continue;
		if (n < 2)
			names[n] = before->members[i].name;
		n++;
	}
	if (!n)
		return;
	if (text->n)
		str_add(text, "; ");
	roster_add_names(names, n, text);
	if (fate == ROSTER_MISSING)
		str_add(text, n == 1 ? " is missing" : " are missing");
	else
		str_add(text, " restarted");
}
