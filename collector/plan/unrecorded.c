#include "collector/plan/unrecorded.h"
#include "collector/plan/impl.h"
#include "lib/mem.h"
#include <string.h>

#define BYTE_ORDER_MARK "\xef\xbb\xbf"

const char *const unrecorded_keys[] = {"hooks.before_trial", "hooks.after_trial", "hooks.at_end",
				       NULL};

const char *unrecorded_command(const struct plan *plan, const char *key)
{
	const char *command;

	memcpy((void *)&command, (const char *)plan + plan_key_find(key)->offset, sizeof command);
	return command ? command : "";
}

struct rewriter {
	const char *text;   /* without a byte order mark, as the parser counts it */
	const char *copied; /* where the rest begins that is not in hidden yet */
	struct str hidden;
};

static const char *skip_characters(const char *text, size_t n)
{
	for (; n && *text; n--)
		do
			text++;
		while (((unsigned char)*text & 0xc0) == 0x80);
	return text;
}

static void hide_value(const struct plan_node *value, struct rewriter *to)
{
	const char *begin = skip_characters(to->text, value->begin);
	const char *end = skip_characters(to->text, value->end);

	/* A block includes the line breaks after it. */
	while (end > begin && strchr(" \t\r\n", end[-1]))
		end--;
	if (begin == end)
		return;
	str_add_n(&to->hidden, to->copied, (size_t)(begin - to->copied));
	str_add(&to->hidden, "\"" UNRECORDED_HOOK "\"");
	to->copied = end;
}

static void hide_below(const struct plan_node *node, const char *path, struct rewriter *to)
{
	if (str_find(unrecorded_keys, path) >= 0) {
		hide_value(node, to);
		return;
	}
	if (node->kind != NODE_MAP)
		return;
	vec_for (item, &node->items) {
		mem_auto char *below = mem_printf("%s%s%s", path, *path ? "." : "", (*item)->key);

		hide_below(*item, below, to);
	}
}

/* text is the value of the key at path; of a whole plan, the path is empty. */
static char *hide_in_yaml(const char *text, const char *path)
{
	struct rewriter to = {.text = text, .copied = text};
	struct plan_node *root;

	if (str_starts(text, BYTE_ORDER_MARK))
		to.text += strlen(BYTE_ORDER_MARK);
	if (plan_tree_parse(path, text, strlen(text), true, &root, &(struct err)ERR_INIT) == 0)
		hide_below(root, path, &to);
	plan_node_free(root);
	str_add(&to.hidden, to.copied);
	return str_take(&to.hidden);
}

char *unrecorded_hide_in_plan(const char *text)
{
	return hide_in_yaml(text, "");
}

char *unrecorded_hide_in_argument(const char *argument)
{
	const char *set = str_starts(argument, "--set=") ? argument + strlen("--set=") : argument;
	const char *equals = strchr(set, '=');
	mem_auto char *path = NULL, *value = NULL;

	if (!equals)
		return mem_strdup(argument);
	path = mem_strndup(set, (size_t)(equals - set));
	/* The value of a hook itself need not be valid YAML. */
	value = str_find(unrecorded_keys, path) >= 0 ? mem_strdup(UNRECORDED_HOOK)
						     : hide_in_yaml(equals + 1, path);
	return mem_printf("%.*s=%s", (int)(equals - argument), argument, value);
}
