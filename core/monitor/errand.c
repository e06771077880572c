/* Builds errands. backends/monitor/errands.c runs them. */
#include "core/monitor/errand.h"

#include <assert.h>

#include "core/base/mem.h"

struct errand *
errand_new(int timeout_ms)
{
	struct errand *e = x_calloc(1, sizeof *e);

	e->timeout_ms = timeout_ms;
	e->service = MODEL_NONE;
	return e;
}

void
errand_free(struct errand *e)
{
	arena_free(&e->mem);
	x_free(e);
}

void
errand_add(struct errand *e, const char *const *words)
{
	for (; *words != NULL; words++) {
		assert(e->argc + 1 < sizeof e->argv / sizeof e->argv[0]);
		e->argv[e->argc++] = arena_strdup(&e->mem, *words);
	}
}
