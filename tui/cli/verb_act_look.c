/* Before VMs go to other hosts: the hosts are asked all at once what has to be
 * known of them, so that what cannot be is refused before anything is begun.
 * It is asked without the journal: a verb that may yet be refused takes no
 * jobs over. */
#include <stdio.h>

#include "core/actions/migrate.h"
#include "tui/session/preflight.h"
#include "tui/cli/verb.h"
#include "tui/cli/verb_act.h"

/* All reasons, of all hosts. */
static void
tell_why_not(const struct migrate_targets *t, const struct action *a,
    const struct model *m)
{
	enum { TEXT_MAX = 1 << 20 };
	struct buf out;

	buf_init(&out, TEXT_MAX);
	migrate_text(&out, t, a, m);
	fputs(out.len > 0 ? out.p : "", stderr);
	buf_free(&out);
}

static void
choose(struct action *a, const struct model *m)
{
	const struct migrate_target *best;
	struct migrate_targets t;

	if (a->to != MODEL_NONE)
		return;
	migrate_targets(&t, a, m);
	best = migrate_best(&t, m);
	/* One that is kept empty has to be named: the plan says so. */
	if (best != NULL && !host_kept_empty(model_host(m, best->host))) {
		a->to = best->host;
		fprintf(stderr, "xendeck: %s goes to %s%s%s\n",
		    model_vm(m, a->vm)->name, model_host(m, a->to)->name,
		    best->merit != NULL ? ": " : "",
		    best->merit != NULL ? best->merit : "");
	} else if (best == NULL && t.here.can) {
		tell_why_not(&t, a, m);
	}
	migrate_targets_free(&t);
}

/* A VM that looks dormant may be running on a host that did not answer. */
static bool
misses_source(const struct action *a, const struct session *s)
{
	const struct vm *vm = model_vm(s->model, a->vm);

	if (a->kind != ACTION_MIGRATE || vm->ncopies > 0 ||
	    session_complain_of(s, vm->cluster) == 0)
		return false;
	fprintf(stderr, "xendeck: %s is not running on the hosts that answered\n",
	    vm->name);
	return true;
}

int
verb_act_look(struct work **asked, struct verb_act_plan *p, struct session *s)
{
	struct err err = { 0 };
	struct plan before;

	for (size_t i = 0; i < p->n; i++)
		if (misses_source(&p->v[i], s))
			return ERR_UNREACHABLE;
	*asked = work_open(s, false, NULL, &err);
	if (*asked == NULL)
		return verb_fail(&err);
	preflight_ask(*asked, p->v, p->n, s->model);
	preflight_wait(*asked, s);
	plan_init(&before);
	for (size_t i = 0; i < p->n; i++) {
		p->v[i].probes = work_probes(*asked);
		p->v[i].before = &before;
		choose(&p->v[i], s->model);
		action_plan(&before, &p->v[i], s->model, NULL);
		p->v[i].before = NULL;
	}
	plan_free(&before);
	return 0;
}
