/* The part of a rename that needs the configuration's files. */
#include "tui/session/order_rename.h"

#include <stdio.h>

#include "core/config/confrename.h"
#include "core/storage/protect.h"
#include "core/storage/storenews.h"
#include "tui/session/settings.h"

/* The rules follow the name even if some host's definition does not. */
static void
add_step(struct plan *p, struct request *save)
{
	uint32_t step = plan_add(p, save, NULL);

	request_init(save, REQ_NONE);
	for (uint32_t i = 0; i < step; i++)
		if (request_op_renames(p->steps[i].req.op) &&
		    p->steps[i].req.arg != NULL)
			plan_after(p, step, i);
		else
			plan_behind(p, step, i);
}

/* They come last, as a store also keeps the settings. */
static void
tell_stores(struct plan *p, const struct vm *vm, const char *name,
    const struct model *m)
{
	uint32_t first = (uint32_t)p->n, renamed = 0;

	for (uint32_t i = 0; i < first; i++)
		if (request_op_renames(p->steps[i].req.op) &&
		    p->steps[i].req.arg != NULL)
			renamed = i;
	storenews_rename(p, renamed, vm, name, m);
	for (uint32_t i = first; i < p->n && renamed != first - 1; i++)
		plan_behind(p, i, first - 1);
}

int
order_rename_rules(struct order *o, const struct model *m, struct err *err)
{
	const struct vm *vm = model_vm(m, o->v->vm);
	const struct confrename r = { model_conf(m), vm->cluster, vm->name,
		o->action.arg, .twin = vm->conflict == CONFLICT_NAME,
		.isolated = vm->is_isolated,
		.from_elsewhere = protect_has_namesake(vm, m),
		.to_elsewhere =
		    protect_is_name_elsewhere(o->action.arg, vm->cluster, m) };
	struct verb_result *out = &o->built;
	struct buf changes;
	struct err why;
	bool is_needed;
	int rc = 0;

	*out = (struct verb_result){ .preview = "It keeps its settings:" };
	plan_init(&out->plan);
	buf_init(&changes, BUF_UNLIMITED);
	is_needed = confrename_put(&changes, &r);
	if (changes.len > 0 &&
	    settings_plan(out, changes.p, o->plan.steps->req.host, m, &why) !=
		0)
		snprintf(out->warning, sizeof out->warning,
		    "The rules that name %s no longer apply to %s, as xendeck "
		    "cannot change them: %s",
		    r.from, r.to, why.msg);
	if (out->plan.n == 0 && is_needed)
		rc = err_set(err, ERR_REFUSED,
		    "%s would lose settings, so first give that name the "
		    "rules, groups, checks and actions of %s. %s",
		    r.to, r.from, out->warning);
	out->incomplete = false;
	out->explains = out->plan.n > 0;
	if (out->plan.n > 0)
		add_step(&o->plan, &out->plan.steps[out->plan.n - 1].req);
	tell_stores(&o->plan, vm, r.to, m);
	plan_free(&out->plan);
	buf_free(&changes);
	return rc;
}
