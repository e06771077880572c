/* The wait for a boot of h0, which had db and web. Their replicas are on h1. */
#include <string.h>

#include "core/model/slowboot.h"
#include "core/model/wanted.h"
#include "core/xen/hostsetup.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define REPLICA(vm, ms)                                                        \
	"copy\tformat\t1\ncopy\tvm\t" vm "\ncopy\trole\treplica\n"             \
	"copy\tmark\t20240101T000000Z\ncopy\ttime\t" ms "\n"                   \
	"copy\tgeneration\t1 00000001\ncopy\tsource\th0\n"                     \
	"copy\tdisk\t/dev/v/" vm "\ncopy\tend\t1\n"
#define LISTED "copies\tlisted\tyes\n"

enum { MINUTE = 60000 };

static struct world w;
static const struct host *h0;

static void
note(enum notice_kind kind, const char *name, const char *text, int64_t ms)
{
	struct notice n = notice_now(w.model, kind, 0, name, text);

	n.until_ms += ms;
	notice_apply(w.model, &n);
}

static void
pass(int64_t ms)
{
	w.wall_ms += ms;
	world_pass(&w, ms);
	world_send(&w, 1);
	note(NOTICE_GUARD, "", "", 0);
}

static void
report(uint32_t host, const char *path, const char *text)
{
	const struct def_file file = { path, text, strlen(text), -1 };

	world_report(&w, host, &file, 1);
}

static void
lose_h0(void)
{
	world_link(&w, 0, LINK_DOWN, "no route");
	pass(MINUTE);
	note(NOTICE_AWAITED, "h0", "", 19 * MINUTE);
}

/* It is 00:10 UTC. */
static int
begin(void **state)
{
	(void)state;
	world_init(&w, 1, 2);
	w.hold_defs = true;
	w.wall_ms = 10 * MINUTE;
	world_pass(&w, 1000);
	h0 = model_host(w.model, 0);
	world_dom(&w, 0, 1, 1, "db");
	world_dom(&w, 0, 2, 2, "web");
	world_send(&w, 0);
	world_send(&w, 1);
	report(0, "/etc/xen/db.cfg", "name='db'\n");
	return 0;
}

static int
end(void **state)
{
	(void)state;
	w.conf.replicas = NULL;
	w.conf.nreplicas = 0;
	world_free(&w);
	return 0;
}

static void
expect_cost(const char *replicas, const char *expected)
{
	struct buf cost = BUF_INIT(BUF_UNLIMITED);

	report(1, HOSTSETUP_PATH, replicas);
	slowboot_put_cost(&cost, w.model, h0);
	assert_string_equal(cost.p, expected);
	buf_free(&cost);
}

static void
the_cost_names_the_oldest_replica(void **state)
{
	(void)state;
	lose_h0();
	expect_cost(LISTED, "cuts its power");
	expect_cost(REPLICA("db", "300000") LISTED,
	    "cuts its power, and db loses its writes after 00:05");
	expect_cost(REPLICA("db", "300000") REPLICA("web", "120000") LISTED,
	    "cuts its power, and 2 VMs lose their last writes, web those after "
	    "00:02");
}

static void
a_replica_ages_during_the_wait(void **state)
{
	struct conf_replica rule = { .max_loss_ms = 26 * MINUTE };
	char match[] = "db";

	(void)state;
	rule.match = match;
	w.conf.replicas = &rule;
	w.conf.nreplicas = 1;
	report(1, HOSTSETUP_PATH, REPLICA("db", "300000") LISTED);
	lose_h0();
	assert_null(slowboot_outdated_vm(w.model, h0));
	rule.max_loss_ms = 24 * MINUTE;
	assert_non_null(slowboot_outdated_vm(w.model, h0));
}

static void
a_vm_that_was_seen_to_shut_down_waits_too(void **state)
{
	const struct uuid id = world_uuid(1);
	const struct wanted lost = wanted_now(w.model,
	    model_vm_alike(w.model, 0, &id, "db"), WANTED_LOST);

	(void)state;
	world_undom(&w, 0, 1);
	world_undom(&w, 0, 2);
	world_send(&w, 0);
	pass(MINUTE);
	world_send(&w, 0);
	lose_h0();
	assert_false(slowboot_delays_vms(w.model, h0));
	wanted_put(&lost, w.model, 0, "db",
	    &(struct notice_sink){ world_put_notice, &w });
	assert_true(slowboot_delays_vms(w.model, h0));
	note(NOTICE_DOWN, "h0", NOTICE_OFF, 0);
	assert_false(slowboot_delays_vms(w.model, h0));
}

static void
a_host_boots_from_its_switch_on_until_it_is_off_again(void **state)
{
	(void)state;
	lose_h0();
	note(NOTICE_POWERED, "h0", "", 0); /* as 0.3.0 writes it */
	assert_true(notice_is_booting(w.model, h0));
	note(NOTICE_POWERED, "h0", "1200000", 20 * MINUTE - NOTICE_POWERED_MS);
	pass(19 * MINUTE);
	assert_true(notice_is_booting(w.model, h0));
	note(NOTICE_DOWN, "h0", NOTICE_OFF, 0);
	assert_false(notice_is_booting(w.model, h0));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_cost_names_the_oldest_replica),
		TEST(a_replica_ages_during_the_wait),
		TEST(a_vm_that_was_seen_to_shut_down_waits_too),
		TEST(a_host_boots_from_its_switch_on_until_it_is_off_again),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
