#ifndef BACKENDS_MIRRORSIDE_H
#define BACKENDS_MIRRORSIDE_H

#include "backends/pool/hostcall.h"

/* A host's side of a DRBD resource, as a step finds it. */

struct mirrorside {
	struct taskrun *t;
	const char *host, *path;
	const char *events; /* of drbdsetup events2; "" if it is not up */
};

/* Sets `events`. */
int mirrorside_look(struct mirrorside *s, struct err *err);
/* Whether it has a word such as "role:Primary". */
bool mirrorside_is(const struct mirrorside *s, const char *word);
/* The value of a key such as "size:"; -1 if it has none. */
int64_t mirrorside_number(const struct mirrorside *s, const char *key);
bool mirrorside_is_connected(const struct mirrorside *s);
bool mirrorside_is_standalone(const struct mirrorside *s);

/* These run an operation on the host, or a command of drbdadm, and look
 * again. The argument may be NULL. */
int mirrorside_run(struct mirrorside *s, const char *operation,
    const char *argument, struct err *err);
int
mirrorside_admin(struct mirrorside *s, const char *command, struct err *err);

/* Looks again after a pause; -1 also if the step is cancelled. */
int mirrorside_poll(struct mirrorside *s, int pause_ms, struct err *err);
/* Until DRBD has accepted the peer's data; a resync may go on. */
int mirrorside_await_peer(struct mirrorside *s, struct err *err);

#endif
