#ifndef CORE_GUARD_GUARD_PRIV_H
#define CORE_GUARD_GUARD_PRIV_H

#include "core/guard/guard.h"
#include "core/ha/failover.h"
#include "core/model/blocker.h"

/* For how long a move has been worth making, and when to try it next. */
struct guard_wait {
	bool runs;
	struct mono since, due;
	unsigned tries;
};

struct guard_host {
	const struct conf_host *twin; /* with the same fence device; or NULL */
	struct mono asked;            /* for its power state */
	struct mono ask_again;
	struct mono pinged; /* MONO_ZERO: that is due */
	struct mono noted;  /* the last "off" that the journal knows of */
	struct mono forecast_again;
	uint64_t shape;     /* of the model, at its last forecast */
	struct mono grace;  /* it may be booting until then */
	struct mono waking; /* a sign of life belongs to that boot until then */
	struct mono advise_again;
	struct mono news_read; /* guard has its decisions by then */
	int64_t fenced_ms;     /* of the last fence that was noticed */
	bool was_live;
	bool sick;                  /* hostfault_is_sick(), in this turn */
	bool awaited;               /* only its grace delays its fence, now */
	bool owed_power;            /* by power_on_after_fence */
	enum blocker blocker;       /* the code of trouble or unfit */
	char trouble[NOTICE_TEXT];  /* found in this turn */
	char unfit[NOTICE_TEXT];    /* why it would not be failed over */
	char unsynced[NOTICE_TEXT]; /* why it lacks guard's state */
};

/* No decision depends on this: see core/model/wanted.h. */
struct guard_vm {
	char *name;
	struct mono asked;     /* whether it crashed; MONO_ZERO: not yet */
	struct mono down;      /* since when it should run; else MONO_ZERO */
	struct mono unsettled; /* since when its move is; else MONO_ZERO */
	struct mono repair_again;
	struct mono reset_at; /* of two Primaries; MONO_ZERO: none is due */
	char *failure;        /* why the last plan did not start it; or NULL */
	char *refusal; /* guard's own, with the operator's command; or NULL */
	struct guard_wait retreat;
	bool should_leave;   /* its host, in this turn */
	bool seen, reported; /* in this turn: as a VM, and as down */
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
	unsigned live, voters;
	bool quorate;
	struct mono check_again;   /* spaces the routine checks */
	char blocked[NOTICE_TEXT]; /* why no host would be failed over */
	char unarmed[NOTICE_TEXT]; /* why some host would not */
	struct mono forecast_again;
	uint32_t turns;
	struct guard_vm *vms; /* sorted by name */
	size_t nvms, vms_cap;
	struct replan draft; /* waits for the hosts' preflight answers */
	bool has_turned;
	bool drafting;
	struct mono draft_until;
	struct mono recover_again, tidy_again;
	struct guard_wait retreat; /* of guard itself */
	bool expects_defs;         /* of a host that has just connected */
	bool fencing;              /* a fence step is under way */
	bool halting;              /* before the deadline of a `cluster stop` */
	bool refused;              /* the journal refused the last recovery */
	uint64_t job;              /* the last recovery */
	char failure[NOTICE_TEXT]; /* why that did not restore all VMs */
};

/* Keeps the first text only. */
void guard_say(char out[NOTICE_TEXT], const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* Writes a lasting notice if that changes it. NULL withdraws it. */
void guard_keep(const struct guard *g, enum notice_kind kind, const char *name,
    const char *text);

/* The same for a notice that expires unless guard renews it. */
void guard_publish(const struct guard *g, enum notice_kind kind,
    const char *name, const char *text);

/* guard.c: fills an empty replan, ready to be solved. Takes the goal over. */
int guard_prepare(struct guard *g, struct replan *r, struct goal *goal,
    struct err *err);

/* host_failure.c: sets quorate, blocked, unarmed, proofs and the hosts' texts.
 */
void guard_judge_hosts(struct guard *g);

/* host_facts.c */

/* Between questions about a host that is off, or failed its check. */
enum { GUARD_OFF_MS = 30000 };

/* Once a turn: asks what is due, and records what the answers show. */
void guard_follow_host(struct guard *g, const struct host *h);
bool guard_has_device(const struct guard *g, const struct host *h);
bool guard_is_distrusted(const struct guard *g, const struct host *h);
/* The device's last answer; or NULL. */
const struct probe_answer *
guard_power_of(const struct guard *g, const struct host *h);
bool guard_device_says(const struct guard *g, const struct host *h,
    enum probe_said said);
bool guard_device_shows_life(const struct guard *g, const struct host *h);
/* The device says so, and nothing has contradicted it since. */
bool guard_is_off(const struct guard *g, const struct host *h);
bool guard_rests_empty(const struct guard *g, const struct host *h);
/* Whether the host was reachable before and after a probe that took so long. */
bool guard_ran_during(const struct host *h, const struct probe_answer *p,
    int64_t took_ms);

/* pings.c */
struct testimony {
	const struct probe_answer *failure; /* at one of its own addresses */
	bool works;       /* some witness's ping is known to have worked */
	bool unreachable; /* and now gets no reply */
	bool reply;       /* from it or a guest */
	bool own_reply;
	bool heard;      /* some witness has answered */
	bool incomplete; /* some has not */
};

/* False: there is no witness. */
bool guard_ask_witnesses(const struct guard *g, const struct host *h);
struct testimony guard_hear_witnesses(const struct guard *g,
    const struct host *h, struct mono since);
/* Of a reachable host: records which pings work. */
void guard_learn_pings(const struct guard *g, const struct host *h);

/* forecast.c. It plans only while guard is idle. */
void guard_forecast(struct guard *g, bool idle);

/* cluster_stop.c. Sets halting. */
void guard_follow_halt(struct guard *g);
/* Whether HA is on hold for `cluster stop`. */
bool guard_is_halted(const struct guard *g);

/* leftovers.c. Plans for one running VM whose move has stayed open. */
void guard_close_move(struct guard *g, struct plan *p);
/* Plans for one VM whose disks still allow two Primaries after its migration.
 */
void guard_reset_mirror(struct guard *g, struct plan *p);

/* evacuation.c. Once a turn: sets `sick`, and the waits. */
void guard_follow_faults(struct guard *g);
/* Whether VMs should leave a host now. The goal is then its evacuation. */
bool guard_retreat_goal(struct guard *g, struct goal *goal);
/* Limits that plan to those VMs, and keeps other plans from undoing it. */
void
guard_retreat_adjust(struct guard *g, struct replan *r, struct fleet_vm *x);

/* last_round.c. Opens other hosts to a VM that its own cannot start. */
void
guard_fallback_adjust(struct guard *g, struct replan *r, struct fleet_vm *x);
/* Whether the hosts must be asked before a solved plan gets its steps. */
bool guard_needs_preflight(const struct guard *g, const struct replan *r);

/* wanted_state.c: for each VM, and then for the records that have none. */
void guard_follow_vm(struct guard *g, const struct vm *vm);
void guard_follow_undefined(struct guard *g);

/* vm_start.c. Returns whether a VM is waiting to be started. */
bool guard_watch_vms(struct guard *g);
/* The pointer holds until a call with a new name. */
struct guard_vm *guard_vm_of(struct guard *g, const char *name);
bool guard_has_rule(const struct vm *vm, enum tristate autostart);
bool guard_has_job(const struct guard *g, const struct vm *vm);
/* Whether some host has neither answered nor failed since guard began. */
bool guard_awaits_hosts(const struct guard *g);
/* Whether guard would start it now. */
bool guard_wants(const struct guard *g, const struct vm *vm);
/* Both in each turn in which a VM is down. An empty text is no alarm yet. */
bool guard_is_overdue(const struct guard *g, struct guard_vm *s);
void guard_report_down(struct guard *g, const char *name, const char *why);
/* Adds the shutdowns that another journal has brought: NOTICE_STOP_DUE. */
void guard_stop_late(struct guard *g, struct plan *p);
void guard_count_start(struct guard *g, const char *name);
/* Adds steps that remove the crashed domains of autostart VMs. */
void guard_clear_crashed(struct guard *g, struct plan *p);

#endif
