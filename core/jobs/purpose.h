#ifndef CORE_PURPOSE_H
#define CORE_PURPOSE_H

#include "core/jobs/jobs.h"

/* It begins the journal's refusal of a job that has met the claim of one with
 * REQUEST_YIELDS. Guard cancels that, so the job is offered again. */
#define PURPOSE_YIELDING "yielding: "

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
/* Whether somebody has asked for the VM that the job claims, and it yields. */
bool purpose_must_yield(const struct job *job, const struct model *m);
/* Whether the job with this first and last step is a routine round and nothing
 * else, or has hourly backups. Guard logs neither its beginning nor its
 * success. */
bool purpose_is_quiet(const struct request *first, const struct request *last);

#endif
