#ifndef CORE_DEVREACH_H
#define CORE_DEVREACH_H

#include "core/base/err.h"
#include "core/model/model.h"

/* In ascending order of concern. */
enum devreach {
	DEVREACH_SAME,    /* the host has the VM's own disks */
	DEVREACH_UNKNOWN, /* that cannot be verified */
	DEVREACH_OTHER,   /* it has another volume by the same name */
};

/* Compares the VM's writable disks, on the host where it runs, ran last or has
 * its home, with those that it would get on this host. why, which may be NULL,
 * gets the reason for any result but DEVREACH_SAME. */
enum devreach devreach_of(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why);

#endif
