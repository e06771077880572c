#ifndef BACKENDS_TASKEXEC_H
#define BACKENDS_TASKEXEC_H

#include "core/config/conf.h"

/* Runs one task step in this process: argv is its name, then KEY=VALUE
 * lines. state is the journal's directory. It prints its result or its error as
 * the last line, and returns the exit code. */
int taskexec_run(const struct conf *conf, const char *state, char *const *argv);

#endif
