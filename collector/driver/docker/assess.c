#include "collector/driver/docker/docker.h"
#include "collector/driver/follow.h"
#include "lib/clock.h"

enum { NOT_FOUND = 404 };

static bool ends_containers(const struct plan *plan)
{
	return plan_may_restart_all(plan) || plan_does(plan, ACTION_STOP) ||
	       plan_does(plan, ACTION_EXCLUDE) || plan_does(plan, ACTION_KILL) ||
	       plan_does(plan, ACTION_VANISH);
}

/* A container's mounts and environment never change, so this asks nothing. */
static void assess_restart(const struct docker_container *container, const plan_texts *data_folders,
			   struct risks *ret_risks)
{
	struct risk *risk = &ret_risks->of[RISK_DATA_LOST];

	risk->state = RISK_ABSENT;
	if (!data_folders->n)
		risk_set(risk, RISK_UNKNOWN, mem_strdup(RISK_NO_FOLDERS), NULL);
	vec_for (folder, data_folders)
		if (docker_container_loses_folder(container, *folder))
			risk_set(risk, RISK_PRESENT,
				 mem_printf("container %s keeps %s in a tmpfs", container->name,
					    *folder),
				 "mount a volume there");
	if (container->is_enrolled)
		risk_set(&ret_risks->of[RISK_CANNOT_START], RISK_PRESENT,
			 mem_printf("container %s sets the environment "
				    "variable " RISK_ENROLLMENT_VARIABLE,
				    container->name),
			 "copy its config and data directories to volumes, and recreate the "
			 "container "
			 "without that variable");
}

/* A hook or a restart policy may have started the container again since it last ended. */
static void follow_restart(struct docker_node *node, const struct docker_container *now)
{
	if (node->watched)
		return;
	docker_node_watch(node, now->asked_us);
	if (now->addresses.n)
		follow_report(&node->docker->base, node->index, node->followed_address,
			      &now->addresses, 0);
}

static void assess_health(const struct docker_container *now, struct risks *ret_risks)
{
	struct risk *risk = &ret_risks->of[RISK_NOT_READY];

	if (now->health == DOCKER_NO_HEALTH_CHECK)
		return;
	if (now->health == DOCKER_HEALTHY) {
		risk->state = RISK_ABSENT;
		return;
	}
	risk_set(risk, now->health == DOCKER_STARTING ? RISK_POSSIBLE : RISK_PRESENT,
		 mem_printf("container %s is not healthy", now->name),
		 "find out why its health check does not pass");
	if (now->running && now->health != DOCKER_UNHEALTHY)
		ret_risks->probing_us = now->health_check_us;
}

static void assess_state(struct docker_node *node, struct risks *ret_risks)
{
	const char *name = node->container.name;
	struct docker_container now = {.asked_us = clock_us()};
	struct err err = ERR_INIT;
	long status = 0;
	json_auto_t *json = docker_node_inspect(node, &status, &err);

	if (status == NOT_FOUND) {
		char *text = mem_printf("container %s was removed, but not by this drill", name);

		risk_set(&ret_risks->of[RISK_NOT_RUNNING], RISK_PRESENT, mem_strdup(text), NULL);
		risk_set(&ret_risks->of[RISK_REPLACED], RISK_PRESENT, text, NULL);
		return;
	}
	if (err.code) {
		driver_note_unread(
			mem_printf("container %s cannot be inspected and may be stopping (%s)",
				   name, err.text),
			ret_risks);
		return;
	}
	docker_container_read(json, &now);
	if (now.running && !now.is_stopping)
		follow_restart(node, &now);
	else
		risk_set(&ret_risks->of[RISK_NOT_RUNNING], RISK_PRESENT,
			 mem_printf("container %s is %s", name,
				    now.is_stopping ? "stopping" : "not running"),
			 NULL);
	assess_health(&now, ret_risks);
	docker_container_done(&now);
}

void docker_assess(struct driver *driver, int index, const plan_texts *data_folders,
		   struct risks *ret_risks)
{
	struct docker_node *node = &((struct docker *)driver)->nodes.v[index];

	if (node->why_not)
		return;
	assess_state(node, ret_risks);
	if (data_folders && ends_containers(driver->plan))
		assess_restart(&node->container, data_folders, ret_risks);
}
