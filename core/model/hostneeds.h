#ifndef CORE_HOSTNEEDS_H
#define CORE_HOSTNEEDS_H

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/model/model.h"
#include "core/xen/needs.h"

/* The judge of "would this definition start on that host?". A host reports only
 * on what its own definitions and replicas name; the rest is unknown.
 * core/actions/needprobe.h asks a host afresh about the same needs. */

enum need_state { NEED_PRESENT, NEED_UNKNOWN, NEED_MISSING };

/* One need of a definition on a host, and the place of the next. It points into
 * itself, so do not copy it. */
struct hostneed {
	const struct model *m;
	const struct def *d;
	uint32_t host;
	struct need need;
	const struct obs_nic *nic; /* whose need it is; or NULL */
	size_t next;
	char name[DISK_PATH_MAX];
};

/* d may be NULL. The needs of the NICs come first. */
void hostneeds_begin(struct hostneed *n, const struct model *m,
    const struct def *d, uint32_t host);
bool hostneeds_next(struct hostneed *n);

#define FOR_EACH_NEED(n, m, d, host)                                           \
	for (hostneeds_begin(n, m, d, host); hostneeds_next(n);)

/* By the last report of that host, which need not be n->host. why may be NULL,
 * and is set for a need that is missing. */
enum need_state
hostneeds_judge(const struct hostneed *n, uint32_t host, struct err *why);
/* Words that the host lacks the need. detail is the host's own reason, or "".
 * Returns -1. */
int hostneeds_explain(struct err *why, const struct hostneed *n, uint32_t host,
    const char *detail);
/* Whether it is a bridge that is not among the host's interfaces. That is only
 * unknown while no host of the cluster has it. */
bool hostneeds_is_unlisted(const struct hostneed *n);

/* -1 if the host is known to lack something without which xl fails. */
int hostneeds_check(const struct model *m, const struct def *d, uint32_t host,
    struct err *why);
/* -1 if the xl.conf of `to` would give a NIC another kind of network than that
 * of `from`, or if its bridge there is of another kind. */
int hostneeds_check_defaults(const struct model *m, const struct def *d,
    uint32_t from, uint32_t to, struct err *err);

/* Of a file. Both are false if the host has not reported on the path. */
bool hostneeds_has(const struct model *m, uint32_t host, const char *path);
bool hostneeds_lacks(const struct model *m, uint32_t host, const char *path);

/* The definition that the host would start the VM from, which may be that of
 * its replica; or NULL. */
const struct def *
hostneeds_def(const struct model *m, const struct vm *vm, uint32_t host);

/* A CD that a failover to the host leaves out; or NULL. If patch is not NULL,
 * it gets the change that removes all of them. */
const char *hostneeds_eject(struct buf *patch, const struct model *m,
    const struct vm *vm, uint32_t host);
/* That change for one CD or read-only disk of the definition. */
void hostneeds_leave_out(struct buf *patch, const struct def *d,
    const struct need *n);

#endif
