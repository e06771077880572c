#ifndef BACKENDS_HOSTCPUS_H
#define BACKENDS_HOSTCPUS_H

#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/cpuset.h"
#include "core/xen/obs.h"

/* Where a host's processors are, gathered one by one: the agent has them from
 * libxl and the console from xl's tables, and an observation must say the same
 * of them either way. */

struct hostcpus {
	struct cpuset sockets;
	struct cpuset nodes[OBS_NODES_MAX];
};

/* Each of the numbers may be beyond the limits. */
void hostcpus_add(struct hostcpus *c, int64_t cpu, int64_t socket,
    int64_t node);

/* As in struct obs_host. */
int32_t hostcpus_sockets(const struct hostcpus *c);
/* As in struct obs_node and obs_pool: "0-3,8", or NULL. */
const char *hostcpus_text(struct arena *a, const struct cpuset *set);

#endif
