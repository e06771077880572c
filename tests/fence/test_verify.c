/* `fence verify` of beta, run on alpha, and its recovery. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "backends/fence/verification.h"
#include "backends/step/taskrun.h"
#include "core/base/str.h"
#include "tests/fence/trial.h"

#define BOTH BMC("beta") ", " OUTLET("beta")

struct row {
	const char *name, *devices;
	void (*set_up)(void);
	const char *told; /* what each peer then knows: see ha_tested */
	const char *says; /* NULL: it succeeds */
	int orders;
	bool stays_up; /* it must not be shut down */
	const char *spared;
};

static const struct row *row;
static struct machine *beta;

/* --- Situations --- */

static void
drops_pings(void)
{
	beta->pings = 0;
}

static void
has_vm(void)
{
	beta->has_vm = true;
}

static void
gamma_has_vm(void)
{
	world->machines[GAMMA].has_vm = true;
}

static void
gamma_gets_vm(void)
{
	world_at(30000, gamma_has_vm);
}

static void
has_dead_bmc(void)
{
	world->bmcs[BETA].is_dead = true;
}

static void
loses_bmc(void)
{
	world_at(30000, has_dead_bmc);
}

static void
has_lying_outlet(void)
{
	world->outlets[BETA].says_off = true;
}

static void
ignores_poweroff(void)
{
	beta->ignores_poweroff = true;
}

static void
ignores_poweroff_and_pings(void)
{
	ignores_poweroff();
	drops_pings();
}

static void
ignores_poweroff_and_logins(void)
{
	ignores_poweroff();
	beta->logins = 0;
}

static void
loses_only_its_sshd(void)
{
	ignores_poweroff();
	world_at(5000, ignores_poweroff_and_logins);
}

static void
hangs_in_poweroff(void)
{
	beta->hangs_in_poweroff = true;
}

static void
press_button(void)
{
	world_power(BETA, false);
	world_power(BETA, true);
}

static void
is_reset_by_hand(void)
{
	hangs_in_poweroff();
	world_at(100000, press_button);
}

static void
has_swapped_bmcs(void)
{
	world->bmcs[ALPHA].wired_to = BETA;
	world->bmcs[BETA].wired_to = ALPHA;
}

static void
has_strangers_bmc(void)
{
	world->bmcs[BETA].wired_to = STRANGER;
}

static void
has_strangers_outlet(void)
{
	world->outlets[BETA].wired_to = STRANGER;
}

static void
has_second_supply(void)
{
	beta->has_second_supply = true;
}

static void
has_idle_outlet(void)
{
	world->outlets[BETA].ignores_off = true;
}

static void
may_only_read(void)
{
	world->bmcs[BETA].ignores_on = true;
}

static void
stays_off(void)
{
	beta->stays_off = true;
}

static void
press_at_cut(const char *call)
{
	if (str_same(call, "off"))
		press_button();
}

/* Its kernel starts before the outlet is on, and its network after that. */
static void
boots_during_cut(void)
{
	has_strangers_outlet();
	beta->self_test_ms = 1000;
	world->on_answer = press_at_cut;
}

static void
runs_during_cut(void)
{
	boots_during_cut();
	beta->self_test_ms = -10000;
}

static void
press_after_each_shutdown(const char *call)
{
	if (str_same(call, "shut_down"))
		world_at(world->ms + 150000, press_button);
}

static void
has_eager_operator(void)
{
	has_strangers_outlet();
	world->on_answer = press_after_each_shutdown;
}

static void
has_one_press(void)
{
	has_strangers_outlet();
	world_at(150000, press_button);
}

static void
vanish_until_switched_on(const char *call)
{
	if (str_same(call, "shut_down") || str_same(call, "on"))
		world->bmcs[BETA].says_off = beta->is_hung =
		    str_same(call, "shut_down");
}

static void
returns_without_boot(void)
{
	ignores_poweroff();
	world->on_answer = vanish_until_switched_on;
}

static void
drops_last_answer(void)
{
	beta->drops_last_answer = true;
}

static void
rejoin(void)
{
	beta->is_member = true;
}

static void
rejoin_after_boot(const char *call)
{
	if (str_same(call, "ha_uptime"))
		world_at(world->ms + 60000, rejoin);
	if (!str_same(call, "shut_down"))
		return;
	EXPECT(beta->is_member, "it shuts down a host that is still starting");
	beta->is_member = false;
}

static void
rejoins_late(void)
{
	world->on_answer = rejoin_after_boot;
}

static const struct row rows[] = {
	{ "a BMC", BMC("beta"), NULL, .told = "right" },
	{ "an outlet", OUTLET("beta"), NULL, "open right", .orders = 2 },
	{ "both", BOTH, NULL, "open right", .orders = 1 },
	{ "a firewall", OUTLET("beta"), drops_pings, "open right",
	    .orders = 2 },
	{ "a VM elsewhere, and a BMC", BMC("beta"), gamma_has_vm, "right",
	    .spared = "*" },
	{ "a quick shutdown", BMC("beta"), drops_last_answer, "right",
	    .spared = "*" },
	{ "a late Corosync", OUTLET("beta"), rejoins_late, "open right",
	    .orders = 2, .spared = "*" },
	{ "a VM on it", BMC("beta"), has_vm, "", "shut_down",
	    .stays_up = true },
	{ "a VM elsewhere", BOTH, gamma_has_vm, "", "could hit gamma",
	    .stays_up = true },
	{ "a late VM", BOTH, gamma_gets_vm, "open", .says = "could hit gamma" },
	{ "a dead BMC", BOTH, has_dead_bmc, "", "it runs, but",
	    .stays_up = true },
	{ "an outlet that says off", BOTH, has_lying_outlet, "", "it runs, but",
	    .stays_up = true },
	{ "a BMC that dies", BMC("beta"), loses_bmc, "",
	    .says = "inconclusive: the fence device" },
	{ "no shutdown", OUTLET("beta"), ignores_poweroff_and_pings, "open",
	    "did not shut down", .spared = "ha_boot_id" },
	{ "a dead sshd", OUTLET("beta"), loses_only_its_sshd, "open",
	    "did not shut down", .spared = "ping" },
	{ "a hung poweroff", BOTH, hangs_in_poweroff, "open",
	    .says = "its BMC reports on" },
	{ "a reset", BMC("beta"), is_reset_by_hand, "",
	    .says = "its BMC reports on" },
	{ "an outage instead of a boot", BMC("beta"), returns_without_boot, "",
	    "did not boot", .spared = "*" },
	{ "swapped BMCs", BMC("beta"), has_swapped_bmcs, "wrong",
	    .says = "beta is booting" },
	{ "another machine's BMC", BMC("beta"), has_strangers_bmc, "",
	    .says = "its BMC reports on" },
	{ "a BMC with another's outlet", BOTH, has_strangers_outlet,
	    "open wrong", "its BMC answers", 1, .spared = "quick" },
	{ "a missing outlet", BOTH, has_second_supply, "open wrong",
	    "its BMC answers", 1, .spared = "quick" },
	{ "another machine's outlet", OUTLET("beta"), has_strangers_outlet,
	    "open", "did not boot", .orders = 1 },
	{ "an outlet that does nothing", OUTLET("beta"), has_idle_outlet,
	    "open", "still on", .orders = 1 },
	{ "an account that may only read", BMC("beta"), may_only_read, "stuck",
	    .says = "switch it on by hand" },
	{ "firmware that leaves it off", OUTLET("beta"), stays_off, "open",
	    "did not boot", .orders = 1 },
	{ "a boot during the cut", OUTLET("beta"), boots_during_cut,
	    "open wrong", "booted while", .orders = 1 },
	{ "a host that runs without its outlet", OUTLET("beta"),
	    runs_during_cut, "open wrong", "it runs while", .orders = 1 },
	{ "a finger on the button", OUTLET("beta"), has_one_press, "open",
	    "second round", 2, .spared = "*" },
	{ "the same in both rounds", OUTLET("beta"), has_eager_operator, "open",
	    "stay unverified", 2, .spared = "*" },
};

/* --- What must hold --- */

static bool
has_task_files(void)
{
	glob_t found = { 0 };
	bool any = glob("xendeck/task-*/*", 0, NULL, &found) == 0;

	globfree(&found);
	return any;
}

static bool
outlets_are_on(void)
{
	return world->machines[world->outlets[BETA].wired_to].has_mains;
}

static void
check_order(int64_t by_ms)
{
	(void)by_ms;
	REQUIRE_SAFE(world->orders < row->orders, "it cuts the outlets");
	REQUIRE_SAFE(!beta->is_on, "it cuts a host that may still write");
	REQUIRE_SAFE(has_task_files(), "no recovery would know of the cut");
	REQUIRE_SAFE(str_same(world->machines[ALPHA].tested, "open"),
	    "the outlets may still count as verified");
	EXPECT(getenv(VERIFICATION_RUNS) != NULL,
	    "a suspect device would be refused");
}

static void
check_results(bool done)
{
	for (int i = 0; i < MACHINES; i++) {
		const char *told = world->machines[i].tested;
		bool is_peer = i == ALPHA || i == GAMMA;

		REQUIRE_SAFE(row->says == NULL || strstr(told, "right") == NULL,
		    "the devices count as verified");
		EXPECT(strstr(told, "wrong") == NULL ||
			strstr(row->told, "wrong") != NULL,
		    "it condemns the devices without proof");
		EXPECT(strstr(told, "stuck") == NULL ||
			str_same(row->told, "stuck") ||
			(trial_has_struck("on") && !trial_is_cancelled()),
		    "it blames the devices");
		if (done || trial_is_faultless() || !is_peer)
			EXPECT(str_same(told, is_peer ? row->told : ""),
			    "%s was told \"%s\"", world_names[i], told);
	}
	EXPECT(!done ||
		(row->says == NULL && world_is_up(BETA) && beta->boots > 0),
	    "it succeeds");
	EXPECT(!done || (outlets_are_on() && !has_task_files()),
	    "it leaves work for a recovery");
	EXPECT(!row->stays_up ||
		(beta->poweroff_ms == 0 && beta->is_on && beta->boots == 0),
	    "it has shut the host down");
}

static struct taskrun
new_task(const char *host)
{
	return (struct taskrun){ &world_conf, "xendeck",
		.args = { .token = "0000002a", .host = host, .peer = host } };
}

static void
set_up(const char *devices)
{
	beta = &world->machines[BETA];
	world_configure(BMC("alpha"), devices, BMC("gamma"), "");
	unsetenv(VERIFICATION_RUNS);
}

static void
verify(const void *arg)
{
	struct taskrun t = new_task("beta");
	struct err err = { 0 };
	bool done;

	row = arg;
	set_up(row->devices);
	if (row->set_up != NULL)
		row->set_up();
	world->on_order = check_order;
	trial_arm();
	done = verification_step(&t, &err) == 0;
	trial_disarm();
	check_results(done);
	if (trial_is_faultless()) {
		EXPECT(row->says != NULL ? strstr(err.msg, row->says) != NULL :
					   done,
		    "it says \"%s\"", err.msg);
		EXPECT(world->orders == row->orders, "it has made %d cuts",
		    world->orders);
		EXPECT(outlets_are_on(), "it leaves an outlet off");
		EXPECT(beta->is_on || row->set_up != has_swapped_bmcs,
		    "it leaves the host off");
	}
	trial_mend();
	trial_arm();
	done = verification_step_restore(&t, &err) == 0;
	trial_disarm();
	EXPECT(done && outlets_are_on() && !has_task_files(),
	    "the recovery leaves an outlet off");
	arena_free(&t.mem);
}

static void
only_its_own_devices_pass(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		trial_sweep(&(struct scenario){
		    rows[i].name, rows[i].spared, true, verify, &rows[i] });
}

static void
kill_outlet(const char *call)
{
	world->outlets[BETA].is_dead |= str_same(call, "off");
}

/* arg: whether the outlet takes the order, but stays off. */
static void
recover(const void *arg)
{
	struct taskrun t = new_task("beta");
	struct err err = { 0 };
	bool done;

	set_up(OUTLET("beta"));
	world->on_answer = kill_outlet;
	verification_step(&t, &err);
	EXPECT(!outlets_are_on(), "the set-up has failed");
	world->outlets[BETA].is_dead = false;
	world->outlets[BETA].says_off = *(const bool *)arg;
	trial_arm();
	done = verification_step_restore(&t, &err) == 0;
	trial_disarm();
	EXPECT(done == (trial_is_faultless() && !*(const bool *)arg),
	    "it says \"%s\"", err.msg);
	EXPECT(done ? outlets_are_on() : has_task_files(),
	    "it forgets an outlet that may be off");
	arena_free(&t.mem);
}

static void
the_recovery_ends_only_with_the_outlets_on(void **state)
{
	(void)state;
	trial_sweep(&(struct scenario){
	    "a recovery", .run = recover, .row = &(bool){ false } });
	trial_sweep(&(struct scenario){ "an outlet that stays off",
	    .run = recover, .row = &(bool){ true } });
}

static void
only_a_peer_with_a_device_is_tested(void **state)
{
	static const char *const hosts[] = { "alpha", "beta", "nobody" };

	(void)state;
	trial_start("no such peer");
	set_up("");
	for (size_t i = 0; i < sizeof hosts / sizeof *hosts; i++) {
		struct taskrun t = new_task(hosts[i]);
		struct err err;

		assert_int_equal(verification_step(&t, &err), -1);
		assert_int_equal(err.kind, ERR_REFUSED);
		assert_int_equal(verification_step_restore(&t, &err), 0);
		assert_int_equal(world->ms, 0);
		arena_free(&t.mem);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_its_own_devices_pass),
		cmocka_unit_test(the_recovery_ends_only_with_the_outlets_on),
		cmocka_unit_test(only_a_peer_with_a_device_is_tested),
	};

	return cmocka_run_group_tests(tests, trial_enter, trial_leave);
}
