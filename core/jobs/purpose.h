#ifndef CORE_PURPOSE_H
#define CORE_PURPOSE_H

#include "core/jobs/jobs.h"

/* A job with one of these is guard's routine. That is its only mark: see
 * share/doc/internals/journal.md. */
enum {
	PURPOSES = REQUEST_FOR_BACKUPS | REQUEST_FOR_TEST |
	    REQUEST_FOR_TEST_CLEANUP | REQUEST_FOR_ROUND |
	    REQUEST_FOR_COMPARISON
};

/* Why guard has started a job: a REQUEST_FOR_ flag, or 0. */
void purpose_set(struct plan *p, unsigned purpose);
unsigned purpose_of(const struct job *job);
/* Whether the job with this first and last step is a routine round and nothing
 * else. Guard logs neither its beginning nor its success. */
bool purpose_is_quiet(const struct request *first, const struct request *last);

#endif
