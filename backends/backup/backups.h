#ifndef BACKENDS_BACKUPS_H
#define BACKENDS_BACKUPS_H

#include "backends/pool/mover.h"
#include "backends/step/taskrun.h"

/* The steps on the repository of `cluster` and `vm`. share/doc/internals/
 * storage.md lists their arguments. */

/* The disk `vdev` of `backup`, which must have `bytes` and, unless that is "",
 * the checksum `sum`. It holds the repository's lock. */
struct source *backups_source(struct taskrun *t, struct err *err);
/* Keeps the result of a boot test of `backup`. */
int backups_record_test(struct taskrun *t, bool passed, const char *verdict,
    struct err *err);
/* Prints the inventory's lines. */
void backups_list(struct taskrun *t);

#endif
