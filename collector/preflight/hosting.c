#include "collector/preflight/hosting.h"

static const json_t *data_folders(struct inquiry *inquiry, const struct inquiry_node *node)
{
	return inquiry_value(inquiry_part_of(inquiry_ask(inquiry, REQUEST_DISKS)->json, node),
			     "fs.data");
}

void hosting_ask_driver(struct inquiry *inquiry)
{
	struct driver *driver = inquiry->session->driver;

	/* The driver has the plan's hosts in the same order. */
	for (size_t i = 0; i < driver->nodes.n && i < inquiry->cluster->hosts.n; i++) {
		struct inquiry_node *node = &inquiry->nodes.v[i];
		const json_t *folders = data_folders(inquiry, node);
		plan_texts paths = {0};

		if (loop_interrupted(inquiry->session->loop))
			return;
		for (size_t k = 0; k < json_array_size(folders); k++) {
			const char *path = inquiry_text(json_array_get(folders, k), "path");

			if (path)
				vec_push(&paths, mem_strdup(path));
		}
		driver_foresee(driver, (int)i, &paths, &node->risks);
		plan_texts_done(&paths);
	}
}

/* Passes on what the driver says of each node. fine is the line for a risk that none of them has;
 * NULL: there is no such line. */
static void report_risks(struct inquiry *inquiry, enum risk_kind kind, const char *fine)
{
	bool is_absent = false;

	vec_for (node, &inquiry->nodes) {
		const struct risk *risk = &node->risks.of[kind];

		if (risk->state == RISK_PRESENT)
			inquiry_report(inquiry, FINDING_RISK, node, "%s", risk->text)->remedy =
				risk->remedy;
		else if (risk->state == RISK_UNKNOWN)
			inquiry_report(inquiry, FINDING_UNCHECKED, node, "%s", risk->text);
		else if (risk->state == RISK_ABSENT)
			is_absent = true;
	}
	if (fine && is_absent && !inquiry->findings.n)
		inquiry_report(inquiry, FINDING_FINE, NULL, "%s", fine);
}

/* Without a driver that sees the mounts, only the type of the file system is known. It does not say
 * what a stop takes with it, so it is no reason to refuse. */
static void check_file_system(struct inquiry *inquiry, const struct inquiry_node *node)
{
	bool is_in_container = str_same(inquiry_text(node->info, "build_type"), "docker");
	const json_t *folders = data_folders(inquiry, node), *folder;
	size_t i;

	json_array_foreach (folders, i, folder) {
		const char *type = inquiry_text(folder, "type");

		if (str_same(type, "tmpfs") || str_same(type, "ramfs")) {
			inquiry_report(inquiry, FINDING_WARNING, node,
				       "the data is in memory (%s), so it is lost when the %s "
				       "restarts; keep it on a disk",
				       type, is_in_container ? "container" : "machine");
			return;
		}
		if (is_in_container && str_same(type, "overlay")) {
			inquiry_report(inquiry, FINDING_WARNING, node,
				       "the data is on no volume, so it is lost when the container "
				       "is replaced; keep it on a volume");
			return;
		}
	}
	if (!folders)
		inquiry_report(inquiry, FINDING_UNCHECKED, node, INQUIRY_NOT_TOLD);
	else if (is_in_container)
		inquiry_report(inquiry, FINDING_UNCHECKED, node,
			       "only a plan with the driver docker or kubernetes sees the volumes");
}

void hosting_check_data(struct inquiry *inquiry)
{
	if (inquiry->session->driver->ops->foresee) {
		report_risks(inquiry, RISK_DATA_LOST, "the data folders outlive a stop");
		return;
	}
	vec_for (node, &inquiry->nodes)
		check_file_system(inquiry, node);
}

void hosting_check_template(struct inquiry *inquiry)
{
	report_risks(inquiry, RISK_NEW_TEMPLATE, "no newer pod template is waiting");
}

void hosting_check_machine(struct inquiry *inquiry)
{
	report_risks(inquiry, RISK_NO_MACHINE, "no pod is on a cordoned machine");
}

void hosting_check_terminating(struct inquiry *inquiry)
{
	report_risks(inquiry, RISK_TERMINATING, NULL);
}
