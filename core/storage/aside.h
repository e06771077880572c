#ifndef CORE_STORAGE_ASIDE_H
#define CORE_STORAGE_ASIDE_H

#include "core/model/former.h"
#include "core/model/notice.h"
#include "core/pools/pool.h"

/* The earlier states of a VM whose disks are set aside. All of it needs
 * WANT_POOLS, and holds until the model's next event. */

struct aside_disk {
	const char *vdev;
	const struct volume *volume;
	const char *format; /* by its former definition; or NULL */
};

struct aside_point {
	const char *name; /* "db-undone2", which `purge` takes too */
	const char *time; /* as in its volumes' names; or "" */
	enum aside_cause cause;
	int64_t ms; /* when the state ended, by the wall clock; -1: unknown */
	bool is_exact; /* else the state may have lasted longer than that */
	uint32_t host; /* the VM's own, unless a disk is only on another */
	bool is_remembered; /* by the journal, as that host is not listed */
	/* Only those that were set aside, and that the VM still has. */
	struct aside_disk *disks;
	size_t ndisks;
	/* Only for a deleted VM. Without a definition, the point can be used
	 * once the VM is back, and lists just one disk. */
	const struct former *former;
	bool lacks_disk; /* one of that definition is gone */
};

struct aside_list {
	struct arena mem;
	struct aside_point *v; /* oldest first, after those without a time */
	size_t n, cap;
	const struct notice *rewound; /* of its last going back; or NULL */
};

void
aside_list(struct aside_list *l, const struct vm *vm, const struct model *m);
/* The same for a VM that no longer exists. */
void aside_list_deleted(struct aside_list *l, uint32_t cluster,
    const char *name, const struct model *m);
/* For both: completes the times from the journal, and sorts the list. */
void aside_list_order(struct aside_list *l, uint32_t cluster, const char *name,
    const struct model *m);
void aside_list_free(struct aside_list *l);

/* What the last restore, rollback or rewind has set aside, or the deletion that
 * a restore has followed; or NULL and why. */
const struct aside_point *
aside_last(const struct aside_list *l, const struct vm *vm, struct err *err);
/* The VM that can return to the volume; or NULL. */
const struct vm *aside_owner(const struct volume *v, const struct model *m);

/* Such as "restore", "failover" or "deletion". */
const char *aside_cause_name(enum aside_cause cause);

#endif
