/* What acts, on a dom0 of scripts: no turn may leave something that could go on at once
 * to the next news, which may be a second away. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "backends/config/confread.h"
#include "core/base/mem.h"
#include "tests/lib/fakedom0.h"
#include "tui/term/loop.h"
#include "tui/session/work.h"

enum { GATHER_MS = 20000, FAR_MS = 60000 };

struct rig {
	struct fakedom0 dom0;
	struct session s;
	struct work *w;
};

static int
setup(void **state)
{
	static const char text[] = "clusters = ( { name = \"c\"; hosts = ( {"
	    " name = \"h\"; transport = \"local\"; observer = \"shell\";"
	    " sudo = \"no\"; } ); } );\n";
	static struct rig g;
	struct conf_errors errs;
	struct conf conf;
	struct err err;

	fakedom0_start(&g.dom0);
	conf_init(&conf);
	conf_errors_init(&errs);
	assert_int_equal(confread_text("conf", text, sizeof text - 1, &conf,
	    &errs), 0);
	conf_errors_free(&errs);
	session_open(&g.s, &conf);
	assert_int_equal(session_gather(&g.s, GATHER_MS), 0);
	g.w = work_open(&g.s, false, NULL, &err);
	assert_non_null(g.w);
	*state = &g;
	return 0;
}

static int
teardown(void **state)
{
	struct rig *g = *state;

	work_close(g->w);
	session_close(&g->s);
	fakedom0_stop(&g->dom0);
	return 0;
}

static uint64_t
pause_first(struct rig *g)
{
	const struct vm *vm = model_vm_at(g->s.model, 0);
	struct request r;
	struct plan p;
	uint64_t id;

	request_init(&r, REQ_PAUSE);
	r.host = 0;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	r.domid = vm->copies[0].domid;
	plan_init(&p);
	plan_add(&p, &r, NULL);
	id = work_add(g->w, &p);
	plan_free(&p);
	return id;
}

static void
test_begins_at_once(void **state)
{
	struct rig *g = *state;
	uint64_t id = pause_first(g);
	struct mono end = mono_add_ms(loop_now(), FAR_MS);

	while (!mono_reached(end, loop_now())) {
		struct mono next = end;

		work_turn(g->w, &next);
		if (jobs_find(work_jobs(g->w), id)->steps[0].state ==
		    STEP_RUNNING) {
			assert_true(mono_reached(next, loop_now()));
			return;
		}
		session_turn(&g->s, next);
	}
	fail();
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_begins_at_once, setup,
		    teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
