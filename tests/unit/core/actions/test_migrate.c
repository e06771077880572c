/* Where a VM can go and why not, what is done to take it there, and what a
 * broken migration left: each case is a world with one thing different, and
 * what xendeck says of it stands in tests/unit/golden, to be read. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/actions/migrate.h"
#include "core/actions/repair.h"
#include "tests/lib/golden.h"
#include "tests/lib/world.h"

/* web1, UUID 1, is domain 5 of h0, a PVH guest of 1 GiB with a disk and a
 * bridge; h1 and h2 are in its cluster and could take it. */
struct stage {
	struct world w;
	struct obs_disk disk;
	struct obs_nic nic;
	struct obs_dom *web1;
	struct probes probes;
	struct action a;
};

static void
say(struct stage *s, uint32_t host, const char *line)
{
	char *text = x_asprintf("xendeck-probe:%s\n", line);

	assert_int_equal(probes_add(&s->probes, host, text, strlen(text),
	    s->w.now), 1);
	x_free(text);
}

static void
open_stage(struct stage *s)
{
	*s = (struct stage){ .disk = { .vdev = "xvda",
		.target = "/dev/vg/web1" }, .nic = { .bridge = "xenbr0" } };
	world_init(&s->w, 1, 3);
	s->web1 = world_dom(&s->w, 0, 5, 1, "web1");
	s->web1->disks = &s->disk;
	s->web1->ndisks = 1;
	s->web1->nics = &s->nic;
	s->web1->nnics = 1;
	for (uint32_t i = 0; i < 3; i++) {
		s->w.obs[i].host.virt_caps = "pv hvm hap";
		s->w.obs[i].host.boot_id = "boot-1";
		world_def(&s->w, i, "web1");
	}
	probes_init(&s->probes);
	for (uint32_t i = 0; i < 3; i++) {
		say(s, i, "disk:yes\t- /dev/vg/web1\tblock 1024 lvm:aaa");
		say(s, i, "bridge:yes\txenbr0\t");
		say(s, i, "cpu:yes\t-\t0fcbf3fd:f6d8320b:e4500800");
		say(s, 0, i == 1 ? "ssh:yes\th1\t" : "ssh:yes\th2\t");
	}
	action_init(&s->a, ACTION_MIGRATE, MODEL_NONE);
}

static void
send_all(struct stage *s)
{
	for (uint32_t i = 0; i < 3; i++)
		world_send(&s->w, i);
}

/* After the world has been set: the model, and the VM that is meant. */
static void
settle(struct stage *s)
{
	struct uuid uuid = world_uuid(1);

	send_all(s);
	world_pass(&s->w, 2000);
	send_all(s);
	s->a.vm = model_find_vm(s->w.model, 0, &uuid, "web1")->id;
	s->a.probes = &s->probes;
}

static void
close_stage(struct stage *s)
{
	s->web1->disks = NULL;
	s->web1->nics = NULL;
	probes_free(&s->probes);
	world_free(&s->w);
}

/* --- Preflight, to be read ----------------------------------------------------- */

#define CASE(name) static void name(struct stage *s)

CASE(nothing_in_the_way) { (void)s; }
CASE(not_asked_yet) { probes_free(&s->probes); }
CASE(h0_is_slow)
{
	probes_free(&s->probes);
	probes_time_out(&s->probes, 0);
}
CASE(h1_is_its_home)
{
	struct conf_vm *v = conf_add_vm(&s->w.conf);

	v->match = x_strdup("web1");
	v->home = x_strdup("h1");
}
static void
keep_empty(struct stage *s, const char *host)
{
	model_maintain(s->w.model, &(struct maintenance_record){
	    .cluster = s->w.conf.clusters[0].name, .host = host,
	    .who = "anna", .why = "new disks", .since_ms = 1 });
}

CASE(h1_is_kept_empty)
{
	h1_is_its_home(s);
	keep_empty(s, "h1");
}
CASE(to_h1_which_is_kept_empty)
{
	keep_empty(s, "h1");
	s->a.to = 1;
}
CASE(all_are_kept_empty)
{
	keep_empty(s, "h1");
	keep_empty(s, "h2");
}
CASE(its_like_run_on_h1) { world_dom(&s->w, 1, 9, 9, "web2"); }
CASE(h1_is_full) { s->w.obs[1].host.free_kb = 900 * 1024; }
CASE(h1_has_room_for_its_reduced_memory)
{
	h1_is_full(s);
	s->web1->mem_kb = 512 * 1024;
}
CASE(cold_h1_has_room_for_its_reduced_memory)
{
	h1_has_room_for_its_reduced_memory(s);
	s->a.kind = ACTION_MOVE;
}
CASE(h1_is_reserved)
{
	s->w.conf.hosts[1].reserve_kb = 32 * 1024 * 1024;
}
CASE(name_is_taken_on_h1) { world_dom(&s->w, 1, 9, 9, "web1"); }
CASE(definition_absent_on_h1) { world_undef(&s->w, 1, "web1"); }
CASE(cold_definition_absent_on_h1)
{
	s->a.kind = ACTION_MOVE;
	world_undef(&s->w, 1, "web1");
}
CASE(file_is_of_another_on_h1)
{
	world_undef(&s->w, 1, "web1");
	defset_add(&s->w.defs[1], &(struct def){ .name = "shop",
	    .uuid = world_uuid(99), .vcpus = 1 }, "/etc/xen/web1.cfg");
	s->a.to = 1;
}
CASE(cold_file_is_of_another_on_h1)
{
	file_is_of_another_on_h1(s);
	s->a.kind = ACTION_MOVE;
}
CASE(another_of_its_name_on_h1)
{
	world_undef(&s->w, 1, "web1");
	defset_add(&s->w.defs[1], &(struct def){ .name = "web1",
	    .uuid = world_uuid(99), .vcpus = 1 }, NULL);
	s->a.to = 1;
}
CASE(cold_another_of_its_name_on_h1)
{
	another_of_its_name_on_h1(s);
	s->a.kind = ACTION_MOVE;
}
CASE(cold_no_definition_anywhere)
{
	s->a.kind = ACTION_MOVE;
	for (uint32_t i = 0; i < 3; i++)
		world_undef(&s->w, i, "web1");
}
CASE(cold_only_another_has_a_definition)
{
	cold_no_definition_anywhere(s);
	defset_add(&s->w.defs[2], &(struct def){ .name = "web1",
	    .uuid = world_uuid(99), .vcpus = 1 }, NULL);
}
CASE(cold) { s->a.kind = ACTION_MOVE; }
CASE(cold_with_more_memory_than_defined)
{
	cold(s);
	s->web1->start_s = 1790000100; /* after its definition was written */
	s->web1->mem_kb = 2048 * 1024;
}
CASE(cold_with_more_vcpus_than_defined)
{
	cold(s);
	s->web1->start_s = 1790000100;
	s->web1->vcpus = s->web1->vcpus_max = 4;
}
CASE(cold_definition_was_reduced_since_the_start)
{
	cold_with_more_memory_than_defined(s);
	s->web1->start_s = 1789999900;
}
CASE(cold_diskless_guest_was_given_a_disk)
{
	cold(s);
	for (uint32_t i = 0; i < 3; i++) {
		world_undef(&s->w, i, "web1");
		defset_add(&s->w.defs[i], &(struct def){ .name = "web1",
		    .nics = &s->nic, .nnics = 1 }, NULL);
	}
}
CASE(devices_are_not_known_yet)
{
	s->web1->ndisks = 0;
	for (uint32_t i = 0; i < 3; i++) {
		world_undef(&s->w, i, "web1");
		defset_add(&s->w.defs[i], &(struct def){ .name = "web1",
		    .disks = &s->disk, .ndisks = 1 }, NULL);
	}
}
CASE(disk_absent_on_h1)
{
	say(s, 1, "disk:no\t- /dev/vg/web1\tis missing");
}
CASE(source_has_a_snapshot)
{
	say(s, 0, "disk:no/snapshot\t- /dev/vg/web1\tis held here");
}
CASE(source_is_out_of_sync)
{
	say(s, 0, "disk:no/drbd\t- /dev/vg/web1\tis behind");
}
CASE(disk_inactive_on_h1)
{
	say(s, 1, "disk:no\t- /dev/vg/web1\tinactive lvm:aaa");
	s->a.to = 1;
}
CASE(cold_disk_inactive_on_h1)
{
	disk_inactive_on_h1(s);
	s->a.kind = ACTION_MOVE;
}
CASE(disk_is_another_on_h1)
{
	say(s, 1, "disk:yes\t- /dev/vg/web1\tblock 1024 lvm:bbb");
}
CASE(inactive_disk_is_another_on_h1)
{
	say(s, 1, "disk:no\t- /dev/vg/web1\tinactive lvm:bbb");
}
CASE(disk_is_a_local_file)
{
	for (uint32_t i = 0; i < 3; i++)
		say(s, i, "disk:yes\t- /dev/vg/web1\tfile 1024 local:");
}
CASE(disk_of_unknown_identity)
{
	for (uint32_t i = 0; i < 3; i++)
		say(s, i, "disk:yes\t- /dev/vg/web1\tblock 1024 ");
}
CASE(disk_of_unknown_identity_is_declared)
{
	s->w.conf.clusters[0].shared_paths = x_strdup("/dev/vg/*");
	for (uint32_t i = 0; i < 3; i++)
		say(s, i, "disk:yes\t- /dev/vg/web1\tblock 1024 ");
}
CASE(bridge_absent_on_h1)
{
	say(s, 1, "bridge:no\txenbr0\tthere is no such bridge");
}
CASE(xen_is_older_on_h1) { s->w.obs[1].host.xen_version = "4.9.1"; }
CASE(processors_differ_on_h1)
{
	say(s, 1, "cpu:yes\t-\t0fcbf3fd:f6d83200:e4500800");
}
CASE(cold_processors_differ_on_h1)
{
	processors_differ_on_h1(s);
	s->a.kind = ACTION_MOVE;
}
CASE(h1_has_no_hvm) { s->w.obs[1].host.virt_caps = "pv"; }
CASE(pv_without_shadow) { s->web1->type = VM_TYPE_PV; }
CASE(pv_shadow_on_the_source_only)
{
	s->web1->type = VM_TYPE_PV;
	s->w.obs[0].host.virt_caps = "pv hvm shadow";
	s->w.obs[2].host.virt_caps = "shadow pv";
}
CASE(cold_pv)
{
	s->web1->type = VM_TYPE_PV;
	s->a.kind = ACTION_MOVE;
}
CASE(h1_is_slow_to_let_anybody_in)
{
	say(s, 0, "ssh:cannot\th1\tConnection timed out during banner exchange");
}
CASE(no_key_on_h1)
{
	say(s, 0, "ssh:no\th1\troot@h1: Permission denied (publickey).");
}
CASE(no_host_key_of_h1)
{
	say(s, 0, "ssh:no\th1\tHost key verification failed.");
}
CASE(no_key_and_carried)
{
	no_key_on_h1(s);
	s->a.carried = true;
	s->a.to = 1;
}
CASE(the_console_carries_all)
{
	s->w.conf.clusters[0].migration = MIGRATION_BY_CONSOLE;
}
CASE(ssh_has_options)
{
	s->w.conf.clusters[0].migration_ssh = x_strdup("-p 2222");
	say(s, 0, "ssh:yes\t-p 2222 h1\t");
	s->a.to = 1;
}
CASE(h1_by_its_own_network)
{
	s->w.conf.hosts[1].migration_address = x_strdup("10.9.0.2");
	say(s, 0, "ssh:yes\t10.9.0.2\t");
	s->a.to = 1;
}
CASE(paused) { s->web1->flags = DOM_PAUSED; }
CASE(crashed)
{
	s->web1->flags = DOM_SHUTDOWN;
	s->web1->reason = REASON_CRASH;
}
CASE(is_on_its_way) { world_dom(&s->w, 1, 7, 1, "web1--incoming")->flags =
	DOM_PAUSED; }
CASE(runs_twice) { world_dom(&s->w, 1, 7, 1, "web1"); }
CASE(read_only) { s->w.conf.clusters[0].read_only = true; }
CASE(handed_over_by_xl)
{
	s->w.conf.clusters[0].handover = HANDOVER_XL;
}
CASE(to_where_it_is) { s->a.to = 0; }
CASE(nowhere)
{
	h1_is_full(s);
	say(s, 2, "bridge:no\txenbr0\tthere is no such bridge");
}

static const struct {
	const char *name;
	void (*set)(struct stage *s);
} cases[] = {
#define C(name) { #name, name }
	C(nothing_in_the_way), C(not_asked_yet), C(h0_is_slow), C(h1_is_its_home),
	C(h1_is_kept_empty), C(to_h1_which_is_kept_empty), C(all_are_kept_empty),
	C(its_like_run_on_h1), C(h1_is_full),
	C(h1_has_room_for_its_reduced_memory),
	C(cold_h1_has_room_for_its_reduced_memory), C(h1_is_reserved),
	C(name_is_taken_on_h1), C(definition_absent_on_h1),
	C(cold_definition_absent_on_h1), C(file_is_of_another_on_h1),
	C(cold_file_is_of_another_on_h1), C(another_of_its_name_on_h1),
	C(cold_another_of_its_name_on_h1), C(cold_no_definition_anywhere),
	C(cold_only_another_has_a_definition),
	C(cold), C(cold_with_more_memory_than_defined),
	C(cold_with_more_vcpus_than_defined),
	C(cold_definition_was_reduced_since_the_start),
	C(cold_diskless_guest_was_given_a_disk),
	C(devices_are_not_known_yet), C(disk_absent_on_h1),
	C(source_has_a_snapshot), C(source_is_out_of_sync), C(disk_inactive_on_h1),
	C(cold_disk_inactive_on_h1), C(disk_is_another_on_h1),
	C(inactive_disk_is_another_on_h1), C(disk_is_a_local_file),
	C(disk_of_unknown_identity), C(disk_of_unknown_identity_is_declared),
	C(bridge_absent_on_h1),
	C(xen_is_older_on_h1), C(processors_differ_on_h1),
	C(cold_processors_differ_on_h1), C(h1_has_no_hvm),
	C(pv_without_shadow), C(pv_shadow_on_the_source_only), C(cold_pv),
	C(h1_is_slow_to_let_anybody_in), C(no_key_on_h1), C(no_host_key_of_h1),
	C(no_key_and_carried), C(the_console_carries_all), C(ssh_has_options),
	C(h1_by_its_own_network),
	C(paused), C(crashed), C(is_on_its_way), C(runs_twice), C(read_only),
	C(handed_over_by_xl), C(to_where_it_is), C(nowhere),
};

/* The step in few words: the scripts would drown it. */
static void
put_plan(struct buf *out, const struct stage *s)
{
	struct plan p;
	struct err err;

	plan_init(&p);
	if (migrate_plan(&p, &s->a, s->w.model, &err) != 0)
		buf_printf(out, "=> exit %d: %s\n", err.kind, err.msg);
	for (size_t i = 0; i < p.n; i++) {
		const struct request *r = &p.steps[i].req;

		buf_printf(out, "=> %zu %s: %s", i + 1,
		    s->w.conf.hosts[r->host].name, request_op_name(r->op));
		for (const char *c = r->arg; c != NULL && *c != '\0'; c++)
			buf_printf(out, "%s%c", c == r->arg ? " (" : "",
			    *c == '\n' ? ';' : *c);
		buf_puts(out, r->arg != NULL ? ")" : "");
		if ((r->flags & REQUEST_PAUSED) != 0)
			buf_puts(out, " paused");
		if ((r->flags & REQUEST_CARRIED) != 0)
			buf_puts(out, " through the console");
		if (r->op == REQ_DEF_WRITE)
			buf_printf(out, " over %s", r->arg2 == NULL ?
			    "whatever it is" : r->arg2);
		for (size_t k = 0; k < p.steps[i].nafter; k++)
			buf_printf(out, "%s%u", k == 0 ? " after " : ", ",
			    p.steps[i].after[k] + 1);
		for (size_t k = 0; k < p.steps[i].nbehind; k++)
			buf_printf(out, "%s%u", k == 0 ? " behind " : ", ",
			    p.steps[i].behind[k] + 1);
		buf_printf(out, "%s%s\n", p.steps[i].why != NULL ? "  # " : "",
		    p.steps[i].why != NULL ? p.steps[i].why : "");
	}
	plan_free(&p);
}

static void
preflight_reads_well(void **state)
{
	struct buf out;

	(void)state;
	buf_init(&out, 256 * 1024);
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct migrate_targets t;
		struct stage s;

		open_stage(&s);
		cases[i].set(&s);
		settle(&s);
		buf_printf(&out, "%s## %s\n", i > 0 ? "\n" : "",
		    cases[i].name);
		migrate_targets(&t, &s.a, s.w.model);
		migrate_text(&out, &t, &s.a, s.w.model);
		put_plan(&out, &s);
		migrate_targets_free(&t);
		close_stage(&s);
	}
	golden_compare("tests/unit/golden/preflight.txt", out.p);
	buf_free(&out);
}

/* Where one host has said nothing of its disks or processors, the VM goes
 * elsewhere, and to that one not at all. */
static void
nothing_goes_unasked(void **state)
{
	static const char *const answers[] = {
		"disk:yes\t- /dev/vg/web1\tblock 1024 lvm:aaa",
		"cpu:yes\t-\t0fcbf3fd:f6d8320b:e4500800",
	};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct stage s;
		struct plan p;
		struct err err;

		open_stage(&s);
		probes_free(&s.probes);
		for (uint32_t h = 0; h < 3; h++)
			for (size_t k = 0; k < 2; k++)
				if (h != 1 || k != i)
					say(&s, h, answers[k]);
		settle(&s);
		plan_init(&p);
		s.a.to = 1;
		assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), -1);
		assert_int_equal(err.kind, ERR_UNREACHABLE);
		assert_non_null(strstr(err.msg, "h1 has not reported"));
		assert_int_equal(p.n, 0);
		s.a.to = MODEL_NONE;
		assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), 0);
		assert_string_equal(p.title, "migrate web1 from h0 to h2");
		plan_free(&p);
		close_stage(&s);
	}
}

static int
plan_to_h1(struct stage *s, const char *wanted)
{
	struct plan p;
	struct err err;
	int rc;

	plan_init(&p);
	s->a.to = 1;
	rc = migrate_plan(&p, &s->a, s->w.model, &err);
	assert_non_null(strstr(rc == 0 ? p.steps[0].req.arg : err.msg, wanted));
	plan_free(&p);
	return rc;
}

static void
a_vlan_must_work_there(void **state)
{
	struct stage s;

	(void)state;
	open_stage(&s);
	s.nic.bridge = "xenbr0.10";
	s.nic.script = "/etc/xen/scripts/vif-xendeck-vlan";
	settle(&s);
	say(&s, 1, "vlan:no\txenbr0.10\tno script");
	assert_int_equal(plan_to_h1(&s, "xenbr0.10 on h1: no script"), -1);
	say(&s, 1, "vlan:yes\txenbr0.10\t");
	assert_int_equal(plan_to_h1(&s, "vlan xenbr0.10"), 0);
	close_stage(&s);
}

static void
say_policy(struct stage *s, uint32_t host, const char *arg, int word,
    unsigned value)
{
	struct buf line = BUF_INIT(BUF_UNLIMITED);

	buf_printf(&line, "policy:yes\t%s\t", arg);
	for (int i = 0; i < 23; i++)
		buf_printf(&line, "%08x:", i == word ? value : 6);
	say(s, host, line.p);
	buf_free(&line);
}

static void
it_returns_to_an_older_cpu(void **state)
{
	static const struct {
		int word;
		unsigned value;
		bool fits;
	} guests[] = {
		{ 0, 6, true }, { 0, 2, false },  /* the vendor */
		{ 1, 5, true }, { 1, 7, false },  /* the last leaf */
		{ 4, 2, true }, { 4, 1, false }, { 22, 1, false },
		{ 5, 1U << 28, true },            /* HTT */
		{ 8, 0x0181c3f5, true },          /* AMD repeats word 5 */
		{ 8, 1U << 27, false },
	};
	struct stage s;
	char domid[12];

	(void)state;
	open_stage(&s);
	processors_differ_on_h1(&s);
	settle(&s);
	snprintf(domid, sizeof domid, "%u",
	    vm_main(model_vm(s.w.model, s.a.vm))->domid);
	say_policy(&s, 1, "hvm", 0, 6);
	for (size_t i = 0; i < sizeof guests / sizeof *guests; i++) {
		say_policy(&s, 0, domid, guests[i].word, guests[i].value);
		assert_int_equal(plan_to_h1(&s, guests[i].fits ?
		    "cpu 0fcbf3fd:f6d83200" : "lack features") == 0,
		    guests[i].fits);
	}
	say(&s, 1, "policy:cannot\thvm\t");
	assert_int_equal(plan_to_h1(&s, "lack features"), -1);
	close_stage(&s);
}

static void
microcode_differs_on_equal_cpus(void **state)
{
	struct stage s;
	char domid[12];

	(void)state;
	open_stage(&s);
	settle(&s);
	snprintf(domid, sizeof domid, "%u",
	    vm_main(model_vm(s.w.model, s.a.vm))->domid);
	say_policy(&s, 0, domid, 15, 7);
	say_policy(&s, 1, "hvm", 15, 6);
	assert_int_equal(plan_to_h1(&s, "the same microcode"), -1);
	say(&s, 1, "policy:cannot\thvm\t");
	assert_int_equal(plan_to_h1(&s, "cpu "), 0);
	close_stage(&s);
}

/* Each of two fits there, and both do not: the second one goes elsewhere. */
static void
those_before_take_memory(void **state)
{
	static const enum action_kind kinds[] = { ACTION_MIGRATE,
		ACTION_MOVE };

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct uuid uuid = world_uuid(9);
		struct action b;
		struct stage s;
		struct plan p;
		struct err err;

		open_stage(&s);
		world_dom(&s.w, 0, 9, 9, "web2");
		for (uint32_t h = 0; h < 3; h++)
			world_def(&s.w, h, "web2");
		s.w.obs[1].host.free_kb = 1536 * 1024;
		settle(&s);
		s.a.kind = kinds[i];
		s.a.to = 1;
		b = s.a;
		b.vm = model_find_vm(s.w.model, 0, &uuid, "web2")->id;
		plan_init(&p);
		s.a.before = b.before = &p;
		assert_int_equal(migrate_plan(&p, &b, s.w.model, &err), 0);
		assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), -1);
		assert_int_equal(err.kind, ERR_REFUSED);
		assert_non_null(strstr(err.msg, "for earlier migrations"));
		s.a.to = MODEL_NONE;
		assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), 0);
		assert_int_equal(p.steps[p.n - 1].req.host, 2);
		plan_free(&p);
		close_stage(&s);
	}
}

/* --- Repair --------------------------------------------------------------------- */

enum { PLAIN_RUNS = 1, PLAIN_SLEEPS, PLAIN_PAUSED, PLAIN_STATES };
enum { OTHER_HELD = 1, OTHER_LOOSE, OTHER_STATES };

static void
put_copy(struct stage *s, uint32_t host, uint32_t domid, const char *name,
    int sleeps, int paused)
{
	struct obs_dom *d = world_dom(&s->w, host, domid, 1, name);

	d->flags = sleeps ? DOM_SHUTDOWN : paused ? DOM_PAUSED : DOM_BLOCKED;
	d->reason = sleeps ? REASON_SUSPEND : REASON_NONE;
}

/* All that can be left, on real hosts and by mistake. */
static void
put_world(struct stage *s, int plain, int incoming, int away)
{
	world_undom(&s->w, 0, 5);
	if (plain != 0)
		put_copy(s, away != 0 ? 1 : 0, 5, "web1",
		    plain == PLAIN_SLEEPS, plain == PLAIN_PAUSED);
	if (incoming != 0)
		put_copy(s, 1, 7, "web1--incoming", 0, incoming == OTHER_HELD);
	if (away != 0)
		put_copy(s, 0, 5, "web1--migratedaway", away == OTHER_HELD, 0);
}

static void
repair_reads_well(void **state)
{
	struct buf out;

	(void)state;
	buf_init(&out, 256 * 1024);
	for (int i = 1; i < PLAIN_STATES * OTHER_STATES * OTHER_STATES; i++) {
		int plain = i % PLAIN_STATES;
		int incoming = i / PLAIN_STATES % OTHER_STATES;
		int away = i / PLAIN_STATES / OTHER_STATES;
		static const char *const plains[] = { "no web1", "web1 runs",
			"web1 suspended", "web1 paused" };
		static const char *const others[] = { "no", "held", "running" };
		char says[512];
		struct stage s;

		open_stage(&s);
		put_world(&s, plain, incoming, away);
		s.a.kind = ACTION_REPAIR;
		settle(&s);
		world_pass(&s.w, 40000);
		send_all(&s);
		buf_printf(&out, "## %s, %s --incoming, %s --migratedaway\n",
		    plains[plain], others[incoming], others[away]);
		if (repair_needed(says, sizeof says,
		    model_vm(s.w.model, s.a.vm), s.w.model))
			buf_printf(&out, "%s\n", says);
		put_plan(&out, &s);
		buf_puts(&out, "\n");
		s.web1 = &s.w.obs[0].doms[0];
		close_stage(&s);
	}
	golden_compare("tests/unit/golden/repair.txt", out.p);
	buf_free(&out);
}

/* A host that says nothing may have any copy. */
static void
silence_repairs_nothing(void **state)
{
	struct plan p;
	struct err err;
	struct stage s;

	(void)state;
	open_stage(&s);
	put_world(&s, 0, OTHER_HELD, 0);
	s.a.kind = ACTION_REPAIR;
	settle(&s);
	world_link(&s.w, 2, LINK_DOWN, "no route");
	plan_init(&p);
	assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), -1);
	assert_int_equal(err.kind, ERR_UNREACHABLE);
	assert_non_null(strstr(err.msg, "h2"));
	plan_free(&p);
	s.web1 = &s.w.obs[0].doms[0];
	close_stage(&s);
}

/* While h2 is silent nobody could tell that what was shut down runs nowhere: it
 * would stay off. */
static void
silence_shuts_nothing_down(void **state)
{
	struct plan p;
	struct err err;
	struct stage s;
	bool sworn = false;

	(void)state;
	open_stage(&s);
	s.a.kind = ACTION_MOVE;
	s.a.to = 1;
	settle(&s);
	world_link(&s.w, 2, LINK_DOWN, "no route");
	plan_init(&p);
	assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), -1);
	assert_int_equal(err.kind, ERR_REFUSED);
	assert_non_null(strstr(err.msg, "web1 could not start again after its "
	    "shutdown: h2 cannot be reached"));
	s.a.sworn = true;
	assert_int_equal(migrate_plan(&p, &s.a, s.w.model, &err), 0);
	for (size_t i = 0; i < p.n; i++)
		sworn |= p.steps[i].req.op == REQ_START &&
		    (p.steps[i].req.flags & REQUEST_SWORN) != 0;
	assert_true(sworn);
	plan_free(&p);
	close_stage(&s);
}

/* --- Answers of a host ------------------------------------------------------------ */

static void
answers_are_strangers(void **state)
{
	static const char text[] =
	    "Welcome to h1!\n"
	    "xendeck-probe:disk:yes\t- /dev/a\tblock 1 lvm:x\n"
	    "xendeck-probe:disk:maybe\t- /dev/b\tblock 1 lvm:x\n"
	    "xendeck-probe:moon:yes\t- /dev/b\tblock 1 lvm:x\n"
	    "xendeck-probe:disk:yes\t- /dev/\033[2J\tx\n"
	    "xendeck-probe:bridge:no\tbr0\tevil \033[2J text\n"
	    "xendeck-probe:bridge:yes\tcut";
	struct probes p;

	(void)state;
	probes_init(&p);
	assert_int_equal(probes_add(&p, 1, text, sizeof text - 1, MONO_ZERO),
	    2);
	assert_string_equal(probe_disk_id(probes_find(&p, 1, PROBE_DISK,
	    "- /dev/a")), "lvm:x");
	assert_null(probes_find(&p, 0, PROBE_DISK, "- /dev/a"));
	assert_null(strchr(probes_find(&p, 1, PROBE_BRIDGE, "br0")->text,
	    '\033'));
	probes_free(&p);
}

static void
questions_are_checked(void **state)
{
	static const char *const bad[] = { "-o", "a b", "$(reboot)", "a;b",
		"" };
	struct buf out;
	struct err err;

	(void)state;
	buf_init(&out, 4096);
	for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
		assert_int_equal(probe_line(&out, PROBE_SSH, bad[i], &err),
		    -1);
	assert_int_equal(probe_line(&out, PROBE_DISK, "/dev/a", &err), -1);
	assert_int_equal(probe_line(&out, PROBE_DISK, "- /dev/a b", &err), 0);
	assert_int_equal(probe_line(&out, PROBE_BRIDGE, "br0", &err), 0);
	assert_string_equal(out.p, "disk - /dev/a b\nbridge br0");
	buf_free(&out);
}

#define T(f) cmocka_unit_test(f)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		T(preflight_reads_well),
		T(nothing_goes_unasked),
		T(a_vlan_must_work_there),
		T(it_returns_to_an_older_cpu),
		T(microcode_differs_on_equal_cpus),
		T(those_before_take_memory),
		T(repair_reads_well),
		T(silence_repairs_nothing),
		T(silence_shuts_nothing_down),
		T(answers_are_strangers),
		T(questions_are_checked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
