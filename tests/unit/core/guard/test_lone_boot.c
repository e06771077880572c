/* A pair whose hosts boot without each other. h0 has db and web, with replicas
 * on h1, and a side of the mirrored mail. */
#include <string.h>

#include "core/base/mem.h"
#include "core/guard/guard_priv.h"
#include "core/guard/lone_boot.h"
#include "core/model/alone.h"
#include "core/model/inventory.h"
#include "core/storage/replicator.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"
#include "tui/call/remedycall.h"
#include "tui/cli/nouns.h"
#include "tui/cli/verb.h"

#define RECORD(vm, role, peer)                                                 \
	"copy\tformat\t1\ncopy\tvm\t" vm "\ncopy\trole\t" role                 \
	"\ncopy\tgeneration\t1 00000001\ncopy\tsource\th0\ncopy\tpeer\t" peer  \
	"\tfirst\ncopy\tdisk\t/dev/v/" vm "\ncopy\tend\t1\n"
#define RECORDS(role, peer)                                                    \
	RECORD("db", role, peer)                                               \
	RECORD("web", role, peer)                                              \
	"copies\tlisted\tyes\nxendomains\trestores\tno\n"
#define WITH_SIDE(disk, words)                                                 \
	RECORDS("current", "h1")                                               \
	"drbd\t/dev/drbd/by-res/r\tSecondary " disk " WFConnection\n"          \
	"drbd-side\t/dev/drbd/by-res/r\tminor:100 ours fenced " words "\n"
#define DEF(vm, disk) "name='" vm "'\ndisk=['" disk ",raw,xvda,w']\n"

static struct world w;
static struct probes probes;
static struct guard *g;
static const char *facts[2]; /* those of h0 count after its first boot */
static const char *power;    /* what the device of an absent host answers */

static void
ask(void *arg, uint32_t host, const char *lines)
{
	(void)arg;
	(void)host;
	(void)lines;
}

static void
ask_power(void *arg, uint32_t host)
{
	ask(arg, host, NULL);
}

static void
answer(uint32_t host, const char *what, const char *said, const char *arg)
{
	char *line = x_asprintf("xendeck-probe:%s:%s\t%s\t\n", what, said, arg);

	assert_int_equal(probes_add(&probes, host, line, strlen(line), w.now),
	    1);
	x_free(line);
}

static struct def_file
file(const char *path, const char *text)
{
	return (struct def_file){ path, text, strlen(text), -1 };
}

static void
report(uint32_t host, const char *boot_id)
{
	bool is_first = strcmp(boot_id, "first") == 0;
	const struct def_file files[] = {
		file(HOSTSETUP_PATH,
		    is_first ? WITH_SIDE("UpToDate", "peer-disk:Outdated") :
			       facts[host]),
		file("/etc/xen/mail.cfg", DEF("mail", "/dev/drbd/by-res/r")),
		file("/etc/xen/db.cfg", DEF("db", "/dev/v/db")),
		file("/etc/xen/web.cfg", DEF("web", "/dev/v/web")),
	};

	w.obs[host].host.boot_id = boot_id;
	world_link(&w, host, LINK_LIVE, NULL);
	world_send(&w, host);
	world_report(&w, host, files, host == 0 ? 4 : 2);
}

/* A minute passes with these boot IDs. NULL: that host is absent. */
static void
run(const char *h0, const char *h1)
{
	const char *const boot_ids[] = { h0, h1 };
	struct mono next = MONO_NEVER;

	for (uint32_t i = 0; i < 2; i++)
		if (boot_ids[i] == NULL)
			world_link(&w, i, LINK_DOWN, "timed out");
	w.now = mono_add_ms(w.now, 60000);
	w.wall_ms += 60000;
	for (uint32_t i = 0; i < 2; i++) {
		bool lives = boot_ids[i] != NULL;

		if (lives)
			report(i, boot_ids[i]);
		answer(i, "power", lives ? "yes" : power, "-");
		answer(1 - i, "ping", lives ? "yes" : "no",
		    w.conf.hosts[i].address);
	}
	model_tick(w.model, w.now, w.wall_ms, &next);
	g->now = w.now;
	guard_judge_hosts(g);
	guard_alone_follow(g);
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	for (uint32_t i = 0; i < 2; i++) {
		struct conf_host *c = &w.conf.hosts[i];

		c->fences = x_calloc(1, sizeof *c->fences);
		c->fences[c->nfences++].agent = x_asprintf("fence_%u", i);
	}
	facts[0] = WITH_SIDE("UpToDate", "peer-disk:Outdated in-doubt");
	facts[1] =
	    RECORDS("replica\ncopy\tmark\t20240101T000000Z\ncopy\ttime\t1000",
		"h0");
	power = "no";
	probes_init(&probes);
	g = guard_new(0,
	    &(struct guard_io){ .model = w.model,
		.probes = &probes,
		.ask = ask,
		.ask_power = ask_power,
		.notice = world_put_notice,
		.arg = &w });
	run("first", "other");
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	guard_free(g);
	probes_free(&probes);
	world_free(&w);
	return 0;
}

static const struct vm *
vm(const char *name)
{
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, name);
}

static void
expect_return(bool replicated, bool mirrored)
{
	assert_int_equal(guard_alone_can_settle(g, vm("db")), replicated);
	assert_int_equal(guard_alone_can_settle(g, vm("mail")), mirrored);
}

/* Of a replica on h1 that is 10 minutes old. */
static bool
is_behind(void)
{
	return alone_may_be_behind(w.model,
	    &(struct replica){ .host = 1,
		.source = 0,
		.ms = model_wall_ms(w.model) - 600000 });
}

static void
the_survivor_goes_on_after_any_number_of_boots(void **state)
{
	(void)state;
	run("first", NULL);
	run("second", NULL);
	expect_return(true, true);
	run("third", NULL);
	expect_return(true, true);
	facts[0] = WITH_SIDE("Consistent", "peer-disk:DUnknown");
	run("fourth", NULL);
	expect_return(true, false);
}

static void
a_host_that_may_have_died_first_never_does(void **state)
{
	(void)state;
	run("second", NULL);
	expect_return(false, false);
	run("third", NULL);
	expect_return(false, false);
}

static void
without_a_device_an_operator_confirms(void **state)
{
	(void)state;
	power = "cannot";
	run("first", NULL);
	guard_keep(g, NOTICE_DOWN, "h1", NOTICE_CONFIRMED);
	run("first", NULL);
	run("second", NULL);
	expect_return(false, false);
	assert_true(alone_find(&(struct alone){ 0 }, w.model, vm("db")));
}

static void
a_sign_of_life_ends_the_evidence(void **state)
{
	(void)state;
	run("first", NULL);
	power = "yes";
	run("first", NULL);
	run("first", NULL);
	power = "no";
	run("second", NULL);
	expect_return(false, false);
}

static void
a_peer_in_maintenance_counts_while_it_is_off(void **state)
{
	(void)state;
	model_maintain(w.model,
	    &(struct maintenance_record){ w.conf.clusters[0].name, "h1",
		.who = "root", .since_ms = w.wall_ms });
	run("first", "other");
	run("first", NULL);
	run("second", NULL);
	expect_return(true, true);
	run("second", "back");
	run("third", NULL);
	expect_return(false, false);
}

static void
a_host_that_boots_alone_promotes_nothing(void **state)
{
	(void)state;
	run(NULL, "alone");
	assert_true(is_behind());
	run(NULL, "again");
	assert_true(is_behind());
	run("second", "again");
	run(NULL, "again");
	assert_false(is_behind());
	run(NULL, "as a survivor");
	assert_false(is_behind());
}

static void
a_meeting_counts_once_the_peer_has_the_journal(void **state)
{
	(void)state;
	g->hosts[0].news_read = MONO_NEVER;
	run("second", "back");
	run(NULL, "back");
	assert_true(is_behind());
	w.conf.clusters[0].ha = HA_BY_XENDECK;
	assert_false(is_behind());
}

static void
without_the_journal_a_round_in_this_boot_counts(void **state)
{
	(void)state;
	guard_keep(g, NOTICE_BOOT, "h1/h0", NULL);
	w.obs[1].host.uptime_s = 700;
	run(NULL, "other");
	assert_false(is_behind());
	w.obs[1].host.uptime_s = 60;
	run(NULL, "alone");
	assert_true(is_behind());
}

static void
a_boot_beside_the_peer_brings_one_early_round(void **state)
{
	struct jobs *jobs = jobs_new(&w.conf, "test");
	const struct guard_io io = { .model = w.model, .jobs = jobs };

	(void)state;
	w.conf.replicas = x_calloc(1, sizeof *w.conf.replicas);
	w.conf.replicas[w.conf.nreplicas++] =
	    (struct conf_replica){ .match = x_strdup("db"),
		    .to = x_strdup("h1"),
		    .every_ms = 900000 };
	notice_follow(w.model);
	guard_keep(g, NOTICE_REPLICA_TRIED, "h1/db", "");
	w.obs[0].host.uptime_s = 30;
	run("first", "other");
	assert_false(replicator_is_due(&io, 0));
	run("second", "other");
	assert_true(replicator_is_due(&io, 0));
	guard_keep(g, NOTICE_REPLICA_TRIED, "h1/db", "no space");
	assert_false(replicator_is_due(&io, 0));
	jobs_free(jobs);
}

/* Returns the number of steps, or -1. */
static int
choose_all(void)
{
	static const char listing[] = "h0\tlisted\n\tlisted\n";

	struct order o = { .v = NULL };
	struct verb_call call;
	struct err err;
	int n;

	assert_int_equal(remedycall_read(&call, nouns,
			     "replica choose db --on h0 --all", &err),
	    0);
	inventory_read(w.model, listing, strlen(listing));
	verb_call_order(&o, &call);
	n = order_plan(&o, w.model, NULL) ? (int)o.plan.n : -1;
	order_free(&o);
	verb_call_free(&call);
	return n;
}

static void
one_choice_covers_all_vms_but_an_outdated_side(void **state)
{
	(void)state;
	facts[0] = WITH_SIDE("Consistent", "peer-disk:DUnknown");
	power = "cannot";
	run("second", NULL);
	assert_int_equal(choose_all(), -1);
	power = "no";
	run("second", NULL);
	assert_int_equal(choose_all(), 3);
	facts[0] = WITH_SIDE("Outdated", "peer-disk:DUnknown");
	run("second", NULL);
	assert_int_equal(choose_all(), 2);
}

static void
the_alarm_names_the_choice_for_all_vms(void **state)
{
	char why[NOTICE_TEXT] = "";

	(void)state;
	guard_alone_explain(why, g, vm("db"));
	assert_string_equal(why, "");
	run("second", NULL);
	guard_alone_explain(why, g, vm("db"));
	assert_non_null(strstr(why, "xendeck replica choose db --on h0 --all"));
}

static bool
forecast_says(const char *text)
{
	const char *const words[] = { goal_infos[REORG_DOWN].word, "h0" };
	struct replan r = { .cluster = 0 };
	struct goal goal = { .names = NULL };
	bool says = false;
	struct err err;

	assert_int_equal(goal_parse(&goal, words, 2, &err), 0);
	assert_int_equal(guard_prepare(g, &r, &goal, &err), 0);
	for (size_t i = 0; i < r.refused.n; i++)
		says |= strstr(r.refused.v[i].why, text) != NULL;
	goal_free(&goal);
	replan_free(&r);
	return says;
}

static void
an_old_replica_needs_a_confirmation_without_a_device(void **state)
{
	bool confirms;

	(void)state;
	world_dom(&w, 0, 1, 1, "db");
	run("first", "other");
	assert_true(forecast_says("to use it, run xendeck failover h0"));
	assert_false(forecast_says("--confirm-down"));
	w.conf.hosts[0].nfences = 0;
	confirms = forecast_says("failover h0 --confirm-down h0");
	w.conf.hosts[0].nfences = 1;
	assert_true(confirms);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_survivor_goes_on_after_any_number_of_boots),
		TEST(a_host_that_may_have_died_first_never_does),
		TEST(without_a_device_an_operator_confirms),
		TEST(a_sign_of_life_ends_the_evidence),
		TEST(a_peer_in_maintenance_counts_while_it_is_off),
		TEST(a_host_that_boots_alone_promotes_nothing),
		TEST(a_meeting_counts_once_the_peer_has_the_journal),
		TEST(without_the_journal_a_round_in_this_boot_counts),
		TEST(a_boot_beside_the_peer_brings_one_early_round),
		TEST(one_choice_covers_all_vms_but_an_outdated_side),
		TEST(the_alarm_names_the_choice_for_all_vms),
		TEST(an_old_replica_needs_a_confirmation_without_a_device),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
