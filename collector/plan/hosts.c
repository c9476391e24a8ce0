/* The nodes of a plan's existing clusters, and their addresses. */
#include "collector/plan/plan.h"
#include "lib/mem.h"
#include "lib/net/address.h"

void plan_process_done(struct plan_process *process)
{
	free(process->product);
	free(process->version);
	free(process->cluster_name);
	free(process->address);
	free(process->build_type);
	free(process->persistent_id);
	free(process->roles);
	free(process->jvm);
	*process = (struct plan_process){0};
}

void plan_host_done(struct plan_host *host)
{
	free(host->url);
	free(host->name);
	plan_process_done(&host->process);
}

const struct plan_host *plan_host_named(const struct plan_cluster *cluster, const char *name)
{
	vec_for (host, &cluster->hosts)
		if (host->name && str_same(host->name, name))
			return host;
	return NULL;
}

const char *plan_address(const struct plan *plan, const char *url)
{
	mem_auto char *host = address_host(url);

	return plan_map_get(&plan->access.addresses, host);
}

void plan_set_address(struct plan *plan, const char *host, const char *address)
{
	struct plan_setting *pair;

	vec_each (pair, &plan->access.addresses) {
		if (!str_same(pair->key, host))
			continue;
		free(pair->value);
		pair->value = mem_strdup(address);
		return;
	}
	vec_push(&plan->access.addresses,
		 (struct plan_setting){mem_strdup(host), mem_strdup(address)});
}

bool plan_host_is_voting_only(const struct plan_host *host)
{
	return host->process.roles && strstr(host->process.roles, "\"voting_only\"");
}
