/* risk: what would go wrong if a node were stopped now, as far as only its driver can tell.
 *
 * driver_assess fills a struct risks. The driver only states facts. Whether a drill may go on is
 * decided in collector/safety/preflight. */
#ifndef REJOIN_COLLECTOR_DRIVER_RISK_H
#define REJOIN_COLLECTOR_DRIVER_RISK_H

#include <stdint.h>

enum risk_kind {
	RISK_DATA_LOST,	   /* a data directory does not outlive the stop: an emptyDir, a tmpfs */
	RISK_NEW_TEMPLATE, /* the node would come back from a newer pod template */
	RISK_NO_MACHINE,   /* its pod might find no machine, since its own is cordoned */
	RISK_CANNOT_START, /* its container would exit at the next start */
	RISK_SET_STALLED,  /* its StatefulSet waits for a pod, and replaces no later one */
	/* The platform's present state, whatever the node itself says: */
	RISK_TERMINATING, /* its pod is going or gone, or its pod or container cannot be read */
	RISK_NOT_RUNNING, /* its container has exited, or was removed */
	RISK_REPLACED,	  /* somebody else has put another one in its place */
	RISK_NOT_READY,	  /* it is not Ready or healthy, so clients do not get to it */
	N_RISKS
};

struct risk {
	enum risk_state {
		RISK_NOT_APPLICABLE, /* this driver, or this plan's faults, cannot have it */
		RISK_ABSENT,
		RISK_PRESENT,
		/* What the driver sees speaks for RISK_DATA_LOST. For RISK_NOT_READY, the
		 * container's health check has neither passed nor failed yet. */
		RISK_POSSIBLE,
		RISK_UNKNOWN, /* the driver may not look, or cannot tell */
		RISK_UNREAD,  /* the platform has failed to respond, which may pass */
	} state;
	/* For RISK_PRESENT and RISK_POSSIBLE, the fact: "pod shop/es-0 keeps /data in the emptyDir
	 * data". For the last two, the reason, in the same words for all nodes if possible: "this
	 * account may not get statefulsets". Otherwise NULL. */
	char *text;
	const char *remedy; /* "give it a persistent volume"; static; NULL if there is none */
};

/* All zero: no risk applies. */
struct risks {
	struct risk of[N_RISKS];
	/* If the node is not ready, this is how long its platform may need to probe it. It is 0
	 * once the probes have had their time. */
	int64_t probing_us;
};

/* Why RISK_DATA_LOST is unknown if a driver gets no data directories. */
#define RISK_NO_FOLDERS "the nodes do not report their data paths"

/* The entrypoint of Elastic's image enrolls the node at every start if this variable is set. A node
 * that has data then exits. */
#define RISK_ENROLLMENT_VARIABLE "ENROLLMENT_TOKEN"

/* Replaces what is known of a risk. It takes over text. */
void risk_set(struct risk *risk, enum risk_state state, char *text, const char *remedy);
void risks_done(struct risks *risks);
/* True if the platform was read, and sends no clients to the node. */
bool risks_say_unready(const struct risks *risks);

/* True if the folder is the mount point, or lies below it. Of several such mount points, the
 * longest holds the folder. */
bool risk_mount_holds(const char *mount_point, const char *folder);

#endif
