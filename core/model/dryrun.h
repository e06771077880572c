#ifndef CORE_DRYRUN_H
#define CORE_DRYRUN_H

#include "core/base/err.h"
#include "core/model/model.h"

/* Lets core ask whether a command that it advises would be accepted. The
 * program that has the command table supplies the planners. */

/* Returns -1 and why, if the command would be refused. The line is quoted for a
 * shell, without "xendeck ". */
typedef int dryrun_fn(const char *line, const struct model *m, struct err *err);

void dryrun_install(struct model *m, dryrun_fn *plan);
/* Without planners, as on the wall or in a replay, every command passes. A
 * planner must not call this. */
int dryrun_check(const struct model *m, const char *line, struct err *err);

#endif
