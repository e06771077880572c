/* Where VMs go that are migrated or moved: one is chosen among the hosts of the
 * cluster, and until the hosts have answered what that depends on, nothing is asked of
 * the operator. Which of them can take the VM is worked out in act_host.c. */
#include "tui/console/app_action_host.h"

#include "tui/console/app_action_ask.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_way_out.h"

/* The best one, until the operator selects another. */
static void
select_best(struct app *a)
{
	struct act *x = &a->ui.act;

	x->to = MODEL_NONE;
	act_host_move(x, a->model, a->probes, 0);
	a->fx.probe = true;
}

/* Neither live nor cold: then no host is to be chosen, and another key is for what is
 * wanted. */
static bool
cannot_leave(struct app *a, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	const struct host *h = c != NULL ? model_host(a->model, c->host) : NULL;
	char start[KEYMAP_NAME], plan[KEYMAP_NAME];

	keymap_first(start, &a->keys, "start");
	keymap_first(plan, &a->keys, "plan");
	if (h == NULL)
		app_say(a, STYLE_WARN, "%.100s is not running. %s starts it; "
		    ":start --on HOST chooses the host.", vm->name, start);
	else if (h->health != HOST_LIVE)
		app_say(a, STYLE_WARN, "%.64s is unreachable: %.100s cannot "
		    "leave it. If it is down, %s starts %.100s elsewhere, %s "
		    "there all VMs.", h->name, vm->name, start,
		    vm->name, plan);
	else
		return false;
	return true;
}

/* The first VM, if all are of one cluster and so have the same hosts; or NULL. */
static const struct vm *
first_of_one_cluster(const struct order *o, const struct model *m)
{
	const struct vm *first = o->n > 0 ? model_vm(m, o->v[0].vm) : NULL;

	for (size_t i = 1; first != NULL && i < o->n; i++) {
		const struct vm *vm = model_vm(m, o->v[i].vm);

		if (vm == NULL || vm->cluster != first->cluster)
			return NULL;
	}
	return first;
}

void
app_action_host(struct app *a)
{
	struct act *x = &a->ui.act;
	const struct vm *vm = first_of_one_cluster(&x->order, a->model);

	if (vm != NULL && x->order.action.to == MODEL_NONE && !x->yes && !x->dry) {
		if (x->order.n == 1 && cannot_leave(a, vm)) {
			act_close(x);
			return;
		}
		x->stage = ACT_HOST;
		/* For one VM, the box says what would be copied. */
		x->order.action.with_disks |= x->order.n == 1;
		select_best(a);
		return;
	}
	act_unplan(x);
	x->stage = ACT_ASKING;
	a->fx.probe = true;
}

/* Whether a job is starting the VM that the command would change. That VM is
 * paused for a moment, so the command would be refused. */
static bool
awaits_start(const struct app *a)
{
	const struct verb_call *call = &a->ui.act.call;
	const struct job *job;
	const struct vm *vm;
	size_t step;

	if (a->jobs == NULL || call->verb == NULL || !call->verb->changes_vm ||
	    call->args.n == 0)
		return false;
	vm = verb_call_find_vm(call->args.v[0], a->model, NULL);
	if (vm == NULL || vm->state != VM_PAUSED)
		return false;
	job = jobs_of_vm(a->jobs, vm->cluster, &vm->uuid, vm->name, &step);
	return job != NULL && (job->steps[step].plan.req.op == REQ_START ||
	    job->steps[step].plan.req.op == REQ_RELEASE);
}

bool
app_action_follow(struct app *a)
{
	if (app_way_out_follow(a))
		return true;
	if (a->ui.act.stage != ACT_ASKING || a->probing > 0 || awaits_start(a))
		return false;
	app_action_ask(a);
	return true;
}

/* False: the VM cannot go to the selected one, and why is said. */
static bool
take_selected(struct app *a)
{
	struct act *x = &a->ui.act;
	char why[600];

	if (!act_host_can(x, a->model, a->probes, why, sizeof why)) {
		app_say(a, STYLE_WARN, "%s", why);
		return false;
	}
	x->order.action.to = x->to;
	return true;
}

/* Whether the VM cannot go to the selected one, but the refusal has a remedy. */
static bool
take_refused(struct app *a)
{
	struct act *x = &a->ui.act;
	char why[600];

	if (act_host_can(x, a->model, a->probes, why, sizeof why) ||
	    !app_way_out_exists(a, why, NULL))
		return false;
	x->order.action.to = x->to;
	x->insist = true;
	return true;
}

bool
app_action_host_plan(struct app *a)
{
	struct act *x = &a->ui.act;

	if (!take_selected(a))
		return false;
	if (act_plan(x, a->model, a->probes))
		return true;
	app_say(a, STYLE_WARN, "%s", x->order.refusals);
	x->order.action.to = MODEL_NONE;
	act_unplan(x);
	return false;
}

/* --- Keys ------------------------------------------------------------------------- */

void
cmd_act_choose(struct app *a)
{
	struct act *x = &a->ui.act;

	if (x->stage == ACT_REFUSED)
		app_way_out_take(a);
	else if (x->stage == ACT_HOST && (take_refused(a) || take_selected(a)))
		x->stage = ACT_ASKING; /* what it depends on may still be on its way */
}

void
cmd_act_carry(struct app *a)
{
	struct act *x = &a->ui.act;

	if (x->stage != ACT_HOST || x->order.action.kind != ACTION_MIGRATE)
		return;
	x->order.action.carried = !x->order.action.carried;
	a->fx.probe = true;
}

/* What cannot go live can be moved cold, to the same hosts or to others. */
void
cmd_act_cold(struct app *a)
{
	struct act *x = &a->ui.act;

	if (x->order.action.kind == ACTION_REBOOT) {
		x->order.action.cold = !x->order.action.cold;
		x->insist = true;
		app_action_ask(a);
	}
	if (x->stage != ACT_HOST)
		return;
	x->order.action.kind = x->order.action.kind == ACTION_MIGRATE ? ACTION_MOVE :
	    ACTION_MIGRATE;
	x->order.action.carried = false;
	select_best(a); /* others may be better */
}
