#ifndef BACKENDS_BACKUP_READ_H
#define BACKENDS_BACKUP_READ_H

#include "backends/backup/manifest.h"
#include "backends/backup/repository.h"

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
