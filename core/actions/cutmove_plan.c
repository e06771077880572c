/* The steps that settle a migration which has lost one of its hosts. They are
 * apart from cutmove.c, which xendeck-watch links. */
#include "core/actions/connect.h"
#include "core/actions/cutmove.h"
#include "core/actions/migrate_priv.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/pools/copies.h"

/* Its name, as the safety rules then check that it still has that role. */
static void
add_removal(struct plan *p, const struct cutmove *c, const struct model *m)
{
	bool was_sent = c->domain->role == COPY_MIGRATEDAWAY;
	char *name = x_asprintf("%s--%s", c->vm->name,
	    was_sent ? "migratedaway" : "incoming");
	uint32_t step = migrate_step(p, m, c->vm, REQ_DESTROY, c->domain->host,
	    c->domain, c->domain->name != NULL ? name : NULL,
	    was_sent ? "it may be older than its disks" :
		       "it may be incomplete, and its sender is lost");

	/* Its receiver may remove it first. */
	p->steps[step].req.flags |=
	    REQUEST_OPTIONAL | (was_sent ? 0 : REQUEST_HARD);
	x_free(name);
}

static void
add_resumption(struct plan *p, const struct cutmove *c, const struct model *m)
{
	const struct vm_copy *d = c->domain;
	char *sender = x_asprintf("sender %u %s", d->domid, c->vm->name);
	uint32_t first = migrate_step(p, m, c->vm, REQ_PROBE, d->host, NULL,
	    sender, "the sender must have exited");

	migrate_step(p, m, c->vm, REQ_RESUME, d->host, d, NULL,
	    "it is the only copy");
	plan_chain(p, first);
	x_free(sender);
}

static void
add_cure(struct plan *p, const struct cutmove *c, const struct model *m)
{
	size_t first = p->n;

	if (c->cure == CUTMOVE_REMOVE)
		add_removal(p, c, m);
	else if (c->cure == CUTMOVE_RESUME)
		add_resumption(p, c, m);
	else if (c->cure == CUTMOVE_UNPAUSE)
		migrate_step(p, m, c->vm, REQ_UNPAUSE, c->domain->host,
		    c->domain, NULL, "it has arrived whole");
	for (size_t i = first; c->lost != MODEL_NONE && i < p->n; i++)
		p->steps[i].req.flags |= REQUEST_SWORN | REQUEST_DEAD;
}

/* The clean-up cannot reach the lost host, and the journal keeps it for later.
 * So that step does not decide the job's result. */
static void
add_settling(struct plan *p, const struct cutmove *c, const struct model *m)
{
	size_t first = p->n;

	if (c->unfinished != NULL)
		unfinished_plan(p, c->unfinished, 0, m, NULL);
	else if (c->has_arrival)
		copies_plan_settle(p, m, c->vm);
	for (size_t i = first; i < p->n; i++)
		if (taskstep_of(&p->steps[i].req)->id == TASKSTEP_CLEAN)
			p->steps[i].req.flags |= REQUEST_OPTIONAL;
}

/* Whether the step is one of those that cutmove_plan() adds. */
static bool
is_own_step(const struct request *r, const struct cutmove *c)
{
	char vm[TASK_VALUE];

	if (r->op == REQ_TASK)
		return ((r->flags & REQUEST_RECOVERY) != 0 ?
			       c->unfinished != NULL :
			       taskstep_of(r)->id == TASKSTEP_COPY_SETTLE) &&
		    str_same(STEP_NAME(vm, r->body, about), c->vm->name);
	return c->domain != NULL && r->host == c->domain->host &&
	    r->domid == c->domain->domid;
}

uint32_t
cutmove_plan(struct plan *p, const struct cutmove *c, const struct model *m)
{
	uint32_t first = (uint32_t)p->n, rest;

	for (uint32_t i = first; i-- > 0;)
		if (is_own_step(&p->steps[i].req, c))
			return i;
	if (p->title == NULL)
		p->title =
		    x_asprintf("settle the migration of %s", c->vm->name);
	add_cure(p, c, m);
	rest = (uint32_t)p->n;
	add_settling(p, c, m);
	if (c->cure == CUTMOVE_UNPAUSE || c->cure == CUTMOVE_RESUME)
		connect_plan_reset(p, c->vm, c->domain->host, m);
	for (uint32_t i = rest; rest > first && i < p->n; i++)
		plan_behind(p, i, rest - 1);
	return (uint32_t)p->n - 1;
}
