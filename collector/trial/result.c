#include "collector/trial/result.h"
#include "lib/mem.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void result_add_to_reason(struct trial *t, const char *text, ...)
{
	size_t n = strlen(t->reason);
	va_list ap;

	va_start(ap, text);
	vsnprintf(t->reason + n, sizeof t->reason - n, text, ap);
	va_end(ap);
}

void result_note_failure(struct trial *t, enum outcome outcome, const char *reason, ...)
{
	mem_auto char *why_given_up = t->given_up_as ? mem_strdup(t->reason) : NULL;
	va_list ap;

	if (t->failed_as)
		return;
	t->failed_as = outcome;
	va_start(ap, reason);
	vsnprintf(t->reason, sizeof t->reason, reason, ap);
	va_end(ap);
	if (why_given_up)
		result_add_to_reason(t, "; %s", why_given_up);
}

void result_give_up(struct trial *t, enum outcome outcome, const char *reason, ...)
{
	va_list ap;

	if (trial_has_gone_wrong(t))
		return;
	t->given_up_as = outcome;
	va_start(ap, reason);
	vsnprintf(t->reason, sizeof t->reason, reason, ap);
	va_end(ap);
}

void result_refuse_fault(struct trial *t, const char *why)
{
	result_give_up(t, OUTCOME_ABORTED, "not ready for the next fault: %s", why);
	t->is_refused = t->ends_run = true;
}

void result_blame_plan(struct trial *t, const char *reason, ...)
{
	va_list ap;

	t->ends_run = true;
	t->failed_as = OUTCOME_RECOVERED;
	t->given_up_as = OUTCOME_INSTRUMENT_ERROR;
	va_start(ap, reason);
	vsnprintf(t->reason, sizeof t->reason, reason, ap);
	va_end(ap);
}

void result_choose_outcome(struct trial *t)
{
	if (t->failed_as)
		t->outcome = t->failed_as;
	else if (t->given_up_as)
		t->outcome = t->given_up_as;
	else
		t->outcome = OUTCOME_RECOVERED;
}
