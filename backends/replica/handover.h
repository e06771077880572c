#ifndef BACKENDS_HANDOVER_H
#define BACKENDS_HANDOVER_H

#include "backends/replica/movecopy.h"

/* Gives a VM's names to the copies of its disks:
 * share/doc/internals/local-disks.md. */

/* Once the copies are complete: sets the source's volumes aside. After that,
 * the copies count unless the source shows that the guest has stayed. */
int handover_depart(struct movecopy *m, struct err *err);
/* Whether the copies count. It waits for xl migrate to end. */
int handover_has_left(bool *left, struct movecopy *m, struct err *err);
/* Names the copies and moves the definition. It can be repeated. */
int handover_land(struct movecopy *m, struct err *err);
/* That part alone: sets `def_old` aside on the source, if the task has one, and
 * writes `def_text` on the target. */
int handover_move_definition(struct taskrun *t, struct err *err);
/* The text is not empty. An older file is kept beside it. */
int handover_define(struct taskrun *t, const char *host, const char *path,
    const char *text, struct err *err);
/* Of a definition's file, for chmod. Its source may be private. */
#define HANDOVER_MODE "600"
/* What has become of the source's disks, for the step's last line. */
const char *handover_fate(const struct movecopy *m);

/* The task's recovery: lands, or gives the source's volumes their names back.
 */
int handover_settle(struct taskrun *t, struct err *err);
/* For a task whose notes are lost: notes again how far it came. `same` is as
 * for arrival_resume. */
int handover_reconstruct(struct taskrun *t, bool same, struct err *err);
/* Frees the scratch volumes on the target of what a failure left there. */
int handover_clean(struct taskrun *t, struct err *err);

#endif
