#ifndef BACKENDS_TASKRUN_H
#define BACKENDS_TASKRUN_H

#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/commands/stepcodec.h"
#include "core/config/conf.h"

/* The process that runs one task step: its arguments, and the directory that
 * the steps of a task share. A step prints its result as its last line. */

struct taskrun {
	const struct conf *conf;
	const char *state; /* the journal's directory */
	const char *ssh;   /* the directory of ssh's control sockets; or NULL */
	struct stepargs args;
	struct arena mem; /* holds every text that the functions here return */
};

/* A step; -1 with one sentence for the operator. ERR_UNKNOWN: a change that
 * cannot be taken back may have happened. */
typedef int taskrun_step(struct taskrun *t, struct err *err);

#define STEP(id, function, ...) taskrun_step function;
#define SESSION_STEP(...)
#include "core/commands/taskstep_table.h"

const char *taskrun_text(struct taskrun *t, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
const char *taskrun_decimal(struct taskrun *t, int64_t n);

/* The task's own directory, which may not exist yet. */
const char *taskrun_directory(struct taskrun *t);
/* A path in the task's own directory, which this makes; NULL and why. The
 * task's last step removes the directory. */
const char *taskrun_path(struct taskrun *t, const char *name, struct err *err);
void taskrun_remove_directory(struct taskrun *t);

/* What one step leaves for later ones, durably. The key may be any text. */
int taskrun_note(struct taskrun *t, const char *key, const char *value,
    struct err *err);
/* *value: NULL if there is no such note. */
int taskrun_recall(struct taskrun *t, const char *key, const char **value,
    struct err *err);
void taskrun_forget(struct taskrun *t, const char *key);

/* The directories that the configuration names, or their defaults. */
const char *taskrun_templates(struct taskrun *t);
const char *
taskrun_store(struct taskrun *t); /* of `store`; "" if it has none */
/* Creates one of them if it is missing, shared if the journal is. */
int taskrun_make_store(struct taskrun *t, const char *path, struct err *err);

/* That backup store as in confstore.h, and this machine's cache of it. */
const char *taskrun_store_name(struct taskrun *t);
const char *taskrun_store_cache(struct taskrun *t);

#endif
