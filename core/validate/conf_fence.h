#ifndef CORE_CONF_FENCE_H
#define CORE_CONF_FENCE_H

#include "core/base/globs.h"
#include "core/config/conf.h"
#include "core/config/conf_errors.h"

void conf_fence_check(const struct conf_host *h, struct conf_errors *errs);

/* Another host with one of this host's fence devices, or NULL. A fence of one
 * could then cut the other. The configuration still loads, as Pacemaker can
 * share a device, and every other command must keep working. */
const struct conf_host *
conf_fence_twin(const struct conf *c, const struct conf_host *h);

/* The index of its device that differs from this one at most in the login,
 * or in the MAC address that pins a plug; otherwise h->nfences. */
size_t conf_fence_find(const struct conf_host *h, const char *agent,
    const char *options);

#define CONF_FENCE_USER    "username=* login=*"
#define CONF_FENCE_ADDRESS "ip=* ipaddr=*"
#define CONF_FENCE_OUTLET  "plug=* port=*"
/* The value of the option that matches a pattern "KEY=*"; or NULL. */
const char *conf_fence_option(char word[GLOBS_WORD], const struct conf_fence *f,
    const char *patterns);

#define CONF_FENCE_PLUG "fence_plug"
/* The option of a new plug, until its test has read its MAC address. */
#define CONF_FENCE_UNPINNED "mac=auto"
/* The agent for "ipmi", "redfish" or "plug"; any other word as it is. */
const char *conf_fence_agent(const char *word);
bool conf_fence_is_plug(const struct conf_fence *f);
size_t conf_fence_count_plugs(const struct conf_host *h);
/* The level of its i-th device, from 1. Each outlet may feed a power supply, so
 * all share one level, unless they have written ones and none is a smart plug.
 */
int conf_fence_level(const struct conf_host *h, size_t i);
/* Whether it has several devices, and cannot be fenced if one of them fails. */
bool conf_fence_needs_all(const struct conf_host *h);

/* Whether its agents run on another host of its cluster. */
bool conf_fence_on_peer(const struct conf_host *h);
/* How many of its devices use fence_sbd. */
size_t conf_fence_count_sbd(const struct conf_host *h);

/* What ha = "hosts" needs of the rest. */
void conf_fence_check_ha(const struct conf *c, struct conf_errors *errs);

#endif
