/* consent: may heal do what a recording says? Anyone can write commands into one, so the user must
 * agree unless this account has recorded it on this host (trust.h). */
#ifndef REJOIN_COLLECTOR_SAFETY_HEAL_CONSENT_H
#define REJOIN_COLLECTOR_SAFETY_HEAL_CONSENT_H

#include "collector/plan/access.h"
#include "collector/safety/heal/by_hand.h"
#include "collector/safety/heal/open_session.h"

/* What the user has allowed on the command line. */
struct heal_consent {
	bool yes; /* --yes */
	/* for run --resume: yes only counts for sessions of this plan, which the user gave; NULL:
	 * for all */
	const char *plan_json;
	int64_t rejoin_limit_us;      /* for run --resume: replaces a shorter limits.rejoin */
	struct access_options access; /* replaces what the recorded plan says; {0}: nothing */
	struct by_hand by_hand;
};

/* Returns 0 if the session may be healed: this account recorded it here, nothing would be touched,
 * or the user agrees. On a terminal, the user sees what would be done and answers; anything but yes
 * is ERR_UNHEALED. Without a terminal it is ERR_USAGE. session->ops must not be NULL. */
int consent_get(struct loop *loop, struct store *store, const struct open_session *session,
		const struct heal_consent *consent, struct err *err);

/* True if this account has recorded the session's plan on this host, on one of its clusters. */
bool consent_trusts_plan(struct store *store, const struct open_session *session);

#endif
