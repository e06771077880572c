#ifndef CORE_TASK_H
#define CORE_TASK_H

#include "core/base/buf.h"
#include "core/commands/plan.h"

/* A task is a script of backends/task that works on storage. Its arguments are
 * KEY=VALUE lines in the body of a REQ_TASK. */

enum { TASK_MAX = 100 * 1024, TASK_VALUE = 1024 };

/* Adds a line; nothing for NULL. */
void task_put(struct buf *args, const char *key, const char *value);
void task_putf(struct buf *args, const char *key, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* The first value of the key, or "". Returns the lines after it; NULL if there
 * is none. */
const char *task_get(char out[TASK_VALUE], const char *lines, const char *key);
/* As that, for a value of any length, which is appended. */
const char *task_read(struct buf *out, const char *lines, const char *key);

struct task {
	const char *name;
	uint32_t host;
	const char *vm; /* that no other job may touch meanwhile; or NULL */
	struct buf args;
};

/* With the arguments host and cluster. */
void task_init(struct task *t, const char *name, const struct conf *conf,
    uint32_t host);
/* Frees the arguments. The text also becomes the title of a plan without one.
 */
uint32_t task_add(struct plan *p, struct task *t, const struct conf *conf,
    const char *fmt, ...) __attribute__((format(printf, 4, 5)));

#endif
