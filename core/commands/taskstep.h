#ifndef CORE_TASKSTEP_H
#define CORE_TASKSTEP_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"

/* The task steps. Their names and keys are stored in the journal, so they
 * never change. Each has its code in backends/task/taskexec.c, its part in the
 * demo in backends/sim/simtask.c, and its tool in preview_task.c; the compiler
 * reports a step that one of these lacks. */

enum taskstep_id {
	TASKSTEP_LIST,
	TASKSTEP_PREPARE,
	TASKSTEP_CREATE,
	TASKSTEP_COPY,
	TASKSTEP_CLONE,
	TASKSTEP_KEEP,
	TASKSTEP_PATCH,
	TASKSTEP_IDENTITY,
	TASKSTEP_SNAPSHOT_CHECK,
	TASKSTEP_RENAME,
	TASKSTEP_REMOVE,
	TASKSTEP_RESIZE,
	TASKSTEP_SNAPSHOT,
	TASKSTEP_ROLLBACK,
	TASKSTEP_DISCARD_NEW,
	TASKSTEP_TEMPLATE_BUILD,
	TASKSTEP_TEMPLATE_PUBLISH,
	TASKSTEP_TEMPLATE_DELETE,
	TASKSTEP_ISO_FETCH,
	TASKSTEP_ISO_COPY,
	TASKSTEP_ISO_DELETE,
	TASKSTEP_PCI,
	TASKSTEP_OPEN,
	TASKSTEP_SNAPSHOT_VM,
	TASKSTEP_STORE,
	TASKSTEP_COMMIT,
	TASKSTEP_VERIFY,
	TASKSTEP_PRUNE,
	TASKSTEP_FORGET,
	TASKSTEP_EXTRACT,
	TASKSTEP_GET_FILES,
	TASKSTEP_KEY,
	TASKSTEP_BOOT,
	TASKSTEP_TEST_BEGIN,
	TASKSTEP_TEST_END,
	TASKSTEP_PIN,
	TASKSTEP_GET_SETTINGS,
	TASKSTEP_PRECOPY,
	TASKSTEP_CATCH_UP,
	TASKSTEP_SWITCH,
	TASKSTEP_MIGRATE,
	TASKSTEP_REPLICATE,
	TASKSTEP_PROMOTE,
	TASKSTEP_DEMOTE,
	TASKSTEP_REPLICA_DROP,
	TASKSTEP_COPY_CLAIM,
	TASKSTEP_COPY_OUTDATE,
	TASKSTEP_COPY_UPDATE,
	TASKSTEP_COPY_RETIRE,
	TASKSTEP_COPY_SETTLE,
	TASKSTEP_UPDATE_MARK,
	TASKSTEP_UPDATE_EMPTY,
	TASKSTEP_UPDATE_RUN,
	TASKSTEP_UPDATE_REBOOT,
	TASKSTEP_UPDATE_CHECK,
	TASKSTEP_UPDATE_RETURN,
	TASKSTEP_UPDATE_REPORT,
	TASKSTEP_HOST_SETUP,
	TASKSTEP_HOST_TRUST,
	TASKSTEP_HOST_REVOKE,
	TASKSTEP_HA_SETUP,
	TASKSTEP_UPDATE_HAND_OVER,
	TASKSTEP_RESUME,
	TASKSTEP_SETTLE,
	TASKSTEP_CLEAN,
};

struct taskstep {
	const char *name;
	const char *keys; /* that must have a value, between blanks */
	bool slow;        /* so its beginning is announced */
	bool here;        /* only the admin machine works */
	bool retried;     /* once, since a fault may be brief */
	bool attended;    /* only the xendeck that planned it starts it */
};

/* NULL for an unknown name, or for NULL. */
const struct taskstep *taskstep_named(const char *name);
/* Row i of the table; NULL after the last. */
const struct taskstep *taskstep_at(size_t i);
enum taskstep_id taskstep_id(const struct taskstep *step);

/* As taskstep_named, for a step that is about to run with these KEY=VALUE
 * lines. NULL and why if it is unknown, or lacks a key. */
const struct taskstep *
taskstep_check(const char *name, const char *args, struct err *err);

#endif
