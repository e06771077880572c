/* VMs without autostart are started and stopped behind guard's back, and
 * hosts lose power. Whether or not guard has seen it happen, exactly those that
 * were not stopped must run afterwards, or be an alarm. */
#include <string.h>

#include "backends/sim/simworld.h"
#include "core/model/notice.h"
#include "tests/lib/jobworld.h"

enum { ROUNDS = 4, SETTLE_S = 400, HAPPEN_S = 60, VMS_MAX = 8 };

static void
pass(struct jobworld *w, int seconds, bool guarded)
{
	for (int i = 0; i < seconds; i += 2)
		(guarded ? jobworld_guard_turn : jobworld_turn)(w, 2000);
}

static bool
runs(const struct jobworld *w, uint32_t vm)
{
	return simworld_where(w->sim, vm) != SIM_NONE;
}

static void
start_or_stop(struct jobworld *w, bool *wanted)
{
	uint32_t vm = below(w, (uint32_t)w->sim->nvms);
	uint32_t host = simworld_where(w->sim, vm);
	struct err err;

	say(w, "xl %s %s", wanted[vm] ? "destroy" : "create",
	    w->sim->vms[vm].name);
	if (host == SIM_NONE)
		wanted[vm] = simworld_start(w->sim, 0, vm, &err) == 0;
	else
		wanted[vm] =
		    simworld_destroy(w->sim, host,
			simdom_of(&w->sim->hosts[host], vm, SIM_PLAIN)->domid,
			&err) != 0;
}

static void
control_all(struct jobworld *w, enum backend_control what)
{
	for (uint32_t i = 0; i < w->sim->nhosts; i++)
		jobworld_control(w, i, what);
}

/* With `held`, a wanted VM may be down. */
static void
check(struct jobworld *w, const bool *wanted, bool held)
{
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++) {
		const char *name = w->sim->vms[vm].name;
		const struct notice *n =
		    notice_find(w->d->m, NOTICE_LEFT_DOWN, 0, name);

		if (held && wanted[vm] && !runs(w, vm)) {
			jobworld_expect(w,
			    n != NULL && strstr(n->text, "ha resume") != NULL,
			    "%s is down without its alarm", name);
			w->restarted++;
			continue;
		}
		jobworld_expect(w, runs(w, vm) == wanted[vm] && n == NULL,
		    "%s is %s and %s: %s", name,
		    wanted[vm] ? "wanted" : "stopped",
		    runs(w, vm) ? "runs" : "is down",
		    n != NULL ? n->text : "no alarm");
	}
}

static void
hold(struct jobworld *w, int64_t until_ms)
{
	notice_apply(w->d->m,
	    &(struct notice){ NOTICE_HOLD, 0, "", "test", until_ms });
}

void
jobworld_wanted_play(struct jobworld *w)
{
	bool wanted[VMS_MAX] = { false };

	jobworld_expect(w, w->sim->nvms <= VMS_MAX, "too many VMs");
	for (uint32_t vm = 0; vm < w->sim->nvms; vm++)
		wanted[vm] = runs(w, vm);
	pass(w, HAPPEN_S, true);
	for (int i = 0; i < ROUNDS; i++) {
		bool seen = below(w, 2) == 0;
		uint32_t what = below(w, 4);

		say(w, "EVENT %u, %s", what, seen ? "seen" : "unseen");
		if (what == 0)
			control_all(w, CONTROL_SIM_DIE);
		else if (what == 1)
			jobworld_control(w, jobworld_any_host(w, 0),
			    CONTROL_SIM_DIE);
		else
			start_or_stop(w, wanted);
		pass(w, HAPPEN_S, seen);
		control_all(w, CONTROL_SIM_HEAL);
		if (!seen)
			jobworld_guard_restart(w);
		if (below(w, 3) == 0) {
			hold(w, desk_wall(w->now) + NOTICE_LASTING_MS);
			pass(w, SETTLE_S, true);
			check(w, wanted, true);
			hold(w, 0);
		}
		pass(w, SETTLE_S, true);
		check(w, wanted, false);
	}
}
