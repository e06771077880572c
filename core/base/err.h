#ifndef CORE_ERR_H
#define CORE_ERR_H

#include <stdarg.h>

/* The kinds are the exit codes of every verb, so that a script can tell a
 * refusal from a failure. */
enum err_kind {
	ERR_NONE = 0,
	ERR_FAILED = 1,
	ERR_USAGE = 2,
	ERR_CONF = 3,
	ERR_REFUSED = 4,     /* by a safety rule */
	ERR_UNREACHABLE = 5, /* some host did not answer */
	ERR_ALARM = 6,       /* of the verb alarms: something is wrong */
	ERR_UNKNOWN = 7,     /* it may have been done: nobody can tell */
};

/* Why it failed, for the callers that act on that. No code reads the sentence. */
enum err_reason {
	BECAUSE_UNNAMED,
	BECAUSE_EXISTS,            /* the name of a new volume is taken */
	BECAUSE_MADE_BEFORE,       /* what a command is to create is there */
	BECAUSE_ABSENT,            /* nothing has the name that was given */
	BECAUSE_HAS_SNAPSHOT,      /* which keeps a shared disk on one host */
	BECAUSE_DRBD_UNSYNCED,
	BECAUSE_POOL_UNUSABLE,     /* it is full, or has failed */
	BECAUSE_SOURCE_UNREADABLE, /* the disk that is being copied */
	BECAUSE_STORE_FULL,
	BECAUSE_IN_RESERVE, /* the pool or system disk below a store */
	BECAUSE_UNTOUCHED, /* it failed before it had changed the disk */
	BECAUSE_SLOW_LISTING, /* of a disk's changes, for max_downtime */
};

struct err {
	enum err_kind kind;
	char msg[512]; /* one sentence: what, where, why, what to do */
	enum err_reason reason;
};

/* Fills *e and returns -1, so that a caller can `return err_set(...)`. A NULL
 * e is fine: the caller did not want to know. Longer texts are cut. */
int err_set(struct err *e, enum err_kind kind, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* Puts "text: " in front of what *e says already; returns -1. */
int err_prefix(struct err *e, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* Gives *e a reason, which err_prefix keeps and err_set clears; returns -1. */
int err_because(struct err *e, enum err_reason reason);

/* Its sentence without a leading "subject: ", for who names that itself. */
const char *err_without(const struct err *e, const char *subject);

#endif
