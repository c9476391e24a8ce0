/* risk: what would go wrong if a node were stopped now, as far as only its driver can tell.
 *
 * driver_foresee fills a struct risks. The driver only states facts. Whether a drill may go on is
 * decided in collector/preflight. */
#ifndef REJOIN_COLLECTOR_DRIVER_RISK_H
#define REJOIN_COLLECTOR_DRIVER_RISK_H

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
		RISK_UNKNOWN, /* the driver could not look */
	} state;
	/* A clause that names the pod or container, but not the node. For RISK_PRESENT it is the
	 * fact: "pod shop/es-0 keeps /data in the emptyDir data". For RISK_UNKNOWN it is the
	 * reason: "this account may not get statefulsets in namespace shop". Otherwise NULL. */
	char *text;
	const char *remedy; /* "give it a persistent volume"; static; NULL if there is none */
};

/* All zero: no risk applies. */
struct risks {
	struct risk of[N_RISKS];
};

/* Sets a risk that is present or unknown. It takes over text. */
void risk_set(struct risk *risk, enum risk_state state, char *text, const char *remedy);
void risks_done(struct risks *risks);

#endif
