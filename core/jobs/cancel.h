#ifndef CORE_JOBS_CANCEL_H
#define CORE_JOBS_CANCEL_H

#include "core/jobs/jobs.h"
#include "core/model/notice.h"

/* Requests to cancel a job, whichever process runs it. A request is a
 * NOTICE_CANCEL under the job's key, which no later job has. The process that
 * has the job, or takes it over, obeys and answers with a NOTICE_CANCELLING.
 * See share/doc/internals/jobs.md. */

/* What the operator types to cancel a failover. */
#define CANCEL_WORD "failover"

enum { CANCEL_ANSWER_MS = 15000 }; /* a later answer is overdue */

/* Whether only a copy of another host's journal knows of the job, which had not
 * ended then. */
bool cancel_is_elsewhere(const struct job *job);
/* Whether the job may still be running. */
bool cancel_is_possible(const struct job *job);
bool cancel_needs_word(const struct job *job);
/* Whether a request puts HA on hold, as guard would repeat that failover. */
bool cancel_holds_ha(const struct job *job, const struct model *m);
/* For how long a request postpones one of guard's routine jobs; else 0. */
int64_t cancel_postponement_ms(const struct job *job);
/* Whether it has begun a step that destroys data for good. */
bool cancel_follows_harm(const struct job *job);
/* The cluster of the job's notices. */
uint32_t cancel_cluster(const struct job *job, const struct model *m);

/* Writes the request alone, so that the cancel outlives this process. */
void cancel_note(const struct job *job, const char *operator,
    const struct model * m, const struct notice_sink *to);
/* Writes the request, after the postponement or the hold. */
void cancel_request(const struct job *job, const char *operator,
    const struct model * m, const struct notice_sink *to);
/* The request for that job; or NULL. Its text is the operator. */
const struct notice *cancel_find(const struct job *job, const struct model *m);
/* When the request was made, by the wall clock. */
int64_t cancel_requested_ms(const struct notice *request);

/* For the process that has the job: writes what it waits for, if that is new.
 */
void cancel_answer(const struct job *job, const struct model *m,
    const struct notice_sink *to);
/* Whether the request is overdue, and no process has answered it. */
bool cancel_is_unanswered(const struct job *job, const struct model *m);
/* Why the job has not ended in spite of a request, as a clause; or NULL. */
const char *cancel_awaited(const struct job *job, const struct model *m);
/* Adds the request and its answer to a job that was read from the journal. */
void cancel_show(struct job *job, const struct model *m);

#endif
