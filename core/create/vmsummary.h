#ifndef CORE_CREATE_VMSUMMARY_H
#define CORE_CREATE_VMSUMMARY_H

#include "core/base/buf.h"
#include "core/model/model.h"

/* The lines with which a VM's details begin. Sizes and snapshots need the
 * inventory. */

enum vmsummary_line {
	VMSUMMARY_BACKUP,
	VMSUMMARY_TESTED,
	VMSUMMARY_FAILOVER,
	VMSUMMARY_DISKS,
	VMSUMMARY_SNAPSHOTS,
	VMSUMMARY_PENDING,
	VMSUMMARY_LINES,
};

enum { VMSUMMARY_MAX = 4000 };

extern const char *const vmsummary_labels[VMSUMMARY_LINES];

/* Into an empty buffer, which may stay so. `prompt` leads a command in the
 * text. Returns whether the line needs attention. */
bool vmsummary_put(struct buf *out, enum vmsummary_line line,
    const char *prompt, const struct vm *vm, const struct model *m);

#endif
