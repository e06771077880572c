#ifndef CORE_FIT_H
#define CORE_FIT_H

#include "core/planner/fleet.h"

/* How many more VMs of one size a cluster takes. */

enum fit_limit { FIT_MEMORY, FIT_VCPUS, FIT_HOSTS };

struct fit {
	uint32_t n;      /* that have room */
	/* So many with which `failures` hosts may still die: the first that breaks
	 * that is the next one. Not more than n. */
	uint32_t safe;
	bool safe_now;   /* else that is so already, and safe is 0 */
	enum fit_limit limit; /* of what there is not enough for another one */
};

enum { FIT_MAX = 1000000 };

/* mem_kb: of the VM itself, without what Xen needs for it. failures 0: safe is n. */
void fit_count(struct fit *out, const struct fleet *f, int64_t mem_kb,
    int32_t vcpus, unsigned failures);

#endif
