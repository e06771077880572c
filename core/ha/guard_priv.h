#ifndef CORE_GUARD_PRIV_H
#define CORE_GUARD_PRIV_H

#include "core/ha/failover.h"
#include "core/ha/guard.h"

struct guard_host {
	struct mono asked; /* for its power state, and by ping */
	struct mono ask_again;
	struct mono grace; /* it may be booting until then */
	struct mono advise_again;
	int64_t fenced_ms; /* of the last fence that was noticed */
	bool was_live;
	bool owed_power; /* by power_on_after_fence */
	bool miswired;   /* its device reported off while it answered */
	char trouble[NOTICE_TEXT]; /* found in this turn */
};

/* An autostart VM, or one that guard has started. */
struct guard_vm {
	char *name;
	uint32_t domid; /* that it had last; 0: its end is dealt with */
	bool crashed;
	struct mono asked; /* whether it crashed; MONO_ZERO: not yet */
	int starts;
	struct mono starts_expire;
};

struct guard {
	struct guard_io io;
	const struct model *m;
	const struct conf_cluster *conf;
	uint32_t cluster;
	uint32_t first, end; /* the ids of its hosts */
	struct mono now;
	struct guard_host *hosts; /* by id */
	enum proof *proofs;       /* by id, as of this turn */
	bool quorate;
	struct mono check_again; /* spaces the routine checks */
	char unarmed[NOTICE_TEXT];
	struct guard_vm *vms; /* sorted by name */
	size_t nvms, vms_cap;
	struct replan draft; /* waits for the hosts' preflight answers */
	bool drafting;
	struct mono draft_until;
	struct mono recover_again, tidy_again;
	bool fencing;              /* a fence step is under way */
	bool refused;              /* the journal refused the last recovery */
	uint64_t job;              /* the last recovery */
	char failure[NOTICE_TEXT]; /* why that did not restore all VMs */
};

/* Keeps the first text only. */
void guard_say(char out[NOTICE_TEXT], const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* guard_hosts.c: sets quorate, unarmed, proofs and the hosts' trouble. */
void guard_judge_hosts(struct guard *g);

/* guard_vms.c. Returns whether a VM is waiting to be started. */
bool guard_watch_vms(struct guard *g);
/* Of a VM without a domain. */
bool guard_wants(struct guard *g, const struct vm *vm);
void guard_count_start(struct guard *g, const char *name);
/* Adds steps that remove the crashed domains of autostart VMs. */
void guard_clear_crashed(struct guard *g, struct plan *p);

#endif
