/* proof: makes sure that a fault hit the node that was meant.
 *
 * Once a node has ended, its URL must fall silent, or answer as a new process. A poll does not say
 * who answers it. So while the URL answers after the end, proof asks who is there: the node's name,
 * and how long its process has run. It does so on connections of its own, beside the polls.
 *
 * If another node answers, the URL is the address of a load balancer.
 *
 * If the old process answers, something else was stopped, or the end was reported too early. These
 * two are told apart by what an Elasticsearch does that ends: it stops answering within 0.1 s, and
 * the other nodes lose it within 1 s, even on a busy machine. So the old process must still answer
 * PROOF_AFTER_US after its end was reported, and the others must not have lost it.
 *
 * If nobody saw the end, because only the stop command has returned, the node may still be about to
 * end. Then the others must also have lost a node that was not to be stopped.
 *
 * When the watch is over, an old process that still answers is proof enough. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_PROOF_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_PROOF_H

#include "collector/driver/driver.h"
#include "lib/clock.h"

#define PROOF_AFTER_US (2 * US_PER_S)

/* What is known when the old process has answered. */
struct proof_facts {
	int64_t after_us;   /* how long after its end it was asked */
	bool is_end_seen;   /* or else only the stop command has returned */
	bool is_lost;	    /* another node no longer knows the old process */
	bool lost_another;  /* the others have lost a node that was not to be stopped */
	bool is_watch_over; /* the driver has reported the end, and the watch is over */
};
/* Pure. Returns true if something else was stopped, and false if that is not certain. */
bool proof_is_wrong(const struct proof_facts *facts);

struct trial;
struct trial_step;
struct proof;
/* If the driver cannot tell that a process has ended but proof can, on_gone gets the trial and a
 * DRIVER_GONE. */
struct proof *proof_new(struct trial *trial,
			void (*on_gone)(void *trial, const struct driver_event *event));
void proof_free(struct proof *proof); /* NULL is fine */

/* The driver has carried out the fault's action on a node, or has reported its end. From then on
 * the old process must not answer. If it does, or if another node does, proof sets trial->misfire.
 */
void proof_note_acted(struct proof *proof, const struct trial_step *step);
void proof_note_end(struct proof *proof, const struct driver_event *gone);
/* Decides what is still open. Call it when the watch of a round is over. Runs the loop for
 * PROOF_AFTER_US if a URL still answers. is_overdue: the watch took all the time that the plan
 * gives it. */
void proof_conclude(struct proof *proof, bool is_overdue);

void proof_end(struct proof *proof); /* asks no more; what it found stays */

/* Returns how long the old process went on answering after its end was reported; 0: it did not. */
int64_t proof_late_us(const struct proof *proof, int node);
/* True if something answered at the URL with HTTP errors while the node was down. */
bool proof_saw_proxy(const struct proof *proof, int node);
/* True if the node's new process is older than that instant. */
bool proof_ran_before(const struct proof *proof, int node, int64_t at_us);

#endif
