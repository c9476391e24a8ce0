/* disk: disks that can hang. The data of each node is on a file system of its own, which is in a
 * file. So it can be frozen without harm to anything else. */
#ifndef REJOIN_COLLECTOR_DRIVER_LOCAL_DISK_H
#define REJOIN_COLLECTOR_DRIVER_LOCAL_DISK_H

#include "collector/driver/local/state.h"

/* ERR_ENV says in one line what is missing. */
int disk_check(struct err *err);
/* Gives the node's data a file system of its own, or mounts it again. */
int disk_mount(const struct local_node *node, struct err *err);
/* Begins ACTION_FREEZE or ACTION_THAW. local_node_acted follows. */
int disk_begin(struct local_node *node, struct err *err);
void disk_abandon(struct local_node *node); /* ends such an action, if one is under way */
/* Of all nodes of a run, also of a dead collector's. A process that waits for its disk cannot end,
 * so thaw before you end processes, and unmount afterwards. ERR_UNHEALED names what stays mounted.
 */
void disk_thaw_all(struct loop *loop, const char *work_dir);
int disk_unmount_all(struct loop *loop, const char *work_dir, struct err *err);

#endif
