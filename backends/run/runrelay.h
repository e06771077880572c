#ifndef BACKENDS_RUNRELAY_H
#define BACKENDS_RUNRELAY_H

#include "backends/run/runremote.h"

/* As runremote_new_at, and it runs what talks with a command on another host
 * (struct run.there), too. */
struct runner *runrelay_new(struct backend *remote, const struct conf *conf,
    const struct run_sink *sink);

/* For tests: its records are elsewhere. */
struct runner *runrelay_new_at(struct backend *remote,
    const struct conf *conf, const struct run_sink *sink,
    const struct runscript_places *at);

#endif
