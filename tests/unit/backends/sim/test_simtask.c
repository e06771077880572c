/* The demo's storage remembers what each step did. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "backends/os/argvcopy.h"
#include "backends/sim/sim.h"
#include "backends/sim/simsetup.h"
#include "backends/sim/simtask.h"
#include "core/base/mem.h"

#define NOON_2026_01_31 INT64_C(1769860800000)

struct fixture {
	struct conf conf;
	struct simworld *w;
	struct buf out;
};

static void
no_note(void *arg, uint32_t host, const char *text)
{
	(void)arg;
	(void)host;
	fail_msg("%s", text);
}

static int
setup(void **state)
{
	struct fixture *f = *state = x_calloc(1, sizeof *f);

	conf_init(&f->conf);
	assert_int_equal(sim_demo_conf(&f->conf), 0);
	f->w = simworld_new(&f->conf, no_note, NULL);
	f->w->wall_ms = NOON_2026_01_31;
	buf_init(&f->out, 1 << 20);
	return 0;
}

static int
teardown(void **state)
{
	struct fixture *f = *state;

	simworld_free(f->w);
	conf_free(&f->conf);
	buf_free(&f->out);
	x_free(f);
	return 0;
}

static int
run(struct fixture *f, const char *host, const char *const *words)
{
	char **argv = argvcopy_new(words);
	int status;

	argv = argvcopy_add(argv, "host=any");
	argv = argvcopy_add(argv, "token=1");
	argv = argvcopy_add(argv, "thin=-");
	buf_clear(&f->out);
	status =
	    simtask_run(f->w, simworld_host(f->w, host), argv, false, &f->out);
	argvcopy_free(argv);
	return status;
}

#define RUN(f, host, ...)                                                      \
	run(f, host, (const char *const[]){ __VA_ARGS__, NULL })
#define STEP(f, host, ...) assert_int_equal(RUN(f, host, __VA_ARGS__), 0)

static bool
lists(struct fixture *f, const char *text)
{
	STEP(f, "adler", "list", "list_host=falke", "list_host=spatz",
	    "list_host=zeisig", "clusters=berlin\\nlab", "vm=web1");
	return strstr(f->out.p, text) != NULL;
}

static void
a_volume_is_seen_by_the_hosts_of_its_pool(void **state)
{
	struct fixture *f = *state;

	STEP(f, "adler", "create", "path=/dev/vgs/new", "kb=1024");
	STEP(f, "zeisig", "create", "path=/dev/ssd/new", "kb=1024");
	STEP(f, "zeisig", "create", "path=/dev/drbd/by-res/new", "kb=1024");
	assert_true(lists(f, "falke\tvolume\t/dev/vgs/new\t1024\t"));
	assert_false(lists(f, "spatz\tvolume\t/dev/vgs/new"));
	assert_true(lists(f, "zeisig\tvolume\t/dev/ssd/new\t1024\tthin\t"));
	assert_false(lists(f, "spatz\tvolume\t/dev/ssd/new"));
	assert_true(lists(f, "spatz\tvolume\t/dev/drbd/by-res/new"));
	assert_int_equal(RUN(f, "adler", "create", "path=/dev/ssd/new", "kb=1"),
	    1);
}

static void
an_unknown_step_or_a_missing_key_fails(void **state)
{
	struct fixture *f = *state;

	assert_int_equal(RUN(f, "adler", "polish", "path=/dev/vgs/web1"), 1);
	assert_non_null(strstr(f->out.p, "another version of xendeck"));
	assert_int_equal(RUN(f, "adler", "resize", "path=/dev/vgs/web1"), 1);
	assert_string_equal(f->out.p,
	    "the step resize lacks its value for kb\n");
}

static void
a_rollback_undoes_growth_and_uses_the_snapshot_up(void **state)
{
	struct fixture *f = *state;

	STEP(f, "zeisig", "resize", "path=/dev/ssd/test-mail", "kb=9999999");
	assert_true(lists(f, "/dev/ssd/test-mail\t9999999\t"));
	STEP(f, "zeisig", "rollback", "path=/dev/ssd/test-mail",
	    "snapshot=/dev/ssd/snap.before-upgrade..test-mail");
	assert_true(lists(f, "/dev/ssd/test-mail\t8388608\t"));
	assert_false(lists(f, "before-upgrade"));
}

static void
a_snapshot_follows_its_renamed_origin(void **state)
{
	struct fixture *f = *state;

	STEP(f, "adler", "snapshot", "path=/dev/vgs/web4", "to=/dev/vgs/s");
	STEP(f, "adler", "rename", "path=/dev/vgs/web4", "to=/dev/vgs/old");
	assert_true(lists(f, "depends\t/dev/vgs/s\t/dev/vgs/old\tsnapshot\n"));
	assert_int_equal(RUN(f, "adler", "remove", "path=/dev/vgs/web4"), 1);
}

static void
backups_are_dated_and_pruned(void **state)
{
	struct fixture *f = *state;

	STEP(f, "adler", "open", "token=1", "def_host=adler",
	    "def=/etc/xen/web1.cfg", "vm=web1");
	STEP(f, "adler", "store", "token=1", "vdev=xvda", "path=/dev/vgs/web1",
	    "origin=/dev/vgs/web1", "vm=web1");
	STEP(f, "adler", "commit", "token=1", "vm=web1", "consistency=crash");
	assert_true(lists(f, "\tchosen\tberlin\tweb1\t20260131T120000Z\t\n"));
	assert_true(lists(f, "\tdef\tname = \"web1\"\n"));
	assert_true(lists(f, "web1\t20260131T023000Z"));
	STEP(f, "adler", "prune", "vm=web1",
	    "keep=--keep-last=1 --keep-hourly=0 --keep-daily=1 --keep-weekly=1 "
	    "--keep-monthly=0");
	assert_true(lists(f, "web1\t20260131T120000Z"));
	assert_false(lists(f, "web1\t20260131T023000Z"));
	assert_true(lists(f, "web1\t20260130T023000Z"));
	assert_false(lists(f, "web1\t20260129T023000Z"));
	assert_true(lists(f, "web1\t20260124T023000Z"));
	assert_true(lists(f, "db1\t20260129T023000Z"));
}

static const char *
drbd_on_zeisig(struct fixture *f)
{
	uint32_t host = simworld_host(f->w, "zeisig");

	simsetup_refresh(f->w, host);
	return hostsetup_get(&f->w->hosts[host].defs->setup, "drbd",
	    "/dev/drbd/by-res/ci");
}

static void
drbd_notices_that_its_peer_is_off(void **state)
{
	struct fixture *f = *state;

	assert_string_equal(drbd_on_zeisig(f), "Secondary UpToDate Connected");
	simworld_power_off(f->w, simworld_host(f->w, "spatz"));
	assert_string_equal(drbd_on_zeisig(f), "Secondary UpToDate Connecting");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_volume_is_seen_by_the_hosts_of_its_pool),
		TEST(an_unknown_step_or_a_missing_key_fails),
		TEST(a_rollback_undoes_growth_and_uses_the_snapshot_up),
		TEST(a_snapshot_follows_its_renamed_origin),
		TEST(backups_are_dated_and_pruned),
		TEST(drbd_notices_that_its_peer_is_off),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
