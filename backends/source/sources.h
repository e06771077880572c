#ifndef BACKENDS_SOURCES_H
#define BACKENDS_SOURCES_H

#include "backends/step/taskrun.h"
#include "core/model/sourceinfo.h"

/* What VMs and templates are made from: a file, "debootstrap:SUITE",
 * "ssh://HOST" or, for a template, a URL. Errors name the source. */

/* Prints the inventory's lines about the argument `source`, if there is one. */
void sources_list(struct taskrun *t);

/* Makes the raw file `image` of one of its disks. A file that sources_list has
 * unpacked is not unpacked again. */
int sources_take(struct taskrun *t, const char *source, size_t index,
    const char *image, struct err *err);

/* Puts all its disks into a new directory, for unpack_take. The argument
 * `checksum` is that of the file, and a URL must have one. */
int sources_fetch(struct sourceinfo *info, struct taskrun *t,
    const char *source, const char *directory, struct err *err);

/* Only the download into an existing directory, and that check. Returns the
 * file; NULL and why. */
const char *sources_obtain(struct taskrun *t, const char *source,
    const char *directory, struct err *err);

#endif
