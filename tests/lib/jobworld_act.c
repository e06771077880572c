/* What operators do at their consoles, each time one thing: they want something, by an
 * action or by a plan of their own, change their mind, start what is missing, swear that
 * a VM runs nowhere, and repair. */
#include "tests/lib/jobworld.h"

#include "core/base/mem.h"
#include "core/actions/repair.h"
#include "core/safety/safety.h"
#include "tests/lib/answers.h"

static const struct vm *
any_vm(struct jobworld *w)
{
	uint32_t n = (uint32_t)model_nvms(w->d->m);

	return n == 0 ? NULL : model_vm_at(w->d->m, below(w, n));
}

static const struct job *
any_job(struct jobworld *w)
{
	uint32_t n = (uint32_t)jobs_count(w->d->jobs);

	return n == 0 ? NULL : jobs_at(w->d->jobs, below(w, n));
}

static void
add_job(struct jobworld *w, const struct plan *p)
{
	jobs_add(w->d->jobs, p, "prop", w->now, desk_wall(w->now));
}

/* As a verb or a dialog would have it. False: it is refused. */
static bool
plan_action(struct jobworld *w, struct plan *p, const struct vm *vm,
    enum action_kind kind)
{
	struct probes probes;
	struct action a;
	struct err err;
	int rc;

	action_init(&a, kind, vm->id);
	if (kind == ACTION_MEMORY)
		a.value = 1024 * (300 + below(w, 200));
	a.hard = kind == ACTION_SHUTDOWN && below(w, 4) == 0;
	a.paused = below(w, 6) == 0;
	if (!action_fits(kind, vm))
		return false;
	probes_init(&probes);
	if (kind == ACTION_MIGRATE || kind == ACTION_MOVE)
		answers_take(&probes, &a, w->d->m, true, w->now);
	a.probes = &probes;
	rc = action_plan(p, &a, w->d->m, &err);
	probes_free(&probes);
	if (rc != 0)
		return false;
	w->actions[kind]++;
	say(w, "ACTION %s %s", action_infos[kind].verb, vm->name);
	return true;
}

static bool
act_by_action(struct jobworld *w, const struct vm *vm)
{
	static const enum action_kind kinds[] = { ACTION_START,
		ACTION_SHUTDOWN, ACTION_REBOOT, ACTION_KILL, ACTION_PAUSE,
		ACTION_UNPAUSE, ACTION_SAVE, ACTION_MEMORY, ACTION_MIGRATE,
		ACTION_MIGRATE, ACTION_MIGRATE, ACTION_MOVE, ACTION_MOVE,
		ACTION_REPAIR, ACTION_REPAIR };
	struct plan p;
	bool did;

	plan_init(&p);
	did = plan_action(w, &p, vm, kinds[below(w, vm->ncopies == 0 ? 1 :
	    sizeof kinds / sizeof kinds[0])]);
	if (did)
		add_job(w, &p);
	plan_free(&p);
	return did;
}

static void
act_on(struct jobworld *w, const struct vm *vm)
{
	struct plan p;
	struct err err;
	char text[160];
	size_t step;

	if (w->calm && jobs_of_vm(w->d->jobs, vm->cluster, &vm->uuid, vm->name,
	    &step) != NULL)
		return;
	if (!w->bare && below(w, 2) == 0 && act_by_action(w, vm))
		return;
	plan_init(&p);
	p.title = x_strdup(vm->name);
	jobworld_plan(w, &p, vm);
	request_text(text, sizeof text, &p.steps[0].req);
	/* Now and then somebody does not ask before he plans. */
	if (below(w, 3) == 0 ||
	    safety_check(w->d->m, &p.steps[0].req, MONO_ZERO, &err) == 0) {
		say(w, "JOB %s on host %u%s", text, p.steps[0].req.host,
		    p.n > 1 ? " and more" : "");
		add_job(w, &p);
	}
	plan_free(&p);
}

void
jobworld_act(struct jobworld *w)
{
	const struct vm *vm = any_vm(w);

	if (vm != NULL)
		act_on(w, vm);
}

static bool
start_anywhere(struct jobworld *w, const struct vm *vm, const char *word)
{
	struct action a;
	struct plan p;
	bool can;

	plan_init(&p);
	action_init(&a, ACTION_START, vm->id);
	a.host = jobworld_any_host(w, 0);
	can = action_plan(&p, &a, w->d->m, NULL) == 0;
	if (can) {
		say(w, "%s %s on host %u", word, vm->name, a.host);
		add_job(w, &p);
	}
	plan_free(&p);
	return can;
}

/* Somebody wants one that is nowhere to run again. */
void
jobworld_start_missing(struct jobworld *w)
{
	const struct vm *vm = any_vm(w);

	if (vm != NULL && vm->ncopies == 0)
		start_anywhere(w, vm, "START");
}

/* Two consoles that start the same VM, each where it likes, as good as at once:
 * neither can know of the other. */
void
jobworld_race(struct jobworld *w)
{
	const struct vm *vm = any_vm(w);
	char *name;

	if (vm == NULL || vm->ncopies != 0)
		return;
	name = x_strdup(vm->name);
	for (size_t i = 0; i < w->ndesks; i++) {
		w->d = &w->desks[i];
		vm = model_find_vm(w->d->m, 0, &(struct uuid){ { 0 } }, name);
		if (vm == NULL)
			continue;
		w->races += start_anywhere(w, vm, "RACE");
		if (below(w, 2) == 0)
			jobworld_turn(w, below(w, 3000));
	}
	x_free(name);
}

/* Whether it is true now that it runs nowhere, nor will by itself; or that all hosts are
 * off that the console does not hear. */
static bool
is_true(const struct jobworld *w, uint32_t vm, bool dead)
{
	for (uint32_t h = 0; h < w->sim->nhosts; h++) {
		const struct simhost *host = &w->sim->hosts[h];

		if (dead && host->power != SIM_POWER_OFF && model_host(w->d->m,
		    host->conf_host)->health != HOST_LIVE)
			return false;
		if (!dead && host->power != SIM_POWER_OFF &&
		    jobworld_will_start(w, h, vm))
			return false;
		for (size_t i = 0; i < host->ndoms; i++)
			if (host->doms[i].vm == vm)
				return false;
	}
	return true;
}

void
jobworld_swear(struct jobworld *w)
{
	const struct vm *vm = any_vm(w);
	struct action a;
	struct plan p;

	if (vm == NULL)
		return;
	plan_init(&p);
	action_init(&a, ACTION_START, vm->id);
	a.host = jobworld_any_host(w, 0);
	a.dead = below(w, 2) == 0;
	a.sworn = action_plan(&p, &a, w->d->m, NULL) != 0;
	if (a.sworn && is_true(w, simworld_vm(w->sim, vm->name), a.dead) &&
	    action_plan(&p, &a, w->d->m, NULL) == 0) {
		say(w, "SWORN %s on host %u%s", vm->name, a.host, a.dead ?
		    ", others are dead" : "");
		add_job(w, &p);
		w->oaths++;
	}
	plan_free(&p);
}

/* Whoever loses patience cancels, and wants something else at once. */
void
jobworld_begin_anew(struct jobworld *w)
{
	const struct job *job = any_job(w);
	const struct request *r = job != NULL ? &job->steps[0].plan.req : NULL;
	const struct vm *vm = job == NULL || job_over(job) ? NULL :
	    model_vm_alike(w->d->m, r->cluster, &r->uuid, r->name);

	if (vm == NULL)
		return;
	say(w, "CANCEL %s", job->key);
	jobs_cancel(w->d->jobs, job->id);
	act_on(w, vm);
}

/* Or resumed. */
void
jobworld_pause(struct jobworld *w)
{
	const struct job *job = any_job(w);

	if (job != NULL && jobs_pause(w->d->jobs, job->id,
	    job->state != JOB_PAUSED))
		say(w, "%s %s", job->key, job_state_name(job->state));
}

/* One round for every VM that needs it and may be repaired. */
bool
jobworld_repair(struct jobworld *w)
{
	bool any = false;
	char text[512];

	for (size_t i = 0; i < model_nvms(w->d->m); i++) {
		const struct vm *vm = model_vm_at(w->d->m, i);
		struct plan p;

		if (!repair_needed(text, sizeof text, vm, w->d->m))
			continue;
		say(w, "LEFT %s", text);
		plan_init(&p);
		if (plan_action(w, &p, vm, ACTION_REPAIR)) {
			add_job(w, &p);
			any = true;
		}
		plan_free(&p);
	}
	return any;
}
