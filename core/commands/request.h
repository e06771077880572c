#ifndef CORE_REQUEST_H
#define CORE_REQUEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core/base/uuid.h"

/* A request: one thing to be done on one host, as data, before anybody carries
 * it out. core/commands/command.h makes an argv of it, core/safety/safety.h says whether it may
 * be done now, core/jobs/jobs.h sees it through. */

/* Beside each: the arguments it takes. */
enum request_op {
	REQ_NONE,
	/* Of a VM that has no domain on that host. */
	REQ_START,       /* arg: the definition's path there; value: KiB that it
	                  * will take, -1: unknown; PAUSED */
	REQ_RESTORE,     /* arg: the saved state's path there; value, PAUSED */
	/* Of the VM's domain there. */
	REQ_SHUTDOWN,    /* FALLBACK, HARD; value: seconds until then */
	REQ_REBOOT,
	REQ_DESTROY,     /* arg: NAME--incoming or NAME--migratedaway, and it
	                  * must be that still; NULL: whatever it is */
	REQ_PAUSE,
	REQ_UNPAUSE,     /* arg: NAME--incoming, which it was called: only when
	                  * every host can tell that it has no other one */
	REQ_RELEASE,     /* one that a START or RESTORE before has made, PAUSED:
	                  * it is let run when no other host has the VM; UNDO */
	REQ_RESUME,      /* one that is suspended, as a migration that broke
	                  * leaves it */
	REQ_SAVE,        /* arg: path there; value: KiB that must be free; LEAVE */
	REQ_RENAME,      /* arg: the new name */
	REQ_MEM_SET,     /* value: KiB */
	REQ_VCPU_SET,    /* value: how many are online */
	REQ_VCPU_PIN,    /* value: vCPU, -1: all; arg: processors, "all" */
	REQ_SCHED,       /* value: weight, cap: per cent; -1: as it is; arg: the
	                  * host's scheduler, NULL: credit2, "pool": that of its
	                  * CPU pool. For rtds, value: period, cap: budget,
	                  * arg2: extratime */
	REQ_DISK_ATTACH, /* arg: xl-disk-configuration(5) */
	REQ_DISK_DETACH, /* arg: virtual device */
	REQ_NIC_ATTACH,  /* arg: xl-network-configuration(5) */
	REQ_NIC_DETACH,  /* arg: MAC address or number */
	REQ_CD_INSERT,   /* arg: virtual device, arg2: path there */
	REQ_CD_EJECT,    /* arg: virtual device */
	REQ_TRIGGER,     /* arg: nmi, reset, power, ...: xl(1) */
	REQ_SYSRQ,       /* arg: one letter */
	REQ_DUMP_CORE,   /* arg and value: as of REQ_SAVE */
	REQ_MIGRATE,     /* to, arg: its address; PAUSED,
	                  * CARRIED */
	/* Of the host alone. */
	REQ_DEF_CHECK,   /* arg: path there, body: a definition's text; `xl -N
	                  * create` of it, nothing is kept */
	REQ_DEF_WRITE,   /* arg: path, body: text; the old file stays beside it;
	                  * arg2: what cksum(1) must say of that, "-": there
	                  * must be none, NULL: whatever it is */
	REQ_PROBE,       /* arg: lines of what must be so there, or it fails:
	                  * core/commands/probe.h */
	REQ_LV_ACTIVATE, /* arg: VG/LV; so that it can be used there */
	REQ_LV_DEACTIVATE,
	REQ_READY,       /* body: lines of core/config/ready.h; it ends when all of
	                  * these VMs are ready, and fails when one is not in
	                  * its time; for people, arg: which, value: seconds
	                  * that it may take */
	REQ_AUTOSTART_OFF, /* arg: the entry's path while it is enabled */
	REQ_AUTOSTART_ON, /* arg: the same. With arg2, a definition's path, it
	                  * links that under arg's file name instead; OBSERVED:
	                  * in place of the file arg */
	REQ_CONNECT,     /* arg: a DRBD or iSCSI disk, arg2: see connect.sh */
	REQ_PACEMAKER,   /* arg: what it does; arg2: the words of pacemaker.sh;
	                  * body: its input, or NULL */
	REQ_HALT_TIMER,  /* begins `cluster stop`; value: seconds until it powers off */
	REQ_HALT_GUESTS, /* arg: their names; arg2: their domain IDs */
	REQ_HALT_OFF,    /* the same of the guests to destroy, or NULL */
	REQ_HALT_CANCEL,
	/* About the host, but run on the admin machine or a peer. */
	REQ_FENCE,       /* arg: off, on, status, or verify, which fails unless
	                  * it is off; or confirm, which only records the
	                  * operator's word; DEAD: only while it is unreachable;
	                  * to: the peer that runs it; arg2: see fence.sh.
	                  * Or test, which fails unless the one device in body
	                  * reports on */
	REQ_HOLD,        /* puts HA on hold in the host's cluster; value: seconds
	                  * until that expires, if positive */
	REQ_UNHOLD,
	REQ_DEF_NOTE,    /* the cluster's other hosts are to get a change to the
	                  * VM's definition; body: a patch, core/xen/xlpatch.h;
	                  * arg2: the VM's UUID if its definition has one; arg:
	                  * a stopped VM's new name, and then body may be NULL */
	REQ_STOP_NOTE,   /* a VM that is down is no longer wanted */
	REQ_SILENCE,     /* arg: a VM; value: for so many seconds */
	REQ_UNSILENCE,   /* arg: the same */
	REQ_CONFIGURE,   /* saves settings; arg: the file, arg2: its stamp, body:
	                  * changes, core/config/confedit.h */
	REQ_TASK,        /* arg: what it does; arg2 and body: see task.h */
	REQ_OPS,
};

enum request_flag {
	REQUEST_PAUSED = 1 << 0,   /* the new domain is left paused */
	REQUEST_FALLBACK = 1 << 1, /* ACPI, where the guest has no PV drivers */
	REQUEST_LEAVE = 1 << 2,    /* the domain is left running */
	/* The operator has typed that the VM runs nowhere else. */
	REQUEST_SWORN = 1 << 3,
	REQUEST_HARD = 1 << 4,     /* what does not end in time is destroyed */
	REQUEST_UNDO = 1 << 5,     /* another host has it, or may have: the one
	                            * that has never run is destroyed instead */
	REQUEST_CARRIED = 1 << 6,  /* migrate: through the console, not by ssh */
	REQUEST_NO_NEED = 1 << 7,  /* it takes a VM from where it runs, and only
	                            * while its move_window is open */
	REQUEST_DEAD = 1 << 8,     /* SWORN: not of the VM, but of hosts that
	                            * are silent: what live ones show counts */
	REQUEST_RETRY = 1 << 9,    /* start: if it fails, try another host */
	REQUEST_PACEMAKER = 1 << 10, /* start, shutdown, migrate: Pacemaker does
	                            * it; arg2 as in REQ_PACEMAKER */
	REQUEST_RECOVERY = 1 << 11, /* task: it runs if a step of its task has
	                            * begun, and not all are done */
	REQUEST_ALWAYS = 1 << 12,  /* RECOVERY: also if all are done */
	REQUEST_OPTIONAL = 1 << 13, /* task, as of an earlier job: its result
	                            * is not this job's */
	REQUEST_IN_TASK = 1 << 14, /* shutdown, migrate: it is a step of the task
	                            * whose token is in value. A migration then
	                            * has arg2 and body as in REQ_TASK */
	REQUEST_CHOSEN = 1 << 15,  /* start: on this host's disks, even if they
	                            * were outdated; autostart-off: the
	                            * operator wants no start at boot */
	REQUEST_OBSERVED = 1 << 16, /* def-write, autostart-on: the host has
	                            * reported arg as a file of this VM;
	                            * autostart-off: as its enabled entry */
	REQUEST_HIDDEN = 1 << 17,  /* def-write: the old file gets a hidden name,
	                            * or xendomains would start it too */
	REQUEST_EXPENDABLE = 1 << 18, /* task: see task_mark_expendable */
	REQUEST_NEW_VM = 1 << 19,  /* def-write: no other VM may have its IP
	                            * addresses */
	/* The purpose of its job, on each step: see core/jobs/purpose.h. */
	REQUEST_FOR_BACKUPS = 1 << 24,
	REQUEST_FOR_TEST = 1 << 25,
	REQUEST_FOR_TEST_CLEANUP = 1 << 26,
	REQUEST_FOR_ROUND = 1 << 27,
	REQUEST_FOR_COMPARISON = 1 << 28, /* of a mirror's sides */
	/* Beside REQUEST_FOR_BACKUPS. */
	REQUEST_HOURLY = 1 << 29,
	REQUEST_YIELDS = 1 << 30, /* its claim, when another job needs that */
};

#define REQUEST_NO_DOMID UINT32_MAX
/* Of a step behind others, whose domain they make: the only one that the VM has
 * on that host when the step's turn comes. */
#define REQUEST_LATER_DOMID (UINT32_MAX - 1)
#define REQUEST_NO_HOST UINT32_MAX

struct request {
	enum request_op op;
	uint32_t host;     /* that it is carried out on: index in conf->hosts */
	/* The VM that it is about; without a name: none. */
	uint32_t cluster;
	struct uuid uuid;  /* nil: unknown, for one that never ran */
	char *name;
	/* The guard: when that domain has not that UUID, or the host has been
	 * rebooted, nothing is run. */
	uint32_t domid;    /* REQUEST_NO_DOMID: of none */
	char *boot_id;     /* NULL: whatever it is */
	/* Arguments. */
	uint32_t to;       /* host; REQUEST_NO_HOST */
	int64_t value, cap;
	unsigned flags;    /* enum request_flag */
	char *arg, *arg2;  /* or NULL */
	char *body;        /* for its standard input; or NULL */
};

void request_init(struct request *r, enum request_op op); /* none of all */
void request_copy(struct request *to, const struct request *from);
void request_free(struct request *r);

/* Words: "shutdown"; for the journal, and back (REQ_NONE: no such word). */
const char *request_op_name(enum request_op op);
enum request_op request_op_find(const char *name);

/* Whether it is done to the VM's domain there: REQ_SHUTDOWN to REQ_MIGRATE. */
bool request_op_on_domain(enum request_op op);

/* Whether its arg, unless NULL, is its VM's new name. */
static inline bool
request_op_renames(enum request_op op)
{
	return op == REQ_RENAME || op == REQ_DEF_NOTE;
}

/* Whether it is a step of a task; and whether its command is `xendeck task`. */
bool request_in_task(const struct request *r);
bool request_runs_task(const struct request *r);
/* Whether its command runs on the admin machine, or on a peer in its place. */
bool request_is_local(const struct request *r);
bool request_on_peer(const struct request *r);
/* The host that its run is addressed to. */
uint32_t request_run_host(const struct request *r);
/* Whether its success proves that the host is off. */
bool request_proves_off(const struct request *r);

/* What it does, for people, without the host: "shut web1 down". */
void request_text(char *out, size_t size, const struct request *r);

#endif
