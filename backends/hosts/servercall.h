#ifndef BACKENDS_SERVERCALL_H
#define BACKENDS_SERVERCALL_H

#include "backends/step/taskrun.h"
#include "core/hosts/server.h"

/* One operation of server.sh. Returns its output without the last newline; or
 * NULL and why, with ERR_UNREACHABLE if the answer was lost. */
const char *servercall(struct taskrun *t, const char *host,
    const char *const *words, struct err *err);

/* Renews the server's facts, which live in t's memory. */
int servercall_survey(struct server *s, struct taskrun *t, const char *host,
    struct err *err);

#endif
