/* The debts of jobs that do not run in this process. It takes those of dead
 * jobs, and ends each debt once nothing is owed, whoever has paid it. */
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/debtsteps.h"
#include "core/jobs/debtor_priv.h"
#include "core/jobs/owing.h"
#include "core/model/wanted.h"
#include "core/planner/goal.h"

enum {
	HOLD_MS = 30000,     /* of a step, for a take */
	REPORT_S = 10,       /* until all hosts' domains are newer */
	IGNORED_S = 15 * 60, /* then a guest has ignored its shutdown */
};

/* The IDs of the debts that are not ours, as a change moves the model's. */
struct ids {
	char (*v)[DEBT_ID];
	size_t n, cap;
};

static struct ids
list_others(const struct debtor *k)
{
	struct ids ids = { .n = 0 };
	const struct hostdebt *x;

	for (size_t at = 0; (x = debtindex_next(k->m, &at)) != NULL;) {
		const struct account *a = debtor_find(k, x->d.id);

		if (a == NULL || a->job == 0)
			strcpy(*X_APPEND(ids.v, ids.n, ids.cap), x->d.id);
	}
	return ids;
}

/* x does not outlive that. A change fences a job that still holds the debt. */
static void
change(struct debtor *k, const struct hostdebt *x, struct debt d)
{
	struct account *a = debtor_find(k, x->d.id);

	if (a == NULL)
		a = debtor_open(k, x);
	if (a->x.d.serial < x->d.serial)
		a->x.d.serial = x->d.serial;
	if (d.state == DEBT_HELD)
		d.state = DEBT_DUE;
	if (d.owed == DEBT_NOTHING && d.disks == DEBT_WHOLE)
		d.state = DEBT_PAID;
	a->taking = NULL;
	debtor_revise(k, a, d);
}

void
debtor_leave(struct debtor *k, const char *id)
{
	const struct hostdebt *x = debtindex_find(k->m, id);
	struct debt d;

	if (x == NULL || x->d.state != DEBT_DUE)
		return;
	d = x->d;
	d.state = DEBT_LEFT;
	change(k, x, d);
}

/* --- What our jobs do to their VMs --- */

/* Returns whether the step's success changes the debt. */
static bool
follow_step(struct debt *d, const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;
	const enum taskstep_id id = taskstep_of(r)->id;
	char word[OWING_NAME];

	if (strcmp(owing_vm(word, r), d->vm) != 0)
		return false;
	if ((id == TASKSTEP_SETTLE || id == TASKSTEP_CLEAN) &&
	    d->recovery[0] != '\0' &&
	    strcmp(STEP_NAME(word, r->body, token), d->token) == 0) {
		d->recovery = "";
		d->disks = d->disks == DEBT_MIXED ? DEBT_MIXED : DEBT_WHOLE;
	} else if (d->disks == DEBT_MIXED &&
	    owing_completes_rewind(job, step)) {
		d->rest = "";
		d->disks = DEBT_WHOLE;
	} else if (r->op == REQ_TASK && STEP_HAS(r->body, deletes)) {
		d->state = DEBT_PAID;
	} else if (request_op_renames(r->op) && r->arg != NULL) {
		d->vm = r->arg;
	} else {
		return false;
	}
	return true;
}

void
debtor_others_record(struct debtor *k, const struct job_effect *e)
{
	const struct job_step *s = &e->job->steps[e->step];
	struct ids ids = list_others(k);

	for (size_t i = 0; s->result == STEP_DONE && i < ids.n; i++) {
		const struct hostdebt *x = debtindex_find(k->m, ids.v[i]);
		struct debt d;

		if (x == NULL || x->cluster != s->plan.req.cluster ||
		    x->d.state == DEBT_PAID ||
		    debtindex_state(k->m, x) == DEBT_HELD)
			continue;
		d = x->d;
		if (follow_step(&d, e->job, e->step))
			change(k, x, d);
	}
	x_free(ids.v);
}

/* --- What the hosts show --- */

static int64_t
age_s(const struct model *m, const struct hostdebt *x)
{
	const struct host *h;

	if (x->holder == MODEL_NONE)
		return 0;
	h = model_host(m, x->holder);
	return (h->clock_ms >= 0 ? h->clock_ms : h->last_wall_ms) / 1000 -
	    x->d.written_s;
}

/* Whether its VM runs, and no longer in a domain that is about to obey the
 * job's shutdown. */
static bool
runs_again(const struct model *m, const struct hostdebt *x)
{
	const struct vm *vm = debtindex_vm(m, x);
	const struct host *h;

	if (vm == NULL || vm->ncopies != 1 || !vm_is_up(vm) ||
	    model_vm_stale(m, vm))
		return false;
	h = model_host(m, vm->host);
	if (vm_main(vm)->domid == x->d.domid &&
	    strcmp(wanted_boot_id(h), x->d.boot_id) == 0 &&
	    strcmp(h->name, x->d.host) == 0)
		return x->d.state != DEBT_HELD && age_s(m, x) > IGNORED_S;
	return debtindex_state(m, x) != DEBT_HELD || age_s(m, x) > REPORT_S;
}

/* Mixed disks stay a debt until a person has accepted them. A report of a job
 * that is at work may be older than the last change of its disks. */
static bool
is_paid(const struct model *m, const struct hostdebt *x)
{
	if (debtindex_runs_mixed(m, x))
		return notice_find(m, NOTICE_INCIDENT_ACK, x->cluster,
			   x->d.id) != NULL;
	return runs_again(m, x) &&
	    (x->d.disks != DEBT_MIXED || debtindex_state(m, x) != DEBT_HELD);
}

/* Whether the VM's host is about to report its file, which may be later than
 * the witness's. */
static bool
awaits_own_host(const struct model *m, const struct hostdebt *x)
{
	const uint32_t host = debtindex_host(m, x, x->d.host);

	return host != MODEL_NONE &&
	    (model_host(m, host)->health == HOST_WAITING ||
		(model_host_live(m, host) && !model_has_fresh_defs(m, host)));
}

/* The first of its hosts that reports it decides. */
static void
begin_taking(struct debtor *k, const struct hostdebt *x)
{
	struct account *a = debtor_open(k, x);

	a->x.d.state = DEBT_DUE;
	a->taking = &a->files[DEBTOR_HOST];
	if (a->taking->has < 0)
		a->taking = &a->files[DEBTOR_WITNESS];
	a->taking->has_failed = a->taking->has < 0;
}

/* The journal keeps the recovery even if the VM goes on elsewhere. */
void
debtor_others_taken(struct debtor *k, struct account *a)
{
	struct arena mem = { NULL };
	struct notice n;

	debtindex_note(k->m, &a->x);
	if (debtsteps_unfinished(&n, &mem, &a->x, k->m))
		k->notices.put(k->notices.arg, &n);
	arena_free(&mem);
}

/* Whether a host has come back with an earlier version, or a paid debt is no
 * longer needed against one. */
static bool
needs_writing(const struct model *m, const struct hostdebt *x)
{
	const char *const names[] = { x->d.host, x->d.witness };
	bool is_behind = false, is_away = false;

	for (size_t i = 0; i < DEBTOR_FILES; i++) {
		const uint32_t host = debtindex_host(m, x, names[i]);
		const struct hostdebt *there;

		if (host == MODEL_NONE)
			continue;
		there = debtindex_on(m, x->d.id, host);
		is_away |= !model_has_fresh_defs(m, host);
		is_behind |= there != NULL &&
		    debt_version(&there->d) < debt_version(&x->d);
	}
	return x->holder != MODEL_NONE && x->d.state != DEBT_HELD &&
	    (is_behind || (x->d.state == DEBT_PAID && !is_away));
}

static void
review(struct debtor *k, const struct hostdebt *x, struct mono now)
{
	const enum debt_state state = debtindex_state(k->m, x);
	const bool has_account = debtor_find(k, x->d.id) != NULL;
	struct debt d = x->d;

	if (awaits_own_host(k->m, x))
		return;
	if (state != DEBT_PAID && is_paid(k->m, x)) {
		d.state = DEBT_PAID;
		change(k, x, d);
	} else if (d.state == DEBT_DUE && debtindex_runs_mixed(k->m, x)) {
		d.state =
		    DEBT_LEFT; /* a payment would destroy its new writes */
		change(k, x, d);
	} else if (state != DEBT_PAID && d.owed != DEBT_NOTHING &&
	    debtindex_is_waived(k->m, x) &&
	    (state != DEBT_HELD || d.disks == DEBT_WHOLE)) {
		d.owed = DEBT_NOTHING;
		change(k, x, d);
	} else if (state != d.state) {
		if (!has_account && mono_reached(k->take_at, now))
			begin_taking(k, x);
	} else if (!has_account && needs_writing(k->m, x)) {
		change(k, x, d);
	} else if (state == DEBT_DUE) {
		debtindex_put_wanted(k->m, x, &k->notices);
	}
}

void
debtor_others_review(struct debtor *k, struct mono now)
{
	struct ids ids = list_others(k);

	for (size_t i = 0; i < ids.n; i++) {
		const struct hostdebt *x = debtindex_find(k->m, ids.v[i]);

		if (x != NULL && !model_conf(k->m)->read_only &&
		    !model_conf(k->m)->clusters[x->cluster].read_only)
			review(k, x, now);
	}
	x_free(ids.v);
}

bool
debtor_others_hold(const struct debtor *k, const struct job *job, size_t step,
    struct mono now)
{
	const struct job_step *s = &job->steps[step];
	const struct hostdebt *x;
	char vm[OWING_NAME];

	if (mono_diff_ms(now, s->since) >= HOLD_MS ||
	    (job->goal != NULL && job->goal->kind == REORG_DOWN))
		return false;
	for (size_t at = 0; (x = debtindex_next(k->m, &at)) != NULL;)
		if (x->d.state == DEBT_HELD &&
		    debtindex_state(k->m, x) == DEBT_DUE &&
		    x->cluster == s->plan.req.cluster &&
		    strcmp(owing_vm(vm, &s->plan.req), x->d.vm) == 0)
			return true;
	return false;
}
