/* Any answers of a Docker engine: the driver opens its nodes or says in one line why not, reads
 * their logs, stops one and closes. */
#include "collector/driver/driver.h"
#include "lib/clock.h"
#include "tests/fuzz/answers.h"
#include "tests/fuzz/three_nodes.h"

static struct driver *driver;

static void make_driver(void)
{
	struct err err = ERR_INIT;

	make_three_nodes();
	if (driver_new(plan, loop, NULL, &driver, &err))
		fuzz_stop(err.text);
}

static void on_event(void *arg, const struct driver_event *event)
{
	bool *acted = arg;

	*acted |= event->kind == DRIVER_ACTED;
}

static bool is_true(void *arg)
{
	return *(bool *)arg;
}

static void use_nodes(void)
{
	struct tail_mark mark = TAIL_MARK_INIT;
	struct str text = STR_INIT;
	struct err err = ERR_INIT;
	bool acted = false;

	driver->on_event = on_event;
	driver->arg = &acted;
	driver->ops->read_log(driver, 0, &mark, NULL, &(struct err)ERR_INIT);
	driver->ops->read_log(driver, 0, &mark, &text, &(struct err)ERR_INIT);
	driver->ops->explain(driver, 1, &text);
	if (driver_act(driver, 0, ACTION_STOP, &err) == 0)
		loop_wait(driver->loop, is_true, &acted, clock_us() + US_PER_S, false);
	str_done(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct err err = ERR_INIT;

	if (!driver)
		make_driver();
	answers_are(data, size);
	if (driver->ops->open(driver, 0, &err) == 0)
		use_nodes();
	fuzz_check_err(&err);
	err = (struct err)ERR_INIT;
	driver->ops->close(driver, &err);
	return 0;
}
