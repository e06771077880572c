#ifndef CORE_ACTIONS_NICFILTER_H
#define CORE_ACTIONS_NICFILTER_H

#include "core/commands/task.h"
#include "core/model/model.h"

/* The filter of a NIC, backends/hosts/vif_filter.sh. It drops frames with VLAN
 * tags, and keeps routed and NAT guests from the hosts and fence devices. The
 * vif names it as its script, so no host can run the guest without it. */

enum nicfilter_state {
	NICFILTER_ON,
	NICFILTER_MISSING,
	NICFILTER_TRUNK,
	NICFILTER_IMPOSSIBLE, /* as NICFILTER_OBSTACLES says */
};

#define NICFILTER_OBSTACLES                                                    \
	"a script of its own, a driver domain or routed IPv6"

enum nicfilter_state
nicfilter_state(const char *spec, const struct model *m, uint32_t host);

/* Gives a vif the filter, or makes it a trunk. That must be possible. */
void
nicfilter_set(struct buf *spec, bool on, const struct model *m, uint32_t host);
/* Gives a new vif the filter, if it is missing. Returns whether it was. */
bool nicfilter_add(struct buf *spec, const struct model *m, uint32_t host);

/* Whether a definition on that host has a filtered routed or NAT NIC. */
bool nicfilter_is_forwarding(const struct model *m, uint32_t host);

/* Adds the filter's installation to the task. */
void nicfilter_prepare_host(struct task *t, uint32_t host, bool forwarding,
    const struct model *m);
/* Adds it for that host and its reachable peers, if a NIC needs it. */
void nicfilter_prepare_cluster(struct plan *p, const struct obs_nic *nics,
    size_t n, const struct model *m, uint32_t host);
/* The same for a VM that is restored or moved. It leaves alone the hosts that
 * have the filter, as the VM may be fleeing from the broken disk of one. */
void nicfilter_prepare_return(struct plan *p, const struct obs_nic *nics,
    size_t n, const struct model *m, uint32_t host);
/* The `part` of a step that changes nothing if the host has the script. */
#define NICFILTER_IF_MISSING "missing"
/* Adds at most one such step, for the host on which a guest is about to run. */
void nicfilter_prepare_start(struct plan *p, const struct obs_nic *nics,
    size_t n, const struct model *m, uint32_t host);

/* Rewrites the rules by the settings `next`, in each cluster that has routed or
 * NAT guests with the filter. */
void
nicfilter_renew(struct plan *p, const struct conf *next, const struct model *m);
/* The same, if those differ from the present ones in what the rules hold. */
void nicfilter_follow(struct plan *p, const struct conf *next,
    const struct model *m);

enum { NICFILTER_STAMP = 64 };
/* The file that a host has while its rules fit the settings. Returns out. */
const char *nicfilter_stamp(char out[NICFILTER_STAMP], const struct conf *conf);

#endif
