#ifndef BACKENDS_SERVERCALL_H
#define BACKENDS_SERVERCALL_H

#include "backends/step/hostexec.h"
#include "backends/step/taskrun.h"
#include "core/hosts/server.h"

/* One operation of server.sh. Returns its output without the last newline; or
 * NULL and why, with ERR_UNREACHABLE if the answer was lost. */
const char *servercall_with(struct arena *mem, struct hostexec to,
    const char *const *words, const void *input, size_t n, struct err *err);
/* The same in a step, without input. */
const char *servercall(struct taskrun *t, const char *host,
    const char *const *words, struct err *err);

/* The same for output that is not text, or an operation that is silent for
 * long. out and input may be NULL. */
int
servercall_raw(struct buf *out, struct hostexec to, const char *const *words,
    const struct buf *input, int64_t stall_ms, struct err *err);

/* Renews the server's facts by an operation that prints a survey. */
int servercall_facts(struct server *s, struct arena *mem, struct hostexec to,
    const char *const *words, struct err *err);
/* Renews the server's facts. With a peer's address: those of its cluster stack,
 * and its route there. */
int servercall_survey(struct server *s, struct arena *mem, struct hostexec to,
    const char *peer, struct err *err);

#endif
