/* Puts guard's status to the test. Whenever it says armed, a host is killed,
 * and exactly the promised VMs must restart. Between the kills come restarts of
 * guard, holds, maintenance, filtered pings, lying devices and unsafe
 * xendomains settings. VM 0 has a local disk, of which every host has a volume
 * by the same name. */
#include <stdio.h>
#include <string.h>

#include "backends/sim/simdef.h"
#include "backends/sim/simworld.h"
#include "core/model/notice.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/jobworld.h"

enum { ROUNDS = 4, SETTLE_S = 90, VMS_MAX = 8 };

struct round {
	struct jobworld *w;
	uint32_t owner;  /* of the local disk */
	uint32_t kept;   /* in maintenance; or SIM_NONE */
	int64_t kept_ms; /* since then */
};

static void
report_setup(struct jobworld *w, uint32_t host, bool restores)
{
	struct buf text;

	buf_init(&text, HOSTSETUP_MAX);
	buf_printf(&text, "xendomains\trestores\t%s\n",
	    restores ? "yes" : "no");
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++)
		for (size_t i = 0; i < w->sim->vms[vm].ndisks; i++)
			buf_printf(&text, "id\t%s\tLVM-%u-%u-%zu.\n",
			    w->sim->vms[vm].disks[i].target,
			    vm == 0 ? host + 1 : 0, vm, i);
	simdef_write(w->sim, host, HOSTSETUP_PATH, text.p, text.len);
	buf_free(&text);
}

static void
pass(struct round *r, int seconds)
{
	for (int i = 0; i < seconds; i++) {
		uint32_t at;

		jobworld_guard_turn(r->w, 1000);
		at = simworld_where(r->w->sim, 0);
		if (r->owner == SIM_NONE) /* its first start decides */
			r->owner = at;
		jobworld_expect(r->w, at == SIM_NONE || at == r->owner,
		    "a VM runs on another disk, on host %u", at);
	}
}

static bool
is_armed(const struct jobworld *w)
{
	char text[NOTICE_TEXT];

	return notice_ha(text, w->d->m, 0) == HA_ARMED;
}

static void
mark(const struct round *r)
{
	if (r->kept != SIM_NONE)
		model_maintain(r->w->d->m,
		    &(struct maintenance_record){ r->w->conf.clusters[0].name,
			r->w->conf.hosts[r->kept].name, .who = "test",
			.since_ms = r->kept_ms });
}

static void
restart_guard(const struct round *r)
{
	jobworld_guard_restart(r->w);
	mark(r);
}

static void
hang(struct jobworld *w, uint32_t host)
{
	w->sim->hosts[host].isolated = true;
	jobworld_control(w, host, CONTROL_SIM_BREAK);
}

static void
heal(struct jobworld *w, uint32_t host)
{
	w->sim->hosts[host].isolated = w->sim->hosts[host].fence_fails = false;
	jobworld_control(w, host, CONTROL_SIM_HEAL);
}

/* Guard must neither be armed nor fence the host, which only seems dead. */
static void
feign_death(struct round *r, uint32_t host)
{
	pass(r, SETTLE_S);
	jobworld_expect(r->w, !is_armed(r->w), "guard is armed");
	hang(r->w, host);
	pass(r, 2 * SETTLE_S);
	heal(r->w, host);
}

static void
hold(struct jobworld *w, int64_t until_ms)
{
	notice_apply(w->d->m,
	    &(struct notice){ NOTICE_HOLD, 0, "", "test", until_ms });
}

/* The device lies from the moment at which sshd stops; only pings can tell. */
static void
lie_at_once(struct round *r, uint32_t host)
{
	r->w->sim->hosts[host].fence_lies = true;
	jobworld_control(r->w, host, CONTROL_SIM_BREAK);
	pass(r, SETTLE_S);
	r->w->sim->hosts[host].fence_lies = false;
	heal(r->w, host);
}

static void
disturb(struct round *r, uint32_t host)
{
	struct jobworld *w = r->w;
	uint32_t what = below(w, 9);

	say(w, "EVENT %u on host %u", what, host);
	if (what == 0) {
		w->sim->hosts[host].isolated = true;
		pass(r, SETTLE_S);
		restart_guard(r);
		feign_death(r, host);
	} else if (what == 1) {
		report_setup(w, host, true);
		feign_death(r, host);
		report_setup(w, host, false);
	} else if (what == 2) {
		hold(w, desk_wall(w->now) + NOTICE_LASTING_MS);
		feign_death(r, host);
		pass(r, SETTLE_S);
		hold(w, 0);
	} else if (what == 4) {
		w->sim->hosts[host].fence_lies = true;
		pass(r, SETTLE_S);
		hang(w, host);
		restart_guard(r);
		feign_death(r, host);
		w->sim->hosts[host].fence_lies = false;
	} else if (what == 5) {
		lie_at_once(r, host);
	} else if (what == 3 && r->kept == SIM_NONE &&
	    model_host(w->d->m, host)->ncopies == 0 && host != r->owner) {
		r->kept = host;
		r->kept_ms = desk_wall(w->now);
		mark(r);
		pass(r, SETTLE_S);
		w->sim->hosts[host].fence_fails = true;
		jobworld_control(w, host, CONTROL_SIM_DIE);
	}
}

static bool
is_promised(const char *forecast, const char *name)
{
	const char *end = strstr(forecast, " would restart");
	size_t n = strlen(name);

	for (const char *s = forecast; end != NULL && s < end;
	     s += strcspn(s, " ") + 1)
		if (strncmp(s, name, n) == 0 && (s[n] == ',' || s[n] == ' '))
			return true;
	return false;
}

/* As xendomains does it: the guests stop first. */
static void
power_off_in_order(struct round *r, uint32_t host)
{
	struct err err;

	for (uint32_t vm = 0; vm < r->w->sim->nvms; vm++)
		if (simworld_where(r->w->sim, vm) == host)
			simworld_shutdown(r->w->sim, host, vm, &err);
	pass(r, SETTLE_S);
	jobworld_control(r->w, host, CONTROL_SIM_DIE);
}

static void
kill_host(struct round *r, uint32_t host)
{
	struct jobworld *w = r->w;
	const struct notice *n =
	    notice_find(w->d->m, NOTICE_FORECAST, 0, w->conf.hosts[host].name);
	char forecast[NOTICE_TEXT];
	uint32_t was[VMS_MAX];

	snprintf(forecast, sizeof forecast, "%s", n != NULL ? n->text : "");
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++)
		was[vm] = simworld_where(w->sim, vm);
	say(w, "KILL host %u: %s", host, forecast);
	w->victim = host;
	if (below(w, 3) == 0)
		hang(w, host);
	else if (below(w, 2) == 0)
		power_off_in_order(r, host);
	else
		jobworld_control(w, host, CONTROL_SIM_DIE);
	pass(r, 2 * SETTLE_S);
	w->victim = SIM_NONE;
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++) {
		uint32_t at = simworld_where(w->sim, vm);
		bool moved = at != SIM_NONE && at != host;

		if (was[vm] != host)
			continue;
		jobworld_expect(w,
		    moved == is_promised(forecast, w->sim->vms[vm].name),
		    "%s is on host %u after \"%s\"", w->sim->vms[vm].name, at,
		    forecast);
		w->restarted += moved;
		w->tied += !moved;
	}
}

/* A host that is off stays so, and loses its fence device. That must not keep
 * guard from being armed for the others. */
static void
unplug(struct round *r, uint32_t host)
{
	struct jobworld *w = r->w;
	unsigned live = 0;

	w->sim->hosts[host].fence_fails = true;
	restart_guard(r);
	pass(r, SETTLE_S);
	for (uint32_t i = 0; i < w->sim->nhosts; i++)
		live += model_host(w->d->m, i)->health == HOST_LIVE;
	jobworld_expect(w, live < 2 || is_armed(w), "guard is not armed");
}

void
jobworld_promise_play(struct jobworld *w)
{
	struct round r = { w, simworld_where(w->sim, 0), SIM_NONE, 0 };

	jobworld_expect(w, w->sim->nvms <= VMS_MAX, "too many VMs");
	w->victim = SIM_NONE;
	w->conf.clusters[0].fence_check_ms = 30000;
	w->conf.clusters[0].power_on_after_fence = false;
	for (uint32_t i = 0; i < w->sim->nhosts; i++)
		report_setup(w, i, false);
	for (int i = 0; i < 5;
	     i++) /* the hosts report that before guard acts */
		jobworld_turn(w, 1000);
	for (int i = 0; i < ROUNDS; i++) {
		uint32_t host = below(w, (uint32_t)w->sim->nhosts);

		pass(&r, SETTLE_S);
		if (model_host(w->d->m, host)->health == HOST_LIVE)
			disturb(&r, host);
		if (below(w, 2) == 0)
			restart_guard(&r);
		pass(&r, SETTLE_S);
		host = below(w, (uint32_t)w->sim->nhosts);
		if (!is_armed(w) ||
		    model_host(w->d->m, host)->health != HOST_LIVE)
			continue;
		kill_host(&r, host);
		if (w->sim->hosts[host].power == SIM_POWER_OFF &&
		    host != r.owner && below(w, 2) == 0)
			unplug(&r, host);
		else
			heal(w, host);
	}
}
