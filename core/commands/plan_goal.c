/* Copies and frees the goal that a plan or a job owns. */
#include "core/base/mem.h"
#include "core/planner/goal.h"

void
goal_free(struct goal *g)
{
	for (size_t i = 0; i < g->n; i++)
		x_free(g->names[i]);
	x_free(g->names);
	*g = (struct goal){ .names = NULL };
}

struct goal *
goal_copy(const struct goal *g)
{
	struct goal *to;

	if (g == NULL)
		return NULL;
	to = x_calloc(1, sizeof *to);
	to->kind = g->kind;
	to->n = g->n;
	to->names = x_calloc(g->n, sizeof *to->names);
	for (size_t i = 0; i < g->n; i++)
		to->names[i] = x_strdup(g->names[i]);
	return to;
}

void
goal_drop(struct goal *g)
{
	if (g == NULL)
		return;
	goal_free(g);
	x_free(g);
}
