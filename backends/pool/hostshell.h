#ifndef BACKENDS_HOSTSHELL_H
#define BACKENDS_HOSTSHELL_H

#include "backends/pool/poollock.h"
#include "backends/step/hostexec.h"

/* A shell on a host that has the drivers, and lasts as long as the step. It
 * runs one operation at a time: see serve() in host.sh. */

enum { HOSTSHELL_BUSY = 1 };

struct hostshell;

/* A disk that is slower, in bytes per millisecond, counts as stalled. */
enum { HOSTCALL_BYTES_MS = 1000 };

struct hostcall_how {
	const char *input; /* or NULL */
	bool insist;       /* a cancel waits for it */
	int64_t bytes;     /* that it processes in silence */
	int64_t more_ms;   /* of other silence */
	/* It is released while the host zeroes or copies data. Or NULL. */
	struct poollock *lock;
};

/* One of that host that is alive and has no request, or else a new one with
 * that script. NULL and why. */
struct hostshell *
hostshell_on(struct hostexec to, const char *const *parts, struct err *err);

/* Each request is followed by hostshell_finish, which reports any failure. */
void hostshell_send(struct hostshell *s, const char *const *words,
    struct hostcall_how how);
/* The answer's next line without its newline, until the next call; NULL after
 * the last, or after a failure. */
const char *hostshell_line(struct hostshell *s);
bool hostshell_is_answering(const struct hostshell *s);
/* Drops the rest of the answer. -1 if the operation has failed; the kind is
 * ERR_UNREACHABLE if the answer was lost. HOSTSHELL_BUSY if it has found a lock
 * taken: the step then counts as waiting until stepwait_end. */
int hostshell_finish(struct hostshell *s, struct err *err);
/* Instead of that, if the answer is no longer wanted. */
void hostshell_abandon(struct hostshell *s);

void hostshell_end_all(void);

#endif
