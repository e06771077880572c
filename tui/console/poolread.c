/* Lists the pools for home's meters, unless guard or a command has lately done
 * so. No action waits for this listing, and it never replaces a newer one. */
#include "tui/console/poolread.h"

#include "core/model/poolfill.h"
#include "tui/views/view.h"

enum {
	LOOK_MS = 1000,
	AGAIN_MS = 20 * 60000,
	MOST_HOSTS = 16, /* a listing logs in to each; more are left to guard */
};

static bool
is_needed(const struct model *m)
{
	bool is_old = false;

	FOR_EACH_HOST (h, m) {
		if (h->health == HOST_WAITING)
			return false;
		is_old |=
		    h->health == HOST_LIVE && poolfill_age_ms(m, h) > AGAIN_MS;
	}
	return is_old;
}

void
poolread_turn(struct poolread *p, const struct app *a, struct work *w)
{
	const struct inventory_want pools = { .parts = WANT_POOLS };
	uint64_t serial = inventory_of(a->model)->serial;

	if (model_nhosts(a->model) > MOST_HOSTS ||
	    a->ui.time.mode != TIME_NOW || ui_context(&a->ui) != CTX_HOME ||
	    a->probing > 0 || jobs_running(work_jobs(w)) > 0) {
		/* Nor on the operator's way out through home. */
		if (mono_before(p->due, mono_add_ms(a->now, LOOK_MS)))
			p->due = mono_add_ms(a->now, LOOK_MS);
		return;
	}
	if (p->listing)
		p->listing = serial == p->serial && !work_take_aside(w);
	if (!mono_reached(p->due, a->now))
		return;
	p->due = mono_add_ms(a->now, LOOK_MS);
	if (!is_needed(a->model))
		return;
	*p = (struct poolread){ mono_add_ms(a->now, AGAIN_MS), !a->demo,
		serial };
	if (a->demo) /* its guard uses the listing aside, and no host hangs */
		work_inventory(w, &pools);
	else
		work_list_aside(w, &pools);
}
