/* The progress of a live migration. xl prints none, but the memory of
 * NAME--incoming grows during the first round of copying. Later rounds do not
 * show, and the guest may be suspended at any moment of them. */
#include "core/jobs/jobs_priv.h"

enum {
	RATE_MS = 3000,   /* the rate is an average over this time */
	MARGIN_MS = 5000, /* for a cancel to reach the sender */
};

static void
measure(struct jobs_at *a, const struct vm_copy *source,
    const struct vm_copy *target, struct mono now)
{
	int64_t kb =
	    target->mem_kb < source->mem_kb ? target->mem_kb : source->mem_kb;
	int pm = (int)(kb * 1000 / source->mem_kb);
	struct jobs_copying *c = &a->r->copying;
	int64_t ms = mono_diff_ms(target->last, c->at);

	if (c->at.ns == 0 || ms >= RATE_MS) {
		c->rated = c->at.ns != 0;
		if (c->rated && kb >= c->kb)
			a->s->kb_s = (kb - c->kb) * 1000 / ms;
		if (a->s->kb_s > c->top_kb_s)
			c->top_kb_s = a->s->kb_s;
		c->at = target->last;
		c->kb = kb;
	}
	if (pm <= a->s->progress_pm)
		return;
	a->s->progress_pm = a->s->reached_pm = pm;
	a->s->deadline = mono_add_ms(now, jobs_limit_ms(a));
	a->r->asked = false;
	a->j->generation++;
}

void
jobs_watch_copying(struct jobs_at *a, const struct jobs_turn *t)
{
	const struct request *r = &a->s->plan.req;
	const struct vm *vm =
	    model_find_vm(t->m, r->cluster, &r->uuid, r->name);
	const struct vm_copy *source =
	    vm != NULL ? vm_copy_on(vm, r->host) : NULL;
	const struct vm_copy *target =
	    vm != NULL ? vm_copy_on(vm, r->to) : NULL;
	struct jobs_copying *c = &a->r->copying;
	int64_t ahead_ms;

	c->early = false;
	c->suspended = source != NULL && (source->flags & DOM_SHUTDOWN) != 0;
	if (source == NULL || target == NULL || target->role != COPY_INCOMING ||
	    source->mem_kb <= 0 || target->mem_kb <= 0 || a->r->said.pm >= 0 ||
	    !model_host_live(t->m, r->host) || !model_host_live(t->m, r->to))
		return;
	measure(a, source, target, t->now);
	ahead_ms = mono_diff_ms(t->now, target->last) + MARGIN_MS;
	c->early = c->rated &&
	    target->mem_kb + c->top_kb_s * ahead_ms / 1000 <
		source->mem_kb * 9 / 10;
}
