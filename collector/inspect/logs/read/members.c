#include "collector/inspect/logs/read/members.h"
#include "collector/inspect/logs/read/slice.h"

/* ---- lists ---- */

/* Reads the letters that follow a node's address, such as "dim". Versions before 7.3 have none, and
 * neither has a node without roles. */
static enum past_role role_of(struct log_slice letters)
{
	for (size_t i = 0; i < letters.n; i++)
		if (letters.s[i] < 'a' || letters.s[i] > 'z')
			return ROLE_UNKNOWN;
	if (!letters.n)
		return ROLE_UNKNOWN;
	return slice_has(letters, "m") ? ROLE_ELIGIBLE : ROLE_NOT_ELIGIBLE;
}

/* Drops the lists that open before a name, as in "{previous [{name}" and "added {{name}". */
static struct log_slice without_openings(struct log_slice name)
{
	static const char *const openings[] = {" {{", "[{"};

	for (size_t i = 0; i < sizeof openings / sizeof *openings; i++)
		while (slice_has(name, openings[i]))
			name = slice_after(name, openings[i]);
	return slice_starts(name, "{") ? slice_after(name, "{") : name;
}

bool members_take(struct log_slice *list, struct member *ret_member)
{
	struct log_slice rest = slice_after(*list, "{"), before = {NULL, 0}, part;

	/* A name may contain braces, but hardly "}{". */
	if (!slice_has(rest, "}{"))
		return false;
	ret_member->name = slice_before(rest, "}{");
	rest.s += ret_member->name.n + 1;
	rest.n -= ret_member->name.n + 1;
	ret_member->id = slice_take_braces(&rest);
	ret_member->process = slice_take_braces(&rest);
	ret_member->role = ROLE_UNKNOWN;
	for (; (part = slice_take_braces(&rest)).s; before = part)
		if (!ret_member->role && slice_has(before, ":"))
			ret_member->role = role_of(part);
	ret_member->remark = slice_before(rest, "{");
	*list = rest;
	return true;
}

/* ---- who comes and goes ---- */

static void read_why_left(struct log_slice remark, struct past_event *event)
{
	if (slice_has(remark, "disconnected"))
		event->cause = CAUSE_DISCONNECTED;
	else if (slice_has(remark, "check"))
		event->cause = CAUSE_CHECKS;
	else if (slice_has(remark, "lagging"))
		event->cause = CAUSE_LAGGING;
	if (slice_has(remark, "health check failed"))
		event->detail = DETAIL_UNHEALTHY;
}

static void read_how_joined(struct log_slice remark, struct past_event *event)
{
	if (slice_has(remark, "joining after restart"))
		event->detail = DETAIL_RESTARTED;
	else if (slice_has(remark, "joining, removed"))
		event->detail = DETAIL_KEPT_RUNNING;
}

static void add_each_member(struct scan *scan, struct log_slice list, const struct past_event *at)
{
	struct member member;

	while (members_take(&list, &member)) {
		struct past_event event = *at;

		event.about = past_name(scan->past, member.name.s, member.name.n);
		event.role = member.role;
		event.process = slice_hash_id(member.process);
		if (event.kind == PAST_LEFT)
			read_why_left(member.remark, &event);
		else if (event.kind == PAST_JOINED)
			read_how_joined(member.remark, &event);
		vec_push(&scan->past->events, event);
	}
}

void members_add_tasks(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	bool has_left = at->kind == PAST_LEFT;
	struct log_slice list = slice_after(message, has_left ? "node-left" : "node-join");

	/* A batch may have tasks of both kinds. */
	list = slice_before(list, has_left ? "node-join" : "node-left");
	add_each_member(scan, slice_before(list, "], term: "), at);
}

/* Reads "removed {{a}{id}..., {b}{id}...}, added {...}, term: 5, version: 20, reason: ...". A
 * change of the master may stand before it. */
void members_add_changes(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	struct log_slice changes = slice_before(message, ", term: ");
	struct past_event event = *at;

	event.term = slice_number_after(message, ", term: ");
	event.version = slice_number_after(message, ", version: ");
	event.kind = PAST_REMOVED;
	if (event.version >= 0)
		add_each_member(scan, slice_after(slice_before(changes, ", added {"), "removed {"),
				&event);
	/* This counts even if the line is cut, or the node would seem to stay away. */
	event.kind = PAST_ADDED;
	add_each_member(scan, slice_after(changes, "added {"), &event);
}

/* ---- roles ---- */

/* Notes the role for the file. Returns false if the file has said the same before. */
static bool note_role(struct scan *scan, struct scan_role role)
{
	struct scan_role *known;

	vec_each (known, &scan->roles) {
		bool is_new = known->role != role.role || known->node_id != role.node_id;

		if (known->name != role.name)
			continue;
		*known = role;
		return is_new;
	}
	vec_push(&scan->roles, role);
	return true;
}

void members_add_roles(struct scan *scan, struct log_slice message, const struct past_event *at)
{
	struct past_event event = *at;
	struct member member;

	event.kind = PAST_ROLE;
	/* What follows only repeats nodes, inside other braces. */
	message = slice_before(message, ", term: ");
	while (members_take(&message, &member)) {
		struct log_slice name = without_openings(member.name);

		/* A brace may belong to the name or to something around it. */
		if (!member.role || slice_has(name, "{"))
			continue;
		event.about = past_name(scan->past, name.s, name.n);
		event.role = member.role;
		event.node_id = (uint32_t)slice_hash_id(member.id);
		if (note_role(scan, (struct scan_role){event.about, event.role, event.node_id}))
			vec_push(&scan->past->events, event);
	}
}
