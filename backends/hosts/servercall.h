#ifndef BACKENDS_SERVERCALL_H
#define BACKENDS_SERVERCALL_H

#include "backends/step/taskrun.h"
#include "core/hosts/server.h"

/* One operation of server.sh. Returns its output without the last newline; or
 * NULL and why, with ERR_UNREACHABLE if the answer was lost. */
const char *servercall(struct taskrun *t, const char *host,
    const char *const *words, struct err *err);
/* The same with n bytes of input. */
const char *servercall_with(struct taskrun *t, const char *host,
    const char *const *words, const void *input, size_t n, struct err *err);

/* Renews the server's facts, which live in t's memory. */
int servercall_survey(struct server *s, struct taskrun *t, const char *host,
    struct err *err);

/* The same for its cluster stack, and its route to that address. */
int servercall_survey_ha(struct server *s, struct taskrun *t, const char *host,
    const char *peer, struct err *err);

#endif
