#ifndef CORE_MODEL_FORMER_H
#define CORE_MODEL_FORMER_H

#include "core/model/asidename.h"
#include "core/model/inventory.h"
#include "core/xen/defs.h"

/* The definitions that a deletion, a move or a failover has set aside. One
 * shows whose disks have its label, and which disk each of them was. */

struct former {
	uint32_t host;
	struct asidename name; /* of its file */
	/* Without passwords. Its path is the one that it would get back. */
	struct def def;
};

/* For inventory_read: takes the lines "HOST\tformer\tPATH\tLINE". */
void former_read_all(struct inventory *inv, const struct conf *conf,
    const char *text);

/* The next one in that cluster whose VM's name, UUID or label is the key; the
 * first after NULL. */
const struct former *former_next(const struct model *m, uint32_t cluster,
    const char *key, const struct former *after);
/* One with that label, preferably on that host; or NULL. */
const struct former *
former_with_label(const struct model *m, uint32_t host, const char *label);
/* Whether both define one VM: by their UUID, or without any, by their name. A
 * deletion has freed the name, so then the MAC addresses must agree too. */
bool former_is_of(const struct former *f, const struct def *d);
/* Its disk whose volume had that name; or NULL. */
const struct obs_disk *former_disk(const struct former *f, const char *name);
/* A folder that may hide one of its disks; or NULL. */
const struct unlisted *
former_unlisted(const struct former *f, const struct model *m);

/* As asidename_read. It also knows "deleted.VM..NAME", from a deletion by 0.5.0
 * or earlier, which only its definition tells from a deleted volume. */
bool former_read_name(struct asidename *n, const struct model *m,
    const struct volume *v);

#endif
