#ifndef BACKENDS_FILEACCESS_H
#define BACKENDS_FILEACCESS_H

#include "backends/step/taskrun.h"
#include "core/commands/plan.h"

/* Whether this user may use the files that a plan needs on this machine. -1
 * with ERR_REFUSED names the file and, if the journal is shared, the command
 * that gives it to the group. Other faults are left to the steps. */

/* state: the journal's directory. stores: also the backup store and the
 * templates, which may be on a file server that hangs. */
int fileaccess_check_plan(const struct plan *p, const struct conf *conf,
    const char *state, bool stores, struct err *err);

/* Whether `path` can be read. It is the directory `top`, or lies in it. */
int fileaccess_check_read(struct taskrun *t, const char *top, const char *path,
    struct err *err);

#endif
