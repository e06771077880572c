#ifndef CORE_DEBTOR_H
#define CORE_DEBTOR_H

#include "core/jobs/jobs.h"
#include "core/model/debtindex.h"

/* Keeps the hosts' debts true: those of this process's jobs, and those that a
 * dead job has left. core/actions/repay.h plans their payment. */

struct debtor;

/* All are borrowed. From then on, the jobs' steps wait for their debts. key:
 * for the IDs of its runs. */
struct debtor *
debtor_new(struct model *m, struct jobs *jobs, const struct runners *runners,
    const char *key, const struct notice_sink *notices);
void debtor_free(struct debtor *k);

/* For each JOB_WRITE effect, before the journal has acknowledged it. */
void debtor_record(struct debtor *k, const struct job_effect *e);
/* For a job that was taken over from the journal. */
void debtor_adopt(struct debtor *k, const struct job *job);
/* Whether that was about one of its runs. */
bool debtor_news(struct debtor *k, const struct run_news *n, struct mono now);
/* Whether a host that has not failed is still to answer one. */
bool debtor_is_writing(const struct debtor *k);
/* Whether another process has taken a debt of that job, which must then not be
 * undone or retried. Ask at its end. */
bool debtor_has_lost(const struct debtor *k, const struct job *job);
/* Leaves a due debt to a person, as its payment has failed. */
void debtor_leave(struct debtor *k, const char *id);

/* reviews: it also looks after the debts of other jobs. The journal must have
 * offered its abandoned jobs by then. Lowers *deadline. */
void debtor_turn(struct debtor *k, bool reviews, struct mono now,
    struct mono *deadline);

#endif
