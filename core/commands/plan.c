/* Plans as data. A step waits for earlier ones only, so that there are no
 * circles and the order of the steps is one in which they can be done. */
#include "core/commands/plan.h"

#include <assert.h>

#include "core/planner/goal.h"
#include "core/base/mem.h"

void
plan_init(struct plan *p)
{
	*p = (struct plan){ .title = NULL };
}

void
plan_cut(struct plan *p, size_t n)
{
	while (p->n > n) {
		struct step *s = &p->steps[--p->n];

		request_free(&s->req);
		x_free(s->why);
		x_free(s->after);
		x_free(s->behind);
	}
}

void
plan_free(struct plan *p)
{
	plan_cut(p, 0);
	x_free(p->steps);
	x_free(p->title);
	x_free(p->password_file);
	x_free(p->password);
	goal_drop(p->goal);
	risks_free(&p->risks);
	plan_init(p);
}

static void
copy_step(struct step *to, const struct step *from)
{
	request_copy(&to->req, &from->req);
	to->why = x_strdup(from->why);
	to->nafter = from->nafter;
	to->after = x_copyarray(from->after, from->nafter, sizeof *to->after);
	to->nbehind = from->nbehind;
	to->behind = x_copyarray(from->behind, from->nbehind,
	    sizeof *to->behind);
	to->ms = from->ms;
}

void
plan_copy(struct plan *to, const struct plan *from)
{
	plan_init(to);
	to->title = x_strdup(from->title);
	to->goal = goal_copy(from->goal);
	to->mark = from->mark;
	risks_merge(&to->risks, &from->risks);
	to->risks.allowed = from->risks.allowed;
	to->seed = from->seed;
	to->ms = from->ms;
	to->partly = from->partly;
	to->steps = x_calloc(from->n, sizeof *to->steps);
	to->n = to->cap = from->n;
	for (size_t i = 0; i < from->n; i++)
		copy_step(&to->steps[i], &from->steps[i]);
}

uint32_t
plan_add(struct plan *p, struct request *r, const char *why)
{
	struct step *s;

	p->steps = x_grow(p->steps, p->n, &p->cap, sizeof *p->steps);
	s = &p->steps[p->n];
	*s = (struct step){ .req = *r, .why = x_strdup(why) };
	if (p->n > 0 && s[-1].req.op != REQ_START)
		s->no_starts = s[-1].no_starts + 1;
	request_init(r, REQ_NONE);
	return (uint32_t)p->n++;
}

static void
add_index(uint32_t **v, size_t *n, uint32_t index)
{
	for (size_t i = 0; i < *n; i++)
		if ((*v)[i] == index)
			return;
	*v = x_reallocarray(*v, *n + 1, sizeof **v);
	(*v)[(*n)++] = index;
}

void
plan_after(struct plan *p, uint32_t step, uint32_t before)
{
	assert(step < p->n && before < step);
	add_index(&p->steps[step].after, &p->steps[step].nafter, before);
}

void
plan_behind(struct plan *p, uint32_t step, uint32_t before)
{
	assert(step < p->n && before < step);
	add_index(&p->steps[step].behind, &p->steps[step].nbehind, before);
}

void
plan_append(struct plan *p, struct plan *part)
{
	uint32_t first = (uint32_t)p->n;

	risks_merge(&p->risks, &part->risks);
	for (size_t k = 0; k < part->n; k++) {
		struct step *s = &part->steps[k];
		uint32_t step = plan_add(p, &s->req, s->why);

		for (size_t i = 0; i < s->nafter; i++)
			plan_after(p, step, first + s->after[i]);
		for (size_t i = 0; i < s->nbehind; i++)
			plan_behind(p, step, first + s->behind[i]);
	}
}

uint32_t
plan_release(struct plan *p, uint32_t start, const struct conf *conf)
{
	struct request *made = &p->steps[start].req, r;
	size_t hosts = 0;
	uint32_t step;

	for (size_t i = 0; i < conf->nhosts; i++)
		hosts += conf->hosts[i].cluster == made->cluster;
	if (hosts < 2 || (made->flags & (REQUEST_PAUSED | REQUEST_PACEMAKER)) != 0)
		return start;
	made->flags |= REQUEST_PAUSED;
	request_init(&r, REQ_RELEASE);
	r.host = made->host;
	r.cluster = made->cluster;
	r.uuid = made->uuid;
	r.name = x_strdup(made->name);
	r.boot_id = x_strdup(made->boot_id);
	r.domid = REQUEST_LATER_DOMID;
	r.flags = made->flags & (REQUEST_SWORN | REQUEST_DEAD | REQUEST_CHOSEN);
	step = plan_add(p, &r, "when no other host has it");
	plan_after(p, step, start);
	return step;
}

void
plan_chain(struct plan *p, size_t first)
{
	for (size_t i = first + 1; i < p->n; i++)
		plan_after(p, (uint32_t)i, (uint32_t)i - 1);
}

void
plan_require(struct plan *p, size_t n)
{
	for (size_t i = n; i < p->n; i++) {
		if (p->steps[i].nafter > 0) /* it inherits the condition */
			continue;
		for (size_t k = 0; k < n; k++)
			plan_after(p, (uint32_t)i, (uint32_t)k);
	}
}

void
plan_lead(struct plan *p)
{
	const struct step last = p->steps[p->n - 1];

	for (struct step *s = p->steps + p->n - 1; s > p->steps; s--) {
		*s = s[-1];
		for (size_t i = 0; i < s->nafter; i++)
			s->after[i]++;
		for (size_t i = 0; i < s->nbehind; i++)
			s->behind[i]++;
	}
	p->steps[0] = last;
	p->steps[0].no_starts = p->steps[0].other_pools = 0;
	plan_require(p, 1);
}

const struct step *
plan_previous_start(const struct plan *p, size_t *at)
{
	for (;;) {
		if (*at < p->n)
			*at -= p->steps[*at].no_starts;
		if (*at == 0)
			return NULL;
		if (p->steps[--*at].req.op == REQ_START)
			return &p->steps[*at];
	}
}

const struct step *
plan_previous_in_pool(const struct plan *p, uint32_t tag, size_t *at)
{
	if (*at < p->n && p->steps[*at].pool_tag == tag)
		*at -= p->steps[*at].other_pools;
	while (*at > 0) {
		const struct step *s = &p->steps[--*at];

		if ((s->pool_tag == tag || s->pool_tag == 0) && s->req.op == REQ_TASK)
			return s;
	}
	return NULL;
}

void
plan_set_pool_tag(struct plan *p, uint32_t tag)
{
	size_t last = p->n - 1, at = last;
	size_t from = plan_previous_in_pool(p, tag, &at) != NULL ? at + 1 : 0;

	p->steps[last].pool_tag = tag;
	p->steps[last].other_pools = (uint32_t)(last - from);
}
