#ifndef BACKENDS_BACKUP_READ_H
#define BACKENDS_BACKUP_READ_H

#include "backends/pool/mover.h"
#include "backends/repository/manifest.h"
#include "backends/repository/repository.h"

/* The disk `vdev` of `backup`, which must have `bytes` and, unless that is "",
 * the checksum `sum`. It holds the repository's lock. */
struct source *backup_read_source(struct taskrun *t, struct err *err);

/* How far backup_read_check has come. Zero it first. */
struct backup_read_progress {
	struct cksum_state sum;
	bool can_seek;  /* a further call need not fetch that part again */
	bool is_second; /* the first read has differed from the manifest */
};

/* Reads the rest of a disk of that backup, against its length and checksum. On
 * failure, r->fault shows whether that is evidence of damage. */
int backup_read_check(struct backup_read_progress *p, struct repository *r,
    const char *id, const struct manifest_entry *d, struct err *err);

#endif
