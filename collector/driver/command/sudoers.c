#include "collector/driver/command/sudoers.h"
#include "lib/mem.h"
#include "lib/str.h"
#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"

enum match { MATCH_NO, MATCH_MAYBE, MATCH_YES };

/* The search for the rule that decides about one command. */
struct search {
	const char *program, *arguments;
	const char *user; /* NULL: not known */
	/* What the rules say that could be the last match so far: */
	bool may_ask, may_be_exempt;
};

/* Cuts the next item off a list with commas. Returns NULL at its end. */
static char *take_item(char **list)
{
	char *item = *list + strspn(*list, " "), *end = item;

	if (!*item)
		return NULL;
	while (*end && *end != ',')
		end += end[0] == '\\' && end[1] ? 2 : 1;
	*list = *end ? end + 1 : end;
	while (end > item && end[-1] == ' ')
		end--;
	*end = '\0';
	return item;
}

/* ---- the target user ------------------------------------------------------------------------- */

static enum match match_user(const char *name, const char *user)
{
	if (str_same(name, "ALL") || str_same(name, user))
		return MATCH_YES;
	/* Only the host can resolve a group, a uid or an alias. */
	if (!user || !islower((unsigned char)*user) || !islower((unsigned char)*name))
		return MATCH_MAYBE;
	return MATCH_NO;
}

/* users is a list such as "ALL, !root". */
static enum match match_users(char *users, const char *user)
{
	enum match result = MATCH_NO;

	for (const char *name = take_item(&users); name; name = take_item(&users)) {
		enum match effect = *name == '!' ? MATCH_NO : MATCH_YES;
		enum match match = match_user(name + strspn(name, "!"), user);

		if (match == MATCH_YES)
			result = effect;
		else if (match == MATCH_MAYBE && result != effect)
			result = MATCH_MAYBE;
	}
	return result;
}

/* ---- the command ----------------------------------------------------------------------------- */

/* /bin and /sbin are links into /usr. */
static const char *without_usr(const char *path)
{
	if (str_starts(path, "/usr/bin/") || str_starts(path, "/usr/sbin/"))
		return path + strlen("/usr");
	return path;
}

static enum match match_program(const char *path, const char *program)
{
	mem_auto char *pattern = mem_printf("%s%s", path, str_ends(path, "/") ? "*" : "");

	if (fnmatch(without_usr(pattern), without_usr(program), FNM_PATHNAME) == 0)
		return MATCH_YES;
	/* sudo also accepts a link of the same name in another folder. */
	return fnmatch(str_base_name(pattern), str_base_name(program), 0) == 0 ? MATCH_MAYBE
									       : MATCH_NO;
}

/* rule has no tags: "/usr/bin/systemctl stop *". */
static enum match match_command(char *rule, const struct search *search)
{
	const char *path;

	if (str_same(rule, "ALL"))
		return MATCH_YES;
	/* sudo has approved the command, so a rule that forbids it is not the last match. */
	if (*rule == '!' || str_starts(rule, "sudoedit "))
		return MATCH_NO;
	path = strsep(&rule, " ");
	/* This is an alias, a digest, a regular expression, or a path with a blank. */
	if (*path != '/' || str_ends(path, "\\"))
		return MATCH_MAYBE;
	if (match_program(path, search->program) == MATCH_NO)
		return MATCH_NO;
	if (str_same(rule, "\"\"") && !*search->arguments)
		rule = NULL;
	if (rule && *rule == '^')
		return MATCH_MAYBE;
	if (rule && fnmatch(rule, search->arguments, 0) != 0)
		return MATCH_NO;
	return match_program(path, search->program);
}

/* ---- the list -------------------------------------------------------------------------------- */

/* Skips words such as "NOPASSWD:" and "CWD=/". */
static char *skip_tags(char *rule)
{
	for (;;) {
		char after_name = rule[strspn(rule, CAPITALS)], *blank = strchr(rule, ' ');

		if (!blank || (after_name != ':' && after_name != '='))
			return rule;
		rule = blank + 1;
	}
}

/* line is "(root : wheel) NOPASSWD: /usr/bin/a, PASSWD: /usr/bin/b". */
static void read_line(char *line, struct search *search)
{
	bool is_temporary = strstr(line, "NOTBEFORE=") || strstr(line, "NOTAFTER=");
	char *targets = strsep(&line, ")");
	bool is_exempt = false;
	enum match of_user;

	/* The line has an unknown form, or is the rest of one that was wrapped. */
	if (*targets != '(' || !line) {
		search->may_ask = search->may_be_exempt = true;
		return;
	}
	targets[strcspn(targets, ":")] = '\0';
	of_user = match_users(targets + 1, search->user);
	for (char *rule = take_item(&line); rule; rule = take_item(&line)) {
		enum match of_command;

		/* A tag holds until the next one. */
		if (strstr(rule, "PASSWD:"))
			is_exempt = strstr(rule, "NOPASSWD:") != NULL;
		of_command = match_command(skip_tags(rule), search);
		if (of_user == MATCH_NO || of_command == MATCH_NO)
			continue;
		if (of_user == MATCH_YES && of_command == MATCH_YES && !is_temporary)
			search->may_ask = search->may_be_exempt = false;
		search->may_ask |= !is_exempt;
		search->may_be_exempt |= is_exempt;
	}
}

/* With these settings, a rule without NOPASSWD may need no password either. */
static bool has_other_exemption(const char *list)
{
	return strstr(list, "!authenticate") || strstr(list, "exempt_group") ||
	       strstr(list, "SSH_AUTH_SOCK");
}

enum sudoers_password sudoers_password_need(const char *list, const char *command, const char *user)
{
	mem_auto char *rules = mem_strdup(strstr(list, SUDOERS_HEADING));
	mem_auto char *program = mem_strndup(command, strcspn(command, " "));
	mem_auto char *own_heading = mem_printf("User %s" SUDOERS_HEADING, user ? user : "root");
	const char *blank = strchr(command, ' ');
	struct search search = {
		.program = program, .arguments = blank ? blank + 1 : "", .user = user};
	char *rest;

	/* sudo never asks root, nor a user who stays the same. */
	if (strstr(list, "User root" SUDOERS_HEADING) || strstr(list, own_heading))
		return PASSWORD_NOT_NEEDED;
	/* Whatever has spared the password for the list also spares it for the command. */
	if (!rules || !strstr(rules, "NOPASSWD:"))
		return strstr(list, "listpw") ? PASSWORD_UNKNOWN : PASSWORD_NOT_NEEDED;
	if (!user && !strstr(list, "runas_default"))
		search.user = "root";
	rest = strchr(rules, '\n');
	for (char *line = strsep(&rest, "\r\n"); line; line = strsep(&rest, "\r\n"))
		if (*line == ' ')
			read_line(line + strspn(line, " "), &search);
	if (search.may_ask == search.may_be_exempt)
		return PASSWORD_UNKNOWN;
	if (search.may_be_exempt)
		return PASSWORD_NOT_NEEDED;
	return has_other_exemption(list) ? PASSWORD_UNKNOWN : PASSWORD_NEEDED;
}
