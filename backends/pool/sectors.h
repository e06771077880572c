#ifndef BACKENDS_SECTORS_H
#define BACKENDS_SECTORS_H

#include "backends/pool/disk.h"
#include "backends/step/taskrun.h"

struct sectors_place {
	const char *host;
	const char *name; /* a volume's path, or a volume group */
};

/* -1 if their logical sector sizes differ. A file has none, and fits any. */
int sectors_check(struct taskrun *t, struct sectors_place a,
    struct sectors_place b, struct err *err);

/* The sector size that a guest sees on that disk, which need not exist yet. 0
 * if the host cannot tell; -1 and why. */
int64_t sectors_of(struct taskrun *t, const struct disk *d, struct err *err);

/* Each of these returns -1 if a guest would misread its data on `to`. Only if
 * the sizes differ do they read the beginning of a disk or a backup. */

/* It frees the image, which may be NULL after an error. */
int sectors_check_image(struct taskrun *t, struct source *image,
    const struct disk *to, struct err *err);
/* in_use: its guest goes on running, so the size must stay in any case. */
int sectors_check_copy(struct taskrun *t, const struct disk *from,
    const struct disk *to, bool in_use, struct err *err);
/* The step's backup, which `open` reads. One without a recorded size passes. */
int sectors_check_backup(struct taskrun *t,
    struct source *(*open)(struct taskrun *t, struct err *err),
    const struct disk *to, struct err *err);

#endif
