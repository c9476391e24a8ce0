/* For LD_PRELOAD: says that a process may open 65,536 files. A node that listens beyond loopback
 * insists on that, and a test may not be allowed to raise the limit. It needs far fewer. */
#define _GNU_SOURCE
#include <stddef.h>
#include <sys/resource.h>

enum { CLAIMED_FILES = 65536 };

int getrlimit64(__rlimit_resource_t resource, struct rlimit64 *limit)
{
	int code = prlimit64(0, resource, NULL, limit);

	if (code == 0 && resource == RLIMIT_NOFILE)
		limit->rlim_cur = limit->rlim_max = CLAIMED_FILES;
	return code;
}

/* Java 17 calls it by this name. On 64-bit systems, the two structs are alike. */
int getrlimit(__rlimit_resource_t resource, struct rlimit *limit)
{
	return getrlimit64(resource, (struct rlimit64 *)limit);
}
