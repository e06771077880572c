#ifndef BACKENDS_TEMPLATES_H
#define BACKENDS_TEMPLATES_H

#include "backends/task/taskrun.h"

/* Templates: TEMPLATES/NAME/disk.raw and info. A new one is built in the draft
 * directory TEMPLATES/.TOKEN. */

/* Fills the draft from `source`, or from the disk `path` of `host`. */
taskrun_step templates_step_build;
/* Gives the draft its `name`. */
taskrun_step templates_step_publish;
taskrun_step templates_step_delete;

/* Removes this task's draft, if there is one. */
int templates_discard(struct taskrun *t, struct err *err);
/* Prints the inventory's lines. */
void templates_list(struct taskrun *t);

#endif
