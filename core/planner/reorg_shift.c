/* Another order for a plan's moves, as somebody wants it: the same moves, one
 * of them earlier or later, and all that follows from that worked out anew.
 * What begins at the same time stands in an order of its own, so that one place
 * may not be enough. */
#include <string.h>

#include "core/base/mem.h"
#include "core/planner/reorg.h"
#include "core/planner/reorg_check.h"
#include "core/planner/route.h"

enum { PLACES = 32 };

static struct leg
leg_of(const struct move *m)
{
	return (struct leg){ .vm = m->vm, .from = m->from, .to = m->to,
		.live = m->kind == MOVE_LIVE, .aside = m->why == WHY_ASIDE };
}

/* The legs in their order, but for that one. */
static void
list_legs(struct route *to, const struct reorg *r, size_t move, size_t place)
{
	size_t n = 0;

	*to = (struct route){ .v = x_calloc(r->n + 1, sizeof *to->v),
		.n = r->n, .cap = r->n + 1 };
	for (size_t i = 0; i < r->n; i++) {
		if (n == place)
			n++;
		if (i != move)
			to->v[n++] = leg_of(&r->v[i]);
	}
	to->v[place] = leg_of(&r->v[move]);
}

static size_t
find_move(const struct reorg *r, const struct move *m)
{
	size_t i = 0;

	while (i + 1 < r->n && (r->v[i].vm != m->vm ||
	    r->v[i].from != m->from || r->v[i].to != m->to))
		i++;
	return i;
}

/* 1: it stands earlier, or later, then; 0: it does not; -1: it cannot be. */
static int
try_place(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want, size_t *move, size_t place, struct err *err)
{
	struct route legs;
	struct reorg now;
	size_t at;
	int rc;

	if (r->v[place].vm == r->v[*move].vm)
		return err_set(err, ERR_REFUSED, "step %zu also affects it",
		    place + 1);
	list_legs(&legs, r, *move, place);
	reorg_of_route(&now, f, want, &legs);
	route_free(&legs);
	at = find_move(&now, &r->v[*move]);
	rc = reorg_check_moves(f, want, &now, err);
	if (rc == 0 && (place < *move ? at < *move : at > *move)) {
		reorg_free(r);
		*r = now;
		*move = at;
		return 1;
	}
	reorg_free(&now);
	return rc;
}

int
reorg_shift(struct reorg *r, const struct fleet *f,
    const struct reorg_want *want, size_t *move, bool later, struct err *err)
{
	const char *name = f->vms[r->v[*move].vm].name;
	size_t most = later ? r->n - 1 - *move : *move;
	int rc = 0;

	for (size_t i = 1; rc == 0 && i <= most && i <= PLACES; i++)
		rc = try_place(r, f, want, move, later ? *move + i : *move - i,
		    err);
	if (rc > 0)
		return 0;
	if (rc == 0)
		return err_set(err, ERR_REFUSED, most == 0 ? "%.100s is "
		    "already the "
		    "%s" : "%.100s cannot be %s: simultaneous steps "
		    "are ordered by start_order and priority", name,
		    most == 0 ? later ? "last" : "first" : later ? "later" :
		    "earlier");
	return err_prefix(err, "%.100s cannot be %s", name, later ? "later" :
	    "earlier");
}
