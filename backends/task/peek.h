#ifndef BACKENDS_TASK_PEEK_H
#define BACKENDS_TASK_PEEK_H

#include "backends/pool/disk.h"

/* A sparse image in memory with a few blocks of a disk on a host: its partition
 * table, its superblocks, and what leads to some paths in its ext2/3/4 file
 * systems. All else reads as zeros, and so may what a link leads to. */

struct peek {
	const char *image; /* a path to it, for this process and its children */
	int fd;
};

/* `reads` are the paths whose contents are needed, and `looks` those that need
 * only exist. Each list ends with NULL, and a path's directories must be in
 * `reads`. Call peek_close in any case. */
int peek_open(struct peek *p, struct taskrun *t, const struct disk *d,
    const char *const *reads, const char *const *looks, struct err *err);
void peek_close(struct peek *p);

#endif
