/* What maintenance mode remembers: who left a host that is kept empty, who comes back
 * at the end, and who does not, because somebody wanted it otherwise. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/fleet_model.h"
#include "core/planner/goal.h"
#include "core/jobs/maintenance.h"
#include "core/base/mem.h"
#include "tests/lib/world.h"

enum { HOSTS = 4 };

struct fixture {
	struct world w;
	struct plan p;
	int64_t clock;
	unsigned records; /* of the last call */
};

static int
setup(void **state)
{
	struct fixture *f = x_calloc(1, sizeof *f);

	world_init(&f->w, 2, HOSTS);
	plan_init(&f->p);
	f->clock = 1000;
	*state = f;
	return 0;
}

static int
teardown(void **state)
{
	struct fixture *f = *state;

	plan_free(&f->p);
	world_free(&f->w);
	x_free(f);
	return 0;
}

/* The journal tells the model what it was given. */
static void
hear(void *arg, const struct maintenance_record *r)
{
	struct fixture *f = arg;

	f->records++;
	model_maintain(f->w.model, r);
}

static struct maintenance_sink
to_model(struct fixture *f)
{
	f->records = 0;
	return (struct maintenance_sink){ hear, f };
}

static void
send_all(struct fixture *f)
{
	struct mono next = MONO_NEVER;

	for (uint32_t i = 0; i < 2 * HOSTS; i++) {
		world_link(&f->w, i, LINK_LIVE, NULL);
		world_send(&f->w, i);
	}
	model_tick(f->w.model, f->w.now, 0, &next);
}

static void
run(struct fixture *f, uint32_t on, unsigned number, const char *name)
{
	world_dom(&f->w, on, number, number, name);
	world_def(&f->w, on, name);
}

static void
keep_empty(struct fixture *f, uint32_t host)
{
	const struct maintenance_sink to = to_model(f);

	maintenance_begin(f->w.model, host, f->clock++, "anna", "new disks",
	    &to);
	assert_int_equal(f->records, 1);
	assert_true(host_kept_empty(model_host(f->w.model, host)));
}

static void
end(struct fixture *f, uint32_t host)
{
	const struct maintenance_sink to = to_model(f);

	maintenance_end(f->w.model, host, &to);
	assert_false(host_kept_empty(model_host(f->w.model, host)));
}

static void
add_step(struct fixture *f, enum request_op op, unsigned vm, const char *name,
    uint32_t host, uint32_t to)
{
	struct request r;

	request_init(&r, op);
	r.host = host;
	r.to = to;
	r.uuid = world_uuid(vm);
	r.name = x_strdup(name);
	plan_add(&f->p, &r, NULL);
}

/* The plan is carried out: remembered, then done. */
static void
leave(struct fixture *f)
{
	const struct maintenance_sink to = to_model(f);

	maintenance_leave(&f->p, f->w.model, f->clock++, &to);
	plan_free(&f->p);
	plan_init(&f->p);
}

static void
move(struct fixture *f, unsigned vm, const char *name, uint32_t from,
    uint32_t to)
{
	world_undom(&f->w, from, vm);
	world_dom(&f->w, to, vm, vm, name);
	send_all(f);
	world_pass(&f->w, 2000);
	send_all(f);
}

static void
migrate(struct fixture *f, unsigned vm, const char *name, uint32_t from,
    uint32_t to)
{
	add_step(f, REQ_MIGRATE, vm, name, from, to);
	leave(f);
	move(f, vm, name, from, to);
}

/* "web1 waits for h0": all that is remembered. */
static void
remembers(struct fixture *f, const char *want)
{
	static const char *const states[] = { "waits", "stopped", "back",
		"moved", "off", "lost" };
	struct buf out;

	buf_init(&out, 4000);
	for (size_t i = 0; i < model_naway(f->w.model); i++) {
		const struct away *a = model_away(f->w.model, i);

		buf_printf(&out, "%s%s %s h%u", i > 0 ? ", " : "", a->name,
		    states[away_state(a, f->w.model)], a->host);
	}
	assert_string_equal(out.len > 0 ? out.p : "", want);
	buf_free(&out);
}

static void
who_leaves_is_remembered(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	run(f, 0, 2, "db1");
	run(f, 1, 3, "test1");
	run(f, 1, 4, "mail");
	send_all(f);
	/* Of a host in use nobody is. */
	migrate(f, 4, "mail", 1, 2);
	remembers(f, "");
	keep_empty(f, 0);
	/* One live, one cold, one that is stopped for them, one that makes way. */
	add_step(f, REQ_SHUTDOWN, 3, "test1", 1, MODEL_NONE);
	add_step(f, REQ_MIGRATE, 4, "mail", 2, 3);
	add_step(f, REQ_MIGRATE, 1, "web1", 0, 1);
	add_step(f, REQ_SHUTDOWN, 2, "db1", 0, MODEL_NONE);
	add_step(f, REQ_START, 2, "db1", 2, MODEL_NONE);
	add_step(f, REQ_RELEASE, 2, "db1", 2, MODEL_NONE);
	leave(f);
	/* Nothing has happened yet. */
	remembers(f, "test1 back h0, web1 back h0, db1 back h0");
	world_undom(&f->w, 1, 3);
	move(f, 1, "web1", 0, 1);
	move(f, 2, "db1", 0, 2);
	world_pass(&f->w, 60000);
	send_all(f);
	remembers(f, "test1 stopped h0, web1 waits h0, db1 waits h0");
	end(f, 0);
	remembers(f, "test1 stopped h0, web1 waits h0, db1 waits h0");
}

/* Made room on h1 for who left h0: it starts with the end of h0's maintenance, and
 * where it was. */
static void
who_made_way_goes_back_where_it_was(void **state)
{
	struct fixture *f = *state;
	const struct fleet_vm *test;
	struct fleet fleet;

	run(f, 0, 1, "web1");
	run(f, 1, 3, "test1");
	send_all(f);
	keep_empty(f, 0);
	add_step(f, REQ_SHUTDOWN, 3, "test1", 1, MODEL_NONE);
	add_step(f, REQ_MIGRATE, 1, "web1", 0, 1);
	leave(f);
	world_undom(&f->w, 1, 3);
	move(f, 1, "web1", 0, 1);
	world_pass(&f->w, 60000);
	send_all(f);
	remembers(f, "test1 stopped h0, web1 waits h0");
	end(f, 0);
	fleet_of_model(&fleet, f->w.model, 0);
	test = &fleet.vms[fleet_find_vm(&fleet, "test1")];
	assert_true(test->wanted);
	assert_false(test->away);
	assert_int_equal(test->gave_way, 0);
	assert_int_equal(fleet_home(test), 1);
	fleet_free(&fleet);
}

/* Who left h0 and had to make way on h1 belongs to h0. */
static void
who_made_way_later_goes_back_home(void **state)
{
	struct fixture *f = *state;
	const struct fleet_vm *web;
	struct fleet fleet;

	run(f, 0, 1, "web1");
	run(f, 2, 2, "db1");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	keep_empty(f, 2);
	add_step(f, REQ_SHUTDOWN, 1, "web1", 1, MODEL_NONE);
	add_step(f, REQ_MIGRATE, 2, "db1", 2, 1);
	leave(f);
	world_undom(&f->w, 1, 1);
	move(f, 2, "db1", 2, 1);
	world_pass(&f->w, 60000);
	send_all(f);
	remembers(f, "web1 stopped h0, db1 waits h2");
	end(f, 0);
	fleet_of_model(&fleet, f->w.model, 0);
	web = &fleet.vms[fleet_find_vm(&fleet, "web1")];
	assert_true(web->wanted);
	assert_true(web->away);
	assert_int_equal(web->gave_way, FLEET_NONE);
	assert_int_equal(fleet_home(web), 0);
	fleet_free(&fleet);
}

static void
who_shuts_down_by_hand_means_it(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	keep_empty(f, 0);
	add_step(f, REQ_SHUTDOWN, 1, "web1", 0, MODEL_NONE);
	leave(f);
	remembers(f, "");
}

static void
the_first_host_wants_it_back(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	run(f, 1, 2, "mail");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	keep_empty(f, 1);
	migrate(f, 1, "web1", 1, 2);
	migrate(f, 2, "mail", 1, 2);
	remembers(f, "web1 waits h0, mail waits h1");
	end(f, 1);
	remembers(f, "web1 waits h0, mail waits h1");
	end(f, 0);
	remembers(f, "web1 waits h0, mail waits h1");
}

/* Its definition names no UUID: moved cold, it has another one where it is. */
static void
one_without_uuid_is_known_again(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	keep_empty(f, 0);
	add_step(f, REQ_SHUTDOWN, 1, "web1", 0, MODEL_NONE);
	add_step(f, REQ_START, 1, "web1", 1, MODEL_NONE);
	leave(f);
	world_undom(&f->w, 0, 1);
	world_dom(&f->w, 1, 1, 9, "web1");
	send_all(f);
	remembers(f, "web1 waits h0");
	keep_empty(f, 1);
	add_step(f, REQ_MIGRATE, 9, "web1", 1, 2);
	leave(f);
	world_undom(&f->w, 1, 1);
	world_dom(&f->w, 2, 1, 9, "web1");
	send_all(f);
	remembers(f, "web1 waits h0");
}

static void
a_move_that_failed_changes_nothing(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	keep_empty(f, 1);
	add_step(f, REQ_MIGRATE, 1, "web1", 1, 2);
	leave(f);
	remembers(f, "web1 waits h0");
}

static void
settle(struct fixture *f)
{
	const struct maintenance_sink to = to_model(f);

	maintenance_settle(f->w.model, &to);
}

static void
who_is_back_is_forgotten(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	run(f, 0, 2, "db1");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	migrate(f, 2, "db1", 0, 1);
	settle(f);
	remembers(f, "web1 waits h0, db1 waits h0");
	end(f, 0);
	settle(f);
	remembers(f, "web1 waits h0, db1 waits h0");
	migrate(f, 1, "web1", 1, 0);
	settle(f);
	remembers(f, "db1 waits h0");
	/* After the end, who moves it elsewhere means it. */
	migrate(f, 2, "db1", 1, 3);
	settle(f);
	remembers(f, "");
}

static void
stays(struct fixture *f, uint32_t host, const char *want)
{
	struct buf out;

	buf_init(&out, 4000);
	assert_int_equal(maintenance_stay_text(&out, f->w.model, host), 0);
	assert_string_equal(out.len > 0 ? out.p : "", want);
	buf_free(&out);
}

static void
what_somebody_wanted_since_holds(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	run(f, 0, 2, "db1");
	run(f, 0, 3, "old");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	migrate(f, 2, "db1", 0, 1);
	migrate(f, 3, "old", 0, 1);
	move(f, 2, "db1", 1, 3);
	world_undom(&f->w, 1, 3);
	send_all(f);
	world_pass(&f->w, 60000);
	send_all(f);
	remembers(f, "web1 waits h0, db1 moved h0, old off h0");
	settle(f); /* not before it was told */
	remembers(f, "web1 waits h0, db1 moved h0, old off h0");
	stays(f, 0, "db1 stays on h3: it was moved there after the evacuation\n"
	    "old stays off: it was shut down after the evacuation\n");
	end(f, 0);
	remembers(f, "web1 waits h0");
	stays(f, 0, "");
}

/* Shut down to be moved, and the job was cancelled before it started elsewhere. */
static void
who_was_stopped_on_the_way_is_started(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "dns1");
	send_all(f);
	keep_empty(f, 0);
	add_step(f, REQ_SHUTDOWN, 1, "dns1", 0, MODEL_NONE);
	add_step(f, REQ_START, 1, "dns1", 1, MODEL_NONE);
	leave(f);
	world_undom(&f->w, 0, 1);
	send_all(f);
	world_pass(&f->w, 60000);
	send_all(f);
	remembers(f, "dns1 stopped h0");
	stays(f, 0, "");
	end(f, 0);
	remembers(f, "dns1 stopped h0");
}

/* It was off before this console looked: it may have stopped on the way, or later. */
static void
nobody_is_blamed_unseen(void **state)
{
	struct fixture *f = *state;
	const struct def d = { .name = "dns1", .uuid = world_uuid(1) };
	char uuid[UUID_STR];

	defset_add(&f->w.defs[0], &d, NULL);
	send_all(f);
	uuid_format(uuid, &d.uuid);
	hear(f, &(struct maintenance_record){ .cluster = "c0", .host = "h0",
		.vm = "dns1", .uuid = uuid, .was = "h0", .now = "h1",
		.since_ms = 1000 });
	remembers(f, "dns1 off h0");
	stays(f, 0, "dns1 stays off: it was already off when first seen; start "
	    "it if needed\n");
	world_link(&f->w, 1, LINK_DOWN, "no route"); /* it may run there */
	stays(f, 0, "dns1 was moved to h1, and no reachable host runs it\n");
}

static void
what_fell_with_its_host_is_started(void **state)
{
	struct fixture *f = *state;

	for (uint32_t i = 0; i < 2 * HOSTS; i++)
		f->w.obs[i].host.boot_id = "first";
	run(f, 0, 1, "web1");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	world_def(&f->w, 1, "web1");
	send_all(f);
	world_undom(&f->w, 1, 1);
	f->w.obs[1].host.boot_id = "second";
	send_all(f);
	remembers(f, "web1 stopped h0");
}

/* --- What planners make of it --------------------------------------------------- */

static void
add_sworn(struct fixture *f, unsigned vm, const char *name, uint32_t host)
{
	add_step(f, REQ_START, vm, name, host, MODEL_NONE);
	f->p.steps[f->p.n - 1].req.flags |= REQUEST_SWORN;
}

static void
die(struct fixture *f, uint32_t host)
{
	world_link(&f->w, host, LINK_DOWN, "it is off");
	world_pass(&f->w, 2000);
}

/* Its host died, and somebody swore that: it goes home when that is back. */
static void
who_was_failed_over_comes_home(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	run(f, 0, 2, "web2");
	send_all(f);
	die(f, 0);
	add_sworn(f, 1, "web1", 1);
	add_step(f, REQ_START, 2, "web2", 1, MODEL_NONE); /* nobody swore */
	leave(f);
	remembers(f, "web1 back h0");
	world_undom(&f->w, 0, 1);
	world_dom(&f->w, 1, 1, 1, "web1");
	send_all(f);
	remembers(f, "web1 waits h0");
	maintenance_settle(f->w.model, &(struct maintenance_sink){ hear, f });
	remembers(f, "web1 waits h0");
	move(f, 1, "web1", 1, 0);
	maintenance_settle(f->w.model, &(struct maintenance_sink){ hear, f });
	remembers(f, "");
}

/* So does one that nobody has seen there, by a plan that was written before h0 died. */
static void
who_was_on_an_unseen_host_comes_home(void **state)
{
	struct fixture *f = *state;

	world_def(&f->w, 1, "web1");
	for (uint32_t i = 1; i < HOSTS; i++) {
		world_link(&f->w, i, LINK_LIVE, NULL);
		world_send(&f->w, i);
	}
	die(f, 0);
	add_sworn(f, 1, "web1", 1);
	leave(f);
	remembers(f, "");
	add_sworn(f, 1, "web1", 1);
	f->p.goal = goal_read("down h0");
	leave(f);
	world_dom(&f->w, 1, 1, 1, "web1");
	world_send(&f->w, 1);
	remembers(f, "web1 waits h0");
}

/* Away for the maintenance of h0, where h1 dies: h0 still wants it. */
static void
who_was_away_goes_back_to_the_first(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	die(f, 1);
	add_sworn(f, 1, "web1", 2);
	leave(f);
	world_undom(&f->w, 1, 1);
	world_dom(&f->w, 2, 1, 1, "web1");
	send_all(f);
	remembers(f, "web1 waits h0");
}

static void
planners_see_it(void **state)
{
	struct fixture *f = *state;
	const struct fleet_vm *web;
	struct conf_vm *rule = conf_add_vm(&f->w.conf);
	struct fleet fleet;

	rule->match = x_strdup("web*");
	rule->home = x_strdup("h2");
	model_free(f->w.model);
	f->w.model = model_new(&f->w.conf);
	run(f, 0, 1, "web1");
	run(f, 0, 2, "web2");
	send_all(f);
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	fleet_of_model(&fleet, f->w.model, 0);
	assert_int_equal(fleet.hosts[0].use, FLEET_EMPTY);
	assert_int_equal(fleet.hosts[1].use, FLEET_OPEN);
	web = &fleet.vms[fleet_find_vm(&fleet, "web1")];
	assert_true(web->away);
	assert_int_equal(fleet_home(web), 0);
	assert_int_equal(fleet_rank(web, 2), 1); /* then its own home */
	assert_int_equal(fleet_rank(web, 3), 2);
	web = &fleet.vms[fleet_find_vm(&fleet, "web2")];
	assert_false(web->away);
	assert_int_equal(fleet_home(web), 2);
	assert_true(web->live); /* it may leave */
	fleet_free(&fleet);
}

static void
it_is_told(void **state)
{
	struct fixture *f = *state;
	struct buf out;

	buf_init(&out, 4000);
	run(f, 0, 1, "web1");
	run(f, 0, 2, "db1");
	run(f, 0, 3, "ns1");
	send_all(f);
	maintenance_text(&out, f->w.model, 0, "today");
	assert_string_equal(out.p, "h0 is in service and accepts VMs\n");
	keep_empty(f, 0);
	migrate(f, 1, "web1", 0, 1);
	buf_clear(&out);
	maintenance_text(&out, f->w.model, 0, "today");
	assert_string_equal(out.p, "h0 is in maintenance since today, by anna: "
	    "new disks\nstill on it: db1 and ns1\nweb1 comes back from h1\n");
	buf_free(&out);
}

/* Another configuration's, or another journal's. */
static void
strange_records_are_left(void **state)
{
	struct fixture *f = *state;

	send_all(f);
	model_maintain(f->w.model, &(struct maintenance_record){
	    .cluster = "c0", .host = "nowhere", .since_ms = 1 });
	model_maintain(f->w.model, &(struct maintenance_record){
	    .cluster = "other", .host = "h0", .since_ms = 1 });
	model_maintain(f->w.model, &(struct maintenance_record){
	    .cluster = "", .host = "", .vm = "web1", .since_ms = 1 });
	model_maintain(f->w.model, &(struct maintenance_record){ .cluster =
	    f->w.conf.clusters[0].name, .host = "h0", .vm = "web1",
	    .uuid = "none", .was = "gone", .since_ms = 1 });
	assert_false(host_kept_empty(model_host(f->w.model, 0)));
	remembers(f, "web1 lost h0");
}

int
main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)
	const struct CMUnitTest tests[] = {
		TEST(who_leaves_is_remembered),
		TEST(who_made_way_goes_back_where_it_was),
		TEST(who_made_way_later_goes_back_home),
		TEST(who_shuts_down_by_hand_means_it),
		TEST(the_first_host_wants_it_back),
		TEST(one_without_uuid_is_known_again),
		TEST(a_move_that_failed_changes_nothing),
		TEST(who_is_back_is_forgotten),
		TEST(what_somebody_wanted_since_holds),
		TEST(who_was_stopped_on_the_way_is_started),
		TEST(nobody_is_blamed_unseen),
		TEST(what_fell_with_its_host_is_started),
		TEST(who_was_failed_over_comes_home),
		TEST(who_was_on_an_unseen_host_comes_home),
		TEST(who_was_away_goes_back_to_the_first),
		TEST(planners_see_it),
		TEST(it_is_told),
		TEST(strange_records_are_left),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
