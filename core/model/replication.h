#ifndef CORE_REPLICATION_H
#define CORE_REPLICATION_H

#include "core/model/copyindex.h"

/* The replicas of VMs with local disks: share/doc/internals/replication.md.
 * The hosts' records describe them. The journal's notices stand in for hosts
 * that report no records, and for replicas from before there were any. */

struct replica {
	uint32_t host;
	uint32_t source; /* the host that has the current disks now */
	int64_t ms;      /* it has all writes until then, by the wall clock */
	const struct hostcopy *record; /* NULL: only the journal knows it */
	const char
	    *lines; /* without a record: the arguments of its promotion */
};

/* The notices of these kinds are named "HOST/VM". */
void replication_name(char out[NOTICE_KEY], const char *host, const char *vm);
const struct notice *replication_notice(const struct model *m,
    enum notice_kind kind, const struct vm *vm, uint32_t host);

/* The host's replica, if a failover could use it: it is complete, and the
 * current disks have come from its content. */
bool replication_find(struct replica *r, const struct model *m,
    const struct vm *vm, uint32_t host);
/* Whether a has later writes than b. */
bool replication_is_newer(const struct replica *a, const struct replica *b);
/* The newest such replica on a reachable host. */
bool replication_newest(struct replica *r, const struct model *m,
    const struct vm *vm);
/* The host that a NOTICE_OUTDATED names, or MODEL_NONE; for current.c. */
uint32_t replication_noted_successor(const struct model *m, const struct vm *vm,
    uint32_t host);

/* A way back in time that a replica lacks. No failover uses such a replica, as
 * it has the data that the operator has rejected. */
struct rejection {
	const char *cause; /* "restore", "rollback" or "rewind"; NULL: none */
	const char *point; /* its time, by utc_text; "": unknown */
};

struct rejection replication_rejection(const struct model *m,
    const struct vm *vm, const struct replica *r);
/* -1 if the replica is rejected, with the reason. */
int replication_check_accepted(const struct model *m, const struct vm *vm,
    const struct replica *r, struct err *err);

/* How much a start from the replica would lose; INT64_MAX: unknown. */
int64_t replication_loss_ms(const struct model *m, const struct replica *r);
/* "its replica of 14:02:10", in local time. The second adds ", 48 s old". */
enum { REPLICATION_TEXT = 80 };
void replication_put_time(char out[REPLICATION_TEXT], const struct model *m,
    const struct replica *r);
void replication_put_age(char out[REPLICATION_TEXT], const struct model *m,
    const struct replica *r);

#endif
