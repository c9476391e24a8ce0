/* Puts findings into a section. */
#include "report/sections/sections.h"

void section_add_finding(const struct finding *finding, enum section_block_kind kind,
			 struct section *to)
{
	bool is_caution = finding->severity == FINDING_CAUTION;

	section_put(to, is_caution ? BLOCK_CAUTION : kind, finding->text);
	section_put(to, BLOCK_COMMAND, finding->command);
}

void section_findings_of(const struct findings *findings, enum finding_kind kind,
			 struct section *ret)
{
	vec_for (finding, &findings->all)
		if (finding->kind == kind)
			section_add_finding(finding, BLOCK_TEXT, ret);
}
