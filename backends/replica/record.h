#ifndef BACKENDS_RECORD_H
#define BACKENDS_RECORD_H

#include "backends/step/taskrun.h"
#include "core/model/copyrecord.h"

/* A host's record of the task's VM, which the arguments `about` and `copy_uuid`
 * name. It lives in the step's arena. */

struct record {
	struct taskrun *t;
	const char *host;
	bool found;
	struct copyrecord r; /* empty if it was not found */
	/* As the host has it. */
	const char *file, *text;
};

int record_read(struct record *out, struct taskrun *t, const char *host,
    struct err *err);
int record_read_both(struct record *here, struct record *there,
    struct taskrun *t, const char *source, const char *target, struct err *err);
/* Both fail if another job has changed it since it was read. Writing is
 * durable, and does nothing if nothing has changed. */
int record_write(struct record *x, struct err *err);
int record_remove(struct record *x, struct err *err);
/* The two halves of a write: sets `file` and `text` as the host will have them;
 * and sends a request, which fails without the expected answer. */
int record_format(struct record *x, struct err *err);
int record_change(struct record *x, const char *const *words,
    const char *expected, struct err *err);

/* Sets how far the clock of its host is ahead of this machine's. */
int
record_read_clock(int64_t *ahead_ms, const struct record *x, struct err *err);
/* Dates a replica with this machine's time, and by its host's clock too. */
void record_date(struct record *x, int64_t ms, int64_t ahead_ms);

/* Gives it the task's name and UUID of the VM. */
void record_identify(struct record *x);
/* See core/pools/generation.h for these two. */
void record_take_peers(struct record *x, const struct copyrecord *from,
    const char *boot_id);
void record_raise(struct record *x);

#endif
