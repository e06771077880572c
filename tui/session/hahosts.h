#ifndef TUI_HAHOSTS_H
#define TUI_HAHOSTS_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/config/starter.h"

/* Drafts an admin machine's *conf with the hosts that its HA cluster has now,
 * and puts the changes for that into an empty buffer. *theirs gets the hosts'
 * configuration; it stays empty on a host, or if none of them has one. `keep`
 * is as in core/hosts/hostentry.h. */
int hahosts_align(struct conf *conf, struct conf *theirs, struct buf *changes,
    const bool *keep, struct err *err);

/* Adds the change that gives that cluster the hosts' fence_delay, if theirs is
 * longer. The fence agent's waits and turns follow it, and an admin machine
 * does not learn that it was raised. */
void hahosts_keep_fence_delay(struct buf *changes, const struct conf_cluster *c,
    const struct conf *theirs);

/* Whether the user's files lack fence_verified_only. It reads them. */
bool hahosts_is_fencing_undecided(const struct conf_cluster *c,
    const struct conf *conf);
/* Adds the change that switches fence_verified_only on, unless the user's file
 * has switched it off. Returns whether it is on then. */
bool hahosts_restrict_fencing(struct buf *changes, const struct conf_cluster *c,
    const struct conf *conf);

/* Gets the hosts' configuration, although conf does not know of their HA. */
int
hahosts_fetch(struct conf *theirs, const struct conf *conf, struct err *err);

/* Asks the hosts, which conf has in the same order, whether they are one
 * cluster under ha enable. If so, they get its names and has_ha, and it returns
 * how many hosts that cluster has; otherwise 0. */
size_t hahosts_discover(struct starter *hosts, const struct conf *conf);

#endif
