#ifndef BACKENDS_RESTORETEST_BOOT_H
#define BACKENDS_RESTORETEST_BOOT_H

#include "backends/step/taskrun.h"

/* Boots the definition `text` as `test_vm`, and records the result. */
taskrun_step restoretest_step_boot;
/* Destroys the task's test VM, if there is one. */
int restoretest_end(struct taskrun *t, struct err *err);

/* Notes the time, and clones a replica's disks. */
taskrun_step restoretest_step_begin;
/* Ends a test without its job, and removes each `leftover`. */
taskrun_step restoretest_step_end;

/* The last lines of a console as one line of plain text. Returns out. */
enum { RESTORETEST_TAIL = 220 };
const char *restoretest_tail(char out[RESTORETEST_TAIL], const char *console);

#endif
