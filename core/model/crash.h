#ifndef CORE_CRASH_H
#define CORE_CRASH_H

#include "core/model/model.h"

/* Whether a VM is down because it crashed. xl removes a crashed domain within a
 * moment, so this goes by xl's logs on the hosts: see core/xen/xllog.sh. A
 * crash counts until the VM starts again, or an operator stops it. */

struct crash {
	uint32_t host;
	int64_t at_ms; /* by that host's wall clock; 0: unknown */
	bool watchdog; /* the guest hung, and its watchdog ended it */
};

/* Also true in the state VM_CRASHED, where the domain still exists. */
bool crash_of(struct crash *out, const struct model *m, const struct vm *vm);
/* Whether any host has a crash under its name, also one that is over. */
bool crash_is_logged(const struct model *m, const struct vm *vm);

/* Where a VM without a domain ran last, as far as is known, and as what. */
struct crash_run {
	uint32_t host;
	const char *name; /* the model's */
};

struct crash_run crash_last_run(const struct model *m, const struct vm *vm);

#endif
