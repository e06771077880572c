#ifndef BACKENDS_TASKRUN_H
#define BACKENDS_TASKRUN_H

#include <stdint.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"

/* The process that runs one task step: its arguments, and the directory that
 * the steps of a task share. A step prints its result as its last line. */

struct taskrun {
	const struct conf *conf;
	const char *state; /* the journal's directory */
	const char *ssh;   /* the directory of ssh's control sockets; or NULL */
	const char *args;  /* KEY=VALUE lines: core/commands/task.h */
	struct arena mem;  /* holds every text that the functions here return */
};

/* A step; -1 with one sentence for the operator. ERR_UNKNOWN: a change that
 * cannot be taken back may have happened. */
typedef int taskrun_step(struct taskrun *t, struct err *err);

/* The first value of the key, or "". */
const char *taskrun_arg(struct taskrun *t, const char *key);
int64_t taskrun_number(struct taskrun *t, const char *key);
bool taskrun_has(struct taskrun *t, const char *key); /* and it is not "" */
/* For lists: the next value from *at on, which begins as t->args. NULL after
 * the last. */
const char *taskrun_next(struct taskrun *t, const char **at, const char *key);
/* Whether any line of that key has the value. */
bool taskrun_lists(struct taskrun *t, const char *key, const char *value);

const char *taskrun_text(struct taskrun *t, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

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
