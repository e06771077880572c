/* The short form of a preview, for the question at a terminal. */
#include "core/commands/preview_brief.h"

#include <stdio.h>

#include "core/base/arena.h"
#include "core/base/mem.h"
#include "core/commands/preview.h"
#include "core/commands/task.h"

const char *
preview_brief_vm(char out[TASK_VALUE], const struct request *r)
{
	if (r->name == NULL && r->op == REQ_TASK && r->body != NULL)
		return STEP_NAME(out, r->body, about);
	snprintf(out, TASK_VALUE, "%s", r->name != NULL ? r->name : "");
	return out;
}

/* A task that is about no VM changes a host or a store, and its steps are all
 * that says how. An expendable step may still delete old backups. */
static bool
omits_task_step(const struct request *r)
{
	const struct taskstep *step = taskstep_of(r);
	char vm[TASK_VALUE];

	return preview_brief_vm(vm, r)[0] != '\0' && step->harm == RISK_NONE &&
	    !step->replaces_disk && !step->reboots;
}

bool
preview_brief_omits(const struct request *r)
{
	static const bool prepares[REQ_OPS] = {
		[REQ_PROBE] = true,
		[REQ_RELEASE] = true,
		[REQ_DEF_CHECK] = true,
		[REQ_DEF_NOTE] = true,
		[REQ_LV_ACTIVATE] = true,
		[REQ_LV_DEACTIVATE] = true,
		[REQ_CONNECT] = true,
	};

	return r->op == REQ_TASK ? omits_task_step(r) : prepares[r->op];
}

/* The hosts' records of copies are our own bookkeeping. */
static bool
needs_title(const struct request *r, const struct request *titled)
{
	enum taskstep_id id = taskstep_of(r)->id;

	return r->op == REQ_TASK &&
	    (id < TASKSTEP_COPY_CLAIM || id > TASKSTEP_COPY_SETTLE) &&
	    (r->flags & REQUEST_RECOVERY) == 0 &&
	    (titled == NULL || !task_is_same(titled, r));
}

/* Returns a step that has only the task's title. */
static struct step
title_step(const struct request *r, struct arena *mem)
{
	struct step s = { .req = *r };
	char title[TASK_VALUE];

	s.req.arg = arena_strdup(mem, STEP_NAME(title, r->body, title));
	return s;
}

void
preview_brief(struct buf *out, const struct plan *p, const struct conf *conf)
{
	/* It borrows the steps of p. */
	struct plan brief = { .goal = p->goal,
		.steps = x_calloc(p->n + 1, sizeof *p->steps) };
	const struct request *titled = NULL;
	struct arena mem = { NULL };
	struct preview pv;

	for (const struct step *s = p->steps; s < p->steps + p->n; s++) {
		if (!preview_brief_omits(&s->req)) {
			brief.steps[brief.n++] = *s;
		} else if (needs_title(&s->req, titled)) {
			titled = &s->req;
			brief.steps[brief.n++] = title_step(titled, &mem);
		}
	}
	preview_make(&pv, brief.n > 0 ? &brief : p, conf);
	for (size_t i = 0; i < pv.n; i++)
		buf_printf(out, "%s\n", pv.v[i].words);
	preview_free(&pv);
	arena_free(&mem);
	x_free(brief.steps);
}
