#ifndef CORE_LOST_H
#define CORE_LOST_H

#include "core/base/buf.h"
#include "core/model/replication.h"

/* A VM is lost if its disks have gone with a host that is proven off, was
 * removed, or was reinstalled. */

enum { LOST_TEXT = 600 };

bool lost_is(const struct model *m, const struct vm *vm);
/* The lost VM of that name; or NULL. The cluster may be CONF_NO_CLUSTER. */
const struct vm *
lost_find(const struct model *m, uint32_t cluster, const char *name);

/* A lost VM that no host defines is known only by its replica or its backups.
 * model_vm() finds its stand-in, but no loop or search of model.h does, so no
 * plan counts it. Returns stand-in i, or NULL after the last. */
const struct vm *lost_stand_in(const struct model *m, size_t i);
bool lost_is_stand_in(const struct vm *vm);
/* Each lost VM in turn, from *at == 0; NULL after the last. */
const struct vm *lost_next(const struct model *m, size_t *at);

/* Whether the journal has a deletion of that name after that time, and no sign
 * of a later VM that had the name. */
bool lost_was_deleted(const struct model *m, uint32_t cluster, const char *name,
    int64_t since_ms);
/* Whether the VM was deleted, and only a host that was away still defines it.
 */
bool lost_is_remnant(const struct model *m, const struct vm *vm);

/* Its newest complete replica on a reachable host; or NULL. */
const struct hostcopy *lost_replica(const struct model *m, const struct vm *vm);
/* The way back in time that this replica lacks. */
struct rejection lost_rejection(const struct model *m, const struct vm *vm);
/* A reachable host that still has its disks from before a failover; or
 * MODEL_NONE. */
uint32_t lost_outdated_host(const struct model *m, const struct vm *vm);
bool lost_has_way_back(const struct model *m, const struct vm *vm);
/* The age of its newest backup that is within reach, has failed no check, and
 * is on no host that still has its domain; else INT64_MAX. */
int64_t lost_backup_ms(const struct model *m, const struct vm *vm);
/* Whether that backup is newer than the replica, which may be NULL or rejected.
 * This decides from which copy a VM should come back. */
bool lost_prefers_backup(const struct model *m, const struct vm *vm,
    const struct hostcopy *replica);
/* Whether it has a replica, and such a backup. */
bool lost_has_newer_backup(const struct model *m, const struct vm *vm);
/* Whether that backup is newer by more than one round, or the replica is
 * rejected. No advice then starts the replica. */
bool lost_needs_backup(const struct model *m, const struct vm *vm);
/* Appends "The backup of db, 5 min old, is newer than its replica, 9 d old",
 * the reverse, or the age of its only copy; nothing if it has none. */
void lost_put_ages(struct buf *out, const struct model *m, const struct vm *vm,
    const struct hostcopy *replica);
/* Appends the command that restores and starts it. */
void
lost_put_restore(struct buf *out, const struct model *m, const struct vm *vm);
/* The same, after the command that gets its replica or its outdated disks out
 * of the way. */
void lost_put_way_to_backup(struct buf *out, const struct model *m,
    const struct vm *vm);
/* Its replica and its last backup, the newer first, each with its age and its
 * command. The last full stop is missing. Returns out. */
const char *
lost_ways(char out[LOST_TEXT], const struct model *m, const struct vm *vm);

/* Whether the lost VM's host is up and still has its record, but no longer its
 * definition, as when somebody has removed it by hand. */
bool lost_was_removed(const struct model *m, const struct vm *vm);

#endif
