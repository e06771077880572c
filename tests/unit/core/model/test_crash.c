/* A crash as a running process sees it: the logs come later than the domains.
 * tests/cli/check-crashed.sh has the logs themselves. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/crash.h"
#include "core/protect/verdict.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static struct world w;
static const char *setting; /* of web's definition */
static int64_t wall_ms;

/* web has no UUID in its definition. */
static void
report(uint32_t host, const char *facts)
{
	char *web = x_asprintf("name = \"web\"\nmemory = 128\n%s\n", setting);
	const struct def_file files[] = {
		{ .path = "/etc/xen/web.cfg", .text = web, .len = strlen(web) },
		{ .path = HOSTSETUP_PATH, .text = facts, .len = strlen(facts) },
	};
	const struct defs *defs = defs_read(NULL, files, 2, NULL);
	struct event e = { EVENT_DEFS, host, w.now, wall_ms, .u.defs = defs };

	model_apply(w.model, &e);
	defs_unref(defs);
	x_free(web);
}

static const struct vm *
web_at(int64_t s)
{
	struct mono next = MONO_NEVER;

	w.now = mono_add_ms(w.now, s * 1000 - wall_ms);
	wall_ms = s * 1000;
	world_send(&w, 0);
	model_tick(w.model, w.now, wall_ms, &next);
	assert_int_equal(model_nvms(w.model), 1);
	return model_vm_at(w.model, 0);
}

static void
begin(void)
{
	wall_ms = 0;
	setting = "";
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.obs[0].wall_ms = OBS_UNKNOWN;
}

static void
ends_with_the_next_start(void **state)
{
	struct crash c;

	(void)state;
	begin();
	report(0, "ran\tweb\t10\n");
	world_dom(&w, 0, 5, 1, "web");
	assert_false(vm_troubled(web_at(100)));
	world_undom(&w, 0, 5);
	assert_false(vm_troubled(web_at(101)));
	report(0, "ran\tweb\t100\ncrash\tweb\t100 watchdog\n");
	assert_true(vm_troubled(web_at(105)));
	assert_true(crash_of(&c, w.model, web_at(200)));
	assert_true(c.host == 0 && c.at_ms == 100000 && c.watchdog);

	/* It runs and stops between two polls of the log. */
	world_dom(&w, 0, 6, 2, "web");
	assert_false(vm_has_crashed(web_at(201)));
	world_undom(&w, 0, 6);
	assert_false(vm_has_crashed(web_at(202)));
	world_free(&w);
}

static void
allows_for_a_wrong_clock(void **state)
{
	struct event e = { EVENT_OBS, 1, .wall_ms = 100000 };

	(void)state;
	begin();
	e.at = w.now;
	e.u.obs = &w.obs[1];
	w.obs[1].wall_ms = e.wall_ms + 3600000;
	model_apply(w.model, &e);
	report(0, "ran\tweb\t90\ncrash\tweb\t90 crash\n");
	assert_false(vm_has_crashed(web_at(100))); /* h1 may have run it */
	report(1, "ran\tweb\t3680\n");
	assert_true(vm_has_crashed(web_at(100)));
	report(1, "ran\tweb\t3695\n");
	assert_false(vm_has_crashed(web_at(101)));
	assert_int_equal(crash_last_run(w.model, web_at(102)).host, 1);
	world_free(&w);
}

static void
ignores_absurd_times(void **state)
{
	(void)state;
	begin();
	report(1, "");
	report(0, "crash\tweb\t99999999999999999999 crash\ncrash\tweb\t-5\n");
	assert_false(vm_has_crashed(web_at(100)));
	world_free(&w);
}

static enum gap_kind
gap_at(int64_t s)
{
	struct gap g;

	verdict_run(&g, w.model, web_at(s));
	return g.kind;
}

static void
a_domain_that_stays_is_down(void **state)
{
	static const struct {
		const char *setting;
		enum shutdown_reason reason;
		enum gap_kind soon, late; /* after 90 s, and after an hour */
	} rows[] = {
		{ "", REASON_POWEROFF, GAP_DOWN, GAP_DOWN },
		{ "on_poweroff='preserve'", REASON_POWEROFF, GAP_NONE,
		    GAP_NONE },
		{ "on_poweroff='restart'", REASON_POWEROFF, GAP_CRASHED,
		    GAP_CRASHED },
		{ "", REASON_REBOOT, GAP_CRASHED, GAP_CRASHED },
		{ "", REASON_SOFT_RESET, GAP_CRASHED, GAP_CRASHED },
		{ "", REASON_SUSPEND, GAP_NONE, GAP_DOWN },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		struct obs_dom *d;

		begin();
		setting = rows[i].setting;
		report(0, "");
		d = world_dom(&w, 0, 5, 1, "web");
		assert_int_equal(gap_at(100), GAP_NONE);
		d->flags = DOM_SHUTDOWN;
		d->reason = rows[i].reason;
		assert_int_equal(gap_at(101), GAP_NONE);
		assert_int_equal(gap_at(130), GAP_NONE);
		assert_int_equal(gap_at(191), rows[i].soon);
		assert_int_equal(gap_at(3700), rows[i].late);
		assert_int_equal(remedy_for_down(w.model, web_at(3701)).id,
		    d->reason == REASON_SUSPEND ? REMEDY_REPAIR : REMEDY_KILL);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ends_with_the_next_start),
		cmocka_unit_test(allows_for_a_wrong_clock),
		cmocka_unit_test(ignores_absurd_times),
		cmocka_unit_test(a_domain_that_stays_is_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
