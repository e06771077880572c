#ifndef BACKENDS_UNPACK_H
#define BACKENDS_UNPACK_H

#include "backends/step/taskrun.h"
#include "core/model/sourceinfo.h"

/* Turns a source file of any format into raw disks in a directory:
 * share/doc/create.md. Errors do not name the file. */

/* The directory exists and has no disks. `info` gets all but the facts from
 * inside the guest, with texts in the step's arena. `stamps` gets the
 * bundle_stamp of each file that was read. */
int unpack_file(struct sourceinfo *info, struct buf *stamps, struct taskrun *t,
    const char *file, const char *directory, struct err *err);

/* The path of a disk, only for reading: it may be a link to the source. */
const char *unpack_disk(struct taskrun *t, const char *directory, size_t index);
/* Takes a disk out of the directory, as the new file `image`. */
int unpack_take(struct taskrun *t, const char *directory, size_t index,
    const char *image, struct err *err);

#endif
