#include "collector/driver/risk.h"
#include <stdlib.h>
#include <string.h>

void risk_set(struct risk *risk, enum risk_state state, char *text, const char *remedy)
{
	free(risk->text);
	*risk = (struct risk){.state = state, .text = text, .remedy = remedy};
}

void risks_done(struct risks *risks)
{
	for (int kind = 0; kind < N_RISKS; kind++)
		free(risks->of[kind].text);
	*risks = (struct risks){0};
}

bool risks_say_unready(const struct risks *risks)
{
	enum risk_state state = risks->of[RISK_NOT_READY].state;

	return state == RISK_PRESENT || state == RISK_POSSIBLE;
}

bool risk_mount_holds(const char *mount_point, const char *folder)
{
	size_t n = strlen(mount_point);

	while (n && mount_point[n - 1] == '/')
		n--;
	return strncmp(folder, mount_point, n) == 0 && (folder[n] == '/' || !folder[n]);
}
