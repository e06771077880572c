#ifndef CORE_MODEL_PRIV_H
#define CORE_MODEL_PRIV_H

/* What the model's own files share; nobody else includes this. */

#include "core/model/dryrun.h"
#include "core/model/inventory.h"
#include "core/model/model.h"
#include "core/model/notice.h"
#include "core/model/services.h"
#include "core/model/vmindex.h"

/* One domain of a host's last observation, and the VM it was taken for. */
struct seat {
	uint32_t domid;
	struct vm_node *vm;
};

/* copyindex.c's */
struct hostcopies {
	struct hostcopy **v;
	size_t n, cap;
	uint64_t changes;
};

/* notice.c's: those of one kind. None is ever dropped. */
struct notices {
	struct notice_node *v;
	size_t n, cap;
};

/* model_lost.c's: places in one of those two. */
struct ownerless {
	size_t *v;
	size_t n, cap;
};

struct host_node {
	struct host pub;
	uint64_t round;     /* observations so far */
	bool rebooted;      /* between the last one and the one before */
	char *told;         /* reason of the failure in the log; NULL: none */
	bool has_final_report; /* the one that was recalled; see lastreport.h */
	bool told_silent;   /* that it gives no figures is in the log */
	struct seat *seats; /* by domid */
	size_t nseats;
	const struct defs *defs; /* a reference; NULL: it has not said */
	bool defs_are_fresh;     /* they came over its present connection */
	bool reports_copies;     /* they came with all its records */
	uint64_t copies_report;  /* the model's count at the last of them */
	struct hostcopies copies; /* its part of the model's */
	int64_t clock_ahead_ms;   /* of the model's, as those are dated */
	struct load_window *load; /* NULL: it has sent no sample */
};

/* mentions.c's */
struct mentions {
	struct nameindex hosts_by_vm; /* its name or UUID */
	struct nameindex hosts_by_path, hosts_by_real, hosts_by_group;
	struct nameindex defs_by_disk, defs_by_repository;
	struct nameindex vms_by_disk; /* that is attached */
};

struct model {
	const struct conf *conf;
	struct host_node *hosts;
	size_t nhosts;
	struct vmindex vms;
	struct mentions mentions;
	size_t conflicts[CONFLICT_NAME + 1];
	size_t ngone;
	bool *stale_defs; /* per cluster: definitions, or the VMs that they
	                   * speak of, changed since they were settled */
	struct away *away;
	size_t naway, away_cap;
	struct notices notices[NOTICE_KINDS];
	bool follows_notices;
	dryrun_fn *dryrun;
	struct hostcopies copies;
	uint64_t copies_reports;
	struct hostdebt **debts; /* debtindex.c's */
	size_t ndebts, debts_cap;
	uint64_t stranded_generation; /* when model_stranded.c last ran */
	struct stand_in *lost;        /* model_lost.c's */
	size_t nlost, lost_cap;
	struct nameindex lost_by_name;
	struct ownerless ownerless_copies, ownerless_backups;
	uint64_t ownerless_changes; /* of their sources, when they were listed */
	uint32_t lost_ids;
	uint64_t lost_generation;
	struct inventory inventory;
	struct services services;
	const struct recorded *recorded;
	bool has_crashes; /* false: no VM has .crashed */
	bool sworn; /* some VM has a copy that is sworn to be no more */
	uint64_t generation, shape;
	struct log_entry log[MODEL_LOG_LEN];
	uint64_t nlogged;
	/* Of the event being applied. */
	struct mono now;
	int64_t wall_ms;
};

/* Of a VM until a domain of it has one. */
#define MODEL_NO_NAME "(unnamed)"

enum {
	/* How long a VM that vanished is kept in its place: `xl reboot` takes
	 * its domain away for two seconds and more. */
	GONE_MS = 15000,
	/* Two hosts are asked at different moments, so a VM that moves may seem
	 * to be on both. Both must have said so again this much later before
	 * it is an alarm. */
	SETTLE_MS = 1500,
	/* A guest that reboots has no domain for 2.5 s. */
	REBOOT_MS = 5000,
};

/* model.c: whether it is live by now. broken: it has been silent, whoever has
 * noticed. */
void model_judge_host(const struct model *m, struct host *h, bool broken);

/* model_host.c */
void model_apply_obs(struct model *m, struct host_node *h,
    const struct event *e);
/* Sums over the domains that are there now. */
void model_sum_host(struct host_node *h);

/* model_log.c */
/* How long something took, as log entries say it: "8.1 s", "3m12s", "2d03h". */
enum { MODEL_TOOK = 24 };
const char *model_took(char out[MODEL_TOOK], int64_t ms);
struct log_entry *model_logf(struct model *m, enum note_level level, uint32_t host,
    uint32_t vm, const char *fmt, ...) __attribute__((format(printf, 5, 6)));
void model_log_arrival(struct model *m, const struct host *h,
    const struct vm *vm, const struct vm_copy *c);
/* since: when the state before began. */
void model_log_state(struct model *m, const struct vm *vm, enum vm_state was,
    struct mono since);
void model_log_conflict(struct model *m, const struct vm *vm);

/* model_vm.c: the domains of one observation become copies of VMs.
 * after_silence: their histories get a gap first. */
void model_apply_doms(struct model *m, struct host_node *h,
    const struct obs *o, bool after_silence);
/* Adds one domain to those that the host showed last. */
void model_seat(struct model *m, struct host_node *h, const struct obs_dom *d);
/* As if the host had never had the VM. */
void model_unseat(struct model *m, struct host_node *h, struct vm_node *v);
/* Gives up what has been gone too long; lowers *next. */
bool model_expire(struct model *m, struct mono *next);

/* Looks the VM up in the configuration by its name. */
void model_configure(struct model *m, struct vm *vm);
/* A VM without a domain yet, dormant on that host. */
struct vm_node *model_add_vm(struct model *m, uint32_t host,
    const struct uuid *uuid, const char *name);
void model_remove_vm(struct model *m, struct vm_node *v);

/* model_state.c */
/* Works a VM's state out anew from its copies and their hosts' health. */
void model_resolve(struct model *m, struct vm_node *v);
void model_resolve_host(struct model *m, struct host_node *h);
/* Gives a VM without a domain the name that its definition has. */
void model_name_stopped(struct model *m, struct vm_node *v, const char *name);
void model_name_if_unnamed(struct model *m, struct vm_node *v, const char *name);
void model_set_state(struct model *m, struct vm *vm, enum vm_state s);
/* The next VM after w, NULL: the first, that has its name and a live domain of
 * which nobody has sworn that it is no more. */
struct vm_node *model_namesake(const struct model *m, const struct vm *vm,
    struct vm_node *w);

/* model_twin.c: whether two by one name are one VM, as far as can be told. */
bool model_are_twins(const struct vm *a, const struct vm *b);

/* model_oath.c */
void model_settle_oaths(struct model *m);
/* Takes a VM that runs on a live host off a host that is off: the other end of its
 * migration. */
void model_settle_off(struct model *m);
/* Unseats the VM, but remembers that the host had it. */
void model_take_from(struct model *m, struct host_node *h, struct vm_node *v);
void model_free_oaths(struct host *h); /* it speaks for itself again */

/* model_defs.c: which VMs are defined, and the dormant ones among them. */
void model_apply_defs(struct model *m, struct host_node *h,
    const struct defs *d);
/* Applies what has changed since; returns whether anything had. */
bool model_settle_defs(struct model *m);
/* Whether a VM without a domain is still worth a row. */
bool model_keeps_dormant(const struct model *m, const struct vm_node *v);

/* copyindex.c */
void model_take_copies(struct model *m, struct host_node *h);
/* After an observation, whose clock may have been set. */
void model_date_copies(struct model *m, struct host_node *h);
void model_take_cached_copy(struct model *m, const struct notice *n);
void model_free_copies(struct model *m);

/* The same for debtindex.c. */
void model_take_debts(struct model *m, const struct host_node *h);
void model_free_debts(struct model *m);

/* mentions.c. Call the first two with nameindex_remove before their subject
 * changes or goes, and with nameindex_add once it has changed. */
typedef void mentions_change(struct nameindex *x, const char *name, size_t id);
void model_mention_defs(struct model *m, const struct host_node *h,
    mentions_change *change);
void model_mention_detail(struct model *m, const struct vm *vm,
    mentions_change *change);
/* Of a new one. The model never drops a notice, even once it has expired. */
void model_mention_notice(struct model *m, const char *name);
void model_free_mentions(struct model *m);

/* crash.c */
bool model_settle_crashes(struct model *m);

/* model_lost.c */
/* The first stand-in of that name; or NULL. The cluster may be CONF_NO_CLUSTER. */
const struct vm *model_lost_named(const struct model *m, uint32_t cluster,
    const char *name);
bool model_settle_lost(struct model *m);
const struct vm *model_lost_vm(const struct model *m, uint32_t id);
void model_free_lost(struct model *m);

/* model_stranded.c */
void model_settle_stranded(struct model *m);
/* The next definition, or the first for *at == 0, that a replica has of a VM
 * whose host, *source, is down. NULL at the end. */
const struct def *model_next_stranded(const struct model *m, uint32_t cluster,
    size_t *at, uint32_t *source);

/* notice.c */
/* It may have expired. */
const struct notice *model_notice_at(const struct notices *all, size_t i);
void model_free_notices(struct model *m);
void model_free_services(struct model *m);

/* model_away.c */
void model_free_away(struct model *m);
void model_keep_empty(struct model *m, struct host *h,
    const struct event_maintenance *e);

/* load_window.c: after the domains of that observation are seated. */
void model_take_load(struct model *m, struct host_node *h, const struct obs *o);
void model_free_load(struct host_node *h);

/* model_rate.c: counters become rates. */
void model_rate_copy(struct vm_copy *c, const struct obs_dom *d, int64_t t_ns);
void model_rate_host(struct host *h, const struct obs *o);

#endif
