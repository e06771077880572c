#ifndef BACKENDS_UNARCHIVE_H
#define BACKENDS_UNARCHIVE_H

#include <stdbool.h>

#include "backends/source/sniff.h"
#include "backends/step/tool.h"

/* Reads a compressed file, a tar or a zip once, from start to end. A file that
 * is no archive has one member, without a name. */

enum { UNARCHIVE_MEMBERS = 20 * 1000 * 1000 };

struct unarchive;

struct unarchive_member {
	const char *name; /* without a leading / or ./; until the next member */
	bool regular;
};

/* A program that is fed all that is decompressed. */
struct unarchive_tee {
	struct tool *tool;
	const char *path; /* it writes there: see spool_check_space */
};

/* NULL and why. `tee` may be NULL. */
struct unarchive *unarchive_open(const char *path,
    const struct unarchive_tee *tee, struct err *err);
void unarchive_close(struct unarchive *u);

/* "xz", for example; NULL if it is not compressed. */
const char *unarchive_compression(const struct unarchive *u);
/* "tar", "zip" or NULL. */
const char *unarchive_container(const struct unarchive *u);

/* 1 for a member; 0 at the end, once the compression's checksum is verified; -1
 * and why, which includes a name with ".." and too many or too large members.
 */
int unarchive_next(struct unarchive *u, struct unarchive_member *m,
    struct err *err);
/* Each reads the current member: into a new sparse file, or the buffer. */
int unarchive_save(struct unarchive *u, const char *path, struct err *err);
int unarchive_load(struct unarchive *u, struct buf *out, struct err *err);

#endif
