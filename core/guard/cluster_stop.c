/* Guard's part in `cluster stop`: it ends that hold when the hosts are back. */
#include <string.h>

#include "core/guard/guard_priv.h"
#include "core/model/wanted.h"

bool
guard_is_halted(const struct guard *g)
{
	const struct notice *hold =
	    notice_find(g->m, NOTICE_HOLD, g->cluster, "");

	return hold != NULL && strcmp(hold->text, NOTICE_BY_HALT) == 0;
}

/* Returns how long the absent hosts may take. One that is off boots nothing,
 * but it may switch on late. */
static int64_t
patience_ms(const struct guard *g)
{
	enum { POWER_ON_MS = 300000 };
	int64_t ms = g->conf->boot_grace_ms;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);

		if (h->health != HOST_LIVE && !guard_is_off(g, h) &&
		    !notice_host_is_down(g->m, h))
			return ms;
	}
	return ms < POWER_ON_MS ? ms : POWER_ON_MS;
}

/* A slower host gets that time. After that it has failed, like any other. */
static bool
is_over(const struct guard *g)
{
	int64_t grace_ms = patience_ms(g);
	bool absent = false, settled = false, due = false;

	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);
		const struct notice *n =
		    notice_find(g->m, NOTICE_HALT, g->cluster, h->name);
		bool live = h->health == HOST_LIVE;

		if (wanted_is_halting(g->m, h) || h->health == HOST_WAITING)
			return false;
		settled |= live && h->facts.uptime_s > grace_ms / 1000;
		if (n == NULL)
			continue;
		absent |= !live;
		/* It has booted, or should be off since long. */
		due |= live || model_wall_ms(g->m) > notice_at_ms(n) + grace_ms;
	}
	return !absent || (settled && due);
}

void
guard_follow_halt(struct guard *g)
{
	bool over = is_over(g);

	if (over && guard_is_halted(g))
		guard_keep(g, NOTICE_HOLD, "", NULL);
	g->halting = false;
	for (uint32_t i = g->first; i < g->end; i++) {
		const struct host *h = model_host(g->m, i);
		const struct notice *n;

		if (over)
			guard_keep(g, NOTICE_HALT, h->name, NULL);
		/* An operator's own hold may end before the host does. */
		if (wanted_is_halting(g->m, h) &&
		    notice_find(g->m, NOTICE_HOLD, g->cluster, "") == NULL)
			guard_keep(g, NOTICE_HOLD, "", NOTICE_BY_HALT);
		n = notice_find(g->m, NOTICE_HALT, g->cluster, h->name);
		g->halting |=
		    n != NULL && model_wall_ms(g->m) < notice_at_ms(n);
	}
}
