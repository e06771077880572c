#ifndef CORE_TASKSTEP_H
#define CORE_TASKSTEP_H

#include "core/base/err.h"
#include "core/commands/request.h"
#include "core/commands/risk.h"
#include "core/commands/stepcodec.h"

/* The steps of tasks. taskstep_table.h has a row for each. */

enum taskstep_id {
	TASKSTEP_NONE,
#define STEP(id, ...) TASKSTEP_##id,
#define SESSION_STEP  STEP
#include "core/commands/taskstep_table.h"
	TASKSTEPS,
};

struct taskstep {
	const char *name;
	const char *keys; /* that must have a value, between blanks */
	enum risk harm;   /* that it does for good */
	const char *tool; /* for the preview, if it is always the same */
	enum taskstep_id id;
	bool slow;          /* so its beginning is announced */
	bool here;          /* only the admin machine works */
	bool retried;       /* once, since a fault may be brief */
	bool attended;      /* only the xendeck that planned it starts it */
	bool round;         /* of replication, with a limit of its own */
	bool urgent;        /* it never queues behind other tasks */
	bool minor;         /* its result is not that of the whole job */
	bool reports;       /* all of its output is shown */
	bool reboots;       /* its host */
	bool places_disk;   /* the VM's disks are on its host afterwards */
	bool replaces_disk; /* the VM has other data afterwards */
	bool raises;        /* the generation of the VM's copy */
	bool opens_store;   /* of backups */
	bool edits_templates;
	bool read_only; /* that setting does not stop it */
};

/* The exit code of a step that fails with BECAUSE_UNTOUCHED. */
enum { TASKSTEP_EXIT_UNTOUCHED = 4 };

extern const struct taskstep tasksteps[TASKSTEPS];

/* These return the empty row of TASKSTEP_NONE if there is no such step. */
const struct taskstep *taskstep_named(const char *name);
const struct taskstep *taskstep_of(const struct request *r);

/* -1 if the step is unknown, or if a key is unknown, invalid or missing. */
int taskstep_check(const struct taskstep *step, const struct stepargs *a,
    struct err *err);

#endif
