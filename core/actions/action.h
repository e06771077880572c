#ifndef CORE_ACTION_H
#define CORE_ACTION_H

#include "core/base/err.h"
#include "core/model/model.h"
#include "core/commands/plan.h"

/* What operators ask for, and the plan that does it. Verbs and dialogs both
 * fill a struct action; what is refused, what it would do and what is lost by
 * it are decided here once for all of them. */

enum action_kind {
	ACTION_START, ACTION_SHUTDOWN, ACTION_REBOOT, ACTION_KILL,
	ACTION_PAUSE, ACTION_UNPAUSE, ACTION_SAVE, ACTION_RESTORE,
	ACTION_RENAME, ACTION_MEMORY, ACTION_VCPUS, ACTION_PIN, ACTION_SCHED,
	ACTION_DISK_ATTACH, ACTION_DISK_DETACH, ACTION_NIC_ATTACH,
	ACTION_NIC_DETACH, ACTION_CD_INSERT, ACTION_CD_EJECT,
	ACTION_TRIGGER, ACTION_SYSRQ, ACTION_DUMP_CORE,
	ACTION_MIGRATE, /* live where that can be, else it is refused */
	ACTION_MOVE,    /* cold: shut down, start there */
	ACTION_REPAIR,  /* what a broken migration left */
	ACTION_COUNT,
};

struct probes; /* core/commands/probe.h */

struct action {
	enum action_kind kind;
	uint32_t vm;        /* of the model */
	uint32_t host;      /* where, when it matters (start); MODEL_NONE: the
	                     * action chooses; for a VM with several copies the
	                     * one that is meant */
	uint32_t to;        /* migrate, move; MODEL_NONE: chosen */
	int64_t value, cap; /* as in struct request */
	const char *arg, *arg2; /* borrowed */
	/* migrate, move: what the hosts said when they were asked; borrowed.
	 * NULL: they were not, the plan then asks what it must know. */
	const struct probes *probes;
	/* When somebody wanted it, by which new files are named: ms since 1970; 0: now,
	 * by the host's clock. */
	int64_t asked_ms;
	/* migrate, move: what is done before it and takes memory, too;
	 * borrowed. NULL: nothing, or others have seen to it that there is room
	 * for all. */
	const struct plan *before;
	/* Part of a larger plan, whose earlier steps make room where it goes and
	 * bring it to `host`, or end it when it is to be started: the jobs ask
	 * again when it is its turn. */
	bool later;
	bool choosing;      /* the operator picks the host: rules only warn */
	bool sworn;         /* typed: it runs nowhere else, */
	bool dead;          /* or rather that hosts are dead which are silent */
	bool probed;        /* nic-attach: the caller checks its network */
	bool hard;          /* shutdown: destroys what does not end in time */
	bool cold;          /* reboot: a stop and start, which reads the definition */
	bool paused;        /* start, migrate: left paused */
	bool other_disk;    /* start: even on another volume of the same name */
	bool carried;       /* migrate: through the console, not by ssh */
	/* migrate, move: local disks are copied. That needs the inventory. */
	bool with_disks;
	char pool[256];     /* for them on the target; "": it is chosen */
	int64_t kb_s, pause_ms; /* limits for the copy; 0: the cluster's */
	const struct safety_starts *starts; /* an index of the plan; or NULL */
};

/* One row per kind: its verb, its words, how dangerous it is. */
enum action_danger {
	DANGER_NONE,     /* unpause, rename, ...: does at once, says so */
	DANGER_ASK,      /* shutdown, reboot, migrate: yes or no */
	DANGER_LOSS,     /* kill, reset: what is lost is lost */
};

enum action_arg { ARG_NONE, ARG_TEXT, ARG_MEMORY, ARG_NUMBER, ARG_HOST,
	ARG_PATH };

struct action_info {
	const char *verb;     /* "shutdown" */
	const char *doing;    /* "shut down": "shut down web1 on alpha?" */
	const char *args;     /* for the usage, after NAME: "SIZE" */
	const char *help;     /* one line */
	enum action_danger danger;
	enum action_arg arg;  /* what a dialog has to ask for */
	const char *arg_label;
};

extern const struct action_info action_infos[ACTION_COUNT];

void action_init(struct action *a, enum action_kind kind, uint32_t vm);

/* Whether it makes sense for a VM in that state: what a menu offers. */
bool action_fits(enum action_kind kind, const struct vm *vm);

/* Takes what was typed after the VM's name, as info.args has it; the text is
 * borrowed for as long as the action. -1 and what is wrong with it. */
int action_set_arg(struct action *a, const struct model *m, const char *text,
    struct err *err);

/* The flags of a request that relies on what was sworn. */
unsigned action_oath(const struct action *a);

/* Appends what does it to the plan, and gives it a title if it has none; or -1
 * with why not, and the plan is as it was: ERR_REFUSED by a safety rule,
 * ERR_UNREACHABLE, ERR_USAGE, ERR_FAILED. */
int action_plan(struct plan *p, const struct action *a, const struct model *m,
    struct err *err);

/* How dangerous it is to its VM as that is now: at least what the table says;
 * less memory, fewer vCPUs and a cap are asked about as well. */
enum action_danger action_danger_now(const struct action *a,
    const struct model *m);

/* Whether its VM stands still, is cut off or loses anything by it. Live
 * migration is made not to be felt. */
bool action_interrupts(const struct action *a, const struct model *m);

/* What is lost or interrupted by it, one sentence naming VM and host: "Shuts
 * down web1 on alpha; its users are cut off." */
void action_loss(char *out, size_t size, const struct action *a,
    const struct model *m);

/* What the operator should know although it is allowed, such as a placement
 * rule that the named host breaks. False: nothing. */
bool action_warning(char *out, size_t size, const struct action *a,
    const struct model *m);
/* Appends that as a line, and a line for each thing that a rename changes beside
 * the name. */
enum { ACTION_WARNINGS_MAX = 1 << 20 };
void action_warnings(struct buf *out, const struct action *a,
    const struct model *m);

/* Whether it writes the VM's memory to a file. Its plan needs the inventory. */
bool action_writes_memory(const struct action *a);

#endif
