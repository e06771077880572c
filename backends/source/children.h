#ifndef BACKENDS_CHILDREN_H
#define BACKENDS_CHILDREN_H

#include "backends/source/bundle.h"

/* A disk with a snapshot is frozen: the VM's later writes are in its child. */

/* Fails if a file in the disk's folder or archive is its child, and names that
 * file. It also fails if the file is only a part of a disk, if a possible
 * child cannot be read, or if VMware has locked the folder. */
int children_refuse(const struct bundle *b, const struct bundle_file *disk,
    struct err *err);
/* The same for a source on this machine: a disk, or each disk of a .vmx file.
 * What else is wrong with it is left for unpacking to report. */
int children_check_source(struct taskrun *t, const char *path, struct err *err);

/* For a disk that has passed those checks: whether it is VMware's, and a file
 * beside it shows a suspended VM. */
bool
children_is_suspended(const struct bundle *b, const struct bundle_file *disk);
bool children_is_source_suspended(struct taskrun *t, const char *path);

#endif
