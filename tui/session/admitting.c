/* A forked child looks at the plan and the model as they are at that moment, as in
 * foresight.c. What takes too long is given up: then the operator has to decide without
 * it. */
#include "tui/session/admitting.h"

#include <string.h>

#include "backends/os/clock.h"
#include "tui/term/output.h"

enum {
	HOLD_MS = 200,
	LIMIT_MS = 3000,
};

void
admitting_open(struct admitting *x, struct wiring *w, const struct app *a)
{
	*x = (struct admitting){ .app = a, .look = a->looks,
		.beside = w != NULL ? wiring_beside(w) : NULL,
		.found = { .verdict = ADMISSION_OPEN } };
}

static bool
is_awaited(const struct admitting *x)
{
	return x->app->ui.act.stage == ACT_LOOK;
}

static bool
is_begun(const struct admitting *x)
{
	return x->look == x->app->looks;
}

bool
admitting_holds(const struct admitting *x, struct mono now)
{
	return is_awaited(x) && (!is_begun(x) ||
	    mono_diff_ms(now, x->began) < HOLD_MS);
}

static void
look(void *arg, int fd)
{
	const struct admitting *x = arg;
	struct admission a;

	admission_look(&a, &x->app->ui.act.order.plan, x->app->model);
	output_write_all(fd, &a, sizeof a);
}

static void
came(void *arg, const void *data, size_t n, bool ok)
{
	struct admitting *x = arg;

	x->busy = false;
	if (ok && n == sizeof x->found)
		memcpy(&x->found, data, n);
	else
		admission_give_up(&x->found);
}

static void
stop(struct admitting *x)
{
	if (x->busy)
		wiring_beside_stop(x->beside);
	x->busy = false;
	x->found.verdict = ADMISSION_OPEN;
}

const struct admission *
admitting_take(struct admitting *x, struct mono now)
{
	if (!is_awaited(x) || !is_begun(x))
		return NULL;
	if (x->busy && mono_diff_ms(now, x->began) >= clock_limit(LIMIT_MS)) {
		stop(x);
		admission_give_up(&x->found);
	}
	return x->found.verdict != ADMISSION_OPEN ? &x->found : NULL;
}

void
admitting_turn(struct admitting *x, struct mono now, struct mono *deadline)
{
	if (!is_awaited(x)) {
		stop(x);
		return;
	}
	if (!is_begun(x)) {
		stop(x);
		x->look = x->app->looks;
		x->began = now;
		x->busy = x->beside != NULL && wiring_beside_start(x->beside,
		    look, x, came, x, NULL) == 0;
		if (!x->busy)
			admission_give_up(&x->found);
	}
	mono_lower(deadline, !x->busy ? now : mono_add_ms(x->began,
	    admitting_holds(x, now) ? HOLD_MS : clock_limit(LIMIT_MS)));
}
