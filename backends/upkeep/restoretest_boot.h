#ifndef BACKENDS_RESTORETEST_BOOT_H
#define BACKENDS_RESTORETEST_BOOT_H

#include "backends/step/taskrun.h"

/* Destroys the task's test VM, if there is one. */
int restoretest_end(struct taskrun *t, struct err *err);

/* The last lines of a console as one line of plain text. Returns out. */
enum { RESTORETEST_TAIL = 220 };
const char *restoretest_tail(char out[RESTORETEST_TAIL], const char *console);

#endif
