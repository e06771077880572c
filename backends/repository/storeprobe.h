#ifndef BACKENDS_STOREPROBE_H
#define BACKENDS_STOREPROBE_H

#include "backends/step/taskrun.h"

/* Looks at a step's backup store, for core/model/storestate.h. */

/* False if its free space is unknown. */
bool storeprobe_is_full(struct taskrun *t);
/* Prints the report, if the free space is known. */
void storeprobe_report(struct taskrun *t);
/* The same after a backup, which itself shows that the store is not full. */
void storeprobe_report_backup(struct taskrun *t);
/* Prints the report if that error says that the store is full. Returns -1. */
int storeprobe_report_failure(struct taskrun *t, const struct err *err);

#endif
