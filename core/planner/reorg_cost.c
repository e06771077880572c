/* Which of two plans is the better one. */
#include "core/planner/reorg.h"

#include <string.h>

enum { PRIORITIES = 10 };

static int
compare(const uint32_t a[PRIORITIES], const uint32_t b[PRIORITIES])
{
	for (size_t i = 0; i < PRIORITIES; i++)
		if (a[i] != b[i])
			return a[i] < b[i] ? -1 : 1;
	return 0;
}

int
reorg_cost_cmp(const struct reorg_cost *a, const struct reorg_cost *b)
{
	int c = compare(a->missing, b->missing);

	if (c == 0)
		c = compare(a->astray, b->astray);
	if (c != 0)
		return c;
	if (a->interrupted != b->interrupted)
		return a->interrupted < b->interrupted ? -1 : 1;
	if (a->moves != b->moves)
		return a->moves < b->moves ? -1 : 1;
	if (a->soft != b->soft)
		return a->soft < b->soft ? -1 : 1;
	return a->uneven < b->uneven ? -1 : a->uneven > b->uneven;
}

struct reorg_cost
reorg_cost_worth(const struct reorg_cost *c)
{
	struct reorg_cost w = { .moves = 0 };

	memcpy(w.missing, c->missing, sizeof w.missing);
	memcpy(w.astray, c->astray, sizeof w.astray);
	return w;
}

bool
reorg_cost_misses(const struct reorg_cost *c)
{
	for (size_t i = 0; i < PRIORITIES; i++)
		if (c->missing[i] > 0 || c->astray[i] > 0)
			return true;
	return false;
}
