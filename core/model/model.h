#ifndef CORE_MODEL_H
#define CORE_MODEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/model/event.h"
#include "core/model/history.h"
#include "core/model/moments.h"

/* What is known of all clusters, hosts and VMs. Only functions that take a model
 * which is not const change it; everybody else reads these structs through const
 * pointers, which hold until the next of those calls. Ids hold for the life of the
 * model: keep ids, never pointers or row numbers. */

#define MODEL_NONE UINT32_MAX

/* --- Hosts --------------------------------------------------------------- */

enum host_health {
	HOST_WAITING,  /* no word from it yet */
	HOST_LIVE,     /* figures are current */
	HOST_STALE,    /* link is there or unclear, figures are old */
	HOST_DOWN,     /* link is down; says nothing about its VMs */
	HOST_REFUSED,  /* link waits for the operator */
};

/* What a host said when it was asked for a text. */
struct host_answer {
	char *text;       /* the last one; NULL: none so far */
	int64_t wall_ms;  /* when it came */
	char *error;      /* why the last question brought none; NULL */
	struct mono at;   /* when text or error came */
};

struct sworn_vm {
	struct uuid uuid;
	char *name;
	int64_t mem_kb; /* that it had there */
};

struct host {
	uint32_t id;           /* index in conf->hosts */
	uint32_t cluster;
	const char *name;      /* conf's */
	enum host_health health;
	enum link_state link;
	enum link_trouble trouble; /* it goes with the reason */
	char *reason, *transport, *observer, *note;
	struct mono since;     /* of the present link state */
	/* When it was first not live, whatever was tried since; MONO_NEVER
	 * while it is live or nothing has failed yet. */
	struct mono trouble_since;
	struct mono sure_at;   /* what runs there has shown by then, even what
	                        * was being rebooted when it became live */
	struct mono received;  /* when it last had a VM that was just arriving;
	                        * MONO_ZERO: never */
	struct mono retry;
	bool seen;             /* facts below are of `last` */
	bool recalled;         /* which was before this model began */
	struct mono first;     /* when this model's first observation came */
	struct mono last;      /* when the last observation came */
	struct mono looked;    /* what it shows was looked at after that;
	                        * MONO_ZERO: nobody knows */
	int64_t last_wall_ms;
	int64_t clock_ms;      /* its own wall clock at `last`; -1: unknown */
	struct obs_host facts; /* strings live in `facts_mem` */
	struct arena facts_mem;
	struct obs_dom dom0;   /* its strings too */
	int32_t cpu_pm;        /* all domains, per mille of ONE pCPU; -1 */
	int32_t dom0_cpu_pm;
	int64_t doms_kb;       /* memory of all domUs */
	uint32_t ncopies;      /* domUs there */
	uint32_t test;         /* the ID of a restore test there (restoretest_vm.h); or 0 */
	uint32_t vcpus;        /* of all domUs */
	uint32_t nastray;      /* VMs whose home it is and which run elsewhere */
	/* One value per observation; a gap where it was silent for long. */
	struct history cpu;    /* per mille of the whole host */
	struct history mem;    /* used, MiB */
	struct history net;    /* bytes/s, both ways, all domUs */
	struct history disk;
	struct moments when;   /* of them, and of its VMs' */
	int64_t net_rx, net_tx, disk_rd, disk_wr; /* of all domUs; -1 */
	struct host_answer answer[ASK_COUNT];
	/* Maintenance mode: since when it is kept empty, by the wall clock; 0: it
	 * is not. By whom, and why or NULL. */
	int64_t kept_ms;
	char *kept_by, *kept_why;
	/* VMs that it had when it last answered, and that run elsewhere since
	 * somebody swore that it is dead: see model_swear. */
	struct sworn_vm *sworn;
	size_t nsworn;
	/* For deltas. */
	int64_t t_ns, dom0_cpu_ns;
};

/* --- VMs ------------------------------------------------------------------ */

/* xl migrate's names (tools/xl/xl_migrate.c): the copy being received is
 * NAME--incoming, the one that was sent NAME--migratedaway. */
enum copy_role { COPY_PLAIN, COPY_INCOMING, COPY_MIGRATEDAWAY };

/* One domain: a VM normally has one, none when it is dormant, two in
 * migration. */
struct vm_copy {
	uint32_t host;
	uint32_t domid;
	enum copy_role role;
	char *name;              /* without the suffix; NULL: it has none */
	unsigned flags;          /* enum dom_flag */
	enum shutdown_reason reason;
	enum vm_type type;
	int32_t vcpus, vcpus_max;
	int64_t mem_kb, maxmem_kb;
	int64_t start_s;
	int64_t before_s;        /* that the guest ran before it migrated here */
	int32_t vnc_port;
	bool pv_reboot;          /* see struct obs_dom */
	/* Rates over the last interval; -1 unknown. */
	int32_t cpu_pm;          /* per mille of one pCPU */
	int64_t net_rx, net_tx, disk_rd, disk_wr; /* bytes/s, guest's view */
	/* The counters they came from. */
	int64_t t_ns;
	int64_t cpu_ns, c_net_rx, c_net_tx, c_disk_rd, c_disk_wr;
	struct mono first, last; /* when it was seen */
	struct mono named;       /* when it was first seen in its role */
	bool ran;                /* it was seen to be more than paused */
	bool stuck;              /* in a reboot: see crash.h */
	bool spent;              /* it was sent or saved, and xl has removed its
	                          * devices and its name: Xen frees its memory */
	bool sworn;              /* since then somebody has: see model_swear */
	uint64_t round;          /* of the host's observation that had it */
};

enum vm_state {
	VM_RUNNING,
	VM_PAUSED,
	VM_SHUTDOWN,  /* stopped, its domain not cleared away */
	VM_CRASHED,
	VM_DYING,
	VM_MIGRATING,
	VM_GONE,      /* just vanished: rebooting, moving or stopped */
	VM_DORMANT,   /* defined, not running anywhere known */
};

/* How its last domain that is gone went. */
struct vm_end {
	uint32_t host;    /* that had it; MODEL_NONE: none has gone so far */
	struct mono seen; /* when that host showed it last */
	struct mono gone; /* when it first did not any more */
	bool shut_down;   /* it was seen to end in order */
	bool left;        /* it may have gone to another host: it was one end of
	                   * a migration, or saved, or not seen to end at all */
};

enum vm_conflict {
	CONFLICT_NONE,
	CONFLICT_UUID,  /* two live domains claim its UUID, or are it as far as
	                 * anybody can tell: see model_twin */
	CONFLICT_MAYBE, /* two do, one on a host whose figures are old */
	CONFLICT_NAME,  /* another VM in the cluster runs by the same name */
};

/* What the planner names if a VM fits nowhere. */
enum refuge_obstacle { REFUGE_MEMORY, REFUGE_VCPUS, REFUGE_HOSTS, REFUGE_GROUP };

/* Where the planner would start a VM if the host `from` failed. */
struct vm_refuge {
	bool known;
	uint32_t from, to; /* to: MODEL_NONE if it fits nowhere */
	enum refuge_obstacle obstacle;
};

struct vm {
	uint32_t id;
	uint32_t cluster;
	struct uuid uuid;       /* nil while only a definition without one */
	char *name;             /* without migration's suffix */
	enum vm_state state;
	struct mono since;      /* it has been in that state */
	enum vm_conflict conflict;
	struct mono conflict_since;
	struct vm_copy *copies; /* by host, then domid */
	size_t ncopies, copies_cap;
	size_t main;            /* index of the copy whose figures count */
	uint32_t host;          /* where it is, was last, or is defined */
	uint32_t peer;          /* the other host of a migration, MODEL_NONE */
	struct mono gone_since; /* for VM_GONE */
	uint32_t seen_on;       /* the host that last said that it has it;
	                         * MODEL_NONE: none ever did */
	struct vm_end end;
	struct vm_end ran;      /* the same of the last one that was let run */
	bool cut_off;           /* it ran there until that host was rebooted */
	bool crashed;           /* and its domain is gone: see crash.h */
	bool defined;
	bool new_uuid;          /* with each start: some definition names none */
	bool pinned;            /* its definition gives it a PCI or USB device
	                         * of the host */
	bool is_isolated;       /* by its definition: see vmrule.h */
	int64_t def_mem_kb, def_maxmem_kb;
	int32_t def_vcpus;
	enum vm_type def_type;
	int def_priority;
	char *def_description;
	char *def_path;         /* on def_host; NULL: unknown */
	uint32_t def_host;      /* that it was taken from: its home, where it
	                         * is or was, or the first that has one */
	const struct conf_vm *conf; /* NULL: nothing configured */
	uint32_t home;              /* MODEL_NONE: none configured */
	struct vm_refuge refuge;
	struct obs_dom detail;  /* devices of the main copy; in detail_mem */
	struct arena detail_mem;
	/* One value per observation of the main copy's host. */
	struct history cpu;     /* per mille of one pCPU */
	struct history mem;     /* MiB */
	struct history net;     /* bytes/s, both ways */
	struct history disk;
};

/* --- Maintenance ----------------------------------------------------------- */

/* What the journal has of it: about a host, or about a VM that left one. */
struct maintenance_record {
	const char *cluster, *host;
	const char *vm;        /* NULL: about the host */
	const char *who, *why; /* of a host; why may be NULL */
	const char *uuid;      /* of a VM; NULL: it has none */
	const char *was, *now; /* hosts, as in struct away; now may be NULL */
	int64_t since_ms;      /* wall clock; 0: it is over */
};

/* A VM that left a host so that it is empty, and is to come back. */
struct away {
	uint32_t cluster;
	struct uuid uuid;
	char *name;
	uint32_t host;     /* that it left first, or for which it made room: with
	                    * that one's maintenance it is over */
	uint32_t was, now; /* its last move: from where, to where; now MODEL_NONE:
	                    * it was shut down to make room, and goes back to was */
	int64_t since_ms;
};

/* Where a VM that left is now, and so what the end of the maintenance means to it. */
enum away_state {
	AWAY_WAITS,   /* where it was brought to, or has not left yet: it comes back */
	AWAY_STOPPED, /* it does not run, and nobody wanted that: it is started */
	AWAY_BACK,    /* it runs on its host; or runs again, if it was stopped */
	AWAY_MOVED,   /* somebody has brought it elsewhere since */
	AWAY_OFF,     /* it was shut down since */
	AWAY_LOST,    /* no host that was heard of has it */
};

/* --- What happened -------------------------------------------------------- */

struct log_entry {
	uint64_t seq;        /* from 1, without gaps */
	int64_t wall_ms;
	enum note_level level;
	uint32_t host, vm;   /* MODEL_NONE: none */
	char text[512]; /* as long as an err.msg; reasons are told in full */
	bool of_link;   /* it holds only until the host is live again */
	bool of_pause;  /* the VM was paused or unpaused */
};

enum { MODEL_LOG_LEN = 512 };

/* --- The model ------------------------------------------------------------ */

struct model;

/* conf must outlive the model. */
struct model *model_new(const struct conf *conf);
void model_free(struct model *m);

void model_apply(struct model *m, const struct event *e);

/* What a host said last, before this model began, and the definitions that it had
 * then. */
struct last_word {
	const struct obs *obs;
	const struct def_file *defs;
	size_t ndefs;
	int64_t wall_ms;
};

/* For a host that does not answer; nothing is changed when it has said something
 * since. What runs elsewhere by now is left out. */
void model_recall(struct model *m, uint32_t host, const struct last_word *w);
/* The same for its definitions alone. */
void model_recall_defs(struct model *m, uint32_t host, const struct def_file *files,
    size_t n);

/* Somebody gave his word at that moment, by the wall clock, that the host is dead and
 * runs that VM no more, so that it can be started elsewhere. Once it runs there, what the
 * host said of it before counts no more; when it answers again it is believed. False, and
 * nothing changes: the host is live, or has said since that it has the VM, or never did. */
bool model_swear(struct model *m, uint32_t host, const char *name,
    int64_t wall_ms);
/* Whether that would count. */
bool model_may_swear(const struct model *m, uint32_t host, const char *name,
    int64_t wall_ms);

/* What the journal says of maintenance. Hosts that are not in the configuration are
 * no concern of this model. */
void model_maintain(struct model *m, const struct maintenance_record *r);

/* Lets time pass: links grow stale, vanished VMs are given up. Returns whether
 * anything changed; *next is lowered to when it is worth calling again. */
bool model_tick(struct model *m, struct mono now, int64_t wall_ms,
    struct mono *next);

/* The latest moment it has heard of: ages are counted from it. */
struct mono model_now(const struct model *m);
/* And by the wall clock, ms since 1970. */
int64_t model_wall_ms(const struct model *m);

const struct conf *model_conf(const struct model *m);
size_t model_nhosts(const struct model *m);
/* What the host can start, as it said last; NULL: it has not said so far. */
const struct defs *model_defs(const struct model *m, uint32_t host);
/* Whether the host is live, and has reported them since it was connected. They may
 * come long after its first figures. */
bool model_has_fresh_defs(const struct model *m, uint32_t host);
const struct host *model_host(const struct model *m, uint32_t id);
/* These two are false of an id that is no host's, such as MODEL_NONE. A host is
 * silent if it is down or stale: not if it is awaited or refuses. */
bool model_host_live(const struct model *m, uint32_t host);
bool model_host_silent(const struct model *m, uint32_t host);

/* VMs in no particular order: i from 0 to model_nvms - 1. */
size_t model_nvms(const struct model *m);
const struct vm *model_vm_at(const struct model *m, size_t i);
const struct vm *model_vm(const struct model *m, uint32_t id); /* or NULL */
/* Another one with a domain that is the same VM: its definition names no UUID,
 * and each start has made a new one. NULL: there is none. */
const struct vm *model_twin(const struct model *m, const struct vm *vm);
/* "alpha (domain 3) and beta (domain 7)": all domains that are the VM, by whatever
 * UUID. */
void model_places(char *out, size_t size, const struct model *m,
    const struct vm *vm);
/* The one that runs of those with that UUID or name, else the one with that
 * UUID, else a stopped one of that name whose definition has no UUID; or NULL. */
const struct vm *model_vm_alike(const struct model *m, uint32_t cluster,
    const struct uuid *uuid, const char *name);

/* By UUID, else the one by that name; NULL. Another model has other ids. */
const struct vm *model_find_vm(const struct model *m, uint32_t cluster,
    const struct uuid *uuid, const char *name);
/* The VMs of its cluster that have its name, itself included: the first one if
 * `after` is NULL, else the next one. NULL at the end. */
const struct vm *model_vm_named(const struct model *m, const struct vm *vm,
    const struct vm *after);

/* VMs that left a host for its maintenance, as they were heard of: i from 0 to
 * model_naway - 1. */
size_t model_naway(const struct model *m);
const struct away *model_away(const struct model *m, size_t i);
enum away_state away_state(const struct away *a, const struct model *m);

static inline bool
host_kept_empty(const struct host *h)
{
	return h->kept_ms != 0;
}

/* From the rules, else from its definition; 0 or NULL: none. */
int vm_priority(const struct vm *vm);
const char *vm_description(const struct vm *vm);

/* Whether the domain has neither shut down nor is dying. It may be paused. */
static inline bool
copy_is_alive(const struct vm_copy *c)
{
	return (c->flags & (DOM_SHUTDOWN | DOM_DYING)) == 0;
}

/* The main copy, or NULL: dormant or gone. */
const struct vm_copy *vm_main(const struct vm *vm);

/* Whether it has a domain that is not at its end, or is being rebooted. */
bool vm_runs(const struct vm *vm);
/* crash_of(), as of the last tick. */
static inline bool
vm_has_crashed(const struct vm *vm)
{
	return vm->state == VM_CRASHED || vm->crashed;
}
/* Whether it can serve requests: not paused, crashed or rebooting. */
bool vm_is_up(const struct vm *vm);

/* Where a migrating VM goes to and comes from; MODEL_NONE where unclear. */
void vm_route(const struct vm *vm, uint32_t *from, uint32_t *to);

/* For how long a domain has been running, s, by its host's own clock; while the
 * host is not live, as of its last answer. -1: unknown. */
int64_t model_uptime_s(const struct model *m, const struct vm_copy *c,
    struct mono now);

/* Whether what is shown of the VM is old, since its host is not live. */
bool model_vm_stale(const struct model *m, const struct vm *vm);

/* It is kept empty, and has no VM that is known of: it may be off, or be rebooted,
 * whenever somebody likes. */
static inline bool
host_rests(const struct host *h)
{
	return host_kept_empty(h) && h->ncopies + h->nsworn == 0 &&
	    h->health != HOST_LIVE && h->health != HOST_REFUSED;
}

/* The same, and it said so itself after it was marked: nothing that goes by the mark has
 * brought a VM there since. */
static inline bool
host_rests_empty(const struct host *h)
{
	return host_rests(h) && h->seen && !h->recalled &&
	    h->last_wall_ms >= h->kept_ms;
}

/* What wants a look: a host that is not live, and that is no mere beginning, nor
 * rests; a VM in conflict or crashed. */
bool host_troubled(const struct host *h);
bool vm_troubled(const struct vm *vm);

/* Whether the host says that an xl is about to make that VM again. name may be NULL. */
bool host_makes_again(const struct host *h, const char *name);
/* Whether it is certain that no xl would make that VM again after a reboot. */
bool host_lacks_monitor(const struct host *h, const char *name);

/* Whether the host's virt_caps, as `xl info` says them, have that word. */
bool host_has_cap(const struct host *h, const char *cap);

/* Its Xen release, 417 for 4.17.7; 0: unknown. */
int host_xen_release(const struct host *h);
/* Whether its Xen lacks shadow paging for certain: `xl info` lists that only
 * from 4.13 on. */
bool host_lacks_shadow(const struct host *h);

/* Changes with every change of anything above: redraw when it did. */
uint64_t model_generation(const struct model *m);
/* Changes when VMs or hosts come, go, move or are renamed. */
uint64_t model_shape(const struct model *m);

/* back 0 is the newest; NULL when there is none. */
const struct log_entry *model_log(const struct model *m, size_t back);

/* Replaces the log by these entries, the oldest first, at most MODEL_LOG_LEN:
 * for a model that was made for a moment and did not see what led to it. */
void model_set_log(struct model *m, const struct log_entry *v, size_t n);

/* How many VMs are in each conflict right now. */
size_t model_nconflicts(const struct model *m, enum vm_conflict c);

const char *host_health_name(enum host_health h);
const char *vm_state_name(enum vm_state s);
/* The same in a sentence. */
static inline const char *
vm_state_word(enum vm_state s)
{
	return s == VM_DORMANT ? "stopped" : vm_state_name(s);
}
const char *vm_type_name(enum vm_type t);

/* Splits xl's suffix off: returns the role and sets *len to the length of the
 * VM's own name. */
enum copy_role copy_role_of(const char *name, size_t *len);

/* The copy of the VM on that host that stands for it there, or NULL. */
const struct vm_copy *vm_copy_on(const struct vm *vm, uint32_t host);

/* The host's set-up as last reported; empty if it has reported none. */
const struct hostsetup *model_setup(const struct model *m, uint32_t host);

/* After the configuration's rules have changed. */
void model_reconfigure(struct model *m);
/* Nothing happens if that VM is gone. */
void model_set_refuge(struct model *m, uint32_t vm, struct vm_refuge refuge);

/* Loops that declare their variable. The outer loop runs once and only holds
 * the index, so break and continue work as usual. */
#define MODEL_EACH(type, x, m, count, get)                                     \
	for (uint32_t x##_at = 0, x##_once = 1; x##_once; x##_once = 0)        \
		for (const type *x;                                            \
		    x##_at < count(m) && (x = get(m, x##_at), true); x##_at++)
#define FOR_EACH_HOST(h, m) MODEL_EACH(struct host, h, m, model_nhosts, model_host)
#define FOR_EACH_VM(v, m)   MODEL_EACH(struct vm, v, m, model_nvms, model_vm_at)

#endif
