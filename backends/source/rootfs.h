#ifndef BACKENDS_ROOTFS_H
#define BACKENDS_ROOTFS_H

#include "backends/step/taskrun.h"
#include "core/model/sourceinfo.h"

/* Each makes a new image, which one ext4 file system fills. */

int rootfs_from_tarball(struct taskrun *t, const char *image, const char *file,
    struct err *err);
/* Installs that Debian release. */
int rootfs_from_debian(struct taskrun *t, const char *image, const char *suite,
    struct err *err);
/* Copies the local file systems of the running machine at ssh://... */
int rootfs_from_machine(struct taskrun *t, const char *image, const char *url,
    struct err *err);

/* Only adds a note that names the file systems which that would skip. */
int rootfs_look_at_machine(struct sourceinfo *info, struct taskrun *t,
    const char *url, struct err *err);

#endif
