#ifndef BACKENDS_DISKVOLS_H
#define BACKENDS_DISKVOLS_H

#include "backends/step/taskrun.h"

/* What a host has under one disk's name, at one moment: the disk, its replica
 * and its kept marks (core/pools/marks.h). It lives in the step's arena. */

struct diskvols {
	const char *host, *disk;
	struct diskvol {
		const char *path, *name;
		int64_t bytes;
	} * v; /* sorted by name, so the marks of rounds by time */
	size_t n;
};

/* `disk` is the path that the disk has or would have there. */
int diskvols_read(struct diskvols *s, struct taskrun *t, const char *host,
    const char *disk, struct err *err);
/* The same from an answer to `names`; NULL stands for a call that failed. */
int diskvols_parse(struct diskvols *s, struct taskrun *t, const char *host,
    const char *disk, const char *answer, struct err *err);
/* NULL if it is not there. */
const struct diskvol *diskvols_find(const struct diskvols *s, const char *path);
/* The mark of the round at that time with that peer, or for NULL with any; or
 * NULL. */
const struct diskvol *
diskvols_round(const struct diskvols *s, const char *time, const char *peer);

/* Removes the marks of that kind, except `kept`, which may be NULL. With a
 * peer, only those of rounds with that host, or with one that the configuration
 * no longer has. */
int
diskvols_sweep(const struct diskvols *s, struct taskrun *t, const char *kind,
    const char *peer, const struct diskvol *kept, struct err *err);

#endif
