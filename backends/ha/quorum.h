#ifndef BACKENDS_HA_QUORUM_H
#define BACKENDS_HA_QUORUM_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Starts two children that live as long as this process. They run `ha-node
 * quorum` while Corosync has no quorum, and `ha-node ready` regularly. */
int quorum_watch(struct err *err);

/* Gives the present hosts quorum if all absent ones are off, and stay off for a
 * while. Returns -1 as soon as that is not so. It switches nothing. */
int
quorum_restore(const struct conf *conf, const char *journal, struct err *err);

#endif
