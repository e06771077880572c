#ifndef BACKENDS_BOOTTEST_H
#define BACKENDS_BOOTTEST_H

#include "backends/step/taskrun.h"

/* Boots the definition `text` as `test_vm`, and records the result. */
taskrun_step boottest_step;
/* Destroys the task's test VM, if there is one. */
int boottest_end(struct taskrun *t, struct err *err);

#endif
