#ifndef CORE_DEVREACH_H
#define CORE_DEVREACH_H

#include "core/base/err.h"
#include "core/model/mentions.h"
#include "core/model/model.h"
#include "core/model/notice.h"

/* In ascending order of concern. */
enum devreach {
	DEVREACH_SAME,    /* the host has the VM's own disks, and its bridges */
	DEVREACH_REPLICA, /* a replica of them, which a failover can use */
	/* One of those two, but it lacks a need of core/xen/needs.h, or its
	 * replica is unusable. */
	DEVREACH_INCOMPLETE,
	DEVREACH_UNKNOWN, /* a disk cannot be verified */
	/* Hosts have different volumes by its name, and any may be the VM's. */
	DEVREACH_AMBIGUOUS,
	DEVREACH_OTHER,     /* it has another volume by the same name */
	DEVREACH_NO_BRIDGE, /* it lacks a bridge */
	DEVREACH_TIED, /* the VM's address or PCI device is another host's */
};

/* Compares the VM's writable disks, on the host where it runs, ran last or has
 * its home, with those that it would get on this host, and looks for its
 * bridges and other needs there. why, which may be NULL, gets the reason for
 * any result but DEVREACH_SAME. */
enum devreach devreach_of(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why);

/* Whether the host that has its data is unreachable. A missing boot file then
 * rules no other host out. */
bool devreach_is_orphaned(const struct model *m, const struct vm *vm);
/* Whether this host is within reach only for that reason. why may be NULL. */
bool devreach_is_last_resort(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *why);

enum { DEVREACH_SCAN_DISKS = 8 };

/* For asking about one VM on many hosts. The hosts that mention neither the VM
 * nor its devices are strangers. Its disks are compared only once for strangers
 * that have the same LVM groups. A scan holds until the model changes. */
struct devreach_scan {
	const struct model *m;
	const struct vm *vm;
	bool runs;
	uint32_t origin;
	const struct def *def; /* there; or NULL */
	bool has_strangers;    /* false: each host is judged in full */
	struct hostfilter known;
	struct nameindex_ids groups[DEVREACH_SCAN_DISKS]; /* each one's hosts */
	size_t ngroups;
	struct def devices; /* that the VM would have on a stranger */
	/* Of the last stranger: a bit for each group, and what its disks offer.
	 */
	unsigned last_groups;
	enum devreach last_reach;
};

/* With `forecast`, a stopped VM's replica counts too. */
void devreach_scan_begin(struct devreach_scan *s, const struct model *m,
    const struct vm *vm, bool forecast);
/* As devreach_of. It is quicker without a `why`. */
enum devreach
devreach_scan_of(struct devreach_scan *s, uint32_t host, struct err *why);
/* Quicker still. If true, the result would be worse than DEVREACH_INCOMPLETE.
 */
bool devreach_scan_rules_out(struct devreach_scan *s, uint32_t host);

/* Whether the VM would have the same disks on both hosts. */
bool devreach_is_shared(const struct model *m, const struct vm *vm,
    uint32_t from, uint32_t host);

/* The host that has the VM's data, as far as is known; or no host's index. */
uint32_t devreach_origin(const struct model *m, const struct vm *vm);

/* -1 if the host's definition lacks a disk that another host's has, unless the
 * VM last ran there. Only the journal that added the disk knows that it was
 * missed. */
int devreach_check_complete(const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err);

/* For a manager that may start the VM on any host that passes. If the VM's last
 * host is unknown, all hosts that define it must share its disks. */
bool devreach_is_safe(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *why);

/* Keeps in the journal that this host has the VM's data, if it has disks. */
void devreach_note(const struct model *m, const struct vm *vm, uint32_t host,
    const struct notice_sink *to);
/* Notes the time too, as the host may die before its next report is stored. */
void devreach_note_start(const struct model *m, const struct vm *vm,
    uint32_t host, const struct notice_sink *to);

/* Appends a result to a simulated host's set-up. In a rehearsal, devreach_of
 * returns it for that VM and host. */
int devreach_record(struct buf *setup, const struct vm *vm, enum devreach reach,
    const char *why);

#endif
