#ifndef BACKENDS_FENCE_PEER_FILES_H
#define BACKENDS_FENCE_PEER_FILES_H

#include <limits.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"

/* The files beside the journal in which this host keeps facts about a peer. */

enum peer_file {
	PEER_DEVICE,    /* see bmc_identity.c */
	PEER_SWITCHING, /* likewise */
	PEER_CUTTING,   /* see cut_record.c */
	/* Only the time of these counts. */
	PEER_CUT,      /* this host has cut its power, and survived */
	PEER_OFF,      /* it was proven or confirmed off */
	PEER_UNFENCED, /* the network works, but its fence has failed */
};

int peer_files_path(char out[PATH_MAX], enum peer_file which,
    const struct conf_host *h, struct err *err);
/* Appends its text, if it exists. -1 if it cannot be read. */
int peer_files_read(struct buf *out, enum peer_file which,
    const struct conf_host *h, struct err *err);
/* Both wait for no disk, as a failover is under way. The text overwrites an
 * earlier one of the same length. */
void peer_files_put(enum peer_file which, const struct conf_host *h,
    const char *text);
void peer_files_touch(enum peer_file which, const struct conf_host *h);
/* The seconds since then; INT64_MAX if that is unknown. */
int64_t peer_files_age_s(enum peer_file which, const struct conf_host *h);

#endif
