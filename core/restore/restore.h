#ifndef CORE_RESTORE_RESTORE_H
#define CORE_RESTORE_RESTORE_H

#include "core/create/newvm.h"
#include "core/storage/backup.h"
#include "core/storage/revive.h"

/* Plans that bring back the backup of the inventory's manifest. */

/* Its manifest; or NULL and why. id: the one asked for, or NULL. */
const struct manifest *restore_manifest(const struct model *m, const char *vm,
    const char *id, struct err *err);
/* Whether a VM has that backup's name, but is not the one that it was made of.
 */
bool restore_is_foreign(const struct model *m);

/* Its ID, with the store as in backup_label. */
const char *restore_label(char out[BACKUP_LABEL], const struct manifest *x,
    const struct model *m);

/* Whether its restore test has failed. */
bool restore_has_failed_test(const struct manifest *x, const struct model *m);
/* -1 if its VM is lost, and has a newer replica. */
int restore_check_newest(const struct manifest *x, const struct model *m,
    struct err *err);

/* As a new VM, or in place of a lost one. The caller frees n. If a start is
 * asked for and cannot work, the plan has none, and `obstacle` gets the reason;
 * else its text is empty. */
int restore_new(struct plan *p, struct newvm *n, const struct manifest *x,
    const struct revive *how, struct err *obstacle, const struct model *m,
    struct err *err);
/* The sentences that say so, with the way on. The caller frees them. */
char *restore_explain_unstarted(const char *vm, const struct err *obstacle);
/* Only its text, and the task that makes its disks. */
int restore_prepare(struct newvm *n, const struct manifest *x,
    const struct plan *p, const struct model *m, struct err *err);

struct restore_over {
	const struct vm *vm;
	const char *vdev; /* only that disk; or NULL */
	/* The old volumes are set aside. Unless this is NULL, they are
	 * destroyed first instead, and listed here. */
	struct buf *destroyed;
	bool is_whole; /* all data comes from the store, and none from a base */
};

/* Into a stopped VM, unless the plan ends with its shutdown. */
int restore_over(struct plan *p, const struct restore_over *how,
    const struct model *m, struct err *err);

#endif
