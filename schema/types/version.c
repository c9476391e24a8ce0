#include "schema/types/version.h"
#include <stdio.h>

int version_number(const char *text)
{
	int major, minor, patch;

	if (!text || sscanf(text, "%2d.%2d.%2d", &major, &minor, &patch) != 3)
		return VERSION_LATEST;
	return 10000 * major + 100 * minor + patch;
}
