#ifndef BACKENDS_HOSTCALL_H
#define BACKENDS_HOSTCALL_H

#include "backends/pool/hostshell.h"
#include "backends/pool/poollock.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"

/* One operation of host.sh on a host. words: the operation and its arguments.
 * An operation on /dev/iscsi/... goes to the storage server. */

/* A script, as quote_as_line writes it. */
const char *
hostcall_script(struct taskrun *t, const char *text, const char *lead);

/* For an operation that streams data, in a shell of its own. Call tool_free in
 * any case. */
int hostcall_start(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err);
/* The same, but it does not wait for the login: see tool_expect_mark. */
int hostcall_begin(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err);

/* A question: its answer without the last newline, or NULL and why. The kind is
 * ERR_UNREACHABLE if the host's answer was lost. */
const char *hostcall(struct taskrun *t, const char *host,
    const char *const *words, struct err *err);

/* How long a request is repeated while another change has its lock. */
enum { HOSTCALL_LOCK_MS = 60 * 60 * 1000 };

#define HOSTCALL_INSIST ((struct hostcall_how){ .insist = true })

const char *hostcall_with(struct taskrun *t, const char *host,
    const char *const *words, struct hostcall_how how, struct err *err);

/* The same for a question that needs no lock. It may be asked while the step
 * waits for one, and leaves that wait on display. */
const char *hostcall_once(struct taskrun *t, const char *host,
    const char *const *words, struct hostcall_how how, struct err *err);

struct hostcall {
	const char *host;
	const char *const *words;
	struct hostcall_how how;
	const char *answer; /* as hostcall_with returns it */
	struct err err;     /* if that is NULL */
};

/* Runs the calls at the same time, and waits for each, also after one has
 * failed. -1 with the error of the first in the list that has. */
int hostcall_all(struct taskrun *t, struct hostcall *calls, size_t n,
    struct err *err);

/* For an answer that grows with a disk: read it from the shell, as
 * hostshell.h says. NULL and why. */
struct hostshell *hostcall_ask(struct taskrun *t, const char *host,
    const char *const *words, struct hostcall_how how, struct err *err);

/* The fields of the step's "layer" line for the directory of that path, after
 * the directory; absent ones are "". False: it has none. */
enum { HOSTCALL_FIELDS = 5 };
bool hostcall_layer(const char *fields[HOSTCALL_FIELDS], struct taskrun *t,
    const char *path);
/* The other hosts that share the pool of that path; ends with NULL. */
const char *const *hostcall_peers(struct taskrun *t, const char *path);
/* Splits at blanks; ends with NULL. */
const char *const *hostcall_words(struct taskrun *t, const char *text);

/* Whether the job knows the host to be off. Only a recovery is told that, and a
 * call to such a host fails at once. */
bool hostcall_is_off(const struct taskrun *t, const char *host);

/* Copies the first n fields of an answer with tabs; a missing one is "". */
void hostcall_split(const char **fields, size_t n, struct taskrun *t,
    const char *line);

#endif
