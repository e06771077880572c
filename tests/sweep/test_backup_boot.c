/* The verdict of a restore test. Only what the copy does makes it bad. */
#include <string.h>

#include "tests/sweep/backups.h"

#define COPY              "backup-test-1"
#define CHECK(name, rest) "{ name = \"" name "\"; vms = [ \"db\" ]; " rest " }"
#define PORT              CHECK("pg", "type = \"tcp\"; port = 5432;")
#define PLUGIN                                                                 \
	CHECK("own", "type = \"plugin\"; command = \"check_x {address}\";")
#define CHECKS(list) "checks = ( " list " );"

static const char *addresses;

static void
set_up_copy(void)
{
	backups_set_up();
	backups_add();
	addresses = "192.0.2.30 2001:db8::4 127.0.0.1 fe80::1 192.0.2.29";
	fake_boot("alpha", COPY, 9, "");
	backups_answer("test_*", 0, "", "");
	backups_answer("test_boot *", 0, "9\n", "");
	backups_answer("test_state *", 0, "runs\n", "");
	backups_answer("test_run *", 0, "0 OK\n", "");
	backups_answer("test_console *", 0, "\033[31mpanic\033[0m\r\nlogin",
	    "");
	backups_answer("test_remove *", 0, "removed\n", "");
}

static void
start(const char *settings)
{
	static struct sweep s = { .fakes = backups_fakes,
		.set_up = set_up_copy };

	s.settings = settings;
	sweep_start(&s);
}

static bool
boot(void)
{
	struct task t;

	sweep_task_init(&t, "alpha");
	STEP_PUT(&t.args, .cluster = "c", .vm = "db", .test.vm = COPY,
	    .backup.id = backups_id(0));
	task_step(&t, TASK_PREPARE, TASKSTEP_TEST_BEGIN, "begin");
	STEP_PUT(&task_step(&t, TASK_FINISH, TASKSTEP_BOOT, "boot")->args,
	    .test.text = guest_definition("alpha"), .test.seconds = 10,
	    .test.nics = 1, .test.ips = ONE_TEXT(addresses),
	    .test.gateways = "eth0=198.51.100.1, 192.0.2.30, nonsense",
	    .volume.fill_percent = 90);
	task_recovery(&t, TASK_THEN_CLEAN);
	return sweep_task(&t);
}

static void
check_good(bool done)
{
	backups_expect_no_blame();
	EXPECT(!done || sweep_said("verdict: passed: restored and answered on"),
	    "it has no verdict");
}

static void
test_good_copy(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .settings = CHECKS(PORT),
	    .fakes = backups_fakes,
	    .set_up = set_up_copy,
	    .run = boot,
	    .check = check_good });
}

static void
set_up_crash(void)
{
	set_up_copy();
	backups_answer("test_state *", 0, "ended\n", "");
}

static void
check_crash(bool done)
{
	EXPECT(!done && !sweep_said("verdict: passed"), "a bad copy passes");
}

static void
finish_crash(bool done)
{
	(void)done;
	EXPECT(fake_domain("alpha", COPY) == NULL, "the copy still runs");
}

static void
test_copy_that_crashes(void **state)
{
	(void)state;
	sweep_run(&(struct sweep){ .fakes = backups_fakes,
	    .fails = true,
	    .set_up = set_up_crash,
	    .run = boot,
	    .check = check_crash,
	    .finish = finish_crash });
}

static void
test_verdicts(void **state)
{
	static const struct {
		const char *settings, *call, *answer, *error;
		bool is_bad;
	} cases[] = {
		{ NULL, "test_state *", "ended\n",
		    "crashed or stopped; its console ends: panic | login",
		    true },
		{ NULL, "test_run *", "2 lost\n",
		    "did not answer a ping within 10 s (lost); a routed",
		    true },
		{ CHECKS(PORT), "test_run *", "2 refused\n",
		    "did not answer on port 5432 within 10 s (refused);",
		    true },
		{ NULL, "test_boot *",
		    "refused\nlibxl: error: bootloader failed\n",
		    "the copy did not start: bootloader failed", true },
		{ NULL, "test_boot *",
		    "refused\nfailed to free memory for the domain\n",
		    "did not start the copy: there is not enough free memory",
		    false },
		{ NULL, "test_state *", "closed\n", "gave way", false },
		{ CHECKS(PLUGIN), "test_run *", "127 not found\n",
		    "lacks the plugin of the check own", false },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		start(cases[i].settings);
		backups_answer(cases[i].call, 0, cases[i].answer, "");
		BACKUPS_REFUSED(boot(), cases[i].error);
		assert_int_equal(backups_is_marked(0), cases[i].is_bad);
		assert_int_equal(sweep_said("xendeck-verdict"),
		    cases[i].is_bad);
	}
}

static void
test_every_check_must_answer(void **state)
{
	(void)state;
	start(CHECKS(PORT ", " PLUGIN));
	backups_answer("test_run *check_x*", 0, "2 down\n", "");
	BACKUPS_REFUSED(boot(), "did not answer the check own");
	assert_true(backups_is_marked(0));
}

static void
test_copy_without_an_address(void **state)
{
	(void)state;
	start(CHECKS(CHECK("pg",
	    "type = \"tcp\"; port = 5432; address = \"::1\";")));
	addresses = "";
	BACKUPS_REFUSED(boot(), "failed: the copy gave no sign of life");
	backups_answer("test_state *", 0, "writes\n", "");
	BACKUPS_DONE(boot(), "verdict: started: restored and used its disk");
	BACKUPS_SAID("could not ask on port 5432");
	assert_false(backups_is_marked(0));

	backups_answer("test_state *", 0, "runs\n", "");
	fake_host("alpha")->fill = 95;
	BACKUPS_REFUSED(boot(), "is nearly full");
	backups_expect_no_blame();
}

static void
test_the_host_takes_no_address_of_the_guest(void **state)
{
	(void)state;
	start(NULL);
	backups_watch("test_address " COPY " 192.0.2.[23][09][/ ]*");
	backups_answer("test_dhcp *", 0, "missing\n", "");
	backups_answer("test_run *", 0, "2 lost\n", "");
	BACKUPS_REFUSED(boot(), "DHCP needs dnsmasq-base");
	assert_int_equal(backups_seen(), 0);
}

static void
test_the_end_is_proven(void **state)
{
#define END()                                                                  \
	SWEEP_STEP(TEST_END, "alpha", .test.vm = COPY,                         \
	    .test.leftovers = ONE_TEXT("/dev/alpha/left"))
	(void)state;
	start(NULL);
	fake_create("alpha", "/dev/alpha/left", FAKE_CHUNK);
	backups_answer("destroy *", 0, "", "");
	BACKUPS_REFUSED(END(), "was not destroyed");
	assert_non_null(fake_find("alpha", "/dev/alpha/left"));
	fake_halt("alpha", COPY, "");
	backups_answer("test_remove *", 0, "", "");
	BACKUPS_REFUSED(END(), "was not removed");
	backups_answer("test_remove *", 0, "removed\n", "");
	assert_true(END());
	assert_null(fake_find("alpha", "/dev/alpha/left"));
}

static void
test_a_replica_is_cloned_from_one_round(void **state)
{
#define MARK(time, disk) "/dev/alpha/xdrep.20270104T0" time "0000Z.beta.." disk
	static const struct path_pair clones[] = {
		{ "/dev/alpha/root", "/dev/alpha/test-root" },
		{ "/dev/alpha/data", "/dev/alpha/test-data" },
	};
	uint64_t older;

	(void)state;
	start(NULL);
	older = fake_digest(fake_snapshot(backups_disk(), MARK("1", "root")));
	fake_scribble(fake_snapshot(backups_disk(), MARK("2", "root")), 0, 1);
	BACKUPS_REFUSED(BACKUPS_STEP(TEST_BEGIN, .test.vm = COPY,
			    .test.clones = { clones, 2 }),
	    "has no complete round");
	fake_snapshot(guest_disk("alpha", 1), MARK("1", "data"));
	assert_true(SWEEP_STEP(TEST_BEGIN, "alpha", .test.vm = COPY,
	    .test.clones = { clones, 2 }));
	assert_true(fake_digest(fake_find("alpha", clones[0].to)) == older);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_good_copy),
		cmocka_unit_test(test_copy_that_crashes),
		cmocka_unit_test(test_verdicts),
		cmocka_unit_test(test_copy_without_an_address),
		cmocka_unit_test(test_the_host_takes_no_address_of_the_guest),
		cmocka_unit_test(test_the_end_is_proven),
		cmocka_unit_test(test_a_replica_is_cloned_from_one_round),
		cmocka_unit_test(test_every_check_must_answer),
	};

	return cmocka_run_group_tests(tests, sweep_enter, sweep_leave);
}
