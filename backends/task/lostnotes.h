#ifndef BACKENDS_LOSTNOTES_H
#define BACKENDS_LOSTNOTES_H

#include "backends/step/taskrun.h"

/* Notes those of a recovery's renames that the volumes' names show as done, for
 * a task whose own notes are on another machine. */
int lostnotes_recover(struct taskrun *t, struct err *err);

#endif
