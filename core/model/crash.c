/* Judges the hosts' "ran", "crash" and "rebooting" facts, whose values begin
 * with a time in seconds. A host keeps its log when the VM moves on, so only
 * the latest run in the cluster counts. */
#include "core/model/crash.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/model_priv.h"
#include "core/model/notice.h"
#include "core/model/wanted.h"
#include "core/xen/diskspec.h"
#include "core/xen/hostsetup.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlwords.h"

/* Files and some hosts report whole seconds, and a report takes time. */
enum { SLACK_MS = 3000 };

/* Limits of a reboot: for xl to remove the old domain, and for all of it, with
 * a boot loader and hotplug scripts on a busy host. */
enum { CLEARED_MS = 60000, STUCK_MS = 300000 };

/* A guest is suspended while xl saves all its memory. */
enum { SAVED_MS = 30 * 60 * 1000 };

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

/* --- Reboots: "TIME waits LINES", or "ended" without xl's monitor --- */

static bool
has_monitor(const struct logged *l)
{
	return str_begins(str_next_word(l->fact->value), "waits");
}

static const char *
lines_of(const struct logged *l)
{
	return str_next_word(str_next_word(l->fact->value));
}

static int64_t
age_ms(const struct model *m, const struct logged *l)
{
	return model_wall_ms(m) - l->our_ms;
}

/* The reboot that the VM's latest log ends with; no fact if there is none. */
static struct logged
find_reboot(const struct model *m, const struct vm *vm)
{
	struct logged l = find_latest(m, vm, "rebooting");

	if (l.fact != NULL && find_latest(m, vm, "ran").our_ms > l.our_ms)
		l.fact = NULL;
	return l;
}

/* For a VM without a domain. A monitor that is killed logs no error. */
static bool
has_failed(const struct model *m, const struct vm *vm, const struct logged *l)
{
	if (age_ms(m, l) > STUCK_MS)
		return true;
	return !has_monitor(l) &&
	    !host_makes_again(model_host(m, l->host), vm->name) &&
	    (lines_of(l)[0] != '\0' || age_ms(m, l) > GONE_MS);
}

/* Whether its domain has ended in a way after which xl starts it again. */
static bool
awaits_restart(const struct model *m, const struct vm *vm)
{
	const struct def *d;

	if (vm->state != VM_SHUTDOWN)
		return false;
	if (vm_main(vm)->reason != REASON_POWEROFF)
		return vm_main(vm)->reason == REASON_REBOOT ||
		    vm_main(vm)->reason == REASON_SOFT_RESET;
	d = def_of_vm(m, vm, vm->host);
	return d != NULL && d->returns &&
	    notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) == NULL;
}

/* Guard may have watched the domain for longer than this process. */
static bool
is_recorded_as_crashed(const struct model *m, const struct vm *vm)
{
	const struct wanted now = wanted_now(m, vm, WANTED_CRASHED);
	struct wanted was;

	return wanted_find(&was, m, vm) && was.state == now.state &&
	    wanted_is_same_domain(&was, &now);
}

/* Whether nothing removes the old domain, or xl never finishes the new one. */
static bool
is_stuck(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	bool is_old = awaits_restart(m, vm);
	struct logged l;

	if ((!is_old && (vm->state != VM_PAUSED || c->ran)) ||
	    model_vm_stale(m, vm))
		return false;
	if (is_old &&
	    (mono_diff_ms(c->last, vm->since) > CLEARED_MS ||
		is_recorded_as_crashed(m, vm)))
		return true;
	if (is_old && !mono_before(c->first, vm->since) &&
	    host_lacks_monitor(model_host(m, c->host), vm->name))
		return true;
	l = find_reboot(m, vm);
	if (l.fact == NULL || l.host != c->host)
		return false;
	return is_old ? !has_monitor(&l) && lines_of(&l)[0] != '\0' :
			has_monitor(&l) && age_ms(m, &l) > STUCK_MS;
}

const char *
crash_cause(char out[CRASH_CAUSE], const struct crash *c)
{
	char lines[DISK_PATH_MAX];

	snprintf(lines, sizeof lines, "%s", c->logged != NULL ? c->logged : "");
	for (char *end = lines; (end = strstr(end, "\\n")) != NULL;)
		end[0] = end[1] = '\n';
	if (!xlwords_explain(out, CRASH_CAUSE, lines))
		snprintf(out, CRASH_CAUSE,
		    "xl's monitor process hangs or has ended, and logged no "
		    "error");
	return out;
}

/* --- A domain that stays after its shutdown --- */

/* False if the domain was in its state when this process began to look. */
static bool
saw_change(const struct model *m, const struct vm *vm)
{
	return mono_before(model_host(m, vm->host)->first, vm->since);
}

static bool
is_preserved(const struct def *d)
{
	struct arena a = { NULL };
	struct xlcfg c;
	bool is;

	xlcfg_read(&c, &a, d->text, d->len);
	is = str_same(xlcfg_string(&c, "on_poweroff"), "preserve");
	arena_free(&a);
	return is;
}

/* xl removes a domain that has powered off within a moment, so a process that
 * finds one need not wait. A stop leaves its notice, also as a part of a job.
 * rename-restart keeps the old domain, under a name without a definition. */
bool
crash_lingers(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	const struct def *d;
	int64_t ms;

	if (vm->state != VM_SHUTDOWN || model_vm_stale(m, vm) ||
	    (d = def_of_vm(m, vm, vm->host)) == NULL ||
	    (notice_find(m, NOTICE_STOPPED, vm->cluster, vm->name) != NULL &&
		!wanted_is_stopped_as(m, vm, NOTICE_INTERRUPTED)))
		return false;
	ms = mono_diff_ms(c->last, vm->since);
	if (c->reason == REASON_SUSPEND)
		return ms > SAVED_MS ||
		    notice_find(m, NOTICE_LEFT_DOWN, vm->cluster, vm->name) !=
		    NULL;
	return !awaits_restart(m, vm) && !is_preserved(d) &&
	    (ms > CLEARED_MS || !saw_change(m, vm));
}

bool
crash_is_passing(const struct model *m, const struct vm *vm)
{
	return vm->state == VM_SHUTDOWN && saw_change(m, vm) &&
	    (awaits_restart(m, vm) ||
		(vm_main(vm)->reason == REASON_SUSPEND &&
		    !crash_lingers(m, vm)));
}

/* --- Crashes --- */

/* Until the log is polled, the time is known only if this model saw it. */
static struct crash
of_kept_domain(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *c = vm_main(vm);
	struct logged l = find_latest(m, vm, c->stuck ? "rebooting" : "crash");
	struct crash crash = { c->host, .in_reboot = c->stuck,
		.watchdog = c->reason == REASON_WATCHDOG };

	if (l.fact != NULL && l.host == c->host && !is_outdated(m, vm, &l)) {
		crash.at_ms = time_of(l.fact);
		crash.logged = c->stuck ? lines_of(&l) : NULL;
	} else if (saw_change(m, vm) && mono_before(c->first, vm->since)) {
		crash.at_ms = wall_ms_of(m, vm->since);
	}
	return crash;
}

/* Whether a VM without a domain is down for the reason in that log. */
static bool
is_current(const struct model *m, const struct vm *vm, const struct logged *l)
{
	return l->fact != NULL && !is_outdated(m, vm, l) &&
	    !may_have_run_since(m, vm, l);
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
	if (is_current(m, vm, &l) && !was_stopped_since(m, vm, l.our_ms)) {
		*out = (struct crash){ l.host, time_of(l.fact),
			.watchdog =
			    strstr(l.fact->value, " watchdog") != NULL };
		return true;
	}
	/* xl logs errors after an operator has killed its half-built domain. */
	l = find_latest(m, vm, "rebooting");
	if (!is_current(m, vm, &l) || !has_failed(m, vm, &l) ||
	    was_stopped_since(m, vm, l.our_ms - CLEARED_MS))
		return false;
	*out = (struct crash){ l.host, time_of(l.fact), .in_reboot = true,
		.logged = lines_of(&l) };
	return true;
}

bool
crash_is_logged(const struct model *m, const struct vm *vm)
{
	return find_latest(m, vm, "crash").fact != NULL ||
	    find_latest(m, vm, "rebooting").fact != NULL;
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

int64_t
crash_last_logged_ms(const struct model *m, const struct vm *vm)
{
	return find_latest(m, vm, "ran").our_ms;
}

const char *
crash_arrival_name(const struct model *m, const struct vm *vm)
{
	struct logged l = find_latest(m, vm, "ran");

	return l.fact != NULL && vm_copy_on(vm, l.host) != NULL &&
		str_same(str_next_word(l.fact->value), "incoming") ?
	    l.fact->key :
	    NULL;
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
review_reported(struct model *m, const struct host *h, const char *kind)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const struct setup_fact *f = NULL;
	const struct notice *n = NULL;
	bool changed = false;

	while ((f = hostsetup_next(setup, kind, NULL, f)) != NULL) {
		changed |= review_named(m, h->cluster, f->key);
		while ((n = notice_next(m, NOTICE_RENAMED, n)) != NULL)
			if (strcmp(n->text, f->key) == 0)
				changed |= review_named(m, n->cluster, n->name);
	}
	return changed;
}

static bool
review_domain(struct model *m, struct vm_node *v)
{
	if (v->vm.ncopies != 1 || !is_stuck(m, &v->vm))
		return false;
	v->vm.copies[0].stuck = true;
	model_resolve(m, v);
	return true;
}

bool
model_settle_crashes(struct model *m)
{
	bool changed = false, had_crashes = m->has_crashes;

	m->has_crashes = false;
	for (size_t i = 0; had_crashes && i < m->vms.n; i++)
		if (m->vms.all[i]->vm.crashed)
			changed |= review(m, &m->vms.all[i]->vm);
	FOR_EACH_HOST (h, m) {
		changed |= review_reported(m, h, "crash");
		changed |= review_reported(m, h, "rebooting");
	}
	for (size_t i = 0; i < m->vms.n; i++)
		changed |= review_domain(m, m->vms.all[i]);
	return changed;
}
