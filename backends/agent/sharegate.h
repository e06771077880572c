/* Keeps the agent away from shares that would hang it. */
#ifndef BACKENDS_SHAREGATE_H
#define BACKENDS_SHAREGATE_H

#include <limits.h>
#include <stdbool.h>

#include "core/xen/hostsetup.h"

/* Starts zeroed, and then lets every path pass. */
struct sharegate {
	struct arena mem;
	struct hostsetup facts; /* of the last whole health poll */
	bool is_outdated;       /* a later poll has not ended */
	bool was_used; /* a path has led into a share since that poll */
	char blocked[PATH_MAX]; /* the last such path, resolved up to its sick
				   share */
};

/* Takes the output of a health poll. */
void sharegate_update(struct sharegate *g, const char *facts);
void sharegate_free(struct sharegate *g);

/* Whether the path leads into a share that is hung or stale. If so, `unread`
 * gets a fact of core/model/unread.h, unless it is NULL. */
bool
sharegate_blocks(struct sharegate *g, const char *path, struct buf *unread);
/* For a folder without files: adds such a fact if its share is not mounted. */
void sharegate_explain_empty(struct sharegate *g, const char *folder,
    struct buf *unread);

#endif
