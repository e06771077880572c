/* What maintenance mode remembers, and when it forgets. A VM is told by where it runs,
 * not by what was planned: a move that failed, a console that died and a VM that
 * somebody moved by hand need no notes of their own. */
#include "core/jobs/maintenance.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/planner/goal.h"
#include "core/base/mem.h"
#include "core/base/words.h"

/* --- Records ------------------------------------------------------------------- */

/* By its name as well: moved cold it may have got another UUID. */
static const struct away *
find_away(const struct model *m, const struct vm *vm)
{
	for (size_t i = 0; i < model_naway(m); i++) {
		const struct away *a = model_away(m, i);

		if (a->cluster == vm->cluster && model_vm_alike(m, a->cluster,
		    &a->uuid, a->name) == vm)
			return a;
	}
	return NULL;
}

static const char *
host_name(const struct model *m, uint32_t host)
{
	return host != MODEL_NONE ? model_host(m, host)->name : NULL;
}

static const char *
cluster_name(const struct model *m, uint32_t cluster)
{
	return model_conf(m)->clusters[cluster].name;
}

static void
put_away(const struct maintenance_sink *to, const struct model *m,
    const struct away *a)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &a->uuid);
	to->put(to->arg, &(struct maintenance_record){
		.cluster = cluster_name(m, a->cluster),
		.host = host_name(m, a->host),
		.vm = a->name,
		.uuid = uuid_is_nil(&a->uuid) ? NULL : uuid,
		.was = host_name(m, a->was),
		.now = host_name(m, a->now),
		.since_ms = a->since_ms,
	});
}

static void
put_over(const struct maintenance_sink *to, const struct model *m,
    const struct away *a)
{
	struct away over = *a;

	over.since_ms = 0;
	put_away(to, m, &over);
}

/* A VM has one record; what it had by another UUID is over. */
static void
put_anew(const struct maintenance_sink *to, const struct model *m,
    const struct vm *vm, const struct away *a)
{
	const struct away *was = find_away(m, vm);

	if (was != NULL && uuid_cmp(&was->uuid, &a->uuid) != 0)
		put_over(to, m, was);
	put_away(to, m, a);
}

void
maintenance_begin(const struct model *m, uint32_t host, int64_t wall_ms,
    const char *who, const char *why, const struct maintenance_sink *to)
{
	const struct host *h = model_host(m, host);

	to->put(to->arg, &(struct maintenance_record){
		.cluster = cluster_name(m, h->cluster), .host = h->name,
		.who = who, .why = why, .since_ms = wall_ms });
}

void
maintenance_end(const struct model *m, uint32_t host,
    const struct maintenance_sink *to)
{
	const struct host *h = model_host(m, host);

	for (size_t i = model_naway(m); i-- > 0;) {
		const struct away *a = model_away(m, i);
		enum away_state s = away_state(a, m);

		if (a->host == host && (s == AWAY_BACK || s == AWAY_MOVED ||
		    s == AWAY_OFF))
			put_over(to, m, a);
	}
	to->put(to->arg, &(struct maintenance_record){
		.cluster = cluster_name(m, h->cluster), .host = h->name });
}

/* On its way it may be seen anywhere. */
static bool
is_settled(const struct away *a, const struct model *m)
{
	const struct vm *vm = model_vm_alike(m, a->cluster, &a->uuid, a->name);

	return vm != NULL && vm->state == VM_RUNNING && vm->ncopies == 1 &&
	    model_host(m, vm->host)->health == HOST_LIVE;
}

void
maintenance_settle(const struct model *m, const struct maintenance_sink *to)
{
	for (size_t i = model_naway(m); i-- > 0;) {
		const struct away *a = model_away(m, i);
		enum away_state s = away_state(a, m);

		if (!host_kept_empty(model_host(m, a->host)) &&
		    (s == AWAY_BACK || s == AWAY_MOVED) && is_settled(a, m))
			put_over(to, m, a);
	}
}

/* --- Who leaves ------------------------------------------------------------------ */

/* Where a step leaves its VM: MODEL_NONE: nowhere. False: it moves none. */
static bool
places(const struct request *r, uint32_t *at)
{
	*at = r->op == REQ_MIGRATE ? r->to : r->op == REQ_START ||
	    r->op == REQ_RESTORE ? r->host : MODEL_NONE;
	return *at != MODEL_NONE || r->op == REQ_SHUTDOWN ||
	    r->op == REQ_DESTROY || r->op == REQ_SAVE;
}

static bool
is_last(const struct plan *p, size_t step)
{
	const struct request *r = &p->steps[step].req;
	uint32_t at;

	for (size_t i = step + 1; i < p->n; i++)
		if (places(&p->steps[i].req, &at) &&
		    uuid_cmp(&p->steps[i].req.uuid, &r->uuid) == 0 &&
		    strcmp(p->steps[i].req.name, r->name) == 0)
			return false;
	return true;
}

/* The VM that is elsewhere, or stopped, after that step and the plan; NULL. */
static const struct vm *
leaves(const struct plan *p, size_t step, const struct model *m, uint32_t *to)
{
	const struct request *r = &p->steps[step].req;
	const struct vm *vm = r->name != NULL && places(r, to) &&
	    is_last(p, step) ? model_find_vm(m, r->cluster, &r->uuid,
	    r->name) : NULL;

	return vm != NULL && vm_runs(vm) && vm->host != *to ? vm : NULL;
}

static bool
any_kept_empty(const struct model *m)
{
	uint32_t i = 0;

	while (i < model_nhosts(m) && !host_kept_empty(model_host(m, i)))
		i++;
	return i < model_nhosts(m);
}

/* The host that is kept empty and that a VM leaves for another one, or in an
 * evacuation. */
static uint32_t
emptied(const struct plan *p, const struct model *m)
{
	bool evacuates = p->goal != NULL && p->goal->kind == REORG_EVACUATE;

	if (!any_kept_empty(m))
		return MODEL_NONE;
	for (size_t i = 0; i < p->n; i++) {
		uint32_t to;
		const struct vm *vm = leaves(p, i, m, &to);

		if (vm != NULL && (to != MODEL_NONE || evacuates) &&
		    host_kept_empty(model_host(m, vm->host)))
			return vm->host;
	}
	return MODEL_NONE;
}

/* The VM that a dead host loses by that step; NULL. One that was dead before anybody
 * looked was not seen with it: a plan from a file has it from the goal. */
static const struct vm *
lost(const struct plan *p, size_t step, const struct model *m, uint32_t *was,
    uint32_t *to)
{
	const struct request *r = &p->steps[step].req;
	const struct goal *g = p->goal;
	const struct vm *vm = leaves(p, step, m, to);

	if (vm != NULL) {
		*was = vm->host;
		return vm;
	}
	*was = g != NULL && g->kind == REORG_DOWN && g->n == 1 ?
	    conf_find_host(model_conf(m), g->names[0]) : CONF_NO_HOST;
	if (*was == CONF_NO_HOST || model_host(m, *was)->seen)
		return NULL;
	vm = model_find_vm(m, r->cluster, &r->uuid, r->name);
	return vm != NULL && !vm_runs(vm) ? vm : NULL;
}

/* Somebody has sworn that its host is dead. Once that is back it wants the VM
 * back, unless a rule gives it another home. */
static void
leave_dead(const struct plan *p, const struct model *m, int64_t wall_ms,
    const struct maintenance_sink *sink)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct vm *vm;
		const struct away *old;
		struct away a;
		uint32_t was, to;

		if (p->steps[i].req.op != REQ_START ||
		    (p->steps[i].req.flags & REQUEST_SWORN) == 0 ||
		    (vm = lost(p, i, m, &was, &to)) == NULL ||
		    model_host(m, was)->health == HOST_LIVE ||
		    host_kept_empty(model_host(m, was)))
			continue;
		old = find_away(m, vm);
		if (old != NULL && away_state(old, m) != AWAY_WAITS)
			old = NULL;
		if (old == NULL && vm->home != MODEL_NONE)
			continue;
		a = (struct away){ .cluster = vm->cluster, .uuid = vm->uuid,
			.name = vm->name, .was = was, .now = to,
			.host = old != NULL ? old->host : was,
			.since_ms = wall_ms };
		put_anew(sink, m, vm, &a);
	}
}

void
maintenance_leave(const struct plan *p, const struct model *m,
    int64_t wall_ms, const struct maintenance_sink *sink)
{
	uint32_t host = emptied(p, m), to;

	leave_dead(p, m, wall_ms, sink);
	for (size_t i = 0; host != MODEL_NONE && i < p->n; i++) {
		const struct vm *vm = leaves(p, i, m, &to);
		const struct away *old = vm != NULL ? find_away(m, vm) : NULL;
		struct away a;

		if (vm == NULL)
			continue;
		if (old != NULL && away_state(old, m) != AWAY_WAITS)
			old = NULL;
		/* Who only makes way for others has no host to go back to. */
		if (old == NULL && to != MODEL_NONE &&
		    !host_kept_empty(model_host(m, vm->host)))
			continue;
		a = (struct away){ .cluster = vm->cluster, .uuid = vm->uuid,
			.name = vm->name, .host = vm->host, .was = vm->host,
			.now = to, .since_ms = wall_ms };
		if (old != NULL)
			a.host = old->host;
		else if (!host_kept_empty(model_host(m, vm->host)))
			a.host = host; /* it makes room for who left that one */
		/* Who had left its host already does not go back to this one. */
		if (old != NULL && to == MODEL_NONE)
			a.was = old->host;
		put_anew(sink, m, vm, &a);
	}
}

/* --- In words -------------------------------------------------------------------- */

bool
away_stays(char *out, size_t size, const struct away *a, const struct model *m)
{
	const struct vm *vm = model_vm_alike(m, a->cluster, &a->uuid, a->name);
	enum away_state s = away_state(a, m);

	if (s == AWAY_MOVED)
		snprintf(out, size, "stays on %s: it was moved there after the "
		    "evacuation", model_host(m, vm->host)->name);
	else if (s == AWAY_OFF)
		snprintf(out, size, "stays off: %s", vm->end.host != MODEL_NONE ?
		    "it was shut down after the evacuation" : "it was "
		    "already off when first seen; start it if needed");
	else if (s == AWAY_LOST)
		snprintf(out, size, "was moved to %s, and no reachable host "
		    "runs it", a->now != MODEL_NONE ?
		    host_name(m, a->now) : "no other host");
	return s == AWAY_MOVED || s == AWAY_OFF || s == AWAY_LOST;
}

int
maintenance_stay_text(struct buf *out, const struct model *m, uint32_t host)
{
	char why[300];
	int rc = 0;

	for (size_t i = 0; i < model_naway(m) && rc == 0; i++)
		if (model_away(m, i)->host == host && away_stays(why,
		    sizeof why, model_away(m, i), m))
			rc = buf_printf(out, "%s %s\n", model_away(m, i)->name,
			    why);
	return rc;
}

static int
put_still_there(struct buf *out, const struct model *m, uint32_t host)
{
	struct globs names = { .v = x_calloc(model_nvms(m) + 1,
	    sizeof *names.v) };
	int rc = 0;

	FOR_EACH_VM (vm, m)
		if (vm_copy_on(vm, host) != NULL)
			names.v[names.n++] = (struct globs_name){ vm->name,
				vm->id };
	globs_sort(&names);
	for (size_t i = 0; i < names.n && rc == 0; i++)
		rc = buf_printf(out, "%s%s", i == 0 ? "still on it: " :
		    words_between(i, names.n), names.v[i].name);
	if (names.n > 0 && rc == 0)
		rc = buf_puts(out, "\n");
	x_free(names.v);
	return rc;
}

static int
put_left(struct buf *out, const struct model *m, uint32_t host)
{
	int rc = 0;

	for (size_t i = 0; i < model_naway(m) && rc == 0; i++) {
		const struct away *a = model_away(m, i);
		enum away_state s = away_state(a, m);

		if (a->host != host)
			continue;
		if (s == AWAY_WAITS)
			rc = buf_printf(out, "%s comes back from %s\n", a->name,
			    model_host(m, model_vm_alike(m, a->cluster,
			    &a->uuid, a->name)->host)->name);
		else if (s == AWAY_STOPPED)
			rc = buf_printf(out, "%s is started again\n", a->name);
	}
	return rc != 0 ? rc : maintenance_stay_text(out, m, host);
}

int
maintenance_text(struct buf *out, const struct model *m, uint32_t host,
    const char *date)
{
	const struct host *h = model_host(m, host);

	if (!host_kept_empty(h))
		return buf_printf(out, "%s is in service and accepts VMs\n",
		    h->name) != 0 ? -1 : put_left(out, m, host);
	if (buf_printf(out, "%s is in maintenance since %s, by %s%s%s\n",
	    h->name,
	    date, h->kept_by, h->kept_why != NULL ? ": " : "",
	    h->kept_why != NULL ? h->kept_why : "") != 0)
		return -1;
	return put_still_there(out, m, host) != 0 ? -1 :
	    put_left(out, m, host);
}
