/* Lets a command measure the load, which the console and guard have at hand. */
#include "tui/session/measuring.h"

#include <stdio.h>
#include <unistd.h>

#include "core/protect/slowfacts.h"

enum {
	/* A disk must be silent for 10 s before that counts, so a shorter time
	 * does not show that there is no cause. */
	ENOUGH_MS = LOAD_FIRST_MS + OBS_LOAD_MS,
	LIMIT_MS = LOAD_WINDOW_MS,
	LOOK_MS = 250,
};

/* A host that shares the VM's pool may have reported since the verdict. */
static bool
is_outdated(const struct slow *s, const struct model *m)
{
	struct slowfacts_users users;

	if (!s->lacks_hosts)
		return false;
	slowfacts_users(&users, s, m);
	return users.n > 0;
}

static bool
is_judged(const struct model *m, const struct vm *vm)
{
	const struct slow s = slow_of(m, vm);
	const struct load_host *h;

	if (s.kind == SLOW_UNKNOWN && s.unknown != SLOW_UNSEEN_DISK)
		return s.unknown != SLOW_MEASURING;
	if (is_outdated(&s, m))
		return false;
	if (slow_has_cause(&s) && !s.lacks_hosts)
		return true;
	h = load_of_host(m, s.host);
	return h == NULL || h->span_ms >= ENOUGH_MS;
}

static bool
is_done(const struct model *m, uint32_t id)
{
	FOR_EACH_VM (vm, m)
		if ((id == MODEL_NONE || vm->id == id) && !is_judged(m, vm))
			return false;
	return true;
}

void
measuring_await(struct session *s, uint32_t vm)
{
	const struct mono end = mono_add_ms(loop_now(), LIMIT_MS);

	if (s->frozen || s->reel != NULL || is_done(s->model, vm))
		return;
	s->brief = s->calm = false;
	session_tell_terms(s);
	if (isatty(STDERR_FILENO))
		fputs("Measuring for about 15 s ...\n", stderr);
	while (!is_done(s->model, vm) && mono_before(loop_now(), end))
		session_turn(s, mono_add_ms(loop_now(), LOOK_MS));
}
