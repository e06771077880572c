/* Judges the hosts' "ran" and "crash" facts, whose values begin with a time in
 * seconds. A host keeps its log when the VM moves on, so only the latest run in
 * the cluster counts. */
#include "core/model/crash.h"

#include <stdlib.h>
#include <string.h>

#include "core/model/model_priv.h"
#include "core/model/notice.h"
#include "core/xen/hostsetup.h"

/* Files and some hosts report whole seconds, and a report takes time. */
enum { SLACK_MS = 3000 };

struct logged {
	const struct setup_fact *fact; /* NULL: none */
	uint32_t host;
	int64_t our_ms; /* by this machine's clock */
};

static int64_t
time_of(const struct setup_fact *f)
{
	int64_t s = strtoll(f->value, NULL, 10);

	return s > 0 && s <= OBS_TIME_MAX_S ? s * 1000 : 0;
}

static int64_t
clock_ahead_ms(const struct host *h)
{
	int64_t ms =
	    h->seen && h->clock_ms > 0 ? h->clock_ms - h->last_wall_ms : 0;

	return llabs(ms) > SLACK_MS ? ms : 0;
}

/* The logs that are a VM's: those of that name, from within that time. */
struct search {
	const char *kind, *name;
	int64_t from_ms, to_ms;
};

static void
search_host(struct logged *last, const struct model *m, const struct host *h,
    const struct search *s)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, s->kind, s->name, f)) != NULL) {
		int64_t ms = time_of(f) - clock_ahead_ms(h);

		if (time_of(f) > 0 && ms > last->our_ms && ms > s->from_ms &&
		    ms <= s->to_ms)
			*last = (struct logged){ f, h->id, ms };
	}
}

/* When a VM last gave up that name; 0: never. */
static int64_t
name_freed_ms(const struct model *m, uint32_t cluster, const char *name)
{
	const struct notice *n = NULL;
	int64_t ms = 0;

	while ((n = notice_next(m, NOTICE_RENAMED, n)) != NULL)
		if (n->cluster == cluster && strcmp(n->text, name) == 0 &&
		    notice_at_ms(n) > ms)
			ms = notice_at_ms(n);
	return ms;
}

/* A renamed VM writes to its former log until it is started again. */
static struct logged
find_latest(const struct model *m, const struct vm *vm, const char *kind)
{
	const struct notice *renamed =
	    notice_find(m, NOTICE_RENAMED, vm->cluster, vm->name);
	const struct search own = { kind, vm->name,
		name_freed_ms(m, vm->cluster, vm->name), INT64_MAX };
	struct search former = { kind, NULL, 0, INT64_MAX };
	struct logged last = { .host = MODEL_NONE };

	if (renamed != NULL) {
		former.name = renamed->text;
		if (vmindex_by_name(&m->vms, vm->cluster, former.name) !=
			NULL ||
		    name_freed_ms(m, vm->cluster, former.name) >
			notice_at_ms(renamed))
			former.to_ms = notice_at_ms(renamed);
	}
	FOR_EACH_HOST (h, m) {
		if (h->cluster != vm->cluster)
			continue;
		search_host(&last, m, h, &own);
		if (former.name != NULL)
			search_host(&last, m, h, &former);
	}
	return last;
}

/* It may have run on a host whose logs are unknown, or run there still. */
static bool
may_have_run_since(const struct model *m, const struct vm *vm,
    const struct logged *l)
{
	if (vm->ran.host == l->host)
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster &&
		    !model_has_fresh_defs(m, h->id) &&
		    model_setup(m, h->id)->text == NULL)
			return true;
	return false;
}

static int64_t
wall_ms_of(const struct model *m, struct mono moment)
{
	return model_wall_ms(m) - mono_diff_ms(model_now(m), moment);
}

/* The logs are polled, so they may lag behind a domain that has just gone. */
static bool
is_outdated(const struct model *m, const struct vm *vm, const struct logged *l)
{
	return find_latest(m, vm, "ran").our_ms > l->our_ms ||
	    (vm->state == VM_GONE &&
		wall_ms_of(m, vm->end.seen) > l->our_ms + SLACK_MS);
}

static bool
was_stopped_since(const struct model *m, const struct vm *vm, int64_t ms)
{
	const struct notice *stop =
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name);

	return stop != NULL && strcmp(stop->text, NOTICE_BY_OPERATOR) == 0 &&
	    notice_at_ms(stop) >= ms;
}

/* Until the log is polled, the time is known only if this model saw it. */
static struct crash
of_kept_domain(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	struct logged l = find_latest(m, vm, "crash");
	struct crash crash = { c->host, 0, c->reason == REASON_WATCHDOG };

	if (l.fact != NULL && l.host == c->host && !is_outdated(m, vm, &l))
		crash.at_ms = time_of(l.fact);
	else if (mono_before(model_host(m, c->host)->first, vm->since) &&
	    mono_before(c->first, vm->since))
		crash.at_ms = wall_ms_of(m, vm->since);
	return crash;
}

bool
crash_of(struct crash *out, const struct model *m, const struct vm *vm)
{
	struct logged l;

	*out = (struct crash){ .host = MODEL_NONE };
	if (vm->ncopies > 0) {
		if (vm->state == VM_CRASHED)
			*out = of_kept_domain(m, vm);
		return vm->state == VM_CRASHED;
	}
	l = find_latest(m, vm, "crash");
	if (l.fact == NULL || is_outdated(m, vm, &l) ||
	    may_have_run_since(m, vm, &l) || was_stopped_since(m, vm, l.our_ms))
		return false;
	*out = (struct crash){ l.host, time_of(l.fact),
		strstr(l.fact->value, " watchdog") != NULL };
	return true;
}

bool
crash_is_logged(const struct model *m, const struct vm *vm)
{
	return find_latest(m, vm, "crash").fact != NULL;
}

struct crash_run
crash_last_run(const struct model *m, const struct vm *vm)
{
	struct logged l = find_latest(m, vm, "ran");
	uint32_t seen = vm->ran.host;

	if (l.fact != NULL &&
	    (seen == MODEL_NONE || seen == l.host || vm->crashed))
		return (struct crash_run){ l.host, l.fact->key };
	return (struct crash_run){ seen != MODEL_NONE ? seen : vm->host,
		vm->name };
}

/* --- vm.crashed --- */

static bool
review(struct model *m, struct vm *vm)
{
	struct crash crash;
	bool crashed = vm->ncopies == 0 && crash_of(&crash, m, vm);

	m->has_crashes |= crashed;
	if (crashed == vm->crashed)
		return false;
	vm->crashed = crashed;
	m->generation++;
	m->shape++;
	return true;
}

static bool
review_named(struct model *m, uint32_t cluster, const char *name)
{
	struct vm_node *v = vmindex_by_name(&m->vms, cluster, name);

	return v != NULL && !v->vm.crashed && review(m, &v->vm);
}

/* Few VMs have such a fact, so this begins with the facts. */
static bool
review_reported(struct model *m, const struct host *h)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const struct setup_fact *f = NULL;
	const struct notice *n = NULL;
	bool changed = false;

	while ((f = hostsetup_next(setup, "crash", NULL, f)) != NULL) {
		changed |= review_named(m, h->cluster, f->key);
		while ((n = notice_next(m, NOTICE_RENAMED, n)) != NULL)
			if (strcmp(n->text, f->key) == 0)
				changed |= review_named(m, n->cluster, n->name);
	}
	return changed;
}

bool
model_settle_crashes(struct model *m)
{
	bool changed = false, had_crashes = m->has_crashes;

	m->has_crashes = false;
	for (size_t i = 0; had_crashes && i < m->vms.n; i++)
		if (m->vms.all[i]->vm.crashed)
			changed |= review(m, &m->vms.all[i]->vm);
	FOR_EACH_HOST (h, m)
		changed |= review_reported(m, h);
	return changed;
}
