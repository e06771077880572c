/* A host that is reported empty gets switched off, so an evacuation looks at
 * the host once more when its steps are over. */
#include "core/jobs/arrivals.h"

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/planner/goal.h"

enum { TEXT_BYTES = 4096 };

static uint32_t
target_of(const struct request *r)
{
	if (r->op == REQ_MIGRATE)
		return r->to;
	return r->op == REQ_START || r->op == REQ_RESTORE ? r->host :
							    REQUEST_NO_HOST;
}

const struct request *
arrivals_under_way(const struct jobs *j, uint32_t host)
{
	for (size_t k = 0; j != NULL && k < jobs_count(j); k++) {
		const struct job *job = jobs_at(j, k);

		for (size_t i = 0; !job_over(job) && i < job->nsteps; i++) {
			const struct job_step *s = &job->steps[i];

			if (target_of(&s->plan.req) == host && !step_over(s))
				return &s->plan.req;
		}
	}
	return NULL;
}

int
arrivals_check(const struct job *job, const struct request *r,
    const struct model *m, struct err *err)
{
	uint32_t host = target_of(r);
	const struct host *h =
	    host < model_nhosts(m) ? model_host(m, host) : NULL;

	/* In a failover, a VM that runs there is better than one that is off.
	 */
	if (h == NULL || !host_kept_empty(h) || h->kept_ms <= job->made_ms ||
	    (r->flags & REQUEST_SWORN) != 0)
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s went into maintenance after the plan was made", h->name);
}

/* It is there, and the job has no step for it. */
static bool
is_unplanned(const struct job *job, const struct vm *vm, uint32_t host,
    const struct model *m)
{
	const struct vm_copy *c = vm_copy_on(vm, host);

	if (c == NULL || (c->flags & DOM_DYING) != 0)
		return false;
	for (size_t i = 0; i < job->nsteps; i++)
		if (job_is_about(&job->steps[i].plan.req, vm, m))
			return false;
	return true;
}

static void
put_host(struct buf *out, const struct jobs *j, const struct job *job,
    uint32_t host, const struct model *m)
{
	const struct request *coming = arrivals_under_way(j, host);
	struct words_list names = { 0 };

	FOR_EACH_VM (vm, m)
		if (is_unplanned(job, vm, host, m))
			words_list_add(&names, vm->name);
	if (names.n == 0 && coming == NULL)
		return;
	buf_puts(out, out->len > 0 ? "; " : "");
	if (names.n == 0) {
		buf_printf(out, "%.60s is on its way to %s", coming->name,
		    model_host(m, host)->name);
		return;
	}
	buf_printf(out, "%s is not empty: it has ", model_host(m, host)->name);
	words_put(out, &names);
}

char *
arrivals_text(const struct jobs *j, const struct job *job,
    const struct model *m)
{
	const struct goal *g = job->goal;
	struct buf out = BUF_INIT(TEXT_BYTES);
	char *text;

	if (g == NULL || g->kind != REORG_EVACUATE)
		return NULL;
	for (size_t i = 0; i < g->n; i++) {
		uint32_t host = conf_find_host(model_conf(m), g->names[i]);

		if (host != CONF_NO_HOST)
			put_host(&out, j, job, host, m);
	}
	text = out.len > 0 ? x_strdup(out.p) : NULL;
	buf_free(&out);
	return text;
}
