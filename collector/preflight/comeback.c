#include "collector/preflight/comeback.h"
#include "lib/mem.h"

struct comeback {
	const struct session *session;
};

void comeback_check(const struct session *session, ready_lines *lines)
{
	(void)session;
	(void)lines;
}

struct comeback *comeback_new(const struct session *session)
{
	struct comeback *comeback = mem_alloc(sizeof *comeback);

	comeback->session = session;
	return comeback;
}

void comeback_free(struct comeback *comeback)
{
	free(comeback);
}

int comeback_recheck(struct comeback *comeback, struct err *err)
{
	ready_lines lines = {0};

	comeback_check(comeback->session, &lines);
	ready_refuse(&lines, err);
	ready_done(&lines);
	return err->code;
}
