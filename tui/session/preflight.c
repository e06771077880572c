/* Questions before a migration. What several VMs or targets want to know of one
 * host is asked there once. */
#include "tui/session/preflight.h"

#include "core/base/mem.h"
#include "core/actions/migrate.h"
#include "core/planner/reorg_plan.h"
#include "tui/session/order.h"
#include "tui/session/waiting.h"
#include "tui/term/loop.h"

enum { LINES_MAX = 1024 * 1024 };

/* By host. What cannot be asked, nor where nobody answers, stays unknown. Who only lacks
 * somebody's word may get it. */
static void
gather(struct buf *lines, const struct action *a, const struct model *m)
{
	struct migrate_targets t;
	struct action sworn = *a;

	if (a->kind == ACTION_START)
		return;
	sworn.sworn = true;
	migrate_targets_named(&t, &sworn, m);
	for (size_t i = 0; t.here.can && i < t.n; i++) {
		uint32_t to = t.v[i].host, from = t.here.host;

		if (model_host(m, to)->health != HOST_LIVE)
			continue;
		migrate_questions(&lines[to], a, to, to, m, NULL);
		migrate_questions(&lines[from], a, to, from, m, NULL);
	}
	migrate_targets_free(&t);
}

static bool
needs_inventory(const struct action *a, const struct model *m)
{
	const struct vm *vm = model_vm(m, a->vm);

	if (action_writes_memory(a))
		return true;
	if (a->kind == ACTION_START)
		return migrate_start_moves_disks(a, m, a->host);
	for (uint32_t i = 0; vm != NULL && i < model_nhosts(m); i++)
		if (model_host(m, i)->cluster == vm->cluster &&
		    (a->to == MODEL_NONE || a->to == i) && migrate_may_move_disks(a, m, i))
			return true;
	return false;
}

bool
preflight_lists(const struct order *o, const struct model *m)
{
	if (action_writes_memory(&o->action))
		return true;
	for (size_t i = 0; o->action.kind == ACTION_START && i < o->n; i++) {
		const struct action a = order_action(o, i, NULL);

		if (needs_inventory(&a, m))
			return true;
	}
	return false;
}

void
preflight_ask(struct work *w, const struct action *v, size_t n,
    const struct model *m)
{
	uint32_t nhosts = (uint32_t)model_nhosts(m);
	struct buf *lines = x_calloc(nhosts, sizeof *lines);
	bool lists = false;

	for (size_t i = 0; i < n && !lists; i++)
		lists = needs_inventory(&v[i], m);
	if (lists)
		work_inventory(w, &(struct inventory_want){ .parts = WANT_POOLS });
	for (uint32_t i = 0; i < nhosts; i++)
		buf_init(&lines[i], LINES_MAX);
	for (size_t i = 0; i < n; i++)
		gather(lines, &v[i], m);
	for (uint32_t i = 0; i < nhosts; i++) {
		if (lines[i].len > 0 && model_host(m, i)->health == HOST_LIVE)
			work_probe(w, i, lines[i].p);
		buf_free(&lines[i]);
	}
	x_free(lines);
}

/* Once a VM was refused, its next host would be as likely to do that: then all
 * are asked. Who may log in where, and what processors can do, one VM finds out
 * for all that leave the same host. */
static bool
asks_all(const struct reorg *r, const struct fleet *f, size_t move)
{
	const struct fleet_vm *vm = &f->vms[r->v[move].vm];

	for (size_t i = 0; i < vm->nrefused; i++)
		if (vm->refused[i].cold)
			return true;
	for (size_t i = 0; i < move; i++)
		if (r->v[i].from == r->v[move].from &&
		    r->v[i].kind == r->v[move].kind &&
		    f->vms[r->v[i].vm].nrefused > 0)
			return false;
	return vm->nrefused > 0;
}

void
preflight_ask_moves(struct work *w, const struct reorg *r,
    const struct fleet *f, const struct model *m)
{
	struct action *v = x_calloc(r->n + 1, sizeof *v);
	size_t n = 0;

	for (size_t i = 0; i < r->n; i++) {
		reorg_action(&v[n], r, i, f, false);
		v[n].probes = work_probes(w);
		if (asks_all(r, f, i))
			v[n].to = MODEL_NONE;
		n += v[n].kind != ACTION_SHUTDOWN;
	}
	preflight_ask(w, v, n, m);
	x_free(v);
}

/* The probes themselves can make a slow host miss its polls. */
void
preflight_wait(struct work *w, struct session *s)
{
	struct waiting wait;
	bool waits = true;

	waiting_begin(&wait, s, 0);
	while (waits) {
		struct mono next = MONO_NEVER;
		const char *what;
		uint32_t host;

		work_turn(w, &next);
		what = work_awaited(w, &host);
		waits = what != NULL ? waiting_for(&wait, host, what, next) :
		    waiting_for_hosts(&wait, NEED_FRESH, next);
	}
	waiting_end(&wait);
}

/* What is supposed is no host's business. */
void
preflight_solve(struct replan *r, struct session *s)
{
	bool again = r->supposed.n == 0;
	struct work *w = again ? work_open(s, false, NULL, NULL) : NULL;

	replan_solve(r);
	while (w != NULL && again) {
		preflight_ask_moves(w, &r->reorg, &r->fleet, s->model);
		preflight_wait(w, s);
		again = replan_heed(r, s->model, work_probes(w));
		if (again)
			replan_solve(r);
	}
	if (w != NULL)
		work_close(w);
}
