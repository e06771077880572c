#ifndef BACKENDS_BACKUP_HOST_H
#define BACKENDS_BACKUP_HOST_H

#include "backends/pool/disk.h"
#include "backends/repository/repository.h"

/* Whether borg on the disk's host can store it: 1, 0, or -1 and why. */
int backup_host_is_able(struct repository *r, const struct disk *d,
    struct err *err);
/* Stores the disk of that size as "LOCATION::NAME". options: for borg create.
 * Leaves the checksum that the host took in sum. */
int backup_host_store(struct repository *r, const struct disk *d, int64_t bytes,
    const char *archive, const char *const *options, char sum[CKSUM_TEXT],
    struct err *err);

#endif
