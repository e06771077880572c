/* Decides when guard repairs or compares a mirror. A fault must outlast the
 * hosts' next reports before guard acts. Each job doubles the wait for the
 * next, also a successful one, as a bad disk detaches again. A refused plan
 * leaves only a notice. */
#include "core/mirror/auto_repair.h"

#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/commands/unfinished.h"
#include "core/jobs/purpose.h"
#include "core/mirror/heal.h"
#include "core/model/current.h"
#include "core/protect/remedy.h"

enum {
	SETTLE_MS = 20000,
	RETRY_MS = 60000,
	DOUBLINGS = 8, /* to about 4 hours */
	STALL_MS = 1800000,
	DAY_MS = 86400000,
	VERIFY_MS = 7 * DAY_MS,
};

struct auto_repair_vm {
	uint64_t id;
	struct mono settled; /* its present fault counts from then on */
	struct mono retry;
	unsigned repairs; /* with less than a day between them */
	struct mono compare;
	int resync_percent;
	struct mono stalled; /* if that figure stays until then */
};

struct turn {
	struct auto_repair *care;
	const struct guard_io *io;
	struct mono now;
	const struct vm *vm;
	struct auto_repair_vm *own;
};

void
auto_repair_free(struct auto_repair *c)
{
	x_free(c->v);
}

static struct auto_repair_vm *
entry_of(struct auto_repair *c, const struct vm *vm, struct mono now)
{
	for (size_t i = 0; i < c->n; i++)
		if (c->v[i].id == vm->id)
			return &c->v[i];
	c->v = x_grow(c->v, c->n, &c->cap, sizeof *c->v);
	c->v[c->n] = (struct auto_repair_vm){ .id = vm->id,
		.resync_percent = -1,
		.settled = mono_add_ms(now, SETTLE_MS) };
	return &c->v[c->n++];
}

/* A text of NULL withdraws it. */
static void
note(const struct turn *t, enum notice_kind kind, const char *text)
{
	notice_keep(t->io->model,
	    (struct notice){ kind, t->vm->cluster, t->vm->name, text, 0 },
	    &(struct notice_sink){ t->io->notice, t->io->arg });
}

/* Whether it is that step for any VM, or about this VM. A comparison of one
 * disk must not put off the repair of another. */
static bool
is_in_the_way(const struct request *r, const struct vm *vm, enum taskstep_id id)
{
	char name[TASK_VALUE];

	if (r->op != REQ_TASK || r->cluster != vm->cluster)
		return false;
	if (taskstep_of(r)->id == id)
		return true;
	return taskstep_of(r)->id != TASKSTEP_MIRROR_VERIFY &&
	    strcmp(STEP_NAME(name, r->body, about), vm->name) == 0;
}

static bool
has_task(const struct turn *t, enum taskstep_id id)
{
	for (size_t k = 0; k < jobs_count(t->io->jobs); k++) {
		const struct job *job = jobs_at(t->io->jobs, k);

		for (size_t i = 0; !job_over(job) && i < job->nsteps; i++)
			if (!step_over(&job->steps[i]) &&
			    is_in_the_way(&job->steps[i].plan.req, t->vm, id))
				return true;
	}
	return false;
}

static bool
is_busy(const struct turn *t, enum taskstep_id one_at_a_time)
{
	const struct model *m = t->io->model;
	const struct vm *vm = t->vm;
	size_t step;

	return notice_find(m, NOTICE_HOLD, vm->cluster, "") != NULL ||
	    jobs_of_vm(t->io->jobs, vm->cluster, &vm->uuid, vm->name, &step) !=
	    NULL ||
	    current_arrival(m, vm) != NULL ||
	    unfinished_check_vm(m, vm->cluster, vm->name, NULL) != 0 ||
	    has_task(t, one_at_a_time);
}

static void
begin_plan(struct plan *p, const struct turn *t)
{
	plan_init(p);
	p->seed = hash_more((uint64_t)model_wall_ms(t->io->model), t->vm->name,
	    strlen(t->vm->name));
}

/* --- Repairs --- */

static bool
repair_is_due(const struct turn *t)
{
	if (!mirrorheal_is_needed(t->vm, t->io->model) ||
	    is_busy(t, TASKSTEP_MIRROR_FILL))
		t->own->settled = mono_add_ms(t->now, SETTLE_MS);
	return mono_reached(t->own->settled, t->now) &&
	    mono_reached(t->own->retry, t->now);
}

/* Only a person accepts a risk. */
static int
plan_repair(struct plan *p, const struct turn *t, struct err *why)
{
	const char *risk;

	if (mirrorheal_plan(p, t->vm, t->io->model, why) != 0)
		return -1;
	if ((risk = p->risks.why[RISK_PLAINTEXT]) == NULL)
		return 0;
	return remedy_refuse(why,
	    (struct remedy){ REMEDY_REFILL_PLAIN, .vm = t->vm }, t->io->model,
	    "%.*s;", (int)strcspn(risk, "\n"), risk);
}

static void
repair(const struct turn *t)
{
	struct auto_repair_vm *own = t->own;
	struct err why;
	struct plan p;

	begin_plan(&p, t);
	if (mono_reached(mono_add_ms(own->retry, DAY_MS), t->now))
		own->repairs = 0;
	if (plan_repair(&p, t, &why) != 0) {
		err_prefix(&why, "cannot repair its mirror");
		note(t, NOTICE_MIRROR_TRIED, why.msg);
		own->retry = mono_add_ms(t->now, RETRY_MS);
	} else {
		t->io->apply(t->io->arg, &p);
		own->retry =
		    mono_add_ms(t->now, (int64_t)RETRY_MS << own->repairs);
		own->repairs += own->repairs < DOUBLINGS;
	}
	plan_free(&p);
}

/* One percent of a large disk can take longer, so the step looks closer. */
static void
watch_resync(const struct turn *t, int percent)
{
	struct auto_repair_vm *own = t->own;
	struct plan p;

	if (percent != own->resync_percent)
		own->stalled = mono_add_ms(t->now, STALL_MS);
	own->resync_percent = percent;
	if (percent < 0 || !mono_reached(own->stalled, t->now) ||
	    is_busy(t, TASKSTEP_MIRROR_FILL))
		return;
	own->stalled = mono_add_ms(t->now, (int64_t)RETRY_MS << DOUBLINGS);
	begin_plan(&p, t);
	if (mirrorheal_plan_resync(&p, t->vm, t->io->model, NULL) == 0)
		t->io->apply(t->io->arg, &p);
	plan_free(&p);
}

/* --- Comparisons --- */

/* One that has failed is repeated daily. Only a running VM has a side in use,
 * from which differences can be repaired. */
static bool
comparison_is_due(const struct turn *t, const struct notice *last)
{
	const struct model *m = t->io->model;
	const struct conf_replica *rule =
	    conf_find_replica(model_conf(m), t->vm->cluster, t->vm->name);
	int64_t every_ms = rule != NULL ? rule->verify_ms : VERIFY_MS;

	if (last->text[0] != '\0' && every_ms > DAY_MS)
		every_ms = DAY_MS;
	return every_ms > 0 && t->vm->ncopies == 1 &&
	    notice_since_ms(m, notice_at_ms(last)) >= every_ms &&
	    mono_reached(t->own->compare, t->now) &&
	    notice_find(m, NOTICE_COMPARISONS_POSTPONED, t->vm->cluster, "") ==
	    NULL &&
	    !is_busy(t, TASKSTEP_MIRROR_VERIFY);
}

/* The sides of a new mirror are equal. A cancelled job leaves no notice. */
static void
compare(const struct turn *t)
{
	enum { PAUSE_MS = 3600000 };
	const struct notice *last = notice_find(t->io->model,
	    NOTICE_MIRROR_VERIFIED, t->vm->cluster, t->vm->name);
	struct plan p;

	if (last == NULL)
		note(t, NOTICE_MIRROR_VERIFIED, "");
	if (last == NULL || !comparison_is_due(t, last))
		return;
	t->own->compare = mono_add_ms(t->now, PAUSE_MS);
	begin_plan(&p, t);
	if (mirrorheal_plan_verify(&p, t->vm, t->io->model, NULL) == 0) {
		purpose_set(&p, REQUEST_FOR_COMPARISON);
		t->care->comparison = t->io->apply(t->io->arg, &p);
	}
	plan_free(&p);
}

bool
auto_repair_turn(struct auto_repair *c, const struct guard_io *io,
    uint32_t cluster, struct mono now, bool listed)
{
	bool wants_listing = false;
	struct mirror mirror;

	if (cluster != conf_ha_cluster(model_conf(io->model)))
		return false;
	FOR_EACH_VM (vm, io->model) {
		struct turn t = { c, io, now, vm, NULL };

		if (vm->cluster != cluster || !vm->defined)
			continue;
		if (mirror_of(&mirror, io->model, vm) == MIRROR_NONE) {
			note(&t, NOTICE_MIRROR_TRIED, NULL);
			note(&t, NOTICE_MIRROR_VERIFIED, NULL);
			continue;
		}
		t.own = entry_of(c, vm, now);
		watch_resync(&t, mirror.resync_percent);
		if (repair_is_due(&t)) {
			wants_listing = !listed;
			if (listed)
				repair(&t);
		} else if (mirror.state <= MIRROR_PARTIAL &&
		    !mirrorheal_is_needed(vm, io->model)) {
			note(&t, NOTICE_MIRROR_TRIED, NULL);
			compare(&t);
		}
	}
	return wants_listing;
}
