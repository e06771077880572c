#ifndef BACKENDS_DISK_NBD_H
#define BACKENDS_DISK_NBD_H

#include "backends/pool/disk.h"

/* disk_source and disk_sink for an image that qemu-nbd serves. */
struct source *
disk_nbd_source(struct taskrun *t, const struct disk *d, struct err *err);
struct sink *
disk_nbd_sink(struct taskrun *t, const struct disk *d, struct err *err);

#endif
