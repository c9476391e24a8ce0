/* gate: the results of a gate for people, with one line for each requirement and set-up. */
#ifndef REJOIN_REPORT_RENDER_TEXT_GATE_H
#define REJOIN_REPORT_RENDER_TEXT_GATE_H

#include "report/gate/gate.h"
#include "report/render/text/section.h"

/* Adds the lines, the warnings and a closing line. Long lines wrap only on a terminal. Both
 * recordings are as for verdicts_make_gate. */
void text_gate(const struct text_out *out, const struct recording *recording,
	       const struct recording *as_planned, const struct gate *gate);

#endif
