#ifndef BACKENDS_BACKUPS_H
#define BACKENDS_BACKUPS_H

#include "backends/pool/mover.h"
#include "backends/step/taskrun.h"

/* The steps on the repository of `cluster` and `vm`. share/doc/internals/
 * storage.md lists their arguments. */

taskrun_step backups_step_open, backups_step_store, backups_step_commit;
taskrun_step backups_step_verify, backups_step_prune, backups_step_forget;
taskrun_step backups_step_extract, backups_step_get, backups_step_key;
taskrun_step backups_step_pin;

/* The disk `vdev` of `backup`, which must have `bytes` and, unless that is "",
 * the checksum `sum`. It holds the repository's lock. */
struct source *backups_source(struct taskrun *t, struct err *err);
/* Keeps the result of a boot test of `backup`. */
int backups_record_test(struct taskrun *t, bool passed, const char *verdict,
    struct err *err);
/* Prints the inventory's lines. */
void backups_list(struct taskrun *t);

#endif
