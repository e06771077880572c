#ifndef BACKENDS_TASKEXEC_H
#define BACKENDS_TASKEXEC_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Each replaces this process, and returns only with -1. argv ends with NULL. */

/* argv: the task's name and arguments. state: the journal's directory. */
int taskexec_task(const struct conf *conf, const char *state, char *const *argv,
    struct err *err);
/* argv: an operation of host.sh. Calls with the same directory share one SSH
 * connection. */
int taskexec_host(const struct conf_host *h, const char *directory,
    char *const *argv, struct err *err);

#endif
