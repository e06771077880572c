#ifndef BACKENDS_STOREPROBE_H
#define BACKENDS_STOREPROBE_H

#include "backends/step/taskrun.h"

/* Looks at a step's backup store, for core/model/storestate.h. */

/* False if its free space is unknown. */
bool storeprobe_is_short(struct taskrun *t);
/* Prints the report after a step has written to the store. Where the free space
 * is unknown, that write shows that the store is no longer full. */
void storeprobe_report(struct taskrun *t);
/* Prints the report if that error says that the store is full. Returns -1. */
int storeprobe_report_failure(struct taskrun *t, const struct err *err);

#endif
