#ifndef CORE_REPLICATE_H
#define CORE_REPLICATE_H

#include "core/model/current.h"
#include "core/model/replication.h"
#include "core/pools/pool.h"

/* The tasks of replication: share/doc/internals/replication.md. */

struct replicate {
	const struct vm *vm;
	uint32_t to;
	const char *pool; /* for a new replica; NULL: the rule's, or any */
	int64_t kb_s;     /* 0: the rule's limit */
	bool verify;      /* it compares the disks in full */
	bool scheduled;   /* guard asks for it, and not a person */
	bool may_risk;    /* a person sees its risks, and can accept them */
	/* Earlier steps of its plan replace the disks, and may start the VM. */
	bool follows;
	const struct def *def; /* that they write; or NULL */
};

/* Adds one round; it needs the inventory. Outdated disks on the target become
 * the replica first, and those steps stay even after -1. */
int replicate_plan(struct plan *p, const struct replicate *r,
    const struct model *m, struct err *err);

/* Adds the task that gives the replica the VM's names and definition. `path`
 * gets the definition's. `patch`, which may be NULL, changes it: xlpatch.h. */
void replicate_plan_promotion(struct plan *p, char path[TASK_VALUE],
    const struct replica *r, const char *patch, const struct vm *vm,
    const struct model *m);

/* Adds the task that deletes the host's replica of the VM, which need not
 * exist. `listed` gets its volumes. With `ends`, any other record goes too.
 * False: nothing is known of one. */
bool replicate_plan_deletion(struct plan *p, struct buf *listed,
    const struct vm *vm, uint32_t host, bool ends, const struct model *m);
/* As that with `ends`, but it sets the replica aside, as a point of the VM. */
void replicate_plan_keeping(struct plan *p, struct buf *listed,
    const struct vm *vm, uint32_t host, const struct model *m);

/* Whether a round must first make the host's own disks of the VM a replica. */
bool replicate_must_demote(const struct model *m, const struct vm *vm,
    uint32_t host);
/* Those disks, as far as they exist. Returns their number. */
size_t replicate_own_disks(const struct volume *v[OBS_DEVICES_MAX],
    const struct model *m, const struct vm *vm, uint32_t host);
/* The VM's name in the names of its replica's volumes, which a rename leaves.
 */
const char *
replicate_label(const struct model *m, const struct vm *vm, uint32_t host);

/* The arguments that name the replica, which each of these steps has. */
void replicate_put_subject(struct buf *args, const struct model *m,
    uint32_t host, const struct vm *vm);
/* Whether the request is such a step, and for which VM. */
bool replicate_vm_of(char vm[TASK_VALUE], const struct request *r);

#endif
