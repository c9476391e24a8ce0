/* Waits for the end of a program. It uses only subprocess.h, so the simulator runs it unchanged. */
#include "collector/driver/subprocess.h"
#include "lib/cli/slow_wait.h"

void subprocess_fill_slot(void *arg, struct subprocess_result *result)
{
	struct subprocess_slot *slot = arg;

	subprocess_result_done(&slot->result);
	slot->result = *result;
	slot->call = NULL;
	result->out = result->error_output = result->why = (struct str)STR_INIT;
}

static bool is_over(void *arg)
{
	return !((const struct subprocess_slot *)arg)->call;
}

static int abandon_slot(struct subprocess_slot *slot, struct err *err)
{
	subprocess_abandon(slot->call);
	slot->call = NULL;
	return err_set(err, ERR_INTERRUPTED, "interrupted");
}

int subprocess_wait(struct loop *loop, struct subprocess_slot *slot, bool interruptible,
		    struct err *err)
{
	if (loop_wait(loop, is_over, slot, 0, interruptible) == LOOP_DONE)
		return 0;
	return abandon_slot(slot, err);
}

int subprocess_wait_for_read(struct loop *loop, struct subprocess_slot *slot, struct err *err)
{
	return slow_wait_for_read(loop, is_over, slot) ? 0 : abandon_slot(slot, err);
}

int subprocess_run(struct loop *loop, struct subprocess_spec spec, bool interruptible,
		   struct subprocess_result *ret_result, struct err *err)
{
	struct subprocess_slot slot = {0};

	spec.fn = subprocess_fill_slot;
	spec.arg = &slot;
	if (subprocess_begin(loop, &spec, &slot.call, err) == 0)
		subprocess_wait(loop, &slot, interruptible, err);
	*ret_result = slot.result;
	return err->code;
}
