#ifndef CORE_DEPENDANTS_H
#define CORE_DEPENDANTS_H

#include "core/pools/pool.h"

/* What else a change of a volume would harm. */

/* Whether it has the name that volume snapshot gives. */
bool dependants_is_snapshot(const struct volume *v);
/* The snapshots "snap.LABEL..NAME" of the volume: the first for NULL, else the
 * one after that; NULL after the last. */
const struct volume *dependants_next_snapshot(const struct model *m,
    const struct volume *v, const struct volume *after);

enum dependants_kind {
	DEPENDANTS_BY_NAME, /* overlays: a rename breaks them */
	DEPENDANTS_BY_DATA, /* also classic snapshots and thin volumes on an
			     * external origin, but not its own snapshots */
};

/* Iterates likewise over the dependencies on the volume that a removal breaks,
 * and over those that may be such. */
const struct dependency *dependants_next(const struct model *m,
    const struct volume *v, const struct dependency *after);
/* Likewise over the ZFS snapshots that other tools have taken of the volume.
 * They hinder only its removal. Unless it is set aside, just one is listed. */
const struct dependency *dependants_next_foreign(const struct model *m,
    const struct volume *v, const struct dependency *after);
/* Always -1: why the volume must stay as it is. */
int dependants_refuse(const struct model *m, const struct volume *v,
    const struct dependency *d, struct err *err);
int dependants_check(const struct model *m, const struct volume *v,
    enum dependants_kind kind, struct err *err);
/* -1 if it is the disk of a VM. */
int dependants_check_unused(const struct model *m, const struct volume *v,
    struct err *err);

#endif
