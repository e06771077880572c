#ifndef BACKENDS_RANGECOPY_H
#define BACKENDS_RANGECOPY_H

#include "backends/pool/changes.h"
#include "backends/step/taskrun.h"
#include "backends/step/tool.h"
#include "core/base/ranges.h"

/* The data mover between two hosts: it names ranges, and copy.pl on the task's
 * source sends them to copy.pl on its target, which reads each one back. */

/* What may be unanswered. */
enum { RANGECOPY_WINDOW = 256, RANGECOPY_WINDOW_BYTES = 16 << 20 };

/* What becomes of zeros. They never cross the network. */
enum rangecopy_mode {
	RANGECOPY_CHANGES,  /* they are freed, where the copy's pool can */
	RANGECOPY_FRESH,    /* the copy is new, and reads as zeros */
	RANGECOPY_TRIM,     /* the copy is equal: only free them */
	RANGECOPY_VERBATIM, /* they are written */
};

struct rangecopy {
	struct taskrun *t;
	struct tool tool;
	struct grain *grains; /* of each copy */
	int64_t kb_s;         /* the rate limit; 0: none */
	/* It is called after each piece, and may end the copy. Or NULL. */
	int (*watch)(void *arg, struct err *err);
	void *arg;
	/* Since rangecopy_begin, in bytes. */
	int64_t total, done, written;
	int64_t began_ms, shown_ms;
	int32_t lengths[RANGECOPY_WINDOW];
	int64_t flying; /* their sum */
	uint64_t sent, answered;
	enum err_reason reason; /* that copy.pl gave for its failure */
};

/* copies: the volumes on the target, up to a NULL. Call rangecopy_close in any
 * case. */
int rangecopy_open(struct rangecopy *c, struct taskrun *t,
    const char *const *copies, struct err *err);
void rangecopy_close(struct rangecopy *c);

/* Starts the count for the progress and the rate limit. */
void rangecopy_begin(struct rangecopy *c, int64_t total);
/* Copies ranges of `path` to the copy of that index, after widening them to its
 * grain. */
int rangecopy_send(struct rangecopy *c, size_t index, const char *path,
    struct ranges *r, enum rangecopy_mode mode, struct err *err);
/* Returns once the target has made all durable. */
int rangecopy_sync(struct rangecopy *c, struct err *err);

#endif
