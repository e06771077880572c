/* What slow queries and full disks mean for "armed" and for the alarms. */
#include <string.h>

#include "core/base/mem.h"
#include "core/guard/guard_priv.h"
#include "core/ha/deviceowner.h"
#include "core/ha/failover.h"
#include "core/ha/fencing.h"
#include "core/ha/mains.h"
#include "core/model/notice.h"
#include "core/model/pacemaker.h"
#include "core/protect/health.h"
#include "core/validate/conf_fence.h"
#include "core/xen/lastknown.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define SILENT "crm\trunning\tyes\n"
#define BUSY   SILENT "busy\tcrm_mon\tyes\n"
#define GOOD                                                                   \
	SILENT "crm\tquorum\tyes\n"                                            \
	       "crm-status\tcluster\tok has quorum\n"                          \
	       "crm-status\tnode h0\tok online\n"                              \
	       "crm-status\tnode h1\tok online\n"                              \
	       "crm-status\tresource xd-.guard\tok Started\n"                  \
	       "crm-status\tresource xd-.power\tok Started\n"

static struct world w;

/* h0 reports these facts once a minute. */
static void
report(const char *facts, int minutes)
{
	while (minutes-- > 0) {
		struct mono next = MONO_NEVER;
		const struct defs *d;
		struct buf text;

		w.now = mono_add_ms(w.now, 60000);
		world_send(&w, 0);
		model_tick(w.model, w.now, w.now.ns / 1000000, &next);
		buf_init(&text, HOSTSETUP_MAX);
		buf_puts(&text, facts);
		lastknown_keep(&text, model_setup(w.model, 0),
		    model_wall_ms(w.model));
		d = defs_read(NULL,
		    &(struct def_file){ HOSTSETUP_PATH, text.p, text.len, -1 },
		    1, NULL);
		model_apply(w.model,
		    &(struct event){ .type = EVENT_DEFS,
			.at = w.now,
			.wall_ms = model_wall_ms(w.model),
			.u.defs = d });
		defs_unref(d);
		buf_free(&text);
	}
}

static bool
is_armed(void)
{
	return pacemaker_check_armed(w.model, 0, NULL) == 0;
}

static void
count(void *arg, const struct health_fault *f)
{
	(void)f;
	++*(int *)arg;
}

static int
faults(void)
{
	int n = 0;

	health_faults(w.model, 0, count, &n);
	return n;
}

static int
begin(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	return 0;
}

static int
end(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static void
busy_is_no_fault_and_no_proof(void **state)
{
	(void)state;
	report(GOOD, 1);
	assert_int_equal(pacemaker_view_of(w.model, 1), PACEMAKER_MEMBER);
	report(BUSY, 60);
	assert_true(is_armed());
	assert_int_equal(faults(), 0);
	assert_int_equal(pacemaker_view_of(w.model, 1), PACEMAKER_ABSENT);
	assert_int_equal(pacemaker_check_guard(w.model, 0, NULL), -1);
	assert_int_equal(pacemaker_check_unmanaged(w.model, 0, "web", NULL), 0);
	w.conf.clusters[0].ha = HA_BY_PACEMAKER;
	assert_int_equal(pacemaker_check_unmanaged(w.model, 0, "web", NULL),
	    -1);
}

static void
frozen_stopped_or_rebooted_disarms(void **state)
{
	(void)state;
	report(GOOD, 1);
	report(SILENT, LASTKNOWN_MINUTES);
	assert_true(is_armed());
	report(SILENT, 1);
	assert_false(is_armed());
	report(GOOD, 1);
	report("listed\tdrbd\tyes\n", 1);
	assert_false(is_armed());
	report(GOOD "crm\tboot\t1\n", 1);
	assert_true(is_armed());
	report(SILENT "crm\tboot\t2\n", 1);
	assert_false(is_armed());
}

static void
a_late_answer_ends_no_alarm(void **state)
{
	(void)state;
	report(GOOD "crm-status\tfencing\twarning disabled\n"
		    "health\tthin pool\tcritical data 99 %\n",
	    1);
	report(BUSY "late\tdmsetup\tyes\n", LASTKNOWN_MINUTES);
	assert_false(is_armed());
	assert_int_equal(faults(), 2);
	report(BUSY "late\tdmsetup\tyes\n", 1);
	assert_int_equal(faults(), 3);
	report(GOOD, 1);
	assert_int_equal(faults(), 0);
}

static void
a_full_disk_is_named(void **state)
{
	struct err err;

	(void)state;
	report(GOOD "disk-full\t/var\tyes\n", 1);
	assert_int_equal(health_check_space(w.model, 0, &err), -1);
	assert_non_null(strstr(err.msg, "/var of h0"));
	report(GOOD "read-only\t/\tyes\ndisk-full\t/\tyes\n", 1);
	assert_int_equal(health_check_space(w.model, 0, &err), -1);
	assert_non_null(strstr(err.msg, "/ on h0 is read-only"));
}

static void
standby_has_its_cure(void **state)
{
	struct err err;

	(void)state;
	report(SILENT "crm\tquorum\tyes\ncrm-status\tcluster\tok has quorum\n"
		      "crm-status\tnode h0\tok standby\n",
	    1);
	assert_int_equal(pacemaker_check_armed(w.model, 0, &err), -1);
	assert_non_null(strstr(err.msg, "standby"));
	assert_string_equal(pacemaker_undo(w.model, 0), "crm_standby --delete");
}

static void
promise(void)
{
	struct notice n = notice_now(w.model, NOTICE_GUARD, 0, "", "");

	notice_apply(w.model, &n);
}

static void
a_promise_may_die_with_a_host(void **state)
{
	(void)state;
	report(GOOD, 1);
	promise();
	world_send(&w, 1);
	assert_false(pacemaker_may_have_lost_guard(w.model));
	world_link(&w, 1, LINK_DOWN, "timed out");
	model_tick(w.model, w.now, w.now.ns / 1000000, &(struct mono){ 0 });
	assert_true(pacemaker_may_have_lost_guard(w.model));
	report(GOOD, 1);
	promise();
	assert_false(pacemaker_may_have_lost_guard(w.model));
}

static void
a_pdu_outlives_the_mains(void **state)
{
	char bmc[] = "fence_ipmilan", pdu[] = "/usr/sbin/fence_apc_snmp";
	struct conf_fence devices[] = { { .agent = bmc }, { .agent = pdu } };
	struct conf_host h = { .fences = devices, .nfences = 1 };

	(void)state;
	assert_true(mains_loss_needs_operator(&h));
	h.nfences = 2;
	assert_false(mains_loss_needs_operator(&h));
}

static void
each_agent_is_taken_for_what_it_switches(void **state)
{
	char outlets[][24] = { "fence_lindypdu", "fence_shelly_gen2",
		"fence_cdu", "fence_plug" };
	char others[][24] = { "fence_ifmib", "/sbin/fence_scsi",
		"fence_kdump" };

	(void)state;
	for (size_t i = 0; i < sizeof outlets / sizeof *outlets; i++) {
		struct conf_fence f = { .agent = outlets[i] };
		struct conf_host h = { .fences = &f, .nfences = 1 };

		assert_true(mains_is_outlet(&f));
		assert_false(mains_loss_needs_operator(&h));
		assert_null(mains_powerless_device(&h));
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		assert_int_equal(mains_check_agent(others[i], NULL), -1);
}

static void
outlets_share_a_level(void **state)
{
	char bmc[] = "fence_ipmilan", pdu[] = "fence_apc",
	     plug[] = "fence_plug";
	char outlet[] = "plug=3";
	struct conf_fence devices[] = { { .agent = pdu, .options = outlet },
		{ .agent = bmc }, { .agent = pdu, .options = outlet } };
	struct conf_host h = { .fences = devices, .nfences = 3 };

	(void)state;
	assert_int_equal(conf_fence_level(&h, 0), 3);
	for (int i = 0; i < 3; i++)
		devices[i].level = i + 1;
	assert_int_equal(conf_fence_level(&h, 0), 1);
	devices[2] = (struct conf_fence){ .agent = plug, .level = 3 };
	assert_int_equal(conf_fence_level(&h, 0), 3);
	assert_int_equal(conf_fence_level(&h, 1), 2);
	assert_int_equal(conf_fence_level(&h, 2), 3);
	/* A written level is never split. */
	devices[0].level = devices[1].level = 1;
	devices[2].level = 5;
	assert_int_equal(conf_fence_level(&h, 0), 5);
	assert_int_equal(conf_fence_level(&h, 1), 5);
}

static void
ignore_host(void *arg, uint32_t host)
{
	(void)arg;
	(void)host;
}

static void
ignore_probes(void *arg, uint32_t host, const char *lines)
{
	(void)lines;
	ignore_host(arg, host);
}

static void
a_new_guard_says_to_wait(void **state)
{
	struct probes probes;
	struct guard *g;

	(void)state;
	report(GOOD, 1);
	world_send(&w, 1);
	probes_init(&probes);
	g = guard_new(0,
	    &(struct guard_io){ .model = w.model,
		.probes = &probes,
		.ask = ignore_probes,
		.ask_power = ignore_host });
	g->now = w.now;
	guard_judge_hosts(g);
	assert_non_null(strstr(g->unarmed, "wait about a minute"));
	guard_free(g);
	probes_free(&probes);
}

static void
guard_outlives_a_clock_step(void **state)
{
	static const int64_t days[] = { 100, 200, 150 };
	struct guard *g = guard_new(0,
	    &(struct guard_io){
		.model = w.model, .notice = world_put_notice, .arg = &w });

	(void)state;
	g->has_turned = true;
	for (size_t i = 0; i < sizeof days / sizeof *days; i++) {
		const int64_t ms = days[i] * 86400000;
		const struct notice *n;

		model_tick(w.model, w.now, ms, &(struct mono){ 0 });
		guard_renew(g);
		n = notice_find(w.model, NOTICE_GUARD, 0, "");
		assert_non_null(n);
		assert_int_equal(notice_at_ms(n), ms);
	}
	guard_free(g);
}

static void
manual_is_no_fault_and_no_promise(void **state)
{
	char text[NOTICE_TEXT];

	(void)state;
	w.conf.clusters[0].on_host_down = ON_AUTO;
	notice_follow(w.model);
	report(GOOD, 1);
	assert_int_equal(notice_ha(text, w.model, 0), HA_UNARMED);
	promise();
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(notice_ha(text, w.model, CONF_NO_CLUSTER),
		    HA_UNUSED);
		assert_non_null(strstr(text, "HA manual"));
		assert_null(notice_unarmed(w.model, 0));
		w.conf.hosts[i].fences = x_calloc(1, sizeof(struct conf_fence));
		w.conf.hosts[i].nfences = 1;
	}
	assert_int_equal(notice_ha(text, w.model, 0), HA_ARMED);
	/* Somebody has edited the file. */
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	w.conf.clusters[0].on_host_down = ON_SUGGEST;
	assert_int_equal(notice_ha(text, w.model, 0), HA_UNARMED);
	assert_non_null(strstr(text, "on_host_down"));
}

static void
only_a_foreign_device_is_a_fault(void **state)
{
	const struct host *h = model_host(w.model, 1);

	(void)state;
	for (enum deviceowner o = DEVICE_UNASKED; o <= DEVICE_FOREIGN; o++) {
		struct buf rows = BUF_INIT(HOSTSETUP_MAX);

		buf_puts(&rows, GOOD);
		deviceowner_put_row(&rows, h->name, o, SWITCHING_UNTRIED);
		report(rows.p, 1);
		buf_free(&rows);
		assert_int_equal(deviceowner_of(w.model, h),
		    o == DEVICE_WAS_OFF ? DEVICE_UNVERIFIED : o);
		assert_int_equal(faults(), o == DEVICE_FOREIGN);
		assert_int_equal(fencing_obstacle(w.model, h) != NULL,
		    o == DEVICE_FOREIGN);
	}
}

static void
an_identity_is_no_proof_of_switching(void **state)
{
	const struct host *h = model_host(w.model, 1);

	(void)state;
	w.conf.clusters[0].fence_verified_only = true;
	for (enum deviceswitching s = 0; s <= SWITCHING_FAILS; s++) {
		struct buf rows = BUF_INIT(HOSTSETUP_MAX);

		buf_puts(&rows, GOOD);
		deviceowner_put_row(&rows, h->name, DEVICE_VERIFIED, s);
		report(rows.p, 1);
		buf_free(&rows);
		assert_int_equal(deviceowner_switching_of(w.model, h), s);
		assert_int_equal(deviceowner_is_only_identified(w.model, h),
		    s == SWITCHING_UNTRIED);
		assert_int_equal(faults(), s == SWITCHING_FAILS);
		assert_true(deviceowner_may_cut(w.model, h));
	}
	/* The row of xendeck 0.3.0. */
	report(GOOD "health\tfence device of h1\tok verified\n", 1);
	assert_true(deviceowner_is_only_identified(w.model, h));
	assert_true(deviceowner_may_cut(w.model, h));
}

static bool
cut_is_risky(const char *action)
{
	struct plan p;
	bool is_risky;

	plan_init(&p);
	failover_add_fence(&p, model_host(w.model, 1), action, 0, NULL,
	    w.model);
	is_risky = risks_open(&p.risks) == RISK_BIT(RISK_UNVERIFIED);
	plan_free(&p);
	return is_risky;
}

static void
a_cut_through_an_unverified_device_is_a_risk(void **state)
{
	(void)state;
	for (enum deviceowner o = DEVICE_UNASKED; o <= DEVICE_SUSPECT; o++) {
		struct buf rows = BUF_INIT(HOSTSETUP_MAX);

		buf_puts(&rows, GOOD);
		deviceowner_put_row(&rows, "h1", o, SWITCHING_UNTRIED);
		report(rows.p, 1);
		buf_free(&rows);
		w.conf.clusters[0].fence_verified_only = true;
		assert_int_equal(cut_is_risky("off"), o != DEVICE_VERIFIED);
		assert_false(cut_is_risky("verify"));
		/* As an earlier release has set the pair up. */
		w.conf.clusters[0].fence_verified_only = false;
		assert_false(cut_is_risky("off"));
	}
	/* After ha disable, nobody reports on the device. */
	w.conf.clusters[0].ha = HA_BY_XENDECK;
	assert_false(cut_is_risky("off"));
	w.conf.clusters[0].fence_verified_only = true;
	assert_true(cut_is_risky("off"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
		    a_cut_through_an_unverified_device_is_a_risk, begin, end),
		cmocka_unit_test_setup_teardown(
		    an_identity_is_no_proof_of_switching, begin, end),
		cmocka_unit_test_setup_teardown(busy_is_no_fault_and_no_proof,
		    begin, end),
		cmocka_unit_test_setup_teardown(
		    frozen_stopped_or_rebooted_disarms, begin, end),
		cmocka_unit_test_setup_teardown(a_late_answer_ends_no_alarm,
		    begin, end),
		cmocka_unit_test_setup_teardown(a_full_disk_is_named, begin,
		    end),
		cmocka_unit_test_setup_teardown(a_promise_may_die_with_a_host,
		    begin, end),
		cmocka_unit_test_setup_teardown(a_new_guard_says_to_wait, begin,
		    end),
		cmocka_unit_test_setup_teardown(
		    manual_is_no_fault_and_no_promise, begin, end),
		cmocka_unit_test_setup_teardown(
		    only_a_foreign_device_is_a_fault, begin, end),
		cmocka_unit_test_setup_teardown(standby_has_its_cure, begin,
		    end),
		cmocka_unit_test_setup_teardown(guard_outlives_a_clock_step,
		    begin, end),
		cmocka_unit_test(a_pdu_outlives_the_mains),
		cmocka_unit_test(each_agent_is_taken_for_what_it_switches),
		cmocka_unit_test(outlets_share_a_level),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
