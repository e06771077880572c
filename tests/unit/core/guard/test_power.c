/* What guard makes of dead hosts whose devices show no sign of life. */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_schema.h"
#include "core/guard/guard_priv.h"
#include "core/model/slowboot.h"
#include "core/xen/lastknown.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static struct world w;
static struct probes probes;
static struct guard *g;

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
	char line[100];

	snprintf(line, sizeof line, "xendeck-probe:%s:%s\t%s\t\n", what, said,
	    arg);
	assert_int_equal(probes_add(&probes, host, line, strlen(line), w.now),
	    1);
}

/* A minute passes, in which the hosts with a bit in `dead` answer nothing. */
static void
turn(unsigned dead)
{
	struct mono next = MONO_NEVER;

	for (uint32_t i = 0; i < w.conf.nhosts; i++)
		if ((dead & 1U << i) != 0)
			world_link(&w, i, LINK_DOWN, "timed out");
	w.now = mono_add_ms(w.now, 60000);
	for (uint32_t i = 0; i < w.conf.nhosts; i++) {
		bool lives = (dead & 1U << i) == 0;

		if (lives)
			world_send(&w, i);
		answer(i, "power", "maybe", "-");
		for (uint32_t k = 0; k < w.conf.nhosts; k++)
			answer(k, "ping", lives ? "yes" : "no",
			    w.conf.hosts[i].address);
	}
	model_tick(w.model, w.now, w.now.ns / 1000000, &next);
	g->now = w.now;
	guard_judge_hosts(g);
}

/* Only h1 has a VM. */
static void
begin(uint32_t nhosts)
{
	static const char safe[] = "xendomains\trestores\tno\n"
				   "busy\t" LASTKNOWN_PACEMAKER "\tyes\n";
	static const char web[] = "name='web'\nmemory=1024\n";
	const struct def_file files[] = {
		{ "/etc/xen/web.cfg", web, strlen(web), -1 },
		{ HOSTSETUP_PATH, safe, strlen(safe), -1 },
	};
	const struct defs *d = defs_read(NULL, files, 2, NULL);

	world_init(&w, 1, nhosts);
	w.hold_defs = true;
	w.conf.clusters[0].on_host_down = ON_AUTO;
	w.conf.clusters[0].max_fences = 1;
	for (uint32_t i = 0; i < nhosts; i++) {
		struct conf_host *c = &w.conf.hosts[i];

		c->fences = x_calloc(1, sizeof *c->fences);
		c->fences[c->nfences++].agent = x_asprintf("fence_%u", i);
		model_apply(w.model,
		    &(struct event){
			.type = EVENT_DEFS, .host = i, .u.defs = d });
	}
	defs_unref(d);
	world_dom(&w, 1, 1, 1, "web");
	probes_init(&probes);
	g = guard_new(0,
	    &(struct guard_io){ .model = w.model,
		.probes = &probes,
		.ask = ask,
		.ask_power = ask_power,
		.notice = world_put_notice,
		.arg = &w });
	turn(0);
	assert_string_equal(g->unarmed, "");
}

static int
end(void **state)
{
	(void)state;
	guard_free(g);
	probes_free(&probes);
	world_free(&w);
	return 0;
}

static void
a_confirmation_lasts(void **state)
{
	(void)state;
	begin(3);
	turn(4);
	assert_int_equal(g->proofs[2], PROOF_FENCE);
	assert_int_equal(g->voters, 3);
	guard_keep(g, NOTICE_DOWN, "h2", NOTICE_CONFIRMED);
	turn(4);
	assert_string_equal(g->unarmed, "");
	turn(4 | 2);
	assert_int_equal(g->proofs[1], PROOF_FENCE);
	assert_int_equal(g->proofs[2], PROOF_NEEDLESS);
	answer(2, "power", "yes", "-");
	guard_judge_hosts(g);
	assert_false(g->quorate);
}

static void
a_cleared_slot_ends_the_proof_of_a_fence(void **state)
{
	(void)state;
	begin(3);
	turn(4);
	guard_keep(g, NOTICE_DOWN, "h2", NOTICE_OFF);
	turn(4);
	assert_false(notice_is_down(w.model, model_host(w.model, 2)));
}

static void
empty_hosts_use_up_no_fence(void **state)
{
	(void)state;
	begin(6);
	turn(1 | 4);
	assert_string_equal(g->unarmed, "");
	turn(1 | 2 | 4);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(g->proofs[i], PROOF_FENCE);
}

static void
hosts_with_vms_do(void **state)
{
	(void)state;
	begin(4);
	world_dom(&w, 2, 1, 2, "db");
	turn(0);
	turn(2 | 4);
	assert_int_equal(g->proofs[2], PROOF_MISSING);
	assert_non_null(strstr(g->blocked, "max_fences"));
}

static void
the_rate_limit_names_its_end(void **state)
{
	char until[32];
	int64_t end_s;

	(void)state;
	begin(2);
	w.conf.clusters[0].fence_interval_ms = 150000;
	turn(0);
	notice_apply(w.model,
	    &(struct notice){ NOTICE_FENCED, 0, "h1", "off",
		model_wall_ms(w.model) + NOTICE_LASTING_MS });
	end_s = model_wall_ms(w.model) / 1000 + 150;
	snprintf(until, sizeof until, ":%02d:%02d UTC", (int)(end_s / 60 % 60),
	    (int)(end_s % 60));
	for (int minute = 0; minute < 2; minute++) {
		turn(0);
		assert_non_null(strstr(g->unarmed, until));
		assert_non_null(strstr(g->unarmed, "run xendeck failover"));
	}
	turn(0);
	assert_string_equal(g->unarmed, "");
}

static void
the_rate_limit_does_not_disarm_pacemaker(void **state)
{
	(void)state;
	begin(2);
	w.conf.clusters[0].ha = HA_ON_HOSTS;
	w.conf.clusters[0].fence_interval_ms = 600000;
	turn(0);
	guard_keep(g, NOTICE_FENCED, "h1", "off");
	turn(0);
	assert_string_equal(g->unarmed, "");
	turn(2);
	assert_non_null(strstr(g->blocked, "max_fences"));
}

static void
reboot_h1(void)
{
	struct obs_dom *web;

	begin(3);
	w.conf.clusters[0].boot_grace_ms = 20 * 60000;
	guard_keep(g, NOTICE_GUARD, "", "");
	world_undom(&w, 1, 1);
	web = world_dom(&w, 1, 1, 1, "web");
	web->flags |= DOM_SHUTDOWN;
	web->reason = REASON_POWEROFF;
	turn(0);
	world_undom(&w, 1, 1);
	turn(0);
	turn(2);
}

static void
a_host_that_shut_its_guests_down_gets_time(void **state)
{
	const struct host *h;

	(void)state;
	reboot_h1();
	h = model_host(w.model, 1);
	for (int minutes = 20; minutes > 0; minutes--) {
		assert_int_equal(g->proofs[1], PROOF_MISSING);
		assert_int_equal(slowboot_left_ms(w.model, h), minutes * 60000);
		assert_non_null(strstr(g->hosts[1].trouble,
		    "run xendeck failover h1, which cuts its power"));
		turn(2);
	}
	assert_int_equal(g->proofs[1], PROOF_FENCE);
	assert_true(slowboot_is_awaited(w.model, h));
	turn(0);
	assert_null(notice_find(w.model, NOTICE_AWAITED, 0, "h1"));
}

static void
answer_pings_of_h1(void)
{
	for (uint32_t k = 0; k < w.conf.nhosts; k++)
		answer(k, "ping", "yes", w.conf.hosts[1].address);
	g->now = w.now;
	guard_judge_hosts(g);
}

static void
the_end_of_a_boot_belongs_to_the_wait(void **state)
{
	(void)state;
	reboot_h1();
	for (int minute = 0; minute < 3; minute++) {
		answer_pings_of_h1();
		assert_int_equal(g->proofs[1], PROOF_MISSING);
		assert_true(slowboot_is_awaited(w.model,
		    model_host(w.model, 1)));
		assert_non_null(strstr(g->hosts[1].trouble, "may be booting"));
		w.now = mono_add_ms(w.now, 60000);
	}
	answer_pings_of_h1();
	assert_false(slowboot_is_awaited(w.model, model_host(w.model, 1)));
	assert_non_null(strstr(g->hosts[1].trouble, "still reach it"));
}

static void
the_wait_ends_with_the_first_report(void **state)
{
	(void)state;
	reboot_h1();
	world_link(&w, 1, LINK_LIVE, NULL);
	guard_judge_hosts(g);
	assert_int_not_equal(model_host(w.model, 1)->health, HOST_LIVE);
	assert_true(slowboot_is_awaited(w.model, model_host(w.model, 1)));

	turn(0);
	world_link(&w, 1, LINK_DOWN, "timed out");
	answer_pings_of_h1();
	assert_null(notice_find(w.model, NOTICE_AWAITED, 0, "h1"));
}

static void
a_host_that_is_off_gets_no_time(void **state)
{
	(void)state;
	reboot_h1();
	answer(1, "power", "no", "-");
	guard_judge_hosts(g);
	assert_int_equal(g->proofs[1], PROOF_VERIFY);
	assert_false(slowboot_is_awaited(w.model, model_host(w.model, 1)));
}

static void
a_crashed_host_gets_no_time(void **state)
{
	(void)state;
	begin(3);
	w.conf.clusters[0].boot_grace_ms = 20 * 60000;
	turn(0);
	turn(2);
	assert_int_equal(g->proofs[1], PROOF_FENCE);
	assert_null(notice_find(w.model, NOTICE_AWAITED, 0, "h1"));
}

/* Returns for how many minutes the hold lasts, if h1's device says so. */
static int
hold_after_cluster_stop(const char *power)
{
	int minutes = 0;

	begin(3);
	w.conf.clusters[0].boot_grace_ms = 20 * 60000;
	guard_keep(g, NOTICE_HOLD, "", NOTICE_BY_HALT);
	guard_keep(g, NOTICE_HALT, "h1", "an earlier boot");
	while (guard_is_halted(g) && minutes < 60) {
		w.obs[0].host.uptime_s = w.obs[2].host.uptime_s =
		    60 * ++minutes;
		turn(2);
		answer(1, "power", power, "-");
		guard_follow_halt(g);
	}
	return minutes;
}

static void
a_cluster_start_waits_for_a_boot(void **state)
{
	(void)state;
	assert_int_equal(hold_after_cluster_stop("yes"), 21);
}

static void
but_not_as_long_for_a_host_that_is_off(void **state)
{
	(void)state;
	assert_int_equal(hold_after_cluster_stop("no"), 6);
}

static void
jobs_wait_for_boot_grace_or_its_default(void **state)
{
	struct conf_cluster c = { .name = NULL };

	(void)state;
	begin(2);
	conf_section_defaults(CONF_CLUSTER, &c);
	assert_int_equal(c.boot_grace_ms, 20 * 60000);
	assert_int_equal(slowboot_limit_ms(&w.conf, 0), c.boot_grace_ms);
	assert_int_equal(slowboot_limit_ms(&w.conf, CONF_NO_HOST),
	    c.boot_grace_ms);
	conf_section_free(CONF_CLUSTER, &c);
	w.conf.clusters[0].boot_grace_ms = 45 * 60000;
	assert_int_equal(slowboot_limit_ms(&w.conf, 0), 45 * 60000);
}

static void
report_setup(uint32_t host, const char *rows)
{
	const struct def_file file = { HOSTSETUP_PATH, rows, strlen(rows), -1 };

	world_report(&w, host, &file, 1);
}

static void
answer_pings(const char *said)
{
	for (uint32_t witness = 0; witness < 3; witness += 2)
		answer(witness, "ping", said, w.conf.hosts[1].address);
}

enum objection {
	TWIN_DEVICE,
	DISTRUSTED_DEVICE,
	UNVERIFIED_DEVICE,
	GUESTS_AT_BOOT,
	NEVER_PINGED,
	LOGIN_FAILS,
	ANSWERS_PINGS,
	PINGS_FAIL,
	MEMBER,
	NO_QUORUM,
	OBJECTIONS,
};

/* Returns the words of guard's refusal to fence h1. */
static const char *
object(enum objection o)
{
	switch (o) {
	case TWIN_DEVICE:
		g->hosts[1].twin = &w.conf.hosts[0];
		return "the same fence device";
	case DISTRUSTED_DEVICE:
		guard_keep(g, NOTICE_DISTRUSTED, "h1", "");
		return "reports off, but the host runs";
	case UNVERIFIED_DEVICE:
		w.conf.clusters[0].ha = HA_ON_HOSTS;
		w.conf.clusters[0].fence_verified_only = true;
		return "is unverified";
	case GUESTS_AT_BOOT:
		report_setup(1, "xendomains\trestores\tyes\n");
		return "restores them at boot";
	case NEVER_PINGED:
		x_replace(&w.conf.hosts[1].address, "192.0.2.99");
		answer_pings("no");
		return "no other host can ping";
	case LOGIN_FAILS:
		world_link(&w, 1, LINK_REFUSED, "bad key");
		return "the login fails";
	case ANSWERS_PINGS: answer_pings("yes"); return "still reach it";
	case PINGS_FAIL:
		answer_pings("cannot");
		return "no other host confirms";
	case MEMBER:
		w.conf.clusters[0].ha = HA_ON_HOSTS;
		report_setup(0,
		    "crm\tquorum\tyes\ncrm-status\tnode h1\tok online\n");
		return "still a member";
	case NO_QUORUM: world_link(&w, 2, LINK_DOWN, "timed out"); break;
	case OBJECTIONS: break;
	}
	return "";
}

static void
each_objection_keeps_the_power_on(void **state)
{
	for (enum objection o = 0; o < OBJECTIONS; o++) {
		const char *words;

		begin(3);
		turn(2);
		assert_int_equal(g->proofs[1], PROOF_FENCE);
		words = object(o);
		guard_judge_hosts(g);
		if (g->proofs[1] != PROOF_MISSING ||
		    strstr(g->blocked, words) == NULL)
			fail_msg("UNSAFE: objection %d gives proof %d: %s", o,
			    g->proofs[1], g->blocked);
		end(state);
	}
}

static void
a_ping_outweighs_a_confirmation(void **state)
{
	(void)state;
	begin(3);
	turn(2);
	guard_keep(g, NOTICE_DOWN, "h1", NOTICE_CONFIRMED);
	turn(2);
	assert_int_equal(g->proofs[1], PROOF_NEEDLESS);
	answer_pings("yes");
	guard_judge_hosts(g);
	assert_int_equal(g->proofs[1], PROOF_MISSING);
}

static void
a_confirmation_waits_for_a_ping_to_fail(void **state)
{
	struct mono next = MONO_NEVER;

	(void)state;
	begin(3);
	turn(2);
	answer_pings("yes");
	g->now = w.now = mono_add_ms(w.now, 2000);
	model_tick(w.model, w.now, w.now.ns / 1000000, &next);
	guard_keep(g, NOTICE_DOWN, "h1", NOTICE_CONFIRMED);
	guard_judge_hosts(g);
	assert_int_equal(g->proofs[1], PROOF_MISSING);
	turn(2);
	assert_int_equal(g->proofs[1], PROOF_NEEDLESS);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(
		    a_confirmation_waits_for_a_ping_to_fail, end),
		cmocka_unit_test_teardown(a_ping_outweighs_a_confirmation, end),
		cmocka_unit_test(each_objection_keeps_the_power_on),
		cmocka_unit_test_teardown(a_confirmation_lasts, end),
		cmocka_unit_test_teardown(
		    a_cleared_slot_ends_the_proof_of_a_fence, end),
		cmocka_unit_test_teardown(empty_hosts_use_up_no_fence, end),
		cmocka_unit_test_teardown(
		    the_rate_limit_does_not_disarm_pacemaker, end),
		cmocka_unit_test_teardown(hosts_with_vms_do, end),
		cmocka_unit_test_teardown(the_rate_limit_names_its_end, end),
		cmocka_unit_test_teardown(
		    a_host_that_shut_its_guests_down_gets_time, end),
		cmocka_unit_test_teardown(the_end_of_a_boot_belongs_to_the_wait,
		    end),
		cmocka_unit_test_teardown(the_wait_ends_with_the_first_report,
		    end),
		cmocka_unit_test_teardown(a_host_that_is_off_gets_no_time, end),
		cmocka_unit_test_teardown(a_crashed_host_gets_no_time, end),
		cmocka_unit_test_teardown(a_cluster_start_waits_for_a_boot,
		    end),
		cmocka_unit_test_teardown(
		    but_not_as_long_for_a_host_that_is_off, end),
		cmocka_unit_test_teardown(
		    jobs_wait_for_boot_grace_or_its_default, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
