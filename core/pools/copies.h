#ifndef CORE_COPIES_H
#define CORE_COPIES_H

#include "core/model/current.h"
#include "core/pools/pool.h"

/* The tasks that keep the hosts' records of a VM right:
 * share/doc/internals/replication.md. */

/* The argument by which a step finds the VM's records, beside its name. */
void
copies_put_uuid(struct buf *args, const struct model *m, const struct vm *vm);
/* What the plan knows of the VM's generations, for a step that writes the
 * record of the current copy on that host. */
void copies_put_known(struct buf *args, const struct model *m,
    const struct vm *vm, uint32_t host);
/* The same, for a step that begins a new generation there. */
void copies_put_raise(struct buf *args, const struct model *m,
    const struct vm *vm, uint32_t host);

/* Whether any host has or had a second copy, so that a choice must be recorded.
 */
bool copies_are_several(const struct model *m, const struct vm *vm);
/* Adds the task that makes the host's own disks the current ones, and all
 * others outdated. */
int copies_plan_claim(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t host, struct err *err);
/* After the plan's last step, which chooses that host's copy: adds the tasks
 * that tell the other reachable hosts. No reboot gives them a reason to doubt
 * theirs. */
void copies_plan_outdate(struct plan *p, const struct model *m,
    const struct vm *vm, uint32_t chosen);
/* For a lost VM that is restored to local disks: adds a step, which waits for
 * none, to record the absent hosts, as they may return with its old ones.
 * Those of a host that is proven off or removed are outdated. A VM without any
 * record gets one too. */
void copies_plan_restored(struct plan *p, const struct model *m,
    const struct def *d, uint32_t host);

/* -1 if the host has lost a volume that the VM's replica is a copy of. */
int copies_check_volumes(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);

/* The file for a replica's definition on that host: the wanted one, unless that
 * defines another VM. For x_free. */
char *copies_definition_path(const struct model *m, const struct vm *vm,
    uint32_t host, const char *wanted);

/* Adds the tasks that give the records a changed definition, which may have
 * another name or UUID. They follow the step `after`, unless that is
 * UINT32_MAX. `told`, which may be NULL, gets a line for each replica that
 * misses the change. */
void copies_plan_update(struct plan *p, struct buf *told, const struct model *m,
    const struct vm *vm, const char *text, uint32_t after);
/* -1 if a record that is known only by the VM's name would miss a new one. */
int copies_check_rename(const struct model *m, const struct vm *vm,
    struct err *err);

/* For a VM that is purged or leaves its pool, and need not exist any more:
 * adds the tasks that delete its replicas and records. The plan must have set
 * its outdated disks aside. `listed` gets a line for each volume, and for each
 * host that keeps its copy. */
void copies_plan_end(struct plan *p, struct buf *listed, const struct model *m,
    const struct vm *vm);
/* The same for a VM that is deleted, whose replicas are only set aside. */
void copies_plan_set_aside(struct plan *p, struct buf *listed,
    const struct model *m, const struct vm *vm);

/* Adds the task that records a lost VM as deleted. It touches no disk. */
int copies_plan_give_up(struct plan *p, const struct model *m,
    const struct vm *vm, struct err *err);

/* Adds the task that finishes or takes back a move which only a host's record
 * shows. False: there is none. */
bool
copies_plan_settle(struct plan *p, const struct model *m, const struct vm *vm);

#endif
