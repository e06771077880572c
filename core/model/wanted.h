#ifndef CORE_WANTED_H
#define CORE_WANTED_H

#include "core/model/notice.h"

/* Which VMs should run. A VM is wanted from the moment at which it runs until
 * it is stopped on purpose. Its NOTICE_WANTED names its last domain, so that
 * any guard can find out why that has gone. A NOTICE_STOPPED outranks it. */

enum wanted_state {
	WANTED_RUNNING, /* if that domain is gone, the cause is not known yet */
	WANTED_LOST,    /* it went with its host, or by a plan */
	WANTED_CRASHED,
	WANTED_HALTED, /* by `cluster stop` */
	/* A job broke off in its disks. Only a failover to a replica starts it.
	 */
	WANTED_TORN,
	WANTED_STATES,
};

enum { WANTED_BOOT_ID = 64 };

struct wanted {
	enum wanted_state state;
	uint32_t domid;
	struct uuid uuid;
	char boot_id[WANTED_BOOT_ID];
	uint32_t host;    /* MODEL_NONE: it is no longer configured */
	int64_t since_ms; /* a new time makes it a new decision */
};

/* False if n is NULL or damaged. */
bool
wanted_read(struct wanted *w, const struct conf *conf, const struct notice *n);
/* False if the VM has no record; that of a namesake is none. */
bool wanted_find(struct wanted *w, const struct model *m, const struct vm *vm);
/* A new record for a VM that has a domain. */
struct wanted
wanted_now(const struct model *m, const struct vm *vm, enum wanted_state state);
/* Writes the record if that changes it. */
void wanted_put(const struct wanted *w, const struct model *m, uint32_t cluster,
    const char *name, const struct notice_sink *to);

/* The host's boot ID as records have it; never empty. */
const char *wanted_boot_id(const struct host *h);
bool wanted_is_same_domain(const struct wanted *a, const struct wanted *b);
/* Whether the record's host has rebooted since, or was removed. */
bool wanted_host_is_new(const struct wanted *w, const struct model *m);

/* Whether the VM's NOTICE_STOPPED has that text. */
bool wanted_is_stopped_as(const struct model *m, const struct vm *vm,
    const char *why);
/* Whether the VM has no domain, although it should run. */
bool wanted_is_missing(const struct model *m, const struct vm *vm);
/* The same, and the cause is its host or a plan. */
bool wanted_is_lost(const struct model *m, const struct vm *vm);

/* Whether `cluster stop` has begun on the host since it last booted. */
bool wanted_is_halting(const struct model *m, const struct host *h);

#endif
