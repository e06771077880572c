/* Going back in time when what this session saw could not be kept. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/resource.h>

#include <cmocka.h>

#include "backends/replay/tape.h"
#include "core/base/err.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/console/travel.h"

static void
keep(void *arg, const struct event *e)
{
	tape_add(arg, e);
}

/* The last seconds are written when now is left, and a disk may be full by then. */
static void
full_disk(void **state)
{
	struct mono next = MONO_NEVER;
	struct rlimit was, full;
	struct travel t;
	struct scene s;
	struct err err;

	(void)state;
	scene_init(&s);
	travel_init(&t, &s.app, s.model, NULL);
	t.tape = tape_open(&s.conf, s.now, s.wall_ms, &err);
	assert_non_null(t.tape);
	s.tee = (struct event_sink){ keep, t.tape };
	scene_pass(&s, 2, 0xf);
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &was);
	full = (struct rlimit){ 1, was.rlim_max };
	setrlimit(RLIMIT_FSIZE, &full);
	scene_press(&s, "Z");
	travel_do(&t, s.now, s.wall_ms);
	travel_turn(&t, s.now, s.wall_ms, &next);
	setrlimit(RLIMIT_FSIZE, &was);
	assert_int_equal(s.app.ui.time.mode, TIME_NOW);
	assert_true(scene_shows(&s, "Cannot go back in time: "));
	tape_free(t.tape);
	travel_free(&t);
	scene_free(&s);
}

static void
a_refused_time_leaves_the_console_in_the_present(void **state)
{
	struct travel t;
	struct scene s;
	struct err err;

	(void)state;
	scene_init(&s);
	travel_init(&t, &s.app, s.model, NULL);
	t.tape = tape_open(&s.conf, s.now, s.wall_ms, &err);
	assert_non_null(t.tape);
	s.tee = (struct event_sink){ keep, t.tape };
	scene_pass(&s, 2, 0xf);
	scene_press(&s, "@1<Enter>");
	travel_do(&t, s.now, s.wall_ms);
	assert_int_equal(s.app.ui.time.mode, TIME_NOW);
	assert_true(scene_shows(&s, "is not a time"));
	tape_free(t.tape);
	travel_free(&t);
	scene_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(full_disk),
		cmocka_unit_test(a_refused_time_leaves_the_console_in_the_present),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
