/* Pays each due debt with the plan of `repair`, as soon as that can be made. A
 * payment that fails leaves its debt to a person. If the VM's host is lost,
 * there is no plan, and the failover starts the VM. */
#include "tui/session/repaying.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/repay.h"
#include "core/base/mem.h"
#include "core/ha/survivor.h"
#include "core/jobs/owing.h"
#include "core/safety/safety.h"
#include "tui/session/work.h"
#include "tui/term/loop.h"

enum { AGAIN_MS = 5000 };

struct payment {
	char debt[DEBT_ID];
	uint64_t job; /* 0: none is under way */
	struct mono again;
};

static struct payment *
payment_of(struct repaying *r, const char *debt)
{
	struct payment *p;

	for (p = r->v; p < r->v + r->n; p++)
		if (strcmp(p->debt, debt) == 0)
			return p;
	p = X_APPEND(r->v, r->n, r->cap);
	*p = (struct payment){ .job = 0 };
	snprintf(p->debt, sizeof p->debt, "%s", debt);
	return p;
}

static void
review_jobs(struct repaying *r, const struct jobs *jobs, struct debtor *k,
    const struct model *m)
{
	for (size_t i = r->n; i-- > 0;) {
		struct payment *p = &r->v[i];
		const struct job *job = jobs_find(jobs, p->job);

		if (job != NULL && !job_over(job))
			continue;
		if (job != NULL && job->state != JOB_DONE &&
		    job->state != JOB_REFUSED)
			debtor_leave(k, p->debt);
		if (job != NULL)
			p->again = mono_add_ms(loop_now(), AGAIN_MS);
		p->job = 0;
		if (debtindex_find(m, p->debt) == NULL)
			*p = r->v[--r->n];
	}
}

/* A host that has yet to report may have a later version, or the VM. */
static bool
is_payable(const struct hostdebt *x, const struct jobs *jobs,
    const struct model *m)
{
	const uint32_t host = debtindex_host(m, x, x->d.host);
	size_t step;

	FOR_EACH_HOST (h, m)
		if (h->cluster == x->cluster &&
		    (h->health == HOST_WAITING ||
			(h->health == HOST_LIVE &&
			    !model_has_fresh_defs(m, h->id))))
			return false;
	return host != MODEL_NONE && model_host_live(m, host) &&
	    safety_writable(model_conf(m), x->cluster, NULL) == 0 &&
	    notice_find(m, NOTICE_HOLD, x->cluster, "") == NULL &&
	    !owing_has_job(jobs, x->cluster, x->d.vm) &&
	    jobs_of_vm(jobs, x->cluster, &x->d.uuid, x->d.vm, &step) == NULL;
}

static void
plan_with_start(struct plan *p, const struct vm *vm, const struct model *m)
{
	struct action a;
	size_t proofs;

	action_init(&a, ACTION_REPAIR, vm->id);
	survivor_prepare(p, &a, 1, m);
	proofs = p->n;
	if (action_plan(p, &a, m, NULL) != 0 || p->n == proofs)
		plan_cut(p, 0);
	else
		plan_require(p, proofs);
}

static uint64_t
pay(const struct hostdebt *x, struct work *w, const struct model *m)
{
	const struct vm *vm = debtindex_vm(m, x);
	uint64_t job = 0;
	struct plan p;

	plan_init(&p);
	p.seed = (uint64_t)model_wall_ms(m);
	p.title = x_asprintf("recover %s from the interrupted job to %s",
	    x->d.vm, x->d.title);
	if (vm != NULL && repay_starts(vm, m))
		plan_with_start(&p, vm, m);
	if (p.n == 0 && (vm == NULL || vm->ncopies == 0) &&
	    repay_plan_disks(&p, x->cluster, x->d.vm, m, NULL) != 0)
		plan_cut(&p, 0);
	if (p.n > 0)
		job = work_add(w, &p);
	plan_free(&p);
	return job;
}

void
repaying_turn(struct repaying *r, struct work *w, struct debtor *k,
    const struct model *m)
{
	const struct hostdebt *x;

	review_jobs(r, work_jobs(w), k, m);
	for (size_t at = 0; (x = debtindex_next(m, &at)) != NULL;) {
		struct payment *p;

		if (x->d.state != DEBT_DUE)
			continue;
		p = payment_of(r, x->d.id);
		if (p->job != 0 || !mono_reached(p->again, loop_now()) ||
		    !is_payable(x, work_jobs(w), m))
			continue;
		p->again = mono_add_ms(loop_now(), AGAIN_MS);
		p->job = pay(x, w, m);
	}
}

void
repaying_free(struct repaying *r)
{
	x_free(r->v);
}
