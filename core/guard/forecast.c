/* Forecasts what guard would do if a host failed now, for `guard status`. It
 * solves the plan that it would apply, for one host at a time. */
#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/config/confmanual.h"
#include "core/guard/guard_priv.h"

enum { NAMES_MAX = 100, FORECAST_MS = 30000 };

struct names {
	char text[NAMES_MAX + sizeof ", ..."];
	size_t len;
	unsigned count;
	bool full;
};

static void
add_name(struct names *v, const char *name)
{
	size_t room = v->full ? 0 : NAMES_MAX - v->len;
	const char *comma = v->count++ > 0 ? ", " : "";
	size_t n = (size_t)snprintf(NULL, 0, "%s%s", comma, name);

	if (v->full)
		return;
	v->full = n > room;
	v->len += (size_t)snprintf(v->text + v->len, sizeof v->text - v->len,
	    "%s%s", comma, v->full ? "..." : name);
}

static const struct move *
start_of(const struct reorg *r, uint32_t vm)
{
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].vm == vm && r->v[i].kind == MOVE_START)
			return &r->v[i];
	return NULL;
}

static void
add_vm(struct names *up, struct names *down, const struct replan *r,
    uint32_t vm)
{
	const struct fleet_vm *x = &r->fleet.vms[vm];
	const struct move *start = start_of(&r->reorg, vm);
	char text[NOTICE_TEXT] = "";

	if (start != NULL && x->replicas != NULL &&
	    x->replicas[start->to] != NULL)
		guard_say(text, "%s (from %s)", x->name,
		    x->replicas[start->to]);
	if (start != NULL && x->lossless)
		guard_say(text, "%s (mirrored, loses nothing)", x->name);
	guard_say(text, "%s", x->name);
	add_name(start != NULL ? up : down, text);
}

/* Returns how many VMs would stay down. */
static size_t
describe(char out[NOTICE_TEXT], const struct replan *r, bool is_manual)
{
	const char *when = is_manual ? "once you confirm, " : "";
	struct names up = { .len = 0 }, down = { .len = 0 };
	const struct left *first = NULL;
	char why[NOTICE_TEXT] = "";

	for (uint32_t i = 0; i < r->fleet.nvms; i++)
		if (r->fleet.vms[i].at == r->want.hosts[0])
			add_vm(&up, &down, r, i);
	for (size_t i = r->reorg.nleft; i-- > 0;)
		if (r->fleet.vms[r->reorg.left[i].vm].at == r->want.hosts[0])
			first = &r->reorg.left[i];
	if (first != NULL)
		reorg_left_why(why, sizeof why, first, &r->fleet);
	if (up.count + down.count == 0)
		guard_say(out, "no VM runs there");
	else if (down.count == 0)
		guard_say(out, "%s%s would restart", when, up.text);
	else
		guard_say(out, "%s%s%s%s would stay down%s%s%s%s",
		    up.count > 0 ? when : "", up.text,
		    up.count > 0 ? " would restart; " : "", down.text,
		    first != NULL ? ". " : "",
		    first != NULL ? r->fleet.vms[first->vm].name : "",
		    first != NULL ? ": " : "", why);
	return down.count;
}

/* Likewise. Without a plan, all would. */
static size_t
foresee(char out[NOTICE_TEXT], struct guard *g, const struct host *h)
{
	const char *const words[] = { goal_infos[REORG_DOWN].word, h->name };
	struct replan r = { .cluster = 0 };
	struct goal goal = { .names = NULL };
	struct err err = { 0 };
	size_t down = h->ncopies;

	if (goal_parse(&goal, words, 2, &err) == 0 &&
	    guard_prepare(g, &r, &goal, &err) == 0) {
		replan_solve(&r);
		down =
		    describe(out, &r, confmanual_host(model_conf(g->m), h->id));
	}
	guard_say(out, "unknown: %s", err.msg);
	goal_free(&goal);
	replan_free(&r);
	return down;
}

/* A large cluster takes longer to plan, so it is planned less often. */
static bool
is_due(const struct guard *g, const struct guard_host *s)
{
	return mono_reached(g->forecast_again, g->now) &&
	    (s->shape != model_shape(g->m) ||
		mono_reached(s->forecast_again, g->now));
}

static void
report(struct guard *g, const struct host *h, bool idle)
{
	struct guard_host *s = &g->hosts[h->id];
	const char *why = g->blocked[0] != '\0' ? g->blocked : s->unfit;
	char text[NOTICE_TEXT] = "", clean[NOTICE_TEXT], count[24];
	size_t down = h->ncopies;

	if (h->health != HOST_LIVE || why[0] != '\0') {
		s->forecast_again = g->now;
		guard_say(text, "no failover: %s", why);
	} else if (idle && is_due(g, s)) {
		s->shape = model_shape(g->m);
		s->forecast_again = mono_add_ms(g->now, FORECAST_MS);
		g->forecast_again =
		    mono_add_ms(g->now, (int64_t)model_nvms(g->m) / 10);
		down = foresee(text, g, h);
	} else {
		return;
	}
	/* As the model keeps it, or it would be written in every turn. */
	utf8_clean(clean, sizeof clean, text, strlen(text));
	guard_keep(g, NOTICE_FORECAST, h->name,
	    h->health == HOST_LIVE ? clean : NULL);
	if (notice_find(g->m, NOTICE_HOLD, g->cluster, "") != NULL)
		down = h->ncopies;
	snprintf(count, sizeof count, "%zu", down);
	guard_keep(g, NOTICE_STAY_DOWN, h->name,
	    h->health == HOST_LIVE && down > 0 ? count : NULL);
}

void
guard_forecast(struct guard *g, bool idle)
{
	uint32_t count = g->end - g->first;

	g->turns++;
	for (uint32_t i = 0; g->conf->on_host_down == ON_AUTO && i < count; i++)
		report(g, model_host(g->m, g->first + (g->turns + i) % count),
		    idle);
}
