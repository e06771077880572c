#ifndef CORE_INCIDENT_H
#define CORE_INCIDENT_H

#include "core/base/arena.h"
#include "core/model/notice.h"

/* An incident is an event that hit VMs, with what became of each. Alarms
 * are present conditions, but an incident stays until it is acknowledged. The
 * journal has it as notices: see share/doc/internals/incidents.md.
 *
 * Views get them from alarms_incidents(). Times are by the wall clock. */

enum incident_kind {
	INCIDENT_FAILURE,   /* a host with VMs is proven off */
	INCIDENT_REBOOT,    /* a host rebooted under its VMs */
	INCIDENT_POWER_CUT, /* all hosts did */
	INCIDENT_CRASH,     /* of one VM */
	INCIDENT_POOL,      /* a host is up, but has lost its VMs' pool */
	INCIDENT_UPLINK,    /* or the uplink of their bridge */
	INCIDENT_DISK,      /* or the disk under their mirrors */
	INCIDENT_KINDS,
};

enum incident_fate {
	FATE_DOWN,     /* it needs an operator */
	FATE_WAITING,  /* it should start by itself soon */
	FATE_STARTING, /* a job has it */
	FATE_RUNNING,
	FATE_STOPPED, /* an operator has stopped or deleted it instead */
	FATES,
};

enum incident_loss {
	LOSS_UNKNOWN, /* as after a restore */
	LOSS_NONE,    /* it has the same disks */
	LOSS_WRITES,  /* it started from a replica */
	LOSSES,
};

/* For so long after its hosts are back, alarms may still follow from it. */
enum { INCIDENT_AFTERMATH_MS = 600000 };

/* No text is NULL. */
struct incident_vm {
	const char *name;
	enum incident_fate fate;
	const char *from; /* the host that had it */
	const char *to;   /* where it starts, or first ran again; or "" */
	const char *why;  /* of FATE_DOWN: a sentence with its name */
	/* Of FATE_RUNNING. */
	int64_t since_ms;
	enum incident_loss loss;
	int64_t replica_ms; /* LOSS_WRITES: those after this time */
	/* LOSS_WRITES: the "restore" or "rollback" among them, until the next.
	 */
	char undone[16];
	const char *kept; /* their label on `from`: "db-lost"; or "" */
};

struct incident {
	const char *id; /* unique in its cluster */
	enum incident_kind kind;
	uint32_t cluster;
	const char *subject; /* the host, the cluster or the VM */
	uint32_t
	    host; /* that failed or rebooted; else, or if removed, MODEL_NONE */
	unsigned serial; /* among those of its kind and subject */
	unsigned
	    count; /* of a VM's crashes, or of a host's repeated failures */
	bool confirmed; /* an operator's word proved the host off, no device */
	int64_t failed_ms; /* the last sign of life, or the last crash */
	int64_t found_ms;
	int64_t
	    back_ms; /* its hosts answered again, or the first crash; or 0 */
	int64_t over_ms;   /* the all-clear; or 0 */
	bool repaired;     /* its hosts are back, and none of its VMs is down */
	const char *cause; /* of a crash that was a failed reboot; else NULL */
	const char *acked_by; /* or NULL */
	int64_t acked_ms;
	struct incident_vm *vms; /* by name */
	size_t nvms, vms_cap;
	size_t fates[FATES]; /* how many VMs have each */
};

struct incidents {
	struct incident *v; /* those that need repair first, then the newest */
	size_t n, cap;
	struct arena mem;
};

/* Replaces all, which is zeroed at first, by the journal's incidents. They are
 * as up to date as the model, even if nobody has recorded that yet. */
void incidents_read(struct incidents *all, const struct model *m);
void incidents_free(struct incidents *all);

/* These return NULL if there is none. */
const struct incident *
incidents_find(const struct incidents *all, uint32_t cluster, const char *id);
/* The failure from which the host has not come back, acknowledged or not. */
const struct incident *
incidents_of_host(const struct incidents *all, uint32_t host);
const struct incident_vm *
incident_vm(const struct incident *i, const char *name);

/* Whether some VM is waiting or starting. */
bool incident_is_under_way(const struct incident *i);
/* Whether its VMs have kept running. They are then down or waiting for as long
 * as they have the fault, and running once they have moved or it has passed. */
bool incident_spares_vms(const struct incident *i);

/* --- incident_text.c --- */

/* What its VMs are at first, and in the end: "down" and "restarted". */
const char *incident_hit_word(const struct incident *i);
const char *incident_cure_word(const struct incident *i);

enum { INCIDENT_TEXT = 800 };

/* These return out, and end without a full stop. */
/* "adler failed at 02:44" */
const char *incident_event(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m);
/* "db is down, 5 VMs restarted on falke, 2 VMs lost writes" */
const char *incident_result(char out[INCIDENT_TEXT], const struct incident *i);
/* Both in one line, and whether it is repaired. */
const char *incident_title(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m);
/* "lost its writes after 02:31:10"; "" unless it runs. */
const char *incident_vm_loss(char out[INCIDENT_TEXT],
    const struct incident_vm *v, const struct model *m);
/* "db1 restarted on falke at 02:45, and lost no writes" */
const char *incident_vm_line(char out[INCIDENT_TEXT], const struct incident *i,
    const struct incident_vm *v, const struct model *m);

/* Appends a few lines: the event, its result and the loss. */
void incident_summary(struct buf *out, const struct incident *i,
    const struct model *m);
/* Shorter: the title, and the few VMs that it hit hardest. */
void incident_story(struct buf *out, const struct incident *i,
    const struct model *m);
/* Appends a line for each of at most so many VMs, those that are down first. */
void incident_list_vms(struct buf *out, const struct incident *i, size_t most,
    const struct model *m);

#endif
