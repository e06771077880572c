/* What a session makes of other consoles' words, beside simulated hosts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/config/simgen.h"
#include "core/validate/conf_check.h"
#include "core/base/mem.h"
#include "tui/session/session.h"

enum { GATHER_MS = 20000, REFRESH_MS = 200, STALE_MS = 1500 };

static void
count_oaths(void *arg, const struct event *e)
{
	if (e->type == EVENT_OATH)
		++*(int *)arg;
}

static void
turn(struct session *s)
{
	session_turn(s, mono_add_ms(loop_now(), 50));
}

/* A host is dead, which another console noticed first, and told of once. */
static void
hears_oaths_early(void **state)
{
	const struct conf_generate g = { 1, 2, 4 };
	struct mono end;
	struct session s;
	struct conf conf;
	struct oath o;
	int told = 0;
	char *vm;

	(void)state;
	conf_init(&conf);
	simgen_add(&conf, &g, NULL, 0);
	conf_complete(&conf);
	conf.refresh_ms = REFRESH_MS;
	conf.stale_ms = STALE_MS;
	session_open(&s, &conf);
	s.also = (struct event_sink){ count_oaths, &told };
	assert_int_equal(session_gather(&s, GATHER_MS), 0);
	vm = x_strdup(model_vm_at(s.model, 0)->name);
	o = (struct oath){ .vm = vm,
		.host = model_vm_at(s.model, 0)->copies[0].host };
	wiring_control(&s.wiring, o.host, CONTROL_SIM_DIE, loop_now());
	o.sworn_ms = loop_wall_ms();
	session_hear_oath(&s, &o);
	x_free(vm);
	assert_int_equal(told, 0);
	end = mono_add_ms(loop_now(), GATHER_MS);
	while (told == 0 && mono_before(loop_now(), end))
		turn(&s);
	assert_int_equal(told, 1);
	assert_true(model_vm_at(s.model, 0)->copies[0].sworn);
	turn(&s);
	assert_int_equal(told, 1);
	session_close(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(hears_oaths_early),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
