/* Backups and replicas list the pools too, so it rarely has to. */
#include "tui/guard/poolwatch.h"

#include "core/base/mem.h"
#include "core/ha/failover.h"
#include "core/monitor/sampler.h"
#include "core/pools/pool.h"
#include "core/protect/poolfault.h"
#include "core/protect/poolforecast.h"

enum {
	FIRST_MS = 20000,
	EVERY_MS = SAMPLER_LISTING_MS * 3 / 4,
	FRESH_MS = 60000
};

static void
share(void *work, const struct notice *n)
{
	work_notice(work, n);
}

static void
take(void *arg, const struct timeline *t)
{
	const struct poolwatch *w = arg;

	if (t->err.kind == ERR_NONE)
		poolforecast_put(w->s->model, t->want.cluster, t->want.name,
		    timeline_days_left(t),
		    &(struct notice_sink){ share, w->work });
}

static void
forecast(struct poolwatch *w)
{
	const struct model *m = w->s->model;
	const struct inventory *inv = inventory_of(m);
	struct timeline_want *v = x_calloc(inv->npools + 1, sizeof *v);
	int64_t now = loop_wall_ms() / 1000;
	size_t n = 0;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct host *h = model_host(m, inv->pools[i].host);

		if (!pool_is_first(m, &inv->pools[i]) ||
		    !conf_about(&w->s->conf, w->cluster, h->cluster))
			continue;
		v[n] = (struct timeline_want){ STATS_OF_POOL, h->cluster,
			.from = now - TIMELINE_TREND, .to = now,
			.unmarked = true };
		poolforecast_name(v[n++].name, h->name, inv->pools[i].name);
	}
	if (n > 0)
		timelines_start(&w->reader, &w->s->wiring, v, n,
		    &(struct timeline_sink){ take, w });
	x_free(v);
}

/* A failover's plan waits for the answers to all of guard's questions. */
static bool
may_fail_over(const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (failover_is_due(h, m) &&
		    mono_diff_ms(model_now(m), h->trouble_since) < EVERY_MS)
			return true;
	return false;
}

/* The advice for a VM that stays down depends on it. */
static void
list_for_advice(struct poolwatch *w)
{
	enum { PAUSE_MS = 30000 };

	if (!mono_reached(w->advice_due, loop_now()) ||
	    !poolfault_needs_listing(w->s->model))
		return;
	w->advice_due = mono_add_ms(loop_now(), PAUSE_MS);
	work_inventory(w->work,
	    &(struct inventory_want){ .parts = WANT_POOLS });
}

void
poolwatch_turn(struct poolwatch *w)
{
	const struct model *m = w->s->model;

	if (w->due.ns == 0)
		w->due = mono_add_ms(loop_now(), FIRST_MS);
	if (work_probing(w->work) > 0 || may_fail_over(m))
		return;
	if (!mono_reached(w->due, loop_now())) {
		list_for_advice(w);
		return;
	}
	if (!w->listing &&
	    notice_since_ms(m, inventory_of(m)->read_ms) > FRESH_MS) {
		w->listing = true;
		work_inventory(w->work,
		    &(struct inventory_want){ .parts = WANT_POOLS });
		return;
	}
	w->listing = false;
	w->due = mono_add_ms(loop_now(), EVERY_MS);
	forecast(w);
}
