#ifndef BACKENDS_BOOTTEST_H
#define BACKENDS_BOOTTEST_H

#include "backends/step/taskrun.h"

/* Boots the definition `text` as `test_vm`, and records the result. */
taskrun_step boottest_step;
/* Destroys the task's test VM, if there is one. */
int boottest_end(struct taskrun *t, struct err *err);

/* Notes the time, and clones a replica's disks. */
taskrun_step boottest_step_begin;
/* Ends a test without its job, and removes each `leftover`. */
taskrun_step boottest_step_end;

/* The last lines of a console as one line of plain text. Returns out. */
enum { BOOTTEST_TAIL = 220 };
const char *boottest_tail(char out[BOOTTEST_TAIL], const char *console);

#endif
