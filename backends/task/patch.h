#ifndef BACKENDS_PATCH_H
#define BACKENDS_PATCH_H

#include "backends/pool/mover.h"
#include "backends/step/taskrun.h"

/* Turns a clone of a template into one VM's disk. */

/* The same for two files and a sink that holds the first. Beyond its end, a
 * file counts as zeros. */
int patch_write(struct sink *to, const char *base, const char *image,
    struct err *err);

#endif
