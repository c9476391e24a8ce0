/* healer: what heal knows while it undoes the steps of one session, and how it has the driver undo
 * them. */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_HEALER_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_HEALER_H

#include "collector/driver/driver.h"
#include "lib/net/http.h"
#include "schema/store/store.h"

#define HEALER_SILENT_WAIT_US (2 * US_PER_S) /* a shorter wait is not worth a line */

struct open_step {
	int64_t step_id;
	int node;
	enum action action;
	bool may_come; /* it may still end the node, as far as the recording knows */
	enum {
		UNDO_NOT_TRIED,
		UNDO_WORKED,
		UNDO_FAILED,
		UNDO_NEEDLESS, /* it has failed, but the fault is gone */
	} state;
	char *error;	   /* why the first undo has failed; NULL: it has not */
	bool is_under_way; /* an undo, with the driver; only for healer.c */
};

struct healer {
	struct loop *loop;
	struct store *store;
	struct http *http;
	bool has_credentials; /* Without them, the driver still works, but no node is asked. */
	struct plan *plan;
	int64_t session_id;
	struct driver *driver; /* the plan's; NULL until a step needs it */
	/* The driver none, which cannot fail. It knows only the nodes' names and URLs, so that they
	 * can be asked if the plan's driver fails. */
	struct driver *address_book;

	/* The cluster that is being healed: */
	int cluster; /* index in plan */
	bool is_driver_open;
	VEC(struct open_step) steps; /* the last one first */
	int awaited_node;	     /* the one that the user was told of last; -1: none */

	/* The result, over all clusters: */
	bool any_step, mark_is_gone;
	struct str left;	  /* what could not be done, in words */
	struct str *done_options; /* see struct undo_result */
};

/* True if the fault is gone. Its node need not be back yet. */
bool open_step_is_undone(const struct open_step *step);

const struct driver_node *healer_node(const struct healer *h, int node); /* in address_book */

/* Opens the plan's driver for the cluster, whose steps have been read. Undoes them all except the
 * exclusions from voting, waits for that, and sets the state of each. After a signal, no further
 * undo begins. */
void healer_undo_steps(struct healer *h);
/* The same for the exclusions. It needs a master, so it comes after the starts. */
void healer_clear_exclusions(struct healer *h);
/* Has the driver repeat what was undone, and waits for that. Errors do not matter: the caller
 * reports what stays missing. */
void healer_undo_again(struct healer *h);
void healer_close_driver(struct healer *h); /* harmless if it is not open */

/* Prints "waiting for n1", unless that was the last such line. */
void healer_print_awaited_node(struct healer *h, int node);

#endif
