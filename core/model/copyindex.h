#ifndef CORE_COPYINDEX_H
#define CORE_COPYINDEX_H

#include "core/base/err.h"
#include "core/model/copyrecord.h"
#include "core/model/notice.h"
#include "core/xen/defs.h"

/* The records of all hosts, as they last reported them, or as the journal has
 * cached them. core/model/current.h draws the conclusions. */

struct hostcopy {
	uint32_t host;
	bool cached;
	struct copyrecord r;   /* a replica's ms is by the model's clock */
	const struct def *def; /* of a replica, without passwords; or NULL */
	struct arena mem;
};

/* Whether the host's last report had all its records. An older agent and the
 * simulator report none. */
bool copyindex_is_reported(const struct model *m, uint32_t host);
/* The same, and the host is reachable now. */
bool copyindex_is_known(const struct model *m, uint32_t host);
/* The same, and that report came over its present connection. */
bool copyindex_is_fresh(const struct model *m, uint32_t host);

/* A record with a UUID belongs to the VM that has it, any other to the VM of
 * its name. These return NULL if there is none. Of the VM, only cluster, UUID
 * and name are used. */
const struct hostcopy *
copyindex_on(const struct model *m, const struct vm *vm, uint32_t host);
/* The VM's next one, or its first for *at == 0. For a NULL vm, those of all. */
const struct hostcopy *
copyindex_next(const struct model *m, const struct vm *vm, size_t *at);
/* The same for all VMs, but only the records of that host. */
const struct hostcopy *
copyindex_next_on(const struct model *m, uint32_t host, size_t *at);

/* Whether the definition names a disk of that copy. */
bool copyindex_has_disk_of(const struct hostcopy *c, const struct def *d);

/* The defined or running VM that it belongs to; or NULL. */
const struct vm *
copyindex_owner(const struct model *m, const struct hostcopy *c);
/* -1 if a VM that got this name would inherit another's replica. */
int copyindex_check_name(const struct model *m, uint32_t cluster,
    const char *name, struct err *err);
/* Enough of a VM for finding its other records, whether or not it exists. The
 * name goes into `name`. */
struct vm copyindex_subject(char name[OBS_NAME_MAX + 1], const struct model *m,
    const struct hostcopy *c);

/* Has the journal cache what this record says about the current copy. */
void copyindex_cache(const struct model *m, uint32_t host,
    const struct copyrecord *r, const struct notice_sink *to);
/* Brings that cache up to date with each report that is new since *seen, which
 * begins as 0. */
void copyindex_review(const struct model *m, uint64_t *seen,
    const struct notice_sink *to);

#endif
