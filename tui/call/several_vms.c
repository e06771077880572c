/* Applies a command for one VM to several. Each VM gets the plan that it would
 * get alone. Those plans do not know of each other, so whatever only one of
 * them can have is refused. */
#include "tui/call/several_vms.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "core/model/startorder.h"
#include "core/pools/volplan.h"
#include "tui/call/commas.h"
#include "tui/call/form_fields.h"
#include "tui/call/if_needed.h"
#include "tui/call/name_operands.h"

bool
verb_several_is(const struct verb_call *call, const struct model *m)
{
	struct targets t = { 0 };
	bool many = false;

	if (!call->verb->each_vm || verb_call_leading(call) == 0)
		return false;
	targets_add(&t, m, call->args.v[0], &many, NULL);
	many = verb_call_leading(call) > 1 || (many && t.n > 0) ||
	    (t.n == 0 && commas_has_names(call->args.v[0]));
	targets_free(&t);
	return many;
}

/* VMs of one start order stay in the order in which they were named. */
static void
sort_by_start_order(struct targets *t, const struct model *m)
{
	uint32_t *named = x_copyarray(t->v, t->n, sizeof *t->v);
	size_t n = 0;

	for (int order = 0; n < t->n; order++)
		for (size_t i = 0; i < t->n; i++)
			if (startorder_of(m, model_vm(m, named[i])) == order)
				t->v[n++] = named[i];
	x_free(named);
}

static int
find_vms(struct targets *t, const struct verb_call *call, const struct model *m,
    struct err *err)
{
	struct words names = { 0 };
	bool many;
	int rc = 0;

	for (size_t i = 0; i < verb_call_leading(call); i++)
		verb_names_split(&names, call->args.v[i], m);
	for (size_t i = 0; rc == 0 && i < names.n; i++)
		if (targets_add(t, m, names.v[i], &many, err) != 0 &&
		    !if_needed_excuses(call, err, m))
			rc = -1;
	words_free(&names);
	sort_by_start_order(t, m);
	return rc;
}

static int
check_options(const struct verb_call *call, struct err *err)
{
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(call->verb, i)) != NULL; i++)
		if ((o->type & IS_EXCLUSIVE) != 0 &&
		    verb_call_flag(call, o->name))
			return err_set(err, ERR_USAGE,
			    "%s: expected one VM, as several cannot share that",
			    o->name);
	return 0;
}

static bool
saves_settings(const struct plan *p)
{
	for (size_t i = 0; i < p->n; i++)
		if (p->steps[i].req.op == REQ_CONFIGURE)
			return true;
	return false;
}

void
verb_several_take(struct plan *p, uint32_t previous, struct plan *part)
{
	uint32_t first = (uint32_t)p->n;

	plan_append(p, part);
	for (uint32_t step = first; step < p->n; step++)
		if (p->steps[step].nafter + p->steps[step].nbehind == 0)
			for (uint32_t i = previous; i < first; i++)
				plan_behind(p, step, i);
}

static int
merge_result(struct verb_result *out, const struct verb_result *part,
    const char *vm, struct err *err)
{
	if (saves_settings(&part->plan) && saves_settings(&out->plan))
		return err_set(err, ERR_USAGE,
		    "this changes the configuration; run it for one VM at a "
		    "time");
	if (strlen(out->warning) + strlen(vm) + strlen(part->warning) +
		sizeof ":\n\n" >
	    sizeof out->warning)
		return err_set(err, ERR_USAGE,
		    "too many VMs to show what happens to each; name fewer");
	if (part->warning[0] != '\0')
		verb_warn(out, "%s:\n%s", vm, part->warning);
	if (part->plan.n > 0)
		verb_preview(out, "%s", part->plan.title);
	if (part->word[0] != '\0')
		memcpy(out->word, part->word, sizeof out->word);
	out->incomplete |= part->incomplete;
	return 0;
}

/* The call for one of the VMs. Free it afterwards. */
static struct verb_call
narrow(const struct verb_call *call, const struct vm *vm, const struct model *m)
{
	const char *cluster = model_conf(m)->clusters[vm->cluster].name;
	struct verb_call one = { .verb = call->verb, .seed = call->seed };
	char *name = x_asprintf("%s/%s", cluster, vm->name);

	words_append(&one.args, name);
	x_free(name);
	for (size_t i = verb_call_leading(call); i < call->args.n; i++)
		words_append(&one.args, call->args.v[i]);
	for (size_t i = 0; i < call->options.n; i++)
		words_append(&one.options, call->options.v[i]);
	if (verb_has_option(call->verb, "--cluster") &&
	    !verb_call_flag(call, "--cluster"))
		verb_call_add(&one, "--cluster", cluster);
	return one;
}

/* The part "roll back web1 to old" gives "roll back 2 VMs". */
static char *
title_of_all(const char *part, const char *vm, size_t n, const struct verb *v)
{
	const char *name = part != NULL ? strstr(part, vm) : NULL;

	if (name == NULL || name == part || name[-1] != ' ')
		return x_asprintf("%s %zu VMs", v->name, n);
	return x_asprintf("%.*s%zu VMs", (int)(name - part), part, n);
}

static int
plan_each(struct verb_result *out, verb_several_one *plan_one, struct targets t,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	uint32_t previous = 0;
	int rc = check_options(call, err);

	for (size_t i = 0; rc == 0 && i < t.n; i++) {
		const struct vm *vm = model_vm(m, t.v[i]);
		struct verb_result part = { .word = "" };
		struct verb_call one = narrow(call, vm, m);

		plan_init(&part.plan);
		part.plan.seed = one.seed = call->seed + i + 1;
		one.one_of_many = true;
		if (plan_one(&part, &one, m, err) != 0)
			rc = err_prefix(err, "%.100s", vm->name);
		else
			rc = merge_result(out, &part, vm->name, err);
		if (i == 0)
			out->plan.title = title_of_all(part.plan.title,
			    vm->name, t.n, call->verb);
		if (rc == 0 && part.plan.n > 0) {
			verb_several_take(&out->plan, previous, &part.plan);
			previous = (uint32_t)(out->plan.n - part.plan.n);
		}
		plan_free(&part.plan);
		verb_call_free(&one);
	}
	if (rc == 0 &&
	    (volplan_check_space(&out->plan, m, err) != 0 ||
		mass_check_room(&out->plan, m, err) != 0))
		rc = err_prefix(err, "the %zu VMs do not fit together", t.n);
	out->explains = out->plan.n > 0;
	if (out->word[0] != '\0')
		snprintf(out->word, sizeof out->word, "%zu", t.n);
	return rc;
}

int
verb_several_plan(struct verb_result *out, verb_several_one *plan_one,
    const struct verb_call *call, const struct model *m, struct err *err)
{
	struct targets t = { 0 };
	int rc = find_vms(&t, call, m, err);

	if (rc == 0 && t.n == 1) {
		struct verb_call one = narrow(call, model_vm(m, t.v[0]), m);

		rc = plan_one(out, &one, m, err);
		verb_call_free(&one);
	} else if (rc == 0) {
		rc = plan_each(out, plan_one, t, call, m, err);
	}
	targets_free(&t);
	return rc;
}
