#ifndef BACKENDS_VERIFY_YIELD_H
#define BACKENDS_VERIFY_YIELD_H

#include "backends/repository/repository.h"

/* How a verification yields to other jobs, and still comes to its end. While it
 * is open, a job that wants the repository makes each wait of tool.h fail. */

struct verify_yield {
	struct repository *r;
	int mark;
	int64_t holds_until_ms; /* until then, nothing interrupts it */
	bool is_interrupted, has_met_backup;
	int setbacks; /* by backups, since the last progress */
};

/* Opens the repository. Call verify_yield_close in any case. */
int verify_yield_open(struct verify_yield *y, struct repository *r,
    struct taskrun *t, struct err *err);
void verify_yield_close(struct verify_yield *y);

/* After a failure: if it was an interruption, lets the other job pass, and
 * returns true to try again. Otherwise err has the cause. */
bool verify_yield_resume(struct verify_yield *y, struct err *err);
/* Notes that work is done which no interruption can undo. */
void verify_yield_progress(struct verify_yield *y);
/* Whether the present work has proved too long for the time between two
 * backups. If it is tried again, scheduled backups wait for it. */
bool verify_yield_is_starved(const struct verify_yield *y);

#endif
