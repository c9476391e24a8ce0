#include "collector/cluster/dropouts.h"
#include "lib/format/json.h"
#include "lib/mem.h"

/* The members of the cluster, as one node has listed them. */
struct listing {
	struct observe *observe;
	const struct snapshot *view;
	const struct roster *unwatched;
	int64_t polled_us;
};

/* Returns the node with the newest state that has a master, or -1. The others may lag. */
static int find_newest_view(const struct dropouts *d, struct observe *observe)
{
	const struct track *track = observe_track(observe);
	const struct snapshot *newest = NULL;
	int node = -1;

	for (int i = 0; i < (int)client_n_nodes(observe_client(observe)); i++) {
		const struct snapshot *view = track_view(track, i);

		if (!track_answers(track, i) || !view->master_id)
			continue;
		/* A tunnel may lead to another cluster for a while. */
		if (d->cluster_uuid && !str_same(view->cluster_uuid, d->cluster_uuid))
			continue;
		if (!newest || view->term > newest->term ||
		    (view->term == newest->term && view->version > newest->version)) {
			newest = view;
			node = i;
		}
	}
	return node;
}

static enum roster_fate fate_of(const struct dropout_member *member, const struct listing *now)
{
	const struct snapshot_member *listed = snapshot_member_by_name(now->view, member->name);

	if (listed)
		return str_same(listed->ephemeral_id, member->process) ? ROSTER_SAME
								       : ROSTER_RESTARTED;
	return roster_fate_of(&(struct roster_member){member->name, member->process},
			      now->unwatched);
}

static bool has_failed_poll(struct observe *observe, const char *name)
{
	struct client client = observe_client(observe);

	for (int i = 0; i < (int)client_n_nodes(client); i++)
		if (str_same(client_node(client, (size_t)i).name, name))
			return observe_failure(observe, i)->n > 0;
	return false;
}

static void note_absence(struct dropout_member *member, const struct listing *now,
			 enum dropout_kind kind)
{
	if (!member->is_missing)
		member->kind = member->is_stopped ? DROPOUT_EXCUSED : kind;
	member->is_missing = true;
	/* After a stall, rejoin reads old responses. */
	if (loop_stalled_us(observe_client(now->observe).loop) > member->absence.since_us)
		member->absence.is_absent = false;
	absence_note(&member->absence, true, now->polled_us);
	member->has_dropped_out |= absence_is_long(&member->absence, now->polled_us) ||
				   has_failed_poll(now->observe, member->name);
}

static void note_return(struct dropouts *d, struct dropout_member *member)
{
	if (member->has_dropped_out && member->kind != DROPOUT_EXCUSED)
		vec_push(&d->returned[member->kind], mem_strdup(member->name));
	*member = (struct dropout_member){.name = member->name, .process = member->process};
}

static void member_done(struct dropout_member *member)
{
	free(member->name);
	free(member->process);
}

static void add_if_new(struct dropouts *d, const json_t *known, const char *name,
		       const char *process)
{
	if (name && process && !json_object_get(known, name))
		vec_push(&d->members, (struct dropout_member){.name = mem_strdup(name),
							      .process = mem_strdup(process)});
}

static void add_new_members(struct dropouts *d, const struct listing *now)
{
	json_auto_t *known = json_object();

	vec_for (member, &d->members)
		json_set(known, member->name, json_true());
	for (size_t i = 0; i < now->view->n_members; i++)
		add_if_new(d, known, now->view->members[i].name,
			   now->view->members[i].ephemeral_id);
	for (size_t i = 0; now->unwatched && i < now->unwatched->n; i++)
		add_if_new(d, known, now->unwatched->members[i].name,
			   now->unwatched->members[i].ephemeral_id);
}

static void compare_members(struct dropouts *d, const struct listing *now, enum dropout_kind kind)
{
	size_t n_kept = 0, n_present = 0;
	bool is_whole = true;
	struct dropout_member *member;

	vec_each (member, &d->members) {
		enum roster_fate fate = fate_of(member, now);

		if (fate == ROSTER_RESTARTED) {
			member_done(member); /* The new process is added below. */
			continue;
		}
		if (fate == ROSTER_MISSING)
			note_absence(member, now, kind);
		else if (member->is_missing)
			note_return(d, member);
		n_present += !member->is_missing;
		is_whole &= !member->is_missing || member->is_stopped;
		d->members.v[n_kept++] = *member;
	}
	d->members.n = n_kept;
	if (n_present < snapshot_n_listed(now->view))
		add_new_members(d, now);
	if (is_whole)
		d->whole_us = now->polled_us;
}

void dropouts_look(struct dropouts *d, struct observe *observe, enum dropout_kind kind)
{
	const struct track *track = observe_track(observe);
	int node = find_newest_view(d, observe);
	struct dropout_member *member;

	/* Nobody can join without a master, so the 3 s begin again with the next one. */
	if (node < 0) {
		vec_each (member, &d->members)
			member->absence.is_absent = false;
		return;
	}
	const struct listing now = {.observe = observe,
				    .view = track_view(track, node),
				    .unwatched = observe_roster_tracker(observe)->now,
				    .polled_us = track_answered_us(track, node)};

	if (!d->cluster_uuid)
		d->cluster_uuid = mem_strdup(now.view->cluster_uuid);
	compare_members(d, &now, kind);
}

void dropouts_note_stop(struct dropouts *d, const char *name)
{
	struct dropout_member *member;

	vec_each (member, &d->members)
		member->is_stopped |= str_same(member->name, name);
}

void dropouts_done(struct dropouts *d)
{
	struct dropout_member *member;

	vec_each (member, &d->members)
		member_done(member);
	vec_done(&d->members);
	for (int kind = 0; kind < N_DROPOUT_KINDS; kind++)
		vec_free(&d->returned[kind]);
	free(d->cluster_uuid);
	*d = (struct dropouts){};
}
