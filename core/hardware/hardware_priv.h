#ifndef CORE_HARDWARE_PRIV_H
#define CORE_HARDWARE_PRIV_H

#include "core/actions/action.h"
#include "core/commands/probe.h"
#include "core/hardware/hardware.h"
#include "core/pools/pool.h"
#include "core/xen/xlcfg.h"

/* What hardware.c and the files for its devices share. */

struct hardware {
	const struct hardware_change *c;
	const struct vm *vm;
	const struct model *m;
	uint32_t host;       /* whose definition is changed first */
	const struct def *d; /* that one, with what the journal has pending */
	struct hardware_result *out;
	struct buf patch;
	/* The parts of the plan, in the order in which they run. */
	struct plan checks;
	struct plan *p;     /* begins with a disk's growth */
	struct task volume; /* creates the new disk; no steps: there is none */
	struct plan commit; /* detachments, then the first definition */
	struct plan then;   /* hot-plugs, which keep their order */
	char new_path[DISK_PATH_MAX]; /* of that volume */
	/* After the definitions; each may be NULL. */
	const struct pci_device *attached, *released;
	struct arena mem;
};

/* Adds the action to h->then if the running VM can take it now. Returns the end
 * of a line for the operator: when the change takes effect. */
const char *hardware_live(struct hardware *h, const struct action *a);
/* The same for a change that no running VM can take. */
const char *hardware_later(const struct hardware *h);

int hardware_devices(struct hardware *h, struct err *err);
/* Once the definitions no longer have the removed disk. */
int hardware_set_aside(struct hardware *h, struct err *err);

int hardware_detach(struct hardware *h, enum action_kind kind,
    const char *device, struct err *err);
/* Adds a question that h->host must answer with yes before any change. */
int hardware_probe(struct hardware *h, enum probe_ask ask, const char *arg,
    const char *why, struct err *err);

int hardware_add_nic(struct hardware *h, struct err *err);
int hardware_remove_nic(struct hardware *h, struct err *err);
int hardware_filter_nics(struct hardware *h, struct err *err);

int hardware_change_cd(struct hardware *h, struct err *err);

int hardware_change_type(struct hardware *h, const struct xlcfg *cfg,
    struct err *err);

int hardware_change_firmware(struct hardware *h, const struct xlcfg *cfg,
    struct err *err);

int hardware_change_pci(struct hardware *h, const struct xlcfg *cfg,
    struct err *err);

#endif
