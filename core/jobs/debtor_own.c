/* The debts of this process's jobs. Each follows its job's records, and a step
 * that changes a disk runs only once the VM's host has the debt that says so.
 * That write fails if another process has taken the debt, so a job that was
 * thought dead changes no further disk. */
#include <stdio.h>
#include <string.h>

#include "core/jobs/debtor_priv.h"
#include "core/jobs/outage.h"
#include "core/jobs/owing.h"
#include "core/model/wanted.h"

enum {
	PATIENCE_MS = 45000, /* of a step, for the VM's host */
	/* The hosts' last report may lack some of a dead process's writes. */
	RESUMED_SERIALS = 1000,
};

/* Any other live host would do. The job's own machine is the worst, as it dies
 * with the job. */
static const char *
choose_witness(const struct model *m, const struct host *own)
{
	const char *name = "";

	FOR_EACH_HOST (h, m) {
		if (h->cluster != own->cluster || h == own ||
		    h->health != HOST_LIVE)
			continue;
		name = h->name;
		if (!model_conf(m)->hosts[h->id].is_self)
			break;
	}
	return name;
}

static void
put_machine(struct debt *d, const struct model *m)
{
	d->machine = model_conf(m)->machine;
	d->machine_boot = "";
	FOR_EACH_HOST (h, m)
		if (model_conf(m)->hosts[h->id].is_self &&
		    h->facts.boot_id != NULL) {
			d->machine = h->name;
			d->machine_boot = wanted_boot_id(h);
		}
}

static bool
is_same(const struct debt *a, const struct debt *b)
{
	return a->state == b->state && a->owed == b->owed &&
	    a->disks == b->disks && a->changes == b->changes &&
	    strcmp(a->recovery, b->recovery) == 0 &&
	    strcmp(a->rest, b->rest) == 0;
}

static void
follow_job(struct debtor *k, struct account *a, const struct job *job,
    bool is_new)
{
	struct arena mem = { NULL };
	struct debt d = a->x.d;

	owing_update(&d, &mem, job, a->first, model_conf(k->m));
	put_machine(&d, k->m);
	if (d.state != DEBT_HELD || (a->is_lost && job_over(job))) {
		a->job = 0;
		a->x.is_ours = false;
	}
	if (!a->is_lost && (is_new || !is_same(&d, &a->x.d))) {
		debtor_revise(k, a, d);
		a->needed = debt_version(&a->x.d);
		a->renew_at = mono_add_ms(model_now(k->m), DEBT_RENEW_MS);
	}
	arena_free(&mem);
}

static struct account *
open_own(struct debtor *k, const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;
	const struct host *h = model_host(k->m, r->host);
	struct hostdebt x = { .cluster = h->cluster };
	char id[DEBT_ID], vm[OWING_NAME];
	struct account *a;

	snprintf(id, sizeof id, "%.*s-%zu", RUN_ID_MAX - 24, job->key,
	    step + 1);
	debt_init(&x.d);
	x.d.id = id;
	x.d.job = job->key;
	x.d.title = job->title != NULL ? job->title : "change it";
	x.d.made_s = job->made_ms / 1000 + 1;
	x.d.vm = owing_vm(vm, r);
	x.d.uuid = r->uuid;
	x.d.host = h->name;
	x.d.witness = choose_witness(k->m, h);
	if (owing_stops(r) && r->boot_id != NULL) {
		x.d.boot_id = r->boot_id;
		x.d.domid = r->domid;
	}
	a = debtor_open(k, &x);
	a->job = job->id;
	a->first = step;
	a->x.is_ours = true;
	return a;
}

static struct account *
account_of(const struct debtor *k, const struct job *job, size_t step)
{
	char vm[OWING_NAME] = "";

	for (size_t i = 0; i < k->n; i++)
		if (k->v[i]->job == job->id &&
		    strcmp(k->v[i]->x.d.vm,
			owing_vm(vm, &job->steps[step].plan.req)) == 0)
			return k->v[i];
	return NULL;
}

static bool
has_debt(const struct debtor *k, const struct request *r)
{
	char name[OWING_NAME];
	struct vm vm = { .cluster = r->cluster, .name = name };

	if (debtindex_next(k->m, &(size_t){ 0 }) == NULL)
		return false;
	owing_vm(name, r);
	return debtindex_open(k->m, &vm) != NULL;
}

static bool
begins(const struct debtor *k, const struct job *job, size_t step)
{
	const struct request *r = &job->steps[step].plan.req;

	return r->host < model_nhosts(k->m) &&
	    owing_begins(job, step, has_debt(k, r)) &&
	    account_of(k, job, step) == NULL;
}

void
debtor_own_record(struct debtor *k, const struct job_effect *e)
{
	/* A start waits for a write, which fails if the job was thought dead.
	 */
	const struct account *starting = e->record == RECORD_INTENT &&
		e->job->steps[e->step].plan.req.op == REQ_START ?
	    account_of(k, e->job, e->step) :
	    NULL;

	for (size_t i = 0; i < k->n; i++)
		if (k->v[i]->job == e->job->id && !k->v[i]->is_resumed)
			follow_job(k, k->v[i], e->job, k->v[i] == starting);
	if (e->record == RECORD_INTENT && begins(k, e->job, e->step))
		follow_job(k, open_own(k, e->job, e->step), e->job, true);
}

/* --- An adopted job --- */

void
debtor_adopt(struct debtor *k, const struct job *job)
{
	for (size_t i = 0; i < job->nsteps; i++)
		if (job->steps[i].run_id[0] != '\0' && begins(k, job, i)) {
			struct account *a = open_own(k, job, i);

			a->is_resumed = true;
			a->renew_at = mono_add_ms(model_now(k->m), PATIENCE_MS);
		}
}

/* Whether a host that may have the file has yet to report its facts. */
static bool
awaits_reports(const struct debtor *k, const struct account *a)
{
	FOR_EACH_HOST (h, k->m)
		if (h->cluster == a->x.cluster &&
		    (h->health == HOST_WAITING ||
			(h->health == HOST_LIVE &&
			    !model_has_fresh_defs(k->m, h->id))))
			return true;
	return false;
}

/* Whether the job has got further than this journal knows, as in a journal
 * from a backup. Its steps would then run a second time. was: the hosts' debt,
 * or NULL. */
static bool
is_outdated(const struct debtor *k, const struct account *a,
    const struct job *job, const struct hostdebt *was)
{
	const struct vm *vm = debtindex_vm(k->m, &a->x);
	const size_t start = outage_start(job, a->first);
	struct arena mem = { NULL };
	struct debt known = a->x.d;

	owing_update(&known, &mem, job, a->first, model_conf(k->m));
	arena_free(&mem);
	if (was != NULL && was->d.changes > known.changes)
		return true;
	return start != SIZE_MAX && job->steps[start].run_id[0] == '\0' &&
	    vm != NULL && vm->ncopies > 0 && !model_vm_stale(k->m, vm) &&
	    (vm_main(vm)->domid != a->x.d.domid ||
		vm->host != a->files[DEBTOR_HOST].host);
}

/* Goes on from the version that the hosts have. */
static void
resume(struct debtor *k, struct account *a, const struct job *job)
{
	const struct hostdebt *was = debtindex_find(k->m, a->x.d.id);
	const struct host *own = model_host(k->m, a->files[DEBTOR_HOST].host);

	a->is_resumed = false;
	a->is_lost = was != NULL && was->d.state != DEBT_HELD;
	if (is_outdated(k, a, job, was)) {
		a->is_lost = true;
		jobs_cancel(k->jobs, job->id);
	}
	a->x.is_ours = !a->is_lost;
	a->x.d.serial = (was != NULL ? was->d.serial : 0) + RESUMED_SERIALS;
	a->x.d.witness = arena_strdup(&a->x.mem,
	    was != NULL ? was->d.witness : choose_witness(k->m, own));
	a->files[DEBTOR_WITNESS].host =
	    debtindex_host(k->m, &a->x, a->x.d.witness);
	follow_job(k, a, job, true);
}

/* --- Time passes --- */

void
debtor_own_turn(struct debtor *k, struct account *a, struct mono now,
    struct mono *deadline)
{
	const struct job *job = jobs_find(k->jobs, a->job);
	const bool is_due = mono_reached(a->renew_at, now);

	if (job == NULL) {
		a->job = 0;
		a->is_lost = true;
	} else if (a->is_resumed) {
		if (is_due || !awaits_reports(k, a))
			resume(k, a, job);
	} else if (a->is_lost) {
		return;
	} else if (a->files[DEBTOR_HOST].is_refused ||
	    a->files[DEBTOR_WITNESS].is_refused) {
		a->is_lost = true;
		a->x.is_ours = false;
		debtindex_note(k->m, &a->x);
	} else if (is_due) {
		debtor_revise(k, a, a->x.d);
		a->renew_at = mono_add_ms(now, DEBT_RENEW_MS);
	}
	if (a->job != 0 && !a->is_lost)
		mono_lower(deadline, a->renew_at);
}

/* --- The gate --- */

static bool
lacks(const struct account *a, const struct debtfile *f)
{
	return f->host != MODEL_NONE && !f->is_forbidden && f->has < a->needed;
}

static bool
is_on_its_way(const struct debtor *k, const struct account *a,
    const struct debtfile *f)
{
	return lacks(a, f) && !f->has_failed && model_host_live(k->m, f->host);
}

enum jobs_gate_answer
debtor_own_gate(const struct debtor *k, const struct job *job, size_t step,
    struct mono now, struct err *err)
{
	const struct account *a = account_of(k, job, step);
	const struct job_step *s = &job->steps[step];
	const struct debtfile *own;

	if (a == NULL)
		return JOBS_GATE_OPEN;
	own = &a->files[DEBTOR_HOST];
	if (a->is_lost || own->is_refused ||
	    a->files[DEBTOR_WITNESS].is_refused) {
		err_set(err, ERR_REFUSED,
		    "another xendeck took this job for dead, and has taken "
		    "%.64s over; see xendeck status",
		    a->x.d.vm);
		return step_recovers(s) ? JOBS_GATE_OPEN : JOBS_GATE_SHUT;
	}
	if (a->is_resumed || is_on_its_way(k, a, own) ||
	    is_on_its_way(k, a, &a->files[DEBTOR_WITNESS]))
		return JOBS_GATE_WAIT;
	if (!lacks(a, own) || !owing_needs_record(job, a->first, step))
		return JOBS_GATE_OPEN;
	if (mono_diff_ms(now, s->since) < PATIENCE_MS)
		return JOBS_GATE_WAIT;
	err_set(err, ERR_FAILED,
	    "cannot record the job's progress in /var/lib/xendeck-copies: %s",
	    own->has_failed ? own->why : "the host is unreachable");
	return JOBS_GATE_SHUT;
}
