#ifndef BACKENDS_ROUNDTIME_H
#define BACKENDS_ROUNDTIME_H

#include "backends/replica/replica.h"

/* The TIME in the names of a round's marks. It orders the rounds, so it never
 * goes back with the clock. */

struct roundtime {
	int64_t ms; /* by the clock */
	char mark[MARKS_TIME];
};

/* The present, or a time after the newest mark that the plan knows. */
void roundtime_begin(struct roundtime *time, const struct taskrun *t);
/* Raises it above that disk's marks on both hosts. */
void roundtime_pass(struct roundtime *time, const struct replica_disk *d);

#endif
