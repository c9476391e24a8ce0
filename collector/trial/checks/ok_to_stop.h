/* ok_to_stop: may a node be stopped now? A trial asks this just before its first round, before
 * each later round of a cascade, and before the stop that follows a handover. What rules out the
 * whole trial is checked earlier, by the drill and in the baseline. */
#ifndef REJOIN_COLLECTOR_TRIAL_CHECKS_OK_TO_STOP_H
#define REJOIN_COLLECTOR_TRIAL_CHECKS_OK_TO_STOP_H

#include "collector/trial/state.h"

enum ok_to_stop {
	OK_TO_STOP_YES,
	OK_TO_STOP_NOT_NOW, /* The cluster or a required probe is not ready. That may pass. */
	OK_TO_STOP_NO,	    /* The trial has failed, or was interrupted. */
};

/* Runs the loop while the driver looks, and fails the trial if it finds a reason that stays. */
enum ok_to_stop ok_to_stop_check(struct trial *trial);
/* After OK_TO_STOP_NOT_NOW in a trial whose fault has begun: "a required probe failed". */
const char *ok_to_stop_why_not_now(struct trial *trial);

#endif
