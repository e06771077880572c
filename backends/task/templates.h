#ifndef BACKENDS_TEMPLATES_H
#define BACKENDS_TEMPLATES_H

#include "backends/step/taskrun.h"

/* Templates: TEMPLATES/NAME/disk.raw, any further disks, and info. A new one is
 * built in the draft directory TEMPLATES/.TOKEN. */

/* The path of a template's disk; 0 is its root. */
const char *templates_path(struct taskrun *t, const char *name, size_t index);
/* That of its root disk; NULL and why unless the inventory's `id` still holds.
 */
const char *templates_disk(struct taskrun *t, const char *name, const char *id,
    struct err *err);

/* Removes this task's draft, if there is one. */
int templates_discard(struct taskrun *t, struct err *err);
/* Prints the inventory's lines. */
void templates_list(struct taskrun *t);

#endif
