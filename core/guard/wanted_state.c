/* Keeps the record of which VMs should run: core/model/wanted.h. It compares
 * records with domains, so it does not matter whether guard saw a change. xl
 * removes a crashed domain within a moment, so a crash, an `xl destroy` and a
 * host's shutdown look alike; the host is asked to tell them apart. */
#include <stdio.h>
#include <string.h>

#include "core/guard/guard_priv.h"
#include "core/model/current.h"
#include "core/model/libvirt.h"
#include "core/model/lost.h"
#include "core/model/pausestate.h"
#include "core/model/unread.h"
#include "core/model/uptime.h"
#include "core/model/wanted.h"

enum {
	ASK_AGAIN_MS = 60000,
	REPORT_MS = 3000,            /* until a new domain is seen */
	IGNORED_MS = 15 * 60 * 1000, /* then a guest has ignored its shutdown */
};

static void
put(const struct guard *g, const char *name, const struct wanted *w)
{
	wanted_put(w, g->m, g->cluster, name,
	    &(struct notice_sink){ g->io.notice, g->io.arg });
}

static void
set_state(const struct guard *g, const char *name, struct wanted w,
    enum wanted_state state)
{
	w.state = state;
	put(g, name, &w);
	guard_keep(g, NOTICE_UNEXPLAINED, name, NULL);
}

static void
forget(const struct guard *g, const char *name)
{
	guard_keep(g, NOTICE_WANTED, name, NULL);
	guard_keep(g, NOTICE_UNEXPLAINED, name, NULL);
}

/* --- A VM with a domain --- */

/* Whether it runs although that stop is over: somebody has started it again
 * with plain xl, or it never stopped. */
static bool
outlives_stop(const struct guard *g, const struct vm *vm,
    const struct notice *stop)
{
	const struct vm_copy *c = vm_main(vm);
	int64_t up_s = model_uptime_s(g->m, c, g->now);
	int64_t age_ms = notice_since_ms(g->m, notice_at_ms(stop));

	if (vm->state != VM_RUNNING || guard_has_job(g, vm))
		return false;
	if (age_ms > IGNORED_MS || (up_s >= 0 && (up_s + 2) * 1000 < age_ms))
		return true;
	/* Not every host reports when a domain started. */
	return mono_diff_ms(g->now, c->first) + REPORT_MS < age_ms &&
	    mono_diff_ms(c->first, model_host(g->m, c->host)->first) >
	    REPORT_MS;
}

static enum wanted_state
state_of(const struct vm *vm)
{
	if (vm->state == VM_CRASHED)
		return WANTED_CRASHED;
	/* The end of half a start or half a migration is nobody's wish. */
	if (!vm_main(vm)->ran || vm->state == VM_MIGRATING)
		return WANTED_LOST;
	return WANTED_RUNNING;
}

/* Whether xl is building that domain for a reboot. If it fails, only the
 * record of the old domain leads to xl's log. */
static bool
is_rebuilt(const struct guard *g, const struct vm *vm, const struct wanted *was)
{
	return was->state == WANTED_RUNNING && vm->state == VM_PAUSED &&
	    !vm_main(vm)->ran && was->host == vm->host &&
	    !wanted_host_is_new(was, g->m) && !guard_has_job(g, vm);
}

static void
follow_domain(const struct guard *g, const struct vm *vm)
{
	const struct notice *stop =
	    notice_find(g->m, NOTICE_STOPPED, g->cluster, vm->name);
	struct wanted was, now = wanted_now(g->m, vm, state_of(vm));
	bool known = wanted_read(&was, model_conf(g->m),
	    notice_find(g->m, NOTICE_WANTED, g->cluster, vm->name));

	if ((stop != NULL && !outlives_stop(g, vm, stop)) ||
	    (known ? vm->conflict != CONFLICT_NONE : !vm_is_up(vm)))
		return;
	/* It is its source's until it has run. */
	if (known && vm_main(vm)->role == COPY_INCOMING) {
		set_state(g, vm->name, was, WANTED_LOST);
		return;
	}
	/* A new guard cannot see that a paused domain has run. */
	if (known && vm->state == VM_PAUSED &&
	    wanted_is_same_domain(&was, &now))
		return;
	if (known && stop == NULL && is_rebuilt(g, vm, &was))
		return;
	if (known && stop == NULL)
		now.since_ms = was.since_ms;
	else /* even without a stop here, as another journal may have one */
		g->io.notice(g->io.arg,
		    &(struct notice){
			NOTICE_STOPPED, g->cluster, vm->name, "", 0 });
	set_state(g, vm->name, now, now.state);
}

/* --- A domain that has gone --- */

/* NULL: the host has not answered yet. */
static const struct probe_answer *
ask_crashed(struct guard *g, const char *name, const struct wanted *w)
{
	struct guard_vm *s = guard_vm_of(g, name);
	char line[PROBE_ARG_MAX];
	const struct probe_answer *a;

	snprintf(line, sizeof line, "crashed %u %s", w->domid, name);
	if (s->asked.ns == 0 || mono_diff_ms(g->now, s->asked) > ASK_AGAIN_MS) {
		s->asked = g->now;
		g->io.ask(g->io.arg, w->host, line);
	}
	a = probes_find(g->io.probes, w->host, PROBE_CRASHED,
	    line + strlen("crashed "));
	return a != NULL && !mono_before(a->at, s->asked) ? a : NULL;
}

/* vm is NULL if the VM has no definition. */
static void
explain_end(struct guard *g, const char *name, const struct vm *vm,
    const struct wanted *w)
{
	const struct probe_answer *a = ask_crashed(g, name, w);

	if (a == NULL)
		return;
	/* A renamed VM has written to its former log. */
	if (a->said == PROBE_YES ||
	    (a->said != PROBE_MAYBE && vm != NULL && vm->crashed)) {
		set_state(g, name, *w, WANTED_CRASHED);
	} else if (a->said == PROBE_CANNOT && vm != NULL) {
		guard_keep(g, NOTICE_UNEXPLAINED, name, a->text);
	} else if (a->said != PROBE_MAYBE) {
		forget(g, name);
		if (vm != NULL && guard_has_rule(vm, TRI_YES))
			guard_keep(g, NOTICE_STOPPED, name, w->boot_id);
	}
}

/* Whether all that could be running it, or be about to, is known. */
static bool
is_surely_gone(const struct guard *g, const char *name, const struct vm *vm,
    const struct host *h)
{
	if (guard_awaits_hosts(g))
		return false;
	/* Another process may have seen the start before this one. */
	if (notice_is_recent(g->m,
		notice_find(g->m, NOTICE_WANTED, g->cluster, name)))
		return false;
	return (vm == NULL || vm->state == VM_DORMANT) &&
	    model_has_fresh_defs(g->m, h->id) &&
	    mono_reached(h->sure_at, g->now) && !host_makes_again(h, name) &&
	    !wanted_is_halting(g->m, h);
}

static bool
has_lost_host(const struct guard *g, const struct wanted *w)
{
	return wanted_host_is_new(w, g->m) ||
	    (model_host(g->m, w->host)->health != HOST_LIVE &&
		g->proofs[w->host] != PROOF_MISSING);
}

/* Whether the VM's disks have moved since that record, to a host that is now
 * unreachable. A copy of the journal may lack such a move. *moved is then the
 * record for that host. */
static bool
has_moved_to_lost_host(struct wanted *moved, const struct guard *g,
    const struct vm *vm, const struct wanted *w)
{
	*moved = *w;
	moved->host = vm != NULL ? current_holder(g->m, vm) : MODEL_NONE;
	if (moved->host == w->host || moved->host >= model_nhosts(g->m) ||
	    !host_troubled(model_host(g->m, moved->host)))
		return false;
	snprintf(moved->boot_id, sizeof moved->boot_id, "%s",
	    wanted_boot_id(model_host(g->m, moved->host)));
	return true;
}

static void
follow_end(struct guard *g, const char *name, const struct vm *vm,
    const struct wanted *w)
{
	const struct notice *stop =
	    notice_find(g->m, NOTICE_STOPPED, g->cluster, name);
	struct wanted moved;

	if (stop != NULL && strcmp(stop->text, NOTICE_BY_OPERATOR) == 0) {
		forget(g, name);
		return;
	}
	if (w->state != WANTED_RUNNING)
		return;
	if (stop != NULL || has_lost_host(g, w)) {
		set_state(g, name, *w, WANTED_LOST);
		if (stop == NULL)
			guard_keep(g, NOTICE_RESTARTS, name, NULL);
	} else if (has_moved_to_lost_host(&moved, g, vm, w)) {
		set_state(g, name, moved, WANTED_LOST);
	} else if (is_surely_gone(g, name, vm, model_host(g->m, w->host))) {
		explain_end(g, name, vm, w);
	}
}

void
guard_follow_vm(struct guard *g, const struct vm *vm)
{
	struct guard_vm *s = guard_vm_of(g, vm->name);
	struct wanted w;

	s->seen = true;
	pausestate_follow(g->m, vm,
	    &(struct notice_sink){ g->io.notice, g->io.arg });
	uptime_note(g->m, vm, vm_main(vm),
	    &(struct notice_sink){ g->io.notice, g->io.arg });
	if (vm->ncopies == 0) {
		if (wanted_find(&w, g->m, vm))
			follow_end(g, vm->name, vm, &w);
		return;
	}
	s->asked = MONO_ZERO;
	if (libvirt_manages(g->m, vm))
		forget(g, vm->name);
	else if (!model_vm_stale(g->m, vm) &&
	    !wanted_is_halting(g->m, model_host(g->m, vm->host)) &&
	    notice_find(g->m, NOTICE_STOP_DUE, g->cluster, vm->name) == NULL)
		follow_domain(g, vm);
}

/* --- A record without a VM --- */

static bool
knows_all_definitions(const struct guard *g)
{
	for (uint32_t i = g->first; i < g->end; i++)
		if (!unread_is_none(g->m, i) ||
		    model_defs(g->m, i)->note != NULL)
			return false;
	return true;
}

/* A host that only refuses our login most likely still runs the VM. */
static bool
has_other_alarm(const struct guard *g, const char *name, const struct wanted *w)
{
	return lost_find(g->m, g->cluster, name) != NULL ||
	    (w->host != MODEL_NONE &&
		model_host(g->m, w->host)->health == HOST_REFUSED);
}

/* Its folder of definitions may only be mounted late, so the record stays for
 * as long as the alarm. */
static void
report_undefined(struct guard *g, const char *name, const struct wanted *w)
{
	struct guard_vm *s = guard_vm_of(g, name);
	char why[NOTICE_TEXT] = "";

	if (guard_is_overdue(g, s) && !g->halting &&
	    !has_other_alarm(g, name, w))
		guard_say(why,
		    "%s is down, and no reachable host has its definition; "
		    "restore that file, and check with xendeck doctor",
		    name);
	guard_report_down(g, name, why);
	if (knows_all_definitions(g) &&
	    mono_diff_ms(g->now, s->down) > NOTICE_LOST_MS)
		forget(g, name);
}

void
guard_follow_undefined(struct guard *g)
{
	struct notice n = { NOTICE_WANTED, g->cluster, .name = "" };
	struct wanted w;

	while (notice_step(g->m, &n)) {
		if (guard_vm_of(g, n.name)->seen ||
		    !wanted_read(&w, model_conf(g->m), &n))
			continue;
		follow_end(g, n.name, NULL, &w);
		report_undefined(g, n.name, &w);
	}
}
