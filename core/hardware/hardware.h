#ifndef CORE_HARDWARE_H
#define CORE_HARDWARE_H

#include "core/base/err.h"
#include "core/commands/plan.h"
#include "core/model/inventory.h"
#include "core/xen/defs.h"
#include "core/xen/firmware.h"

/* Lasting changes to a VM: to its definition on every host, to its volumes, and
 * to its running domain where Xen allows that. */

/* What is 0 or NULL stays as it is. Texts are borrowed. */
struct hardware_change {
	int64_t mem_kb, maxmem_kb;
	int vcpus, vcpus_max;
	int priority;
	enum vm_type type;       /* PV or PVH */
	const char *description; /* "": none */
	const char *boot;        /* xl's letters, such as "dc" */
	int64_t add_kb;          /* a new disk, */
	const char *add_as; /* as this device rather than the next free one, */
	const char *pool;   /* in this pool rather than beside its others */
	const char *grow;   /* a disk by its device or volume name; "": its
			     * only one */
	int64_t grow_kb;
	bool grow_by;            /* grow_kb is added to its size */
	const char *remove_disk; /* as grow */
	const char *cd; /* an ISO's name, a path on the host, or "none" */
	const struct firmware *firmware;
	const char *add_pci, *remove_pci; /* for pci_read */
	const char *add_nic;    /* a network, a bridge, or a vif's settings */
	const char *remove_nic; /* a MAC address or number */
	const char *filter_nic; /* the same, or "all" that lack the filter */
	const char *trunk_nic;  /* may use VLAN tags */
	/* A device that is to be added may be there, and one that is to be
	 * removed may be missing. */
	bool if_needed;
};

/* The caller provides the buffers. */
struct hardware_result {
	struct buf told; /* a line for each change, and when it takes effect */
	struct buf text; /* the new definition */
	bool takes_away; /* from the running VM */
	bool removes_disk;
	bool needs_start; /* for a change to take effect */
	bool doubtful;    /* `told` has a warning */
};

/* Also writes changes that hosts have missed. p->seed chooses a MAC address. */
int hardware_plan(struct plan *p, struct hardware_result *out,
    const struct hardware_change *c, const struct vm *vm, const struct model *m,
    struct err *err);

/* The pool for a new disk, unless one is named: that of the first disk, else
 * the host's default. NULL if the host has none. */
const struct pool *
hardware_pool(const struct model *m, const struct def *d, uint32_t host);

#endif
