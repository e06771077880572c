#ifndef CORE_TEMPLATECACHE_H
#define CORE_TEMPLATECACHE_H

#include "core/pools/volplan.h"

/* A template's copy in a thin or ZFS pool: the volume "xdtpl.ID..TEMPLATE". The
 * root disks of new VMs are its clones, and none of them needs it afterwards.
 */

/* The name of the template of which the volume is a copy; or NULL. */
const char *templatecache_template(const struct volume *v);

/* -1 if the volume at that path is such a copy, which must never change. */
int templatecache_check_change(const char *path, struct err *err);

/* Whether that pool can have, or has, a copy of the template. */
bool templatecache_suits(const struct pool *p, const struct template *template,
    const struct model *m);
/* As volplan_make for a root disk that v prepares from the template. It first
 * copies the template into the pool, if it is not there. edited: the step
 * `prepare` changes the disk, so the blocks that differ are written too. */
int templatecache_make(struct task *t, const struct new_volume *v,
    const struct template *template, bool edited, const struct model *m,
    struct err *err);

#endif
