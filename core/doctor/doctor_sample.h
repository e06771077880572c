#ifndef CORE_DOCTOR_SAMPLE_H
#define CORE_DOCTOR_SAMPLE_H

#include "core/doctor/doctor.h"
#include "core/model/hostfilter.h"

/* What a VM needs from a host that has neither a definition nor a copy of it.
 */
struct doctor_needs {
	struct hostfilter known; /* the other hosts */
	char *key; /* equal for equal needs; NULL: the VM is like no other */
	bool is_local;            /* all its disks are */
	struct nameindex_ids fit; /* the hosts that are known to meet them */
};

/* The caller frees the key. */
struct doctor_needs
doctor_needs_of(const struct doctor *d, const struct vm *vm);
bool doctor_needs_are_met(const struct doctor_needs *n, const struct host *h);
/* Whether the VM's devices are to be checked on that host. */
bool doctor_is_candidate(const struct model *m, const struct vm *vm,
    const struct host *h);

#endif
