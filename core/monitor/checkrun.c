/* Describes runs of checks. backends/monitor/checkrunner.c runs them. */
#include "core/monitor/checkrun.h"

#include <assert.h>

#include "core/base/mem.h"

struct checkrun *
checkrun_new(int timeout_ms)
{
	struct checkrun *e = x_calloc(1, sizeof *e);

	e->timeout_ms = timeout_ms;
	e->service = MODEL_NONE;
	return e;
}

void
checkrun_free(struct checkrun *e)
{
	arena_free(&e->mem);
	x_free(e);
}

void
checkrun_add(struct checkrun *e, const char *const *words)
{
	for (; *words != NULL; words++) {
		assert(e->argc + 1 < sizeof e->argv / sizeof e->argv[0]);
		e->argv[e->argc++] = arena_strdup(&e->mem, *words);
	}
}
