#ifndef BACKENDS_RUNLOCAL_H
#define BACKENDS_RUNLOCAL_H

#include "core/commands/runner.h"
#include "core/config/conf.h"

/* The runner of local runs, for all hosts that are not simulated. Its records
 * are files named PREFIX-run-ID. *sockets, which begins as NULL, gets the
 * directory in which tasks share their logins. It outlasts the runner. */
struct runner *runlocal_new(const struct conf *conf, const char *prefix,
    char **sockets, const struct run_sink *sink);
/* Makes that directory ahead of the first task. */
void runlocal_begin_logins(char **sockets);
/* Ends those logins, after the last runner. */
void runlocal_end_logins(char **sockets);

#endif
