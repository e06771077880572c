/* Which VMs and stores get hourly backups, when, and what ends them. */
#include <stdio.h>
#include <string.h>

#include "core/base/window.h"
#include "core/model/storestate.h"
#include "core/protect/verdict_priv.h"
#include "core/storage/backup.h"
#include "core/storage/hourly_review.h"
#include "core/storage/spaceplan.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define THIN_DB                                                                \
	"h0 pool thin vg/pool 100G 50G\n"                                      \
	"h0 volume /dev/vg/db 20G used=10G\n"                                  \
	"h0 vm db /dev/vg/db,raw,xvda,rw\n"
#define RUNS       "h0 runs db\n"
#define GENERAL    "{ match = \"*\"; at = \"02:30\"; hourly = true; "
#define RULE(more) "conf backups = ( " GENERAL more " } );\n"
#define HEIR(own)                                                              \
	"conf backups = ( { match = \"db\"; inherit = true; " own              \
	" }, " GENERAL "} );\n"
#define STORE(settings)                                                        \
	"conf stores = ( { name = \"b\"; " settings                            \
	" } );\n" RULE("stores = [ \"main\", \"b\" ];")

enum { MINUTE_MS = 60000 };

static struct site s;
static int64_t now_ms;

static void
review(void)
{
	hourly_review(s.model,
	    &(struct notice_sink){ world_put_in_model, s.model });
}

static void
build(const char *description)
{
	site_build(&s, description);
	now_ms = SITE_NOW_MS;
	review();
}

static void
pass(int64_t ms)
{
	struct mono next = { 0 };

	now_ms += ms;
	model_tick(s.model, model_now(s.model), now_ms, &next);
}

static void
note(enum notice_kind kind, const char *name, const char *text)
{
	const struct notice n = notice_now(s.model, kind, 0, name, text);

	notice_apply(s.model, &n);
}

static void
back_up(const char *vm)
{
	note(NOTICE_BACKUP_TRIED, vm, "");
	note(NOTICE_BACKUP, vm, "");
}

static bool
is_due(const char *vm)
{
	return backup_due_in_guard(site_vm(&s, vm), s.model).n > 0;
}

/* Plays guard for that long. Returns the number of the VM's backups. */
static int
count_backups(int hours)
{
	int n = 0;

	for (int i = 0; i < 60 * hours; i++) {
		pass(MINUTE_MS);
		if (is_due("db")) {
			back_up("db");
			n++;
		}
	}
	return n;
}

static struct conf_backup
rule_in(const char *store)
{
	return hourly_rule(s.model, 0, "db", store);
}

static int
kept_hours(const char *store)
{
	const struct conf_backup b = rule_in(store);

	return confstore_keep_hourly(&b);
}

static void
only_cheap_backups_are_hourly(void **state)
{
	static const struct {
		const char *site, *store;
		bool is_hourly;
		int kept;
	} rows[] = {
		{ THIN_DB RULE(""), "main", true, 24 },
		{ THIN_DB RULE("keep_hourly = 48;"), "main", true, 48 },
		{ THIN_DB RULE("stop = true;"), "main", false, 0 },
		{ THIN_DB RULE("incremental = false;"), "main", false, 0 },
		{ THIN_DB "conf backups = ( { match = \"*\"; at = \"02:30\"; } "
			  ");\n",
		    "main", false, 0 },
		{ THIN_DB HEIR("keep_daily = 9;"), "main", true, 24 },
		{ THIN_DB HEIR("every = \"daily\";"), "main", false, 0 },
		{ THIN_DB HEIR("at = \"04:00\";"), "main", false, 0 },
		{ THIN_DB HEIR("every = \"0 s\";"), "main", false, 0 },
		{ THIN_DB STORE("location = \"/usb\";"), "b", true, 24 },
		{ THIN_DB STORE("location = \"/usb\"; at = \"05:00\";"), "b",
		    false, 0 },
		{ THIN_DB STORE("location = \"ssh://u@vault/x\";"), "b", false,
		    0 },
		{ THIN_DB STORE("location = \"ssh://u@vault/x\";"), "main",
		    true, 24 },
		{ THIN_DB STORE("location = \"ssh://root@h1" CONFSTORE_FOLDER
				"\";"),
		    "b", true, 24 },
		{ "h0 pool lvm vg 100G 50G\nh0 volume /dev/vg/db 20G\n"
		  "h0 vm db /dev/vg/db,raw,xvda,rw\n" RULE(""),
		    "main", false, 0 },
		/* Its points stay, as ransomware may have filled the pool. */
		{ THIN_DB "h0 pool thin vg/pool 100G 5G\n" RULE(""), "main",
		    false, 24 },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		build(rows[i].site);
		if (rule_in(rows[i].store).hourly != rows[i].is_hourly ||
		    kept_hours(rows[i].store) != rows[i].kept)
			fail_msg("wrong in %s of:\n%s", rows[i].store,
			    rows[i].site);
		site_free(&s);
	}
}

static void
a_thick_vm_stays_daily_before_any_review(void **state)
{
	(void)state;
	site_build(&s,
	    "h0 pool lvm vg 100G 50G\nh0 volume /dev/vg/db 20G\n"
	    "h0 vm db /dev/vg/db,raw,xvda,rw\n" RUNS RULE(""));
	now_ms = SITE_NOW_MS;
	back_up("db");
	assert_int_equal(count_backups(48), 2);
	site_free(&s);
}

static void
each_vm_keeps_a_minute_of_its_own(void **state)
{
	enum { VMS = 12 };
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int minute_of[VMS] = { 0 }, counts[VMS] = { 0 };
	char name[8];

	(void)state;
	buf_puts(&text, "h0 pool thin vg/pool 100G 50G\n" RULE(""));
	for (int i = 0; i < VMS; i++)
		buf_printf(&text,
		    "h0 volume /dev/vg/vm%d 1G\n"
		    "h0 vm vm%d /dev/vg/vm%d,raw,xvda,rw\nh0 runs vm%d\n",
		    i, i, i, i);
	build(text.p);
	for (int minute = 0; minute < 26 * 60; minute++, pass(MINUTE_MS)) {
		int together = 0;

		for (int i = 0; i < VMS; i++) {
			snprintf(name, sizeof name, "vm%d", i);
			if (!is_due(name))
				continue;
			back_up(name);
			if (minute < 2 * 60)
				continue;
			if (counts[i]++ == 0)
				minute_of[i] = minute % 60;
			assert_int_equal(minute % 60, minute_of[i]);
			assert_true(++together <= 2);
		}
	}
	for (int i = 0; i < VMS; i++)
		assert_int_equal(counts[i], 24);
	buf_free(&text);
	site_free(&s);
}

static enum gap_kind
gap_of_db(void)
{
	struct gap g;

	gap_init(&g, site_vm(&s, "db"));
	verdict_backup_store(&g, CONFSTORE_MAIN, s.model);
	return g.kind;
}

static void
a_stopped_vm_has_no_hours_and_is_not_overdue(void **state)
{
	(void)state;
	build(THIN_DB RULE(""));
	back_up("db");
	pass(MINUTE_MS);
	note(NOTICE_STOPPED, "db", NOTICE_BY_OPERATOR);
	assert_int_equal(count_backups(12), 1); /* for its last writes */
	for (int day = 0; day < 3; day++) {
		assert_int_equal(gap_of_db(), GAP_NONE);
		assert_int_equal(count_backups(24), 1);
	}
	site_free(&s);
}

static void
one_missed_hour_is_no_alarm(void **state)
{
	int attempts = 0;

	(void)state;
	build(THIN_DB RUNS RULE(""));
	back_up("db");
	for (int minute = 1; minute <= 10 * 60; minute++) {
		pass(MINUTE_MS);
		note(NOTICE_GUARD, "", "guard");
		if (backup_due(site_vm(&s, "db"), s.model).n > 0) {
			note(NOTICE_BACKUP_TRIED, "db", "it has failed");
			attempts++;
		}
		assert_int_equal(gap_of_db(),
		    minute < 150 ? GAP_NONE : GAP_BACKUP_FAILED);
	}
	assert_in_range(attempts, 12, 20);

	back_up("db");
	note(NOTICE_BACKUP_TRIED, "db", "its pruning has failed");
	assert_int_equal(gap_of_db(), GAP_BACKUP_FAILED);
	site_free(&s);
}

static void
without_guard_no_hour_makes_up_for_a_failure(void **state)
{
	(void)state;
	build(THIN_DB RUNS RULE(""));
	back_up("db");
	pass(MINUTE_MS);
	note(NOTICE_BACKUP_TRIED, "db", "it has failed");
	assert_int_equal(gap_of_db(), GAP_BACKUP_FAILED);
	site_free(&s);
}

static void
browsing_delays_backups_but_not_for_ever(void **state)
{
	int hours = 0;

	(void)state;
	build(THIN_DB RUNS RULE(""));
	back_up("db");
	do {
		pass(HOURLY_MS);
		note(NOTICE_BACKUP_PAUSED, "db", "");
	} while (++hours < 100 && !is_due("db"));
	assert_int_equal(hours, 30);
	assert_int_equal(gap_of_db(), GAP_NONE);
	site_free(&s);
}

static void
fill_store(int percent)
{
	char report[40];

	snprintf(report, sizeof report, "- %d 99999999 ample", percent);
	storestate_put(s.model, 0, CONFSTORE_MAIN, report,
	    &(struct notice_sink){ world_put_in_model, s.model });
	review();
}

/* Expects that text among the arguments of a step of db's backup. */
static void
expect_planned(bool is_scheduled, const char *text)
{
	const struct backup_how how = { .upkeep = is_scheduled };
	bool is_found = false;
	struct plan p;

	plan_init(&p);
	assert_int_equal(backup_plan(&p, site_vm(&s, "db"), how, s.model, NULL),
	    0);
	for (size_t i = 0; i < p.n; i++)
		is_found |= p.steps[i].req.body != NULL &&
		    strstr(p.steps[i].req.body, text) != NULL;
	plan_free(&p);
	if (!is_found)
		fail_msg("no step has %s", text);
}

static void
the_steps_know_the_promises_and_holds(void **state)
{
	(void)state;
	build(THIN_DB RUNS RULE(""));
	expect_planned(false, "manual=yes\n");
	expect_planned(true, "promised_hours=24\n");
	fill_store(85);
	expect_planned(true, " --keep-within=24H\n");
	note(NOTICE_SURGE, "web", "1T1Z 5000 9 70 /7000");
	expect_planned(true, "hold_s=7000\n");
	note(NOTICE_REWOUND_TO, "db", "1970-01-01T01:00:00Z");
	expect_planned(true, "restored_s=3600\n");
	site_free(&s);
}

static void
a_short_store_only_stops_its_hours(void **state)
{
	char text[NOTICE_TEXT];

	(void)state;
	build(THIN_DB RUNS RULE(""));
	back_up("db");
	pass(MINUTE_MS);
	fill_store(79);
	assert_true(rule_in("main").hourly);
	fill_store(80);
	assert_false(rule_in("main").hourly);
	assert_int_equal(hourly_promised_hours(&s.conf, 0, "db", "main"), 24);
	assert_non_null(hourly_warning(text, s.model, 0, "main"));
	assert_int_equal(count_backups(48), 2);
	fill_store(70);
	assert_false(rule_in("main").hourly);
	fill_store(69);
	assert_true(rule_in("main").hourly);

	note(NOTICE_HOURLY_ROOM, "main", "short 64"); /* of 0.5.0 */
	fill_store(75);
	assert_false(rule_in("main").hourly);
	fill_store(69);
	assert_true(rule_in("main").hourly);
	site_free(&s);
}

static void
a_hosts_store_is_short_with_its_pool(void **state)
{
	(void)state;
	build(THIN_DB "h1 pool thin vg/pool 100G 19G\n"
		      "h1 volume /dev/vg/xendeck-backups 50G\n" STORE(
			  "location = \"ssh://root@h1" CONFSTORE_FOLDER "\";"));
	assert_false(rule_in("b").hourly);
	assert_true(rule_in("main").hourly);
	site_free(&s);
}

static void
the_account_has_the_hourly_points(void **state)
{
	struct spaceplan p;

	(void)state;
	build(THIN_DB STORE("location = \"ssh://u@vault/x\";"));
	spaceplan_init(&p, s.model, &s.conf);
	spaceplan_add_rules(&p, 0);
	assert_int_equal(p.stores[0].more.kb, 11 << 20);
	assert_int_equal(p.stores[1].more.kb, 10 << 20);
	spaceplan_free(&p);
	site_free(&s);
}

static void
only_a_full_pool_loses_only_its_bases(void **state)
{
#define MARKS                                                                  \
	"h0 volume /dev/vg/xdbase.1..db 20G origin=db\n"                       \
	"h0 volume /dev/vg/snap.old..db 20G origin=db\n"                       \
	"h0 volume /dev/vg/xdrep.20260131T020000Z.h1..db 20G origin=db\n"
	static const char *const sites[] = {
		THIN_DB MARKS "h0 pool thin vg/pool 100G 11G\n",
		THIN_DB MARKS "h0 pool thin vg/pool 100G 10G\n",
	};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct plan p;

		build(sites[i]);
		plan_init(&p);
		hourly_plan_relief(&p, 0, s.model);
		assert_int_equal(p.n, i);
		if (p.n > 0)
			assert_non_null(strstr(p.steps->req.body,
			    "path=/dev/vg/xdbase.1..db\n"));
		plan_free(&p);
		site_free(&s);
	}
}

/* Its failover has started it, and only its dead host has reported its file. */
static void
a_backup_waits_for_the_failover(void **state)
{
	(void)state;
	build(THIN_DB
	    "h0 is off\nh1 runs db /dev/vg/db,raw,xvda,rw\n" RULE(""));
	assert_false(is_due("db"));
	site_free(&s);
	build(THIN_DB "h0 is off\nh1 vm db /dev/vg/db,raw,xvda,rw\n"
		      "h1 runs db\n" RULE(""));
	assert_true(is_due("db"));
	site_free(&s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_cheap_backups_are_hourly),
		cmocka_unit_test(a_thick_vm_stays_daily_before_any_review),
		cmocka_unit_test(each_vm_keeps_a_minute_of_its_own),
		cmocka_unit_test(a_stopped_vm_has_no_hours_and_is_not_overdue),
		cmocka_unit_test(a_backup_waits_for_the_failover),
		cmocka_unit_test(one_missed_hour_is_no_alarm),
		cmocka_unit_test(without_guard_no_hour_makes_up_for_a_failure),
		cmocka_unit_test(browsing_delays_backups_but_not_for_ever),
		cmocka_unit_test(the_steps_know_the_promises_and_holds),
		cmocka_unit_test(a_short_store_only_stops_its_hours),
		cmocka_unit_test(a_hosts_store_is_short_with_its_pool),
		cmocka_unit_test(the_account_has_the_hourly_points),
		cmocka_unit_test(only_a_full_pool_loses_only_its_bases),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
