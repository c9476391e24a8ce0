#include "collector/driver/command/boot.h"

enum boot_exit boot_note_status(struct command_boot *boot, enum command_status status,
				struct interval call, struct interval *ret_gone)
{
	if (status == STATUS_RUNS && call.lo_us >= boot->down_us) {
		boot->seen = call;
		boot->missed = (struct interval){0};
		boot->is_new = boot->down_us != 0;
	}
	if (status != STATUS_ENDED || call.lo_us < boot->seen.hi_us)
		return BOOT_NO_EXIT;
	boot->down_us = boot->missed.hi_us ? boot->missed.hi_us : call.hi_us;
	boot->missed = (struct interval){0};
	if (!boot->seen.hi_us)
		return BOOT_NO_EXIT;
	*ret_gone = (struct interval){boot->seen.lo_us, boot->down_us};
	boot->seen = (struct interval){0};
	return boot->is_new ? BOOT_EXIT_OF_NEW : BOOT_EXIT_OF_ANY;
}
