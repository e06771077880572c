/* What planners get to read, out of a model and its rules: as text, since that is
 * what a reader can judge. And that it is the same in whatever order the hosts
 * have spoken. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/model/startorder.h"
#include "core/planner/fleet_model.h"
#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/model/room.h"
#include "tests/lib/world.h"

enum { HOSTS = 4 };

struct fixture {
	struct world w;
	struct fleet f;
};

static void
restart(struct fixture *f)
{
	model_free(f->w.model);
	f->w.model = model_new(&f->w.conf);
}

static int
setup(void **state)
{
	struct fixture *f = x_calloc(1, sizeof *f);

	world_init(&f->w, 2, HOSTS);
	for (uint32_t i = 0; i < 2 * HOSTS; i++) {
		f->w.obs[i].host.virt_caps = "pv hvm hap shadow";
		f->w.obs[i].host.boot_id = "first";
	}
	fleet_init(&f->f);
	*state = f;
	return 0;
}

static int
teardown(void **state)
{
	struct fixture *f = *state;

	fleet_free(&f->f);
	world_free(&f->w);
	x_free(f);
	return 0;
}

static struct conf_vm *
rule(struct fixture *f, const char *match)
{
	struct conf_vm *v = conf_add_vm(&f->w.conf);

	v->match = x_strdup(match);
	return v;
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
make(struct fixture *f)
{
	fleet_free(&f->f);
	fleet_of_model(&f->f, f->w.model, 0);
}

static const struct fleet_vm *
vm(struct fixture *f, const char *name)
{
	uint32_t i = fleet_find_vm(&f->f, name);

	if (i == FLEET_NONE)
		fail_msg("%s is not in the fleet", name);
	return &f->f.vms[i];
}

static const struct fleet_host *
host(struct fixture *f, const char *name)
{
	return &f->f.hosts[fleet_find_host(&f->f, name)];
}

/* A VM on that host, with a definition. */
static struct obs_dom *
run(struct fixture *f, uint32_t on, unsigned number, const char *name)
{
	struct obs_dom *d = world_dom(&f->w, on, number, number, name);

	world_def(&f->w, on, name);
	return d;
}

static void
room_is_what_xen_leaves(void **state)
{
	struct fixture *f = *state;
	int64_t need = room_needed_kb(VM_TYPE_PVH, 1024 * 1024, 0, 2), left;

	f->w.conf.hosts[0].reserve_kb = 2 * 1024 * 1024;
	f->w.conf.hosts[0].cpu_reserve = 2;
	f->w.conf.clusters[0].cpu_overcommit = 3;
	run(f, 0, 1, "web1");
	run(f, 0, 2, "web2");
	send_all(f);
	make(f);
	assert_int_equal(f->f.nhosts, HOSTS);
	assert_int_equal(f->f.nvms, 2);
	assert_true(vm(f, "web1")->mem_kb == need);
	assert_true(need > 1024 * 1024);
	assert_true(host(f, "h0")->own_kb + host(f, "h0")->mem_kb ==
	    INT64_C(64) * 1024 * 1024);
	/* What is free now is free in the fleet. */
	assert_true(room_left_kb(&left, f->w.model,
	    model_host(f->w.model, 0)));
	assert_true(left == INT64_C(30) * 1024 * 1024);
	assert_true(host(f, "h0")->mem_kb - 2 * need == left);
	assert_int_equal(host(f, "h0")->cpus, 6);
	assert_int_equal(host(f, "h0")->vcpus_max, 18);
	assert_int_equal(host(f, "h1")->vcpus_max, 24);
}

/* With xl mem-set: a definition says what it starts with. */
static void
reduced_memory_comes_back_with_a_start(void **state)
{
	struct fixture *f = *state;
	int64_t less = room_needed_kb(VM_TYPE_PVH, 512 * 1024, 1024 * 1024, 2),
	    left;

	run(f, 0, 1, "web1")->mem_kb = 512 * 1024;
	run(f, 0, 2, "web2")->mem_kb = 2048 * 1024;
	world_dom(&f->w, 0, 3, 3, "undefined");
	send_all(f);
	make(f);
	assert_true(vm(f, "web1")->mem_kb == less);
	assert_true(vm(f, "web1")->start_kb ==
	    room_needed_kb(VM_TYPE_PVH, 1024 * 1024, 0, 2));
	assert_true(vm(f, "web2")->start_kb == vm(f, "web2")->mem_kb);
	assert_true(vm(f, "undefined")->start_kb ==
	    vm(f, "undefined")->mem_kb);
	assert_true(room_left_kb(&left, f->w.model,
	    model_host(f->w.model, 0)));
	assert_true(host(f, "h0")->mem_kb == left + less +
	    vm(f, "web2")->mem_kb + vm(f, "undefined")->mem_kb);
}

static void
silent_hosts_keep_what_they_ran(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	world_link(&f->w, 0, LINK_DOWN, "no route");
	make(f);
	assert_int_equal(host(f, "h0")->use, FLEET_CLOSED);
	assert_int_equal(host(f, "h1")->use, FLEET_OPEN);
	assert_string_equal(f->f.hosts[vm(f, "web1")->at].name, "h0");
	assert_true(vm(f, "web1")->wanted);
	assert_false(vm(f, "web1")->live || vm(f, "web1")->cold);
	f->w.obs[1].host.free_kb = -1;
	world_send(&f->w, 1);
	make(f);
	assert_int_equal(host(f, "h1")->use, FLEET_CLOSED);
}

/* What has left a dead host leaves room there, as it does on others. */
static void
dead_hosts_keep_their_size(void **state)
{
	struct fixture *f = *state;
	int64_t all;

	run(f, 0, 1, "web1");
	run(f, 0, 2, "web2");
	send_all(f);
	make(f);
	all = host(f, "h0")->mem_kb;
	world_link(&f->w, 0, LINK_DOWN, "no route");
	run(f, 1, 1, "web1");
	world_send(&f->w, 1);
	assert_true(model_swear(f->w.model, 0, "web1", 0));
	world_pass(&f->w, 2000);
	world_send(&f->w, 1);
	make(f);
	assert_string_equal(f->f.hosts[vm(f, "web1")->at].name, "h1");
	assert_true(all - host(f, "h0")->mem_kb < 64 * 1024);
}

static void
hosts_that_were_never_heard_take_nothing(void **state)
{
	struct fixture *f = *state;

	make(f);
	assert_int_equal(f->f.nhosts, HOSTS);
	assert_int_equal(host(f, "h0")->use, FLEET_CLOSED);
}

static void
what_fell_with_its_host_is_wanted(void **state)
{
	struct fixture *f = *state;

	rule(f, "rest")->autostart = TRI_NO;
	rule(f, "always")->autostart = TRI_YES;
	restart(f);
	run(f, 0, 1, "web1");
	run(f, 0, 2, "off");
	run(f, 0, 3, "rest");
	world_def(&f->w, 1, "always");
	world_def(&f->w, 1, "never");
	send_all(f);
	/* One is shut down; a while later its host loses power. */
	world_undom(&f->w, 0, 2);
	send_all(f);
	world_pass(&f->w, 60000);
	send_all(f);
	make(f);
	assert_true(vm(f, "web1")->wanted && vm(f, "rest")->wanted);
	assert_false(vm(f, "off")->wanted);
	world_undom(&f->w, 0, 1);
	world_undom(&f->w, 0, 3);
	f->w.obs[0].host.boot_id = "second";
	send_all(f);
	make(f);
	assert_true(vm(f, "web1")->wanted);
	assert_int_equal(vm(f, "web1")->at, FLEET_NONE);
	assert_false(vm(f, "rest")->wanted);
	assert_false(vm(f, "off")->wanted);
	assert_true(vm(f, "always")->wanted);
	assert_false(vm(f, "never")->wanted);
	world_pass(&f->w, 60000);
	send_all(f);
	make(f);
	assert_true(vm(f, "web1")->wanted);
}

/* A reboot takes the domain away for some seconds. */
static void
what_vanished_a_moment_ago_keeps_its_place(void **state)
{
	struct fixture *f = *state;

	run(f, 0, 1, "web1");
	send_all(f);
	world_undom(&f->w, 0, 1);
	send_all(f);
	make(f);
	assert_string_equal(f->f.hosts[vm(f, "web1")->at].name, "h0");
	assert_false(vm(f, "web1")->live || vm(f, "web1")->cold);
	assert_true(host(f, "h0")->mem_kb == INT64_C(32) * 1024 * 1024);
}

static void
how_a_vm_moves(void **state)
{
	struct fixture *f = *state;

	rule(f, "live")->move = MOVES_LIVE;
	rule(f, "cold")->move = MOVES_COLD;
	rule(f, "never")->move = MOVES_NEVER;
	restart(f);
	run(f, 0, 1, "auto");
	run(f, 0, 2, "live");
	run(f, 0, 3, "cold");
	run(f, 0, 4, "never");
	run(f, 0, 5, "pv")->type = VM_TYPE_PV;
	run(f, 0, 6, "paused")->flags = DOM_PAUSED;
	world_dom(&f->w, 0, 7, 7, "unknown");
	world_def(&f->w, 0, "off");
	send_all(f);
	make(f);
	assert_true(vm(f, "auto")->live && vm(f, "auto")->cold);
	/* Once it runs. */
	assert_true(vm(f, "off")->live && vm(f, "off")->cold);
	assert_true(vm(f, "live")->live && !vm(f, "live")->cold);
	assert_true(!vm(f, "cold")->live && vm(f, "cold")->cold);
	assert_true(!vm(f, "never")->live && !vm(f, "never")->cold);
	assert_true(vm(f, "pv")->live && vm(f, "pv")->cold);
	assert_true(!vm(f, "paused")->live && !vm(f, "paused")->cold);
	/* Nobody has a file to start it from. */
	assert_true(!vm(f, "unknown")->live && !vm(f, "unknown")->cold);
	assert_false(fleet_allows(vm(f, "unknown"), 1));
	/* Debian's Xen has no shadow paging; an old box no HVM. */
	f->w.obs[1].host.virt_caps = "pv";
	world_send(&f->w, 1);
	make(f);
	assert_true(!vm(f, "pv")->live && vm(f, "pv")->cold);
	assert_true(vm(f, "auto")->live);
	assert_true(fleet_allows(vm(f, "pv"), 1));
	assert_false(fleet_allows(vm(f, "auto"), 1));
	assert_true(fleet_allows(vm(f, "auto"), 2));
}

static void
what_is_twice_or_on_its_way_stays(void **state)
{
	struct fixture *f = *state;
	int64_t kb;

	run(f, 0, 1, "twice");
	world_dom(&f->w, 1, 1, 1, "twice");
	run(f, 0, 2, "goes");
	world_dom(&f->w, 2, 2, 2, "goes--incoming")->mem_kb = 1024;
	run(f, 0, 3, "same");
	run(f, 1, 4, "same");
	send_all(f);
	world_pass(&f->w, 5000);
	send_all(f);
	make(f);
	assert_false(vm(f, "twice")->live || vm(f, "twice")->cold);
	assert_false(vm(f, "goes")->live || vm(f, "goes")->cold);
	/* The rest of its memory is still to come there. */
	kb = INT64_C(32) * 1024 * 1024 - (vm(f, "goes")->mem_kb - 1024);
	assert_true(host(f, "h2")->mem_kb == kb);
	assert_int_equal(f->f.nvms, 4);
	assert_int_equal(fleet_find_vm(&f->f, "same"), FLEET_NONE);
	vm(f, "same 00000000-0000-0000-0000-000000000003");
	vm(f, "same 00000000-0000-0000-0000-000000000004");
}

static void
rules_arrive(void **state)
{
	struct fixture *f = *state;
	struct conf_group *g;
	struct conf_vm *v = rule(f, "db*");

	v->cluster = x_strdup("c0");
	v->home = x_strdup("h3");
	v->preferred_hosts = x_strdup("h[01] h2 h7");
	v->forbidden_hosts = x_strdup("h0");
	v->priority = 2;
	v->start_order = 1;
	rule(f, "web*")->priority = 8;
	g = conf_add_group(&f->w.conf);
	g->name = x_strdup("spread");
	g->vms = x_strdup("web1 web[12] db1");
	g->hard = true;
	g = conf_add_group(&f->w.conf);
	g->name = x_strdup("elsewhere");
	g->vms = x_strdup("web*");
	g->cluster = x_strdup("c1");
	f->w.conf.clusters[0].tolerate_failures = -1;
	f->w.conf.clusters[0].max_starts = 7;
	f->w.conf.hosts[1].cpu_kind = x_strdup("old");
	f->w.conf.hosts[2].cpu_kind = x_strdup("old");
	restart(f);
	run(f, 0, 1, "db1");
	run(f, 1, 2, "web1");
	run(f, 1, 3, "web2");
	send_all(f);
	make(f);
	assert_int_equal(vm(f, "db1")->priority, 2);
	assert_int_equal(vm(f, "db1")->order, STARTORDER_STEP);
	assert_int_equal(fleet_rank(vm(f, "db1"), 3), 0);
	assert_int_equal(fleet_rank(vm(f, "db1"), 1), 1);
	assert_int_equal(fleet_rank(vm(f, "db1"), 2), 2);
	assert_int_equal(fleet_rank(vm(f, "db1"), 0), 3);
	assert_int_equal(fleet_home(vm(f, "db1")), 3);
	assert_false(fleet_allows(vm(f, "db1"), 0));
	assert_false(vm(f, "db1")->expendable);
	assert_true(vm(f, "web1")->by_priority);
	assert_true(vm(f, "web1")->expendable);
	assert_int_equal(f->f.ngroups, 1);
	assert_int_equal(f->f.groups[0].n, 3);
	assert_true(f->f.groups[0].apart && f->f.groups[0].hard);
	assert_int_equal(f->f.failures, 1);
	assert_int_equal(f->f.starts, 7);
	assert_int_equal(host(f, "h1")->kind, host(f, "h2")->kind);
	assert_int_not_equal(host(f, "h0")->kind, host(f, "h1")->kind);
	assert_int_equal(host(f, "h0")->kind, host(f, "h3")->kind);
}

/* --- Any order ---------------------------------------------------------------------- */

static void
put(struct buf *out, const struct fleet *f)
{
	for (size_t i = 0; i < f->nhosts; i++) {
		const struct fleet_host *h = &f->hosts[i];

		buf_printf(out, "%s %d %lld %d\n", h->name, (int)h->use,
		    (long long)h->mem_kb, h->cpus);
	}
	for (size_t i = 0; i < f->nvms; i++) {
		const struct fleet_vm *v = &f->vms[i];

		buf_printf(out, "%s %lld %d at %u %d%d%d%d groups %zu:", v->name,
		    (long long)v->mem_kb, v->vcpus, v->at, v->wanted, v->live,
		    v->cold, v->expendable, v->ngroups);
		for (uint32_t h = 0; h < f->nhosts; h++)
			buf_printf(out, " %d/%u", fleet_allows(v, h),
			    fleet_rank(v, h));
		buf_puts(out, "\n");
	}
}

static void
any_order_makes_the_same_fleet(void **state)
{
	struct fixture *f = *state;
	struct prng r;
	struct buf want, is;

	rule(f, "vm1*")->home = x_strdup("h1");
	rule(f, "vm[2-5]")->forbidden_hosts = x_strdup("h2");
	conf_add_group(&f->w.conf)->vms = x_strdup("vm1* vm7");
	f->w.conf.groups[0].name = x_strdup("g");
	prng_init(&r, 5);
	for (uint32_t i = 1; i <= 40; i++) {
		char name[16];

		snprintf(name, sizeof name, "vm%u", i % 37);
		run(f, prng_below(&r, HOSTS), i, name);
	}
	buf_init(&want, 1 << 20);
	buf_init(&is, 1 << 20);
	for (int round = 0; round < 20; round++) {
		restart(f);
		for (int i = 0; i < 30; i++)
			world_send(&f->w, prng_below(&r, HOSTS));
		send_all(f);
		world_pass(&f->w, 5000);
		send_all(f);
		make(f);
		buf_clear(&is);
		put(&is, &f->f);
		if (round == 0)
			buf_add(&want, is.p, is.len);
		assert_string_equal(is.p, want.p);
	}
	buf_free(&want);
	buf_free(&is);
}

/* Their own window, else their cluster's; who never moves has none. */
static void
windows_of_time(void **state)
{
	struct fixture *f = *state;

	f->w.conf.clusters[0].move_window = x_strdup("22:00-06:00");
	rule(f, "night")->move_window = x_strdup("Sat");
	rule(f, "free")->move_window = x_strdup("Mon-Sun");
	rule(f, "stays")->move = MOVES_NEVER;
	restart(f);
	run(f, 0, 1, "night");
	run(f, 0, 2, "free");
	run(f, 0, 3, "stays");
	run(f, 0, 4, "web1");
	send_all(f);
	make(f);
	/* Thursday, midnight. */
	assert_null(vm(f, "web1")->not_before);
	assert_string_equal(vm(f, "night")->not_before, "Sat 00:00");
	x_replace(&f->w.conf.clusters[0].move_window, "12:00-13:00");
	make(f);
	assert_string_equal(vm(f, "web1")->not_before, "12:00");
	assert_null(vm(f, "free")->not_before);
	assert_null(vm(f, "stays")->not_before);
}

#define TEST(t) cmocka_unit_test_setup_teardown(t, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(room_is_what_xen_leaves),
		TEST(reduced_memory_comes_back_with_a_start),
		TEST(silent_hosts_keep_what_they_ran),
		TEST(dead_hosts_keep_their_size),
		TEST(hosts_that_were_never_heard_take_nothing),
		TEST(what_fell_with_its_host_is_wanted),
		TEST(what_vanished_a_moment_ago_keeps_its_place),
		TEST(how_a_vm_moves),
		TEST(what_is_twice_or_on_its_way_stays),
		TEST(rules_arrive),
		TEST(windows_of_time),
		TEST(any_order_makes_the_same_fleet),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
