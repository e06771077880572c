#ifndef CORE_CONFRENEW_H
#define CORE_CONFRENEW_H

#include "core/config/conf.h"

/* Exchanges what a running program can take over in place: the rules for VMs,
 * storage, most settings of clusters, and if wanted the fence devices. `fresh`
 * then has the old ones, to which others may still point. False if anything
 * else differs too. With other hosts or clusters, it exchanges nothing. */
bool confrenew(struct conf *running, struct conf *fresh, bool with_fences);

#endif
