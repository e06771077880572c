/* Why a VM is slow: from load samples to the column, the sentence and the
 * remedy. The host h0 has 4 CPUs and runs db1, with 2 vCPUs, and build3. */
#include <stdio.h>
#include <string.h>

#include "core/protect/slowfacts.h"
#include "core/protect/slowtext.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { DOM0, DB, BUILD, DOMS, SPAN = OBS_LOAD_MS, WINDOW = 6, NOW_S = 86400 };

/* What one sample says. A row of the table sets what differs from idle. */
struct load {
	struct obs_load_dom dom0, db, build;
	struct obs_load_disk disk, other;
	struct obs_io pool;
	int64_t steal_ms, uplink_kb;
	bool is_agentless, lacks_disk;
	const char *pool_id;
};

static const struct row {
	struct load load;
	const char *brief, *sentence, *command;
} rows[] = {
	{ { .steal_ms = 0 }, "", "h0 sees no cause; look inside db1", "" },
	{ { .is_agentless = true }, "",
	    "h0 sees no cause, but only the agent measures CPU waits; look "
	    "inside db1",
	    "" },
	{ { .lacks_disk = true }, "",
	    "Unknown: h0 cannot measure db1's disk xvda, which QEMU or another "
	    "domain serves, and sees no other cause",
	    "" },

	/* Disks */
	{ { .disk.stalled_ms = 10000, .db = { .cpu_ms = 2500, .cap = 50 } },
	    "disk hung", "db1's disk does not answer", "" },
	{ { .disk = { .stalled_ms = 10000, .suspended = "vg0-db1" } },
	    "disk hung",
	    "db1's disk does not answer: its device is suspended on h0", "" },
	{ { .disk.stalled_ms = 5000 }, "", "h0 sees no cause; look inside db1",
	    "" },
	{ { .disk.io = { 95, 4560, 400 },
	      .other = { OBS_USER_VM, BUILD, .io = { 405, 20000, 1600 } },
	      .pool = { 500, 24000, 2000 } },
	    "disk 48ms",
	    "db1 waits for its disk: 48 ms a request; build3 makes 81 % of the "
	    "requests in pool vg0/thin",
	    "move build3 --pool POOL" },
	{ { .disk.io = { 95, 4560, 400 },
	      .other = { OBS_USER_BACKUP, BUILD, .io = { 40, 9000, 39600 } },
	      .pool = { 135, 13000, 40000 } },
	    "disk 48ms",
	    "db1 waits for its disk: 48 ms a request; the backup of build3 "
	    "moves 99 % of the data in pool vg0/thin",
	    "history --routine" },
	{ { .disk.io = { 5, 6000, 20 }, .pool = { 5, 6000, 20 } }, "disk 1.2s",
	    "db1 waits for its disk: 1.2 s a request; it makes 100 % of the "
	    "requests in pool vg0/thin",
	    "move db1 --pool POOL" },
	/* The physical devices are quick, as with a slow DRBD peer. */
	{ { .disk.io = { 95, 4560, 400 },
	      .other = { OBS_USER_VM, BUILD, .io = { 405, 400, 1600 } },
	      .pool = { 500, 450, 2000 } },
	    "disk 48ms", "db1 waits for its disk: 48 ms a request", "health" },
	/* Slow but rare, and busy but quick. */
	{ { .disk.io = { 10, 900, 40 }, .pool = { 10, 900, 40 } }, "",
	    "h0 sees no cause; look inside db1", "" },
	{ { .disk.io = { 50000, 40000, 200000 } }, "",
	    "h0 sees no cause; look inside db1", "" },

	/* dom0, which has 2 vCPUs */
	{ { .dom0.cpu_ms = 9000, .disk.io = { 95, 4560, 400 } }, "dom0 CPU",
	    "dom0 on h0 is short of CPU, which delays db1's disks and network",
	    "" },
	{ { .steal_ms = 1500, .db.packets = 5000 }, "dom0 CPU",
	    "dom0 on h0 is short of CPU, which delays db1's disks and network",
	    "" },
	{ { .dom0.cpu_ms = 9000 }, "", "h0 sees no cause; look inside db1",
	    "" },
	{ { .dom0.cpu_ms = 9000,
	      .disk.io = { 95, 4560, 400 },
	      .pool = { 95, 4000, 400 } },
	    "disk 48ms",
	    "db1 waits for its disk: 48 ms a request; it makes 100 % of the "
	    "requests in pool vg0/thin",
	    "move db1 --pool POOL" },

	/* CPUs */
	{ { .db = { .cpu_ms = 2400, .ready_ms = 5000, .cap = 50 } }, "cap 50%",
	    "db1 is at its CPU cap of 50 %", "sched db1 'cap=0'" },
	{ { .db = { .cpu_ms = 2400, .cap = 50 }, .is_agentless = true },
	    "cap 50%", "db1 is at its CPU cap of 50 %", "sched db1 'cap=0'" },
	{ { .db = { .cpu_ms = 1000, .cap = 50 } }, "",
	    "h0 sees no cause; look inside db1", "" },
	{ { .db = { .cpu_ms = 3500, .ready_ms = 5000 }, .build.cpu_ms = 16000 },
	    "CPU ~30%",
	    "db1 waits for a CPU about 30 % of the time; build3 uses 80 % of "
	    "h0's CPUs",
	    "sched db1 'weight=1024'" },
	/* Two busy vCPUs that each wait for half of the time. */
	{ { .db = { .cpu_ms = 5000, .ready_ms = 10000, .pins = "1" } },
	    "CPU ~50%",
	    "db1 waits for a CPU about 50 % of the time; it is pinned to CPU 1",
	    "vcpu-pin db1 all" },
	{ { .db = { .cpu_ms = 2500, .ready_ms = 5000, .pins = "1" },
	      .build = { .cpu_ms = 2500, .pins = "1" } },
	    "CPU ~50%",
	    "db1 waits for a CPU about 50 % of the time; build3 uses 50 % of "
	    "CPU 1, to which both are pinned",
	    "vcpu-pin db1 all" },
	{ { .db = { .cpu_ms = 2500, .ready_ms = 3000 } }, "",
	    "h0 sees no cause; look inside db1", "" },
	{ { .db.cpu_ms = 3500, .build.cpu_ms = 16000, .is_agentless = true },
	    "CPUs full",
	    "db1 may wait for a CPU, as h0's are full; build3 uses 80 % of "
	    "h0's "
	    "CPUs",
	    "sched db1 'weight=1024'" },
	{ { .db = { .cpu_ms = 2500, .pins = "1" },
	      .build = { .cpu_ms = 2500, .pins = "1" },
	      .is_agentless = true },
	    "CPUs full",
	    "db1 may wait for a CPU, as its own are full; build3 uses 50 % of "
	    "CPU 1, to which both are pinned",
	    "vcpu-pin db1 all" },
	{ { .db.cpu_ms = 3500, .build.cpu_ms = 16000 }, "",
	    "h0 sees no cause; look inside db1", "" },
	{ { .db = { .cpu_ms = 5200, .busiest_ms = 4950 } }, "vCPU full",
	    "db1 uses one of its 2 vCPUs fully", "console db1" },
	{ { .db = { .cpu_ms = 9900, .busiest_ms = 4950, .cap = 200 } },
	    "vCPU full", "db1 uses all its 2 vCPUs fully",
	    "set db1 --vcpus N" },

	/* Network and memory */
	{ { .uplink_kb = 580000,
	      .db = { .packets = 5000, .net_kb = 58000 },
	      .build.net_kb = 522000 },
	    "uplink",
	    "db1's uplink eth0 is 95 % full; build3 makes 90 % of its traffic",
	    "migrate build3" },
	{ { .uplink_kb = 580000, .db = { .packets = 5000, .net_kb = 58000 } },
	    "uplink",
	    "db1's uplink eth0 is 95 % full; dom0 makes 90 % of its traffic",
	    "history --routine" },
	/* The two talk to each other, which does not pass the uplink. */
	{ { .uplink_kb = 580000,
	      .db = { .packets = 5000, .net_kb = 2000000 },
	      .build.net_kb = 2100000 },
	    "uplink", "db1's uplink eth0 is 95 % full", "migrate db1" },
	{ { .uplink_kb = 580000 }, "", "h0 sees no cause; look inside db1",
	    "" },
	{ { .db = { .packets = 9500, .drops = 500 } }, "net drops",
	    "db1 loses 5 % of its packets, as it takes them too slowly",
	    "console db1" },
	{ { .db.drops = 500 }, "", "h0 sees no cause; look inside db1", "" },
	{ { .db = { .avail_kb = 30000, .total_kb = 1000000 } }, "memory",
	    "db1 reports only 3 % of its memory available",
	    "set db1 --memory SIZE" },
};

static const struct load idle,
    crowded = { .db = { .cpu_ms = 2500, .ready_ms = 5000 } };
static const struct load neighbour = { .disk.io = { 95, 4560, 400 },
	.other = { OBS_USER_VM, BUILD, .io = { 405, 20000, 1600 } },
	.pool = { 500, 24000, 2000 } };

static struct world w;

static int
setup(void **state)
{
	static struct obs_disk disk = { .vdev = "xvda",
		.target = "/dev/vg0/db1" };
	struct obs_dom *db;

	(void)state;
	world_init(&w, 1, 2);
	w.wall_ms = NOW_S * INT64_C(1000);
	w.obs[0].host.cpus = 4;
	db = world_dom(&w, 0, DB, DB, "db1");
	db->disks = &disk;
	db->ndisks = 1;
	db->start_s = 0;
	world_dom(&w, 0, BUILD, BUILD, "build3")->start_s = 0;
	world_send(&w, 0);
	world_send(&w, 1);
	return 0;
}

static int
teardown(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

static void
send(uint32_t host, const struct load *l)
{
	struct obs_load_dom doms[DOMS] = { l->dom0, l->db, l->build };
	struct obs_load_disk disks[] = { l->other, l->disk };
	struct obs_load_pool pool = { "vg0/thin", "sda", l->pool_id, l->pool };
	struct obs_load_link link = { "eth0", 1000, 0, l->uplink_kb };

	for (int32_t i = 0; i < DOMS; i++) {
		doms[i].domid = i;
		doms[i].link = "eth0";
		if (l->is_agentless)
			doms[i].ready_ms = OBS_UNKNOWN;
		else if (doms[i].ready_ms == 0)
			doms[i].ready_ms = doms[i].cpu_ms;
	}
	disks[1].domid = DB;
	disks[0].name = disks[1].name = "xvda";
	disks[0].pool = disks[1].pool = pool.name;
	w.obs[host].t_ns = w.now.ns;
	w.obs[host].load = &(struct obs_load){ SPAN, l->steal_ms, doms, DOMS,
		disks, l->lacks_disk ? 1 : 2, &pool, 1, &link, 1 };
	world_send(&w, host);
	w.obs[host].load = NULL;
}

static void
pass(int64_t ms)
{
	w.wall_ms += ms;
	world_pass(&w, ms);
}

static void
sample(int count, const struct load *l)
{
	while (count-- > 0) {
		pass(SPAN);
		send(0, l);
	}
}

static const struct vm *
db(void)
{
	const struct uuid id = world_uuid(DB);

	return model_find_vm(w.model, 0, &id, "db1");
}

static void
expect(const char *part)
{
	const struct slow s = slow_of(w.model, db());
	char text[SLOWTEXT_SENTENCE];

	if (strstr(slowtext_sentence(text, &s, w.model), part) == NULL)
		fail_msg("'%s' is not in: %s", part, text);
}

static void
each_load_has_its_words(void **state)
{
	bool has_row[SLOW_KINDS] = { false };

	for (const struct row *r = rows; r < rows + sizeof rows / sizeof *r;
	     r++) {
		char text[REMEDY_TEXT];
		struct remedy remedy;
		struct slow s;

		teardown(state);
		setup(state);
		sample(WINDOW, &r->load);
		s = slow_of(w.model, db());
		remedy = slowtext_remedy(&s, w.model);
		assert_string_equal(slowtext_sentence(text, &s, w.model),
		    r->sentence);
		assert_string_equal(slowtext_brief(text, &s), r->brief);
		assert_string_equal(remedy_command(text, &remedy, w.model),
		    r->command);
		assert_int_equal(remedy.id != REMEDY_NONE, slow_has_cause(&s));
		has_row[s.kind] = true;
	}
	for (enum slow_kind k = 0; k < SLOW_KINDS; k++)
		if (!has_row[k])
			fail_msg("no row has the kind %s", slow_kind_name(k));
}

static void
rates_are_means_of_the_window(void **state)
{
	const struct load_vm *v;
	struct load_user users[3];

	(void)state;
	sample(WINDOW, &crowded);
	sample(WINDOW / 2, &neighbour);
	v = load_of_vm(w.model, db());
	assert_int_equal(v->span_ms, LOAD_WINDOW_MS);
	assert_int_equal(v->cpu_pm, 250);
	assert_int_equal(v->wait_pm, 250);
	assert_int_equal(v->io.iops, 10);
	assert_int_equal(v->io.bytes_s, 40960);
	assert_int_equal(v->io.latency_us, 48000);
	assert_int_equal(v->io.queue_pm, 456);
	assert_int_equal(v->disks[0].pool->io.iops, 50);
	assert_int_equal(load_pool_users(users, 3, w.model, v->disks[0].pool),
	    2);
	assert_int_equal(users[1].vm, db()->id);
	assert_int_equal(users[1].share_pm, 196);
	assert_int_equal(load_of_host(w.model, 0)->cpu_pm, 63);
}

static void
a_verdict_needs_figures(void **state)
{
	(void)state;
	expect("has not been measured");
	sample(1, &crowded);
	expect("has not been measured");
	sample(1, &crowded);
	expect("waits for a CPU");
	pass(60000);
	expect("h0 is unreachable");
	assert_null(load_of_vm(w.model, db()));
	world_send(&w, 0);
	expect("h0 reports no waits");
	sample(1, &crowded);
	expect("has not been measured");
	w.obs[0].doms[DB].flags = DOM_PAUSED;
	sample(WINDOW, &crowded);
	expect("db1 is not running");
}

/* In a starved dom0, the agent gets too few turns to sample the vCPUs. */
static void
the_agent_is_named_only_where_it_matters(void **state)
{
	(void)state;
	model_apply(w.model,
	    &(struct event){ .type = EVENT_LINK,
		.at = w.now,
		.wall_ms = w.wall_ms,
		.u.link = { .state = LINK_LIVE, .observer = "agent" } });
	sample(WINDOW, &(struct load){ .is_agentless = true });
	expect("no cause, but its dom0 was too busy to measure CPU waits");
	pass(60000);
	world_send(&w, 0);
	expect("h0 reports no waits; its agent may be older");
}

static void
a_boot_is_no_cause(void **state)
{
	(void)state;
	sample(WINDOW, &crowded);
	world_undom(&w, 0, BUILD);
	w.obs[0].doms[DB].start_s = w.wall_ms / 1000;
	sample(WINDOW, &crowded);
	expect("started or migrated in the last minute");
	sample(1, &(struct load){ .disk.stalled_ms = 10000 });
	expect("does not answer");
	sample(WINDOW - 1, &idle);
	expect("sees no cause");
}

static void
one_burst_is_no_wait(void **state)
{
	(void)state;
	sample(WINDOW, &idle);
	sample(1,
	    &(struct load){
		.disk.io = { 200, 60000, 800 }, .pool = { 200, 60000, 800 } });
	expect("sees no cause");
}

/* Its samples are 20 points too high and too low in turn. */
static void
sampling_errors_cancel(void **state)
{
	(void)state;
	for (int i = 0; i < WINDOW; i++)
		sample(1,
		    &(struct load){ .db = { .cpu_ms = 2500,
					.ready_ms = i % 2 ? 3500 : 1500 } });
	assert_int_equal(load_of_vm(w.model, db())->wait_pm, 0);
}

static void
a_sentence_stays_to_be_read(void **state)
{
	int64_t since_ms;

	(void)state;
	sample(WINDOW, &idle);
	sample(2, &crowded);
	expect("about 15 %");
	since_ms = slow_of(w.model, db()).since_wall_ms;
	assert_int_equal(since_ms, w.wall_ms);
	sample(WINDOW - 1, &idle);
	expect("waits for a CPU");
	assert_int_equal(slow_of(w.model, db()).since_wall_ms, since_ms);
	sample(1, &idle);
	expect("sees no cause");
}

static void
a_stall_and_a_cap_end_at_once(void **state)
{
	(void)state;
	sample(2, &(struct load){ .disk.stalled_ms = 10000 });
	expect("does not answer");
	sample(1, &idle);
	expect("sees no cause");
	sample(WINDOW, &(struct load){ .db = { .cpu_ms = 500, .cap = 10 } });
	expect("cap of 10 %");
	sample(1, &(struct load){ .db.cpu_ms = 500 });
	expect("sees no cause");
}

static void
a_job_that_has_ended_keeps_its_share(void **state)
{
	struct load l = neighbour;

	(void)state;
	l.other.user = OBS_USER_ROUND;
	sample(WINDOW, &l);
	l.other = idle.other;
	sample(1, &l);
	expect("the replication of build3 makes 7");
}

static void
a_shared_pool_has_the_users_of_all_hosts(void **state)
{
	struct load here = { .disk = neighbour.disk,
		.pool = neighbour.pool,
		.pool_id = "naa.1" };
	struct load there = { .other = neighbour.other, .pool_id = "naa.1" };

	(void)state;
	world_dom(&w, 1, BUILD, 9, "mail");
	for (int i = 0; i < WINDOW; i++) {
		sample(1, &here);
		send(1, &there);
	}
	expect("mail on h1 makes 81 %");
	there.pool_id = "naa.2";
	send(1, &there);
	sample(1, &here);
	expect("it makes 100 %");
}

static bool
has_culprit(void)
{
	const struct slow s = slow_of(w.model, db());
	struct slowfacts_users users;

	assert_int_equal(s.kind, SLOW_DISK);
	slowfacts_users(&users, &s, w.model);
	assert_int_equal(users.n > 0, s.has_culprit);
	return s.has_culprit;
}

static void
a_host_without_samples_may_have_the_culprit(void **state)
{
	struct load here = neighbour, there = { .pool_id = "naa.1" };
	struct notice off;

	(void)state;
	here.pool_id = "naa.1";
	sample(WINDOW, &here);
	assert_true(has_culprit()); /* h1 has no VM */
	world_dom(&w, 1, BUILD, 9, "mail");
	world_send(&w, 1);
	sample(1, &here);
	assert_false(has_culprit());
	send(1, &there);
	sample(1, &here);
	assert_true(has_culprit());
	world_link(&w, 1, LINK_DOWN, "timed out");
	sample(WINDOW, &here);
	assert_false(has_culprit());
	here.pool_id = "naa.2"; /* which h1 did not have */
	sample(1, &here);
	assert_true(has_culprit());
	here.pool_id = "naa.1";
	off = notice_now(w.model, NOTICE_DOWN, 0, "h1", NOTICE_OFF);
	world_put_notice(&w, &off);
	sample(1, &here);
	assert_true(has_culprit());
}

/* Xen does not call a vCPU blocked while QEMU emulates a device for it. */
static void
a_wait_for_qemu_is_none_for_a_cpu(void **state)
{
	struct load full = crowded;

	(void)state;
	w.obs[0].doms[DB].type = VM_TYPE_HVM;
	sample(WINDOW, &crowded);
	expect("sees no cause");
	full.build.cpu_ms = 16000;
	sample(WINDOW, &full);
	expect("waits for a CPU");
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(each_load_has_its_words),
		TEST(rates_are_means_of_the_window),
		TEST(a_verdict_needs_figures),
		TEST(the_agent_is_named_only_where_it_matters),
		TEST(a_boot_is_no_cause),
		TEST(one_burst_is_no_wait),
		TEST(sampling_errors_cancel),
		TEST(a_sentence_stays_to_be_read),
		TEST(a_stall_and_a_cap_end_at_once),
		TEST(a_job_that_has_ended_keeps_its_share),
		TEST(a_shared_pool_has_the_users_of_all_hosts),
		TEST(a_host_without_samples_may_have_the_culprit),
		TEST(a_wait_for_qemu_is_none_for_a_cpu),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
