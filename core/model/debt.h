#ifndef CORE_DEBT_H
#define CORE_DEBT_H

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/uuid.h"

/* A debt is what a job owes a VM that it has stopped, or whose disks it is
 * changing. The VM's host and a witness each have it in a file, so that it
 * outlives the job's machine: share/doc/internals/jobs.md#debts. */

enum {
	DEBT_MAX = 64 * 1024,
	DEBT_ID = 80,
	DEBT_RENEW_MS = 20000,
	DEBT_LEASE_MS = 90000, /* without a renewal, it is then abandoned */
};

/* A debt's state only rises. */
enum debt_state {
	DEBT_HELD, /* its job is at work */
	DEBT_DUE,  /* its job has died, and whoever comes next pays it */
	DEBT_LEFT, /* its job or its payment has failed, and has reported that
		    */
	DEBT_PAID, /* it outdates the file on a host that is away */
	DEBT_STATES,
};

enum debt_disks {
	DEBT_WHOLE,     /* all are old, or all are new */
	DEBT_UNSETTLED, /* only some are renamed, which can be taken back */
	DEBT_MIXED,     /* only some are changed, and for good */
	DEBT_DISKS,
};

enum debt_owed {
	DEBT_NOTHING, /* but whole disks */
	DEBT_START,
	DEBT_RESTORE, /* of its saved memory, which is left to a person */
	DEBT_OWED,
};

/* No text is NULL. */
struct debt {
	const char *id; /* [a-z0-9-] */
	enum debt_state state;
	int64_t serial; /* rises with each write */
	const char *job, *title;
	int64_t made_s; /* when that job was made, rounded up */
	/* The job's machine, and its boot ID if it is a host. */
	const char *machine, *machine_boot;
	const char *vm;
	struct uuid uuid;
	const char *host,
	    *witness;        /* the holders of its files; witness or "" */
	const char *boot_id; /* of that host */
	int64_t domid;       /* that the job has stopped; 0: none */
	enum debt_owed owed;
	enum debt_disks disks;
	int64_t changes;   /* of disks that have begun */
	const char *point; /* that the disks go back to, by utc_text; or "" */
	/* Steps, as core/commands/debtsteps.h has them; or "". */
	const char *token;    /* of their task */
	const char *recovery; /* takes the renames back, and cleans up */
	const char *rest;     /* makes mixed disks whole */
	int64_t written_s;    /* by the clock of the host, which adds it */
};

/* An empty debt. */
void debt_init(struct debt *d);
/* Orders the writes of one debt. */
int64_t debt_version(const struct debt *d);

/* Reads the next debt in the text, which may have other lines too, into the
 * arena. Returns 1, 0 at the end, or -1 if that debt is damaged or of a later
 * format. *text moves on in any case. */
int debt_read(struct debt *d, struct arena *a, const char **text);
/* Writes all but written_s. */
void debt_write(struct buf *out, const struct debt *d);
/* A copy whose texts are in the arena. */
struct debt debt_copy(const struct debt *d, struct arena *a);

#endif
