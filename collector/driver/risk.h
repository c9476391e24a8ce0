/* risk: what would go wrong if a node were stopped now, as far as only its driver can tell.
 *
 * driver_assess fills a struct risks. The driver only states facts. Whether a drill may go on is
 * decided in collector/safety/preflight. */
#ifndef REJOIN_COLLECTOR_DRIVER_RISK_H
#define REJOIN_COLLECTOR_DRIVER_RISK_H

#include <stdbool.h>

enum risk_kind {
	RISK_DATA_LOST,	   /* a data folder does not outlive the stop: an emptyDir, a tmpfs */
	RISK_NEW_TEMPLATE, /* the node would come back from a newer pod template */
	RISK_NO_MACHINE,   /* its pod might find no machine, since its own is cordoned */
	RISK_TERMINATING,  /* its pod is terminating or was replaced, whatever the node says */
	N_RISKS
};

struct risk {
	enum risk_state {
		RISK_NOT_APPLICABLE, /* this driver, or this plan's faults, cannot have it */
		RISK_ABSENT,
		RISK_PRESENT,
		RISK_POSSIBLE, /* what the driver sees speaks for it; only for RISK_DATA_LOST */
		RISK_UNKNOWN,  /* the driver could not look */
	} state;
	/* For RISK_PRESENT and RISK_POSSIBLE, the fact: "pod shop/es-0 keeps /data in the emptyDir
	 * data". For RISK_UNKNOWN, the reason, in the same words for all nodes if possible: "this
	 * account may not get statefulsets". Otherwise NULL. */
	char *text;
	const char *remedy; /* "give it a persistent volume"; static; NULL if there is none */
};

/* All zero: no risk applies. */
struct risks {
	struct risk of[N_RISKS];
};

/* Why RISK_DATA_LOST is unknown if a driver gets no data folders. */
#define RISK_NO_FOLDERS "the nodes do not say where their data is"

/* Replaces what is known of a risk. It takes over text. */
void risk_set(struct risk *risk, enum risk_state state, char *text, const char *remedy);
void risks_done(struct risks *risks);

/* True if the folder is the mount point, or lies below it. Of several such mount points, the
 * longest holds the folder. */
bool risk_mount_holds(const char *mount_point, const char *folder);

#endif
