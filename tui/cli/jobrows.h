#ifndef TUI_CLI_JOBROWS_H
#define TUI_CLI_JOBROWS_H

#include "core/jobs/jobs.h"

/* A job's progress as lines of text: one for each VM, and one for each host
 * while a step without a VM runs there. */

struct jobrow {
	char *name;
	bool is_vm;
	size_t *steps; /* indexes into the job's */
	size_t n, cap;
	bool has_spoken; /* the caller has printed a result for it */
};

struct jobrows {
	const struct conf *conf;
	struct jobrow *v;
	size_t n, cap;
	size_t nvms;
	size_t *row_of; /* by step */
};

struct jobrows_room {
	int columns, lines; /* the text fills no more */
	bool is_utf8;
};

void
jobrows_init(struct jobrows *r, const struct job *job, const struct conf *conf);
void jobrows_free(struct jobrows *r);

bool jobrows_is_over(const struct jobrow *row, const struct job *job);
/* Appends a line for each row that is not over, the active ones first. With
 * several VMs, the last line counts them all. Returns the number of lines. */
int jobrows_put(struct buf *out, const struct jobrows *r, const struct job *job,
    struct jobrows_room room, int64_t wall_ms);

#endif
