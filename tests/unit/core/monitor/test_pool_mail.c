/* While a lost pool keeps VMs down, its incident stays the newest mail. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

struct pool_case {
	const char *disk, *facts, *item;
};

static struct pool_case thin = { "/dev/vg/db",
	"health\tthin vg-pool\tcritical Fail\n", "thin vg-pool" };
static struct pool_case zfs = { "/dev/zvol/tank/db",
	"health\tzfs tank\tcritical SUSPENDED; see\n", "zfs tank" };
static struct pool_case thick = { "/dev/vg/db",
	"health\tdevice sdb\tcritical gone\ndead\t/dev/dm-1\tsdb\n"
	"real\t/dev/vg/db\t/dev/dm-1\n",
	"device sdb" };

static void
report(uint32_t host, const char *disk, const char *facts)
{
	char db[200];
	int n = snprintf(db, sizeof db, "name='db'\ndisk=['%s,raw,xvda,w']\n",
	    disk);
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, facts, strlen(facts), -1 },
		{ "/etc/xen/db.cfg", db, (size_t)n, -1 },
	};
	const struct defs *d = defs_read(NULL, files, 2, NULL);

	model_apply(r.w.model,
	    &(struct event){ .type = EVENT_DEFS,
		.host = host,
		.at = r.w.now,
		.wall_ms = r.w.wall_ms,
		.u.defs = d });
	defs_unref(d);
}

static void
pass(int seconds, const char *disk, const char *h0, const char *h1)
{
	while (seconds-- > 0) {
		report(0, disk, h0);
		report(1, disk, h1);
		incidentrig_pass(&r, 1);
	}
}

static void
expect_mail(const char *text, bool is_sent)
{
	if ((strstr(r.mails.p, text) != NULL) != is_sent)
		fail_msg("\"%s\" is %s:\n%s", text, is_sent ? "not in" : "in",
		    r.mails.p);
}

static void
the_pool_is_told_once_its_vms_run(void **state)
{
	const struct pool_case *c = *state;

	pass(400, c->disk, c->facts, "");
	expect_mail("Act now: h0 lost a pool", true);
	expect_mail(c->item, false);
	assert_int_equal(r.nmails, 1);
	assert_non_null(strstr(r.scripts.p, c->item));

	world_undom(&r.w, 0, DB);
	incidentrig_start(&r, DB, 1);
	pass(20, c->disk, c->facts, "");
	assert_int_equal(r.nmails, 2);
	expect_mail(c->item, true);
	assert_non_null(strstr(incidentrig_newest(&r), "db restarted on h1"));
}

static void
an_emptied_host_gets_its_next_step(void **state)
{
	static const char failed[] = "health\tsmart sda\tcritical FAILED\n";

	(void)state;
	pass(100, thin.disk, failed, "");
	expect_mail("xendeck evacuate h0", true);
	world_undom(&r.w, 0, DB);
	world_undom(&r.w, 0, WEB);
	incidentrig_start(&r, DB, 1);
	incidentrig_start(&r, WEB, 1);
	pass(40, thin.disk, failed, "");
	assert_int_equal(r.nmails, 2);
	expect_mail("Next: Replace the disk sda of h0", true);
}

static void
a_disk_that_gets_worse_ends_nothing(void **state)
{
	(void)state;
	r.w.conf.alarms.min_duration_ms = 60000;
	pass(100, thin.disk, "health\tsmart sda\twarning 8 pending\n", "");
	pass(90, thin.disk, "health\tsmart sda\tcritical FAILED\n", "");
	assert_int_equal(r.nmails, 2);
	assert_non_null(strstr(incidentrig_newest(&r),
	    "Act now: h0: smart sda"));
	assert_null(strstr(incidentrig_newest(&r), "pending"));
}

static void
a_new_guard_remembers_the_disk_of_a_dead_host(void **state)
{
	(void)state;
	pass(100, thin.disk, "health\tsmart sda\tcritical FAILED\n", "");
	incidentrig_cut(&r, 0);
	report(0, thin.disk, "");
	incidentrig_restart(&r, 1);
	incidentrig_pass(&r, 600);
	assert_null(strstr(r.scripts.p, "was: h0: smart"));
	assert_non_null(strstr(incidentrig_newest(&r),
	    "Not checked again\n- "));
	assert_non_null(strstr(incidentrig_newest(&r), "smart sda: FAILED"));
}

static void
other_faults_are_not_hidden(void **state)
{
	(void)state;
	pass(400, thin.disk,
	    "health\tbond0\tcritical no link\n"
	    "health\tthin other-pool\tcritical data 99%\n"
	    "health\tthin vg-pool\tcritical Fail\n",
	    "health\tthin spare-pool\tcritical Fail\n");
	expect_mail("h0 lost a pool", true);
	expect_mail("bond0", true);
	expect_mail("other-pool", true);
	expect_mail("spare-pool", true);
	expect_mail("vg-pool", false);
}

static void
a_failed_backup_waits_too(void **state)
{
	struct conf_backup *rule = conf_add_backup(&r.w.conf);

	(void)state;
	rule->match = x_strdup("*");
	rule->every_ms = 86400000;
	rule->test_ms = 0;
	conf_index(&r.w.conf);
	incidentrig_notice(&r, NOTICE_BACKUP, "db", "");
	incidentrig_notice(&r, NOTICE_BACKUP, "web", "");
	pass(30, thin.disk, thin.facts, "");
	incidentrig_notice(&r, NOTICE_BACKUP_TRIED, "db", "no snapshot");
	pass(400, thin.disk, thin.facts, "");
	assert_non_null(strstr(r.scripts.p, "no snapshot"));
	expect_mail("no snapshot", false);

	incidentrig_notice(&r, NOTICE_BACKUP_TRIED, "web", "borg has failed");
	incidentrig_notice(&r, NOTICE_BACKUP_MISSING, "db", "have vanished");
	pass(400, thin.disk, thin.facts, "");
	expect_mail("borg has failed", true);
	expect_mail("have vanished", true);
}

/* db waits for a new disk, and the operator has stopped the reminders. */
static void
an_acknowledgement_hides_no_later_pool(void **state)
{
	static const char both[] = "health\tthin vg-pool\tcritical Fail\n"
				   "health\tthin other-pool\tcritical Fail\n";
	struct buf done = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	pass(400, thin.disk, thin.facts, "");
	assert_int_equal(alarms_ack_named(r.alarms, "h0", "ops", &done, NULL),
	    0);
	buf_free(&done);
	buf_clear(&r.mails);
	pass(300, thin.disk, thin.facts, "");
	expect_mail("Subject:", false);
	pass(600, thin.disk, both, "");
	expect_mail("other-pool", true);
}

static int
set_up(void **state)
{
	(void)state;
	incidentrig_open(&r);
	r.w.hold_defs = true;
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	incidentrig_close(&r);
	return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
#define POOL(c)                                                                \
	{                                                                      \
		"a failed pool: " #c, the_pool_is_told_once_its_vms_run,       \
		    set_up, tear_down, &(c)                                    \
	}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		POOL(thin),
		POOL(zfs),
		POOL(thick),
		TEST(an_emptied_host_gets_its_next_step),
		TEST(a_disk_that_gets_worse_ends_nothing),
		TEST(a_new_guard_remembers_the_disk_of_a_dead_host),
		TEST(other_faults_are_not_hidden),
		TEST(a_failed_backup_waits_too),
		TEST(an_acknowledgement_hides_no_later_pool),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
