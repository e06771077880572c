#ifndef BACKENDS_BUNDLE_H
#define BACKENDS_BUNDLE_H

#include "backends/step/taskrun.h"

/* The files that a descriptor may refer to: the members of its archive, or the
 * disk files beside it. Texts belong to the step's arena. */

enum { BUNDLE_MEMBERS = 1024 };

struct bundle_file {
	const char *name; /* as the source calls it */
	const char *path;
	bool unpacked; /* it is a scratch file, and not the operator's */
};

struct bundle {
	struct taskrun *run;
	bool archive;
	struct bundle_file members[BUNDLE_MEMBERS];
	size_t n;
	struct buf *stamps; /* gets bundle_stamp of each file found; or NULL */
};

/* Finds what the descriptor `from` calls `name`. ERR_REFUSED: the name leads
 * outside the source; ERR_FAILED: there is no such file. */
int bundle_find(struct bundle_file *out, const struct bundle *b,
    const struct bundle_file *from, const char *name, struct err *err);

/* Appends a line that changes when that file does. */
void bundle_stamp(struct buf *stamps, const char *path);
/* Whether the files of such lines are as they were. A device never is. */
bool bundle_is_unchanged(struct taskrun *t, const char *stamps);
/* Fails if one of those files has been written since. A device cannot tell. */
int
bundle_check_unwritten(struct taskrun *t, const char *stamps, struct err *err);

#endif
