#ifndef BACKENDS_BACKUP_READ_H
#define BACKENDS_BACKUP_READ_H

#include "backends/backup/manifest.h"
#include "backends/backup/repository.h"

/* Reads a disk of that backup in full, against its length and checksum. On
 * failure, r->fault shows whether that is evidence of damage. */
int backup_read_check(struct repository *r, const char *id,
    const struct manifest_entry *d, struct err *err);

#endif
