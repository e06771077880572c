/* A mail says nothing false of a VM, and its subject has the consequence. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/mem.h"
#include "core/model/dryrun.h"
#include "core/model/updatemark.h"
#include "core/monitor/notify_text.h"
#include "tests/lib/incidentrig.h"
#include "tests/lib/unit.h"

static struct incidentrig r;

#define PASS(seconds) incidentrig_pass(&r, seconds)
#define NOTICE(kind, name, text)                                               \
	incidentrig_notice(&r, NOTICE_##kind, name, text)

static int
set_up(void **state)
{
	(void)state;
	incidentrig_open(&r);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	r.w.conf.hosts[0].fences = NULL;
	r.w.conf.hosts[0].nfences = 0;
	incidentrig_close(&r);
	return 0;
}

static void
newest_has(const char *text)
{
	if (strstr(incidentrig_newest(&r), text) == NULL)
		fail_msg("the newest lacks \"%s\":\n%s", text, r.mails.p);
}

static void
none_has(const char *text)
{
	if (strstr(r.mails.p, text) != NULL)
		fail_msg("\"%s\" is in:\n%s", text, r.mails.p);
}

static void
lose(uint32_t host)
{
	incidentrig_cut(&r, host);
	PASS(10);
	NOTICE(DOWN, model_host(r.w.model, host)->name, NOTICE_OFF);
	PASS(2);
}

/* --- Sentences about VMs --- */

static void
a_vm_that_outlives_its_target_has_not_restarted(void **state)
{
	(void)state;
	world_dom(&r.w, 1, 7, 7, "shop");
	PASS(30);
	world_dom(&r.w, 0, 8, 7, "shop--incoming")->flags = DOM_PAUSED;
	PASS(3);
	lose(0);
	incidentrig_start(&r, DB, 1);
	incidentrig_start(&r, WEB, 1);
	PASS(300);
	newest_has("2 VMs restarted on h1");
	none_has("shop restarted");
}

static void
nor_has_one_that_outlives_its_source(void **state)
{
	(void)state;
	world_undom(&r.w, 0, WEB);
	world_dom(&r.w, 0, WEB, WEB, "web--migratedaway")->flags = DOM_PAUSED;
	world_dom(&r.w, 1, 8, WEB, "web");
	PASS(2);
	lose(0);
	incidentrig_start(&r, DB, 1);
	PASS(300);
	newest_has("db restarted on h1");
	none_has("web restarted");
}

/* --- Updates --- */

static void
begin_update_of_h1(void)
{
	incidentrig_restart(&r, 0);
	model_maintain(r.w.model,
	    &(struct maintenance_record){ "c0", "h1", .who = "ops",
		.why = UPDATE_REASON, .since_ms = r.w.wall_ms });
	PASS(100);
}

static void
a_host_that_dies_in_its_update_is_told(void **state)
{
	(void)state;
	begin_update_of_h1();
	incidentrig_cut(&r, 1);
	NOTICE(LOST_JOBS, "h1", "the update of h1 has failed");
	PASS(70);
	newest_has("the update of h1 has failed");
	newest_has("Next: Check the power and the network of h1");
	incidentrig_boot(&r, 1, "second");
	PASS(70);
	newest_has("Next: Repeat those jobs");
}

static void
no_all_clear_hides_an_update(void **state)
{
	(void)state;
	begin_update_of_h1();
	NOTICE(HOLD, "", "ops");
	PASS(30);
	NOTICE(HOLD, "", NULL);
	PASS(30);
	newest_has("[recovery]");
	newest_has("An update is unfinished on h1.");
	incidentrig_cut(&r, 0);
	incidentrig_boot(&r, 0, "second");
	PASS(5);
	incidentrig_start(&r, DB, 0);
	incidentrig_start(&r, WEB, 0);
	PASS(900);
	newest_has("The incident is over");
	newest_has("An update is unfinished on h1.");
}

/* --- Urgency --- */

static void
older_news_waits_until_each_host_is_judged(void **state)
{
	(void)state;
	NOTICE(HOLD, "", "ops");
	PASS(5);
	incidentrig_cut(&r, 0);
	PASS(200);
	newest_has("Act now");
	none_has("xendeck c0: No hurry");
	none_has("xendeck c0: HA of c0 is on hold");
}

static void
nothing_is_without_hurry_while_a_vm_is_down(void **state)
{
	(void)state;
	world_undom(&r.w, 0, DB);
	NOTICE(LEFT_DOWN, "db", "cannot start db: no memory");
	PASS(60);
	newest_has("Act now");
	alarms_ack_all(r.alarms, "ops", r.w.now, r.w.wall_ms);
	NOTICE(HOLD, "", "ops");
	PASS(300);
	newest_has("HA of c0 is on hold");
	none_has("No hurry");
}

/* Each kind that can be about a VM that is down, even one that was stopped. */
static void
no_kind_calls_a_vm_down_without_hurry(void **state)
{
	const struct uuid id = world_uuid(DB);
	char name[] = "db";
	size_t n = 0;

	(void)state;
	world_undom(&r.w, 0, DB);
	NOTICE(STOPPED, "db", NOTICE_BY_OPERATOR);
	PASS(100);
	lose(0);
	for (enum alarm_kind k = 0; k < ALARM_NKINDS; k++) {
		const struct alarm x = { .kind = k,
			.state = ALARM_ACTIVE,
			.level = NOTE_WARNING,
			.vm = model_vm_alike(r.w.model, 0, &id, name)->id,
			.name = name,
			.item = name,
			.on = true };

		if (alarm_down_vm(&x) == NULL)
			continue;
		assert_true(urgency_of(r.alarms, &x, r.w.model) >
		    URGENCY_NO_HURRY);
		n++;
	}
	assert_true(n >= 6);
}

/* --- Subjects --- */

static void
expect_no_command(const char *text, const char *command)
{
	const struct notification n = { "alarm", "alarm", .cluster = "c",
		.text = text };
	struct arena mem = { NULL };
	const char *subject = notify_text_subject(&mem, &n);
	const char *message =
	    notify_text_message(&mem, &n, (struct notify_style){ .max = 9000 });

	if (strstr(subject, command) != NULL || strstr(subject, "db") == NULL ||
	    strstr(message, command) == NULL)
		fail_msg("\"%s\" has the subject \"%s\"", text, subject);
	arena_free(&mem);
}

/* Each command of the remedies' table, in each way that texts join one. */
static void
no_subject_has_a_command(void **state)
{
	static const char *const leads[] = { "db is lost. Replica, 3 min old: ",
		"db is down; run ", "db is down, see ", "db is down (",
		"db: it is down: ", "db: xendeck cannot tell; see " };
	const struct uuid id = world_uuid(DB);

	(void)state;
	for (enum remedy_id k = 0; k < REMEDY_IDS; k++) {
		const struct remedy remedy = { k,
			model_vm_alike(r.w.model, 0, &id, "db"),
			model_host(r.w.model, 1), "x" };
		char words[REMEDY_TEXT];

		if (remedy_command(words, &remedy, r.w.model)[0] == '\0')
			continue;
		for (size_t i = 0; i < sizeof leads / sizeof *leads; i++) {
			char *text =
			    x_asprintf("%sxendeck %s", leads[i], words);

			expect_no_command(text, text + strlen(leads[i]));
			x_free(text);
		}
	}
}

static void
a_missing_guard_names_the_vms_that_wait(void **state)
{
	(void)state;
	r.w.conf.clusters[0].ha = HA_ON_HOSTS;
	NOTICE(GUARD, "", NULL);
	NOTICE(STOPPED, "db", NOTICE_INTERRUPTED);
	world_undom(&r.w, 0, DB);
	PASS(120);
	newest_has("Act now: HA not armed: guard is not running, and db is "
		   "down\n");
}

/* --- Steps --- */

static void
lose_h0_with_guard(void)
{
	static char agent[] = "fence_ipmilan";
	static struct conf_fence bmc = { .agent = agent };

	r.w.conf.hosts[0].fences = &bmc;
	r.w.conf.hosts[0].nfences = 1;
	r.w.conf.clusters[0].ha = HA_ON_HOSTS;
	incidentrig_cut(&r, 0);
	NOTICE(GUARD, "", NULL);
	PASS(200);
}

static void
a_device_that_may_work_comes_first(void **state)
{
	(void)state;
	lose_h0_with_guard();
	newest_has("Act now: db and web cannot restart until you fence h0");
	newest_has("Next: xendeck failover h0 (That cuts its power. If the "
		   "fence fails, make sure that h0 is off, and then run: "
		   "xendeck failover h0 --confirm-down h0)");
}

static int
refuse_to_fence(const char *line, const struct model *m, struct err *err)
{
	(void)m;
	return strstr(line, "--confirm-down") != NULL ?
	    0 :
	    err_set(err, ERR_REFUSED, "its device is not verified");
}

static void
unless_the_planner_refuses_it(void **state)
{
	(void)state;
	dryrun_install(r.w.model, refuse_to_fence);
	lose_h0_with_guard();
	newest_has("until you confirm that h0 is off");
	newest_has("Next: Make sure that h0 is off. Run xendeck failover h0 "
		   "--confirm-down h0\n");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_vm_that_outlives_its_target_has_not_restarted),
		TEST(nor_has_one_that_outlives_its_source),
		TEST(a_host_that_dies_in_its_update_is_told),
		TEST(no_all_clear_hides_an_update),
		TEST(older_news_waits_until_each_host_is_judged),
		TEST(nothing_is_without_hurry_while_a_vm_is_down),
		TEST(no_kind_calls_a_vm_down_without_hurry),
		TEST(no_subject_has_a_command),
		TEST(a_missing_guard_names_the_vms_that_wait),
		TEST(a_device_that_may_work_comes_first),
		TEST(unless_the_planner_refuses_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
