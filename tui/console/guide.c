/* The demo's guide. A stage ends when the model shows its result, whichever
 * keys or commands have brought that about. */
#include "tui/console/guide.h"

#include <stdio.h>
#include <string.h>

#include "core/ha/failover.h"
#include "core/jobs/jobs.h"
#include "core/model/notice.h"
#include "core/model/slow.h"
#include "tui/table/fates.h"
#include "tui/views/tabs.h"
#include "tui/views/view.h"

enum { ARMING_MS = 5000, ANSWER_MS = 2000, FAREWELL_MS = 60000 };

static void
enter(struct guide *g, enum guide_stage stage, const struct app *a)
{
	if (stage != g->stage)
		g->since = a->now;
	g->stage = stage;
}

bool
guide_holds_screen(const struct guide *g, const struct app *a, struct mono now)
{
	char why[NOTICE_TEXT];

	return g->stage == GUIDE_PLUG && a->ui.guide[0] == '\0' &&
	    mono_diff_ms(now, g->since) < ARMING_MS &&
	    (model_nvms(a->model) == 0 ||
		notice_ha(why, a->model, CONF_NO_CLUSTER) != HA_ARMED);
}

void
guide_fault(struct guide *g, const struct app *a)
{
	if (g->stage != GUIDE_PLUG || a->fx.what != CONTROL_SIM_DIE)
		return;
	g->host = a->fx.host;
	enter(g, GUIDE_FAILOVER, a);
}

static bool
has_plan_running(const struct jobs *jobs)
{
	for (size_t i = 0; jobs != NULL && i < jobs_count(jobs); i++)
		if (jobs_at(jobs, i)->goal != NULL &&
		    !job_over(jobs_at(jobs, i)))
			return true;
	return false;
}

static bool
can_fail_back(const struct app *a)
{
	struct advice offer;

	return advise_offer(&offer, a->model, a->jobs) && offer.early == 0;
}

/* A VM that another one slows down; or NULL. */
static const struct vm *
find_victim(const struct model *m)
{
	FOR_EACH_VM (vm, m) {
		const struct slow s = slow_of(m, vm);

		if (slow_has_cause(&s) && s.has_culprit &&
		    s.culprit.vm != vm->id)
			return vm;
	}
	return NULL;
}

static bool
shows_load(const struct ui *ui)
{
	return strcmp(tabs_current(ui)->binding, "tab-load") == 0;
}

static enum guide_stage
next_stage(const struct guide *g, const struct app *a)
{
	const struct host *h = model_host(a->model, g->host);
	bool is_busy = has_plan_running(a->jobs);

	switch (g->stage) {
	case GUIDE_PLUG:
		return h->health == HOST_DOWN ? GUIDE_FAILOVER : g->stage;
	case GUIDE_FAILOVER:
		if (mono_diff_ms(h->last, g->since) > ANSWER_MS)
			return GUIDE_PLUG; /* it came back before guard acted */
		return h->health == HOST_DOWN &&
			!failover_is_due(h, a->model) && !is_busy ?
		    GUIDE_REPAIR :
		    g->stage;
	case GUIDE_REPAIR:
		return h->health == HOST_LIVE ? GUIDE_FAILBACK : g->stage;
	case GUIDE_FAILBACK:
		if (h->health == HOST_DOWN)
			return GUIDE_FAILOVER;
		return h->ncopies > 0 && !is_busy ? GUIDE_FAREWELL : g->stage;
	case GUIDE_SLOW:
		return shows_load(&a->ui) || find_victim(a->model) == NULL ?
		    GUIDE_NONE :
		    g->stage;
	case GUIDE_FAREWELL:
		if (mono_diff_ms(a->now, g->since) > FAREWELL_MS / 3 &&
		    find_victim(a->model) != NULL)
			return GUIDE_SLOW;
		return mono_diff_ms(a->now, g->since) > FAREWELL_MS ?
		    GUIDE_NONE :
		    g->stage;
	case GUIDE_NONE: break;
	}
	return GUIDE_NONE;
}

/* The demo has the default keys. Each line fits 60 columns. */
static void
put_line(char *out, size_t size, const struct guide *g, const struct app *a)
{
	const struct host *h = model_host(a->model, g->host);

	switch (g->stage) {
	case GUIDE_PLUG:
		snprintf(out, size,
		    "Tour 1/4 Pull the plug: select %s, press X, then Enter.",
		    h->name);
		break;
	case GUIDE_FAILOVER:
		snprintf(out, size,
		    notice_find(a->model, NOTICE_TROUBLE, h->cluster,
			h->name) != NULL ?
			"Tour 2/4 Guard is unsure. Press O to fail %s over." :
			"Tour 2/4 Watch: guard fences %s, and restarts its "
			"VMs.",
		    h->name);
		break;
	case GUIDE_REPAIR:
		snprintf(out, size,
		    notice_is_booting(a->model, h) ?
			"Tour 3/4 Repair: %s is booting, for about 15 s." :
			"Tour 3/4 Repair: press O to power %s on again.",
		    h->name);
		break;
	case GUIDE_FAILBACK:
		if (has_plan_running(a->jobs))
			snprintf(out, size,
			    "Tour 4/4 Fail back: the VMs migrate to %s, live.",
			    h->name);
		else if (!can_fail_back(a))
			snprintf(out, size,
			    "Tour 3/4 Repair: guard updates the replicas on "
			    "%s.",
			    h->name);
		else
			snprintf(out, size,
			    "Tour 4/4 Fail back to %s: press O, then Enter.",
			    h->name);
		break;
	case GUIDE_FAREWELL:
		snprintf(out, size, "Done. %s",
		    fates_first(a->alarms) != NULL ?
			"Press 5 for the alarms, then a to acknowledge." :
			"Press 1 for the VMs, and x for all actions on one.");
		break;
	case GUIDE_SLOW:
		snprintf(out, size, "One more: %s is slow. Press 6 to see why.",
		    find_victim(a->model)->name);
		break;
	case GUIDE_NONE: out[0] = '\0'; break;
	}
}

/* A question takes y, a count or a name. False if none is open. */
static bool
put_answer(char *out, size_t size, const struct act *x)
{
	if (x->stage == ACT_ASK)
		snprintf(out, size, "Tour: press y to confirm.");
	else if (x->stage == ACT_CONFIRM)
		snprintf(out, size,
		    "Tour: type %.60s and press Enter to confirm.", x->word);
	return x->stage == ACT_ASK || x->stage == ACT_CONFIRM;
}

void
guide_follow(struct guide *g, struct app *a)
{
	if (g->stage == GUIDE_NONE)
		return;
	if (a->ui.time.mode != TIME_NOW) {
		snprintf(a->ui.guide, sizeof a->ui.guide,
		    "Tour: press z to return to the present.");
		return;
	}
	FOR_EACH_HOST (h, a->model)
		if ((g->stage == GUIDE_PLUG || g->stage == GUIDE_FAILBACK) &&
		    h->health == HOST_DOWN)
			g->host = h->id;
	enter(g, next_stage(g, a), a);
	if ((g->stage != GUIDE_REPAIR && g->stage != GUIDE_FAILBACK) ||
	    !put_answer(a->ui.guide, sizeof a->ui.guide, &a->ui.act))
		put_line(a->ui.guide, sizeof a->ui.guide, g, a);
}
