/* home: an unpacked distribution of Elasticsearch or OpenSearch, and the Java to run it with. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_HOME_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_HOME_H

#include "lib/err.h"

struct product {
	const char *name;    /* "Elasticsearch" */
	const char *program; /* "elasticsearch": its program in bin/, and its .yml file */
	const char *env;     /* "ES": prefix of its environment variables */
	const char *master;  /* "master": its name for that role */
	int major, minor;    /* the oldest version that rejoin supports */
	/* Which Java each major version needs, ascending. newest 0: none is too new. */
	struct java_need {
		int major;
		int oldest, newest;
	} java[4];
};

/* An unpacked distribution. */
struct local_home {
	const struct product *product;
	char *dir;     /* absolute */
	char *version; /* "8.19.0" */
	int major, minor;
	char *java; /* the folder of the Java that runs it */
};

int home_open(const char *dir, struct local_home *ret_home, struct err *err);
void home_done(struct local_home *home);
bool home_has(const struct local_home *home, const char *path); /* path: "modules/x-pack-ml" */

/* Where to look for Java. Any of these may be NULL. */
struct java_places {
	const char *from_plan; /* if set, nothing else counts */
	const char *env;       /* $ES_JAVA_HOME or $OPENSEARCH_JAVA_HOME */
	const char *env_java;  /* $JAVA_HOME */
	const char *jvm_root;  /* "/usr/lib/jvm": has a folder for each Java */
	const char *path;      /* $PATH */
};

/* Chooses the Java to use: the one that was asked for, or the first suitable one from the
 * environment or the distribution. Otherwise the oldest suitable one on the machine, because it is
 * the most tested. ERR_ENV if none is suitable. The caller frees ret_dir. */
int java_choose(const struct local_home *home, const struct java_places *places, char **ret_dir,
		struct err *err);

#endif
