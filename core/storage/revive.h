#ifndef CORE_REVIVE_H
#define CORE_REVIVE_H

#include "core/commands/plan.h"
#include "core/model/copyindex.h"

/* What a lost VM's return from a replica and from a backup have in common. */

enum { REVIVE_CONFIRMED = 64 };

struct revive {
	bool start;
	bool without_missing; /* the devices that its new host lacks */
	uint32_t confirmed[REVIVE_CONFIRMED]; /* hosts that are down */
	size_t nconfirmed;
};

/* -1 if the host is known to lack a need of that definition which is no device,
 * and not worth a try. */
int revive_check_settings(const char *text, uint32_t host,
    const struct model *m, struct err *why);

/* Looks for the PCI devices and networks of that definition which the host
 * lacks, and adds a line to `told` for each. It removes them if asked to; else
 * they make it refuse a start. A CD that is known to be missing always goes. */
int revive_fit(struct buf *text, struct buf *told, const struct revive *how,
    uint32_t host, const struct model *m, struct err *err);

/* Adds the steps that prove that the unreachable hosts are off. */
int revive_prove(struct plan *p, const struct revive *how, uint32_t cluster,
    const struct model *m, struct err *err);

/* After the plan's last step: proves that the unreachable hosts are off, and
 * starts the VM from d->path. */
int revive_start(struct plan *p, const struct revive *how, const struct def *d,
    uint32_t host, const struct model *m, struct err *err);

/* Adds the steps that make the replica the VM's disks, and all other
 * copies outdated. Without a start, the plan must be empty. */
int revive_replica(struct plan *p, struct buf *told, const struct revive *how,
    const struct vm *vm, const struct hostcopy *c, const struct model *m,
    struct err *err);

/* Declares the risk if choosing the copy on that host gives up a newer replica.
 */
void revive_declare_newer(struct plan *p, const struct vm *vm, uint32_t host,
    const struct model *m);

#endif
