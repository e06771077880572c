/* See shellpace.h. */
#include "backends/observe/shellpace.h"

#include "core/xen/xltime.h"

int
shellpace_limit_s(const struct shellobs *o, int least_s)
{
	enum { MOST_S = 24 * 60 * 60 };
	int64_t s = o->base.terms.patience_ms / 1000;

	return s > MOST_S ? MOST_S : s > least_s ? (int)s : least_s;
}

/* A host that was slow may be slow again; a quick one that falls silent is
 * noticed soon, unless the operator has asked for more patience. */
int
shellpace_list_limit_s(const struct shellobs *o)
{
	int most = shellpace_limit_s(o, SHELL_LOADED_S);
	int64_t s = 4 * o->list_took / 1000;

	if (!o->list.valid || s > most || most > SHELL_LOADED_S)
		return most;
	return s > SHELL_FAST_S ? (int)s : SHELL_FAST_S;
}

bool
shellpace_needs_top(const struct shellobs *o)
{
	for (size_t i = 0; o->base.terms.calm_ms == 0 && i < o->list.n; i++)
		if (xltime_step_ns(o->list.doms[i].cpu_ns) > 0)
			return true;
	return false;
}

/* How long the second list waits. xentop has figures from its second block on.
 */
static int64_t
second_list_ms(const struct shellobs *o)
{
	if (shellpace_needs_top(o) && o->top.why == NULL &&
	    xentop_blocks(o->xentop) < 2)
		return INT64_C(2000) * o->top.seconds;
	return SHELL_MIN_MS;
}

/* News may break a slow host's peace, but not for ever: a domain that goes is
 * told twice, when it dies and when it is cleared away. Who asks waits for the
 * answer, and may keep it busy for half of the time. */
struct mono
shellpace_next_list(const struct shellobs *o)
{
	struct mono next = o->list_due, rest = o->list_rest,
		    soon = mono_add_ms(o->list_asked, SHELL_GAP_MS),
		    calm = mono_add_ms(o->list_asked, o->base.terms.calm_ms);

	if (!o->emitted && o->list_good && !shellslow_settled(o) &&
	    !mono_reached(o->first_by, o->now))
		return o->first_by;
	if (o->list_good && !o->list_again && o->defs.stage == DEFS_REPORTED &&
	    mono_before(next, calm))
		return calm;
	/* Rates need the second list, and xl counts CPU time in tenths of a
	 * second. */
	if (o->seq == 1 && o->list_good && !o->list_wanted)
		return mono_add_ms(o->list_asked, second_list_ms(o));
	if (o->list_wanted)
		rest = mono_add_ms(o->list_asked, 2 * o->list_took);
	if (o->list_again)
		mono_lower(&next,
		    o->hurried >= SHELL_HURRY && mono_before(soon, rest) ?
			rest :
			soon);
	return next;
}

bool
shellpace_rests(const struct shellobs *o)
{
	return o->base.terms.brief && o->base.terms.calm_ms > 0 &&
	    o->defs.stage == DEFS_REPORTED;
}

bool
shellpace_is_occupied(const struct shellobs *o)
{
	return o->slow.busy && o->slow.shell == NULL;
}

/* When the slow command that occupies the only shell may keep it. */
struct mono
shellpace_split_due(const struct shellobs *o)
{
	struct mono due = mono_add_ms(o->slow.asked, SHELL_SHARE_MS);

	if (!shellpace_is_occupied(o) || o->slow.alone)
		return MONO_NEVER;
	if (mono_before(due, shellpace_next_list(o)))
		due = shellpace_next_list(o);
	mono_lower(&due, mono_add_ms(o->slow.asked, SHELL_FIRST_MS));
	return due;
}

static int
refresh_ms(const struct shellobs *o)
{
	int ms = o->refresh_ms < SHELL_MIN_MS ? SHELL_MIN_MS : o->refresh_ms;

	if (!o->watch.alive && ms > SHELL_POLL_MS)
		ms = SHELL_POLL_MS;
	if (!mono_reached(o->settle, o->now))
		ms = SHELL_MIN_MS;
	return ms;
}

/* A host that answers slowly is left in peace three times as long, but not
 * until its metrics are stale. What else it is asked now and then does not
 * count: there may be news again. */
void
shellpace_plan_list(struct shellobs *o)
{
	int64_t every = refresh_ms(o);
	int64_t rest = 4 * o->list_took;
	int64_t most = o->list_took + SHELL_MIN_MS;

	if (most < SHELL_REST_MS)
		most = SHELL_REST_MS;
	o->list_rest = mono_add_ms(o->list_asked, rest < most ? rest : most);
	o->list_due = mono_add_ms(o->list_asked, every);
	if (mono_before(o->list_due, o->list_rest))
		o->list_due = o->list_rest;
	/* Lists without a gap would leave the shell to no other command. */
	if (mono_reached(o->list_due, o->now))
		o->list_due = mono_add_ms(o->now, SHELL_GAP_MS);
}

void
shellpace_soon(struct shellobs *o)
{
	struct mono due = mono_add_ms(o->now, 2 * SHELL_GAP_MS);

	o->list_again |= !o->emitted; /* somebody waits for the first one */
	mono_lower(&o->list_due,
	    mono_before(due, o->list_rest) ? o->list_rest : due);
}
