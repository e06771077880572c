#ifndef BACKENDS_SPACEWATCH_H
#define BACKENDS_SPACEWATCH_H

#include "backends/step/taskrun.h"

/* Stops a long copy when the place that it writes to reaches its reserve. */

/* Runs `work`, and every few seconds `check`. If that fails twice in a row, the
 * work is cancelled, and fails with the check's error. */
int spacewatch_run(struct taskrun *t, taskrun_step *work, taskrun_step *check,
    struct err *err);

/* As hostcall, for such a check, but it waits only a minute. It takes a shell
 * of the step that is idle, so only one that has died or hung is replaced. */
const char *spacewatch_ask(struct taskrun *t, const char *host,
    const char *const *words, struct err *err);

/* A check that fails if the step has a `fill_percent`, and the pool of its
 * `path` is that full. */
int spacewatch_check_fill(struct taskrun *t, struct err *err);

#endif
