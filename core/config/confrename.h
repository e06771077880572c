#ifndef CORE_CONFRENAME_H
#define CORE_CONFRENAME_H

#include "core/config/confedit.h"

struct confrename {
	const struct conf *conf;
	uint32_t cluster;
	const char *from, *to;
	bool twin; /* another VM of its cluster keeps the old name */
	bool from_elsewhere, to_elsewhere; /* another cluster has such a VM */
	bool isolated; /* no pattern protects it: core/model/vmrule.h */
};

/* Whether that rule's match, or a word of that list, is just this name. */
bool confrename_is_named(const char *patterns, const char *name);
/* Adds the changes by which a VM keeps its settings under its new name. Returns
 * whether it would lose any without them. */
bool confrename_put(struct buf *changes, const struct confrename *r);
/* Adds a rule with all settings of `was` for a VM that moves to that cluster,
 * if `is` would back it up less. Both are as vmrule_backup returns them. */
void confrename_put_move(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t cluster, const struct conf_backup *was,
    const struct conf_backup *is);
/* Adds the mark of a domain controller for that VM. */
void confrename_put_mark(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t cluster);
/* Adds that mark, if the VM would lose that there. */
void confrename_put_controller(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t from, uint32_t to);

#endif
