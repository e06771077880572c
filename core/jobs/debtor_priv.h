#ifndef CORE_DEBTOR_PRIV_H
#define CORE_DEBTOR_PRIV_H

/* What debtor.c, debtor_own.c and debtor_others.c share. */

#include "core/jobs/debtfile.h"
#include "core/jobs/debtor.h"
#include "core/jobs/jobs_gate.h"

enum { DEBTOR_HOST, DEBTOR_WITNESS, DEBTOR_FILES };

/* A debt as the hosts are to have it. */
struct account {
	struct hostdebt x;
	struct debtfile files[DEBTOR_FILES];
	/* Of our own job. */
	uint64_t job;   /* 0: another job's, or ours is over */
	size_t first;   /* the step at which it began */
	int64_t needed; /* the version that its next step waits for */
	struct mono renew_at;
	bool is_resumed; /* an adopted job's, whose files are not known yet */
	bool is_lost;    /* another process has taken it */
	/* Of another job's: the file that decides whether it becomes due; or
	 * NULL. Nobody hears of the account before that. */
	struct debtfile *taking;
};

struct debtor {
	struct model *m;
	struct jobs *jobs;
	const struct runners *runners;
	const char *key;
	struct notice_sink notices;
	struct account **v;
	size_t n, cap;
	uint64_t runs;
	struct mono take_at; /* not before, since the last take has failed */
};

/* NULL if there is none. */
struct account *debtor_find(const struct debtor *k, const char *id);
/* A new one, with a copy of that debt, and the versions that its hosts report.
 */
struct account *debtor_open(struct debtor *k, const struct hostdebt *x);
/* Makes a copy of d its next version. */
void debtor_revise(struct debtor *k, struct account *a, struct debt d);

/* --- debtor_own.c --- */

void debtor_own_record(struct debtor *k, const struct job_effect *e);
void debtor_own_turn(struct debtor *k, struct account *a, struct mono now,
    struct mono *deadline);
enum jobs_gate_answer debtor_own_gate(const struct debtor *k,
    const struct job *job, size_t step, struct mono now, struct err *err);

/* --- debtor_others.c --- */

void debtor_others_record(struct debtor *k, const struct job_effect *e);
void debtor_others_review(struct debtor *k, struct mono now);
/* After the host has let the account's debt become due. */
void debtor_others_taken(struct debtor *k, struct account *a);
/* Whether the step waits until a dead job is fenced off from its VM. */
bool debtor_others_hold(const struct debtor *k, const struct job *job,
    size_t step, struct mono now);

#endif
