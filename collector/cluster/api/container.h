/* container: does a node run in a container? Only the images of Elasticsearch say so, so this also
 * reads the signs that those of OpenSearch give. Pure. */
#ifndef REJOIN_COLLECTOR_CLUSTER_API_CONTAINER_H
#define REJOIN_COLLECTOR_CLUSTER_API_CONTAINER_H

#include <jansson.h>

/* Asks for the control group of each node. */
#define CONTAINER_GROUPS_PATH                                                                      \
	"/_nodes/stats/os?filter_path=nodes.*.name,nodes.*.os.cgroup.cpu.control_group"

/* Returns the control group in a node's part of that response, or "". For a service it is
 * "/system.slice/elasticsearch.service", which has the name that systemctl needs. It is "/" in most
 * containers, and for services of a host with control groups v1. */
const char *container_group_of(const json_t *os_stats);

/* Each argument is the node's part of a response, and may be NULL. False means that they have no
 * sign of a container.
 *
 *   info       of /_nodes, with build_type, jvm.pid and settings.path.home
 *   os_stats   of CONTAINER_GROUPS_PATH
 *   fs_stats   of /_nodes/stats/fs */
bool container_holds_node(const json_t *info, const json_t *os_stats, const json_t *fs_stats);

#endif
