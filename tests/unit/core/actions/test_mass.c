/* One action for several VMs: who comes first, who waits for whom, what the job
 * is called, and what has to be typed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/actions/consent.h"
#include "core/actions/mass.h"
#include "core/base/mem.h"
#include "tests/lib/world.h"

enum { VMS = 5 };

/* a1 and a2 matter most, z1 and z2 least; m1 has no rule. */
static const char *const names[VMS] = { "a1", "z1", "m1", "a2", "z2" };

static void
open_world(struct world *w, bool run)
{
	world_init(w, 1, 1);
	w->conf.nvms = 2;
	w->conf.vms = x_calloc(2, sizeof *w->conf.vms);
	w->conf.vms[0].match = x_strdup("a*");
	w->conf.vms[0].priority = 1;
	w->conf.vms[1].match = x_strdup("z*");
	w->conf.vms[1].priority = 9;
	for (uint32_t i = 0; i < VMS; i++) {
		world_def(w, 0, names[i]);
		if (run)
			world_dom(w, 0, i + 1, i + 1, names[i]);
	}
	world_send(w, 0);
	world_pass(w, 100);
}

/* Of all of them in the order of `names`. */
static size_t
plan(struct plan *p, const struct world *w, enum action_kind kind,
    struct err errs[VMS])
{
	struct action v[VMS];
	uint32_t vms[VMS];

	for (size_t i = 0; i < VMS; i++)
		vms[i] = model_find_vm(w->model, 0, &(struct uuid){ { 0 } },
		    names[i])->id;
	mass_sort(vms, VMS, kind, w->model);
	for (size_t i = 0; i < VMS; i++)
		action_init(&v[i], kind, vms[i]);
	plan_init(p);
	return mass_plan(p, v, VMS, w->model, errs);
}

static void
check(const struct world *w, enum action_kind kind, const char *title,
    const char *want)
{
	struct err errs[VMS];
	struct buf out;
	struct plan p;

	assert_int_equal(plan(&p, w, kind, errs), VMS);
	buf_init(&out, 1 << 16);
	assert_int_equal(plan_text(&out, &p, &w->conf), 0);
	assert_string_equal(out.p, want);
	assert_string_equal(p.title, title);
	buf_free(&out);
	plan_free(&p);
}

#define ASKS(domain) "sh -c {script} xendeck-probe need 'reboots " domain \
	"'  # check that xl can start it again\n"

/* Nobody who matters is told to stop before those who matter less have. */
static void
test_down(void **state)
{
	struct world w;

	(void)state;
	open_world(&w, true);
	check(&w, ACTION_SHUTDOWN, "shut down 5 VMs",
	    "1 h0: xl shutdown 2\n"
	    "2 h0: xl shutdown 5\n"
	    "3 h0: xl shutdown 3  # after 1, 2, done or not\n"
	    "4 h0: xl shutdown 1  # after 3, done or not\n"
	    "5 h0: xl shutdown 4  # after 3, done or not\n");
	/* In an emergency nobody waits. */
	check(&w, ACTION_KILL, "kill 5 VMs",
	    "1 h0: xl destroy 2\n"
	    "2 h0: xl destroy 5\n"
	    "3 h0: xl destroy 3\n"
	    "4 h0: xl destroy 1\n"
	    "5 h0: xl destroy 4\n");
	check(&w, ACTION_REBOOT, "reboot 5 VMs",
	    "1 h0: " ASKS("1 a1")
	    "2 h0: xl reboot 1  # after 1\n"
	    "3 h0: " ASKS("4 a2")
	    "4 h0: xl reboot 4  # after 3\n"
	    "5 h0: " ASKS("3 m1")
	    "6 h0: xl reboot 3  # after 5\n"
	    "7 h0: " ASKS("2 z1")
	    "8 h0: xl reboot 2  # after 7\n"
	    "9 h0: " ASKS("5 z2")
	    "10 h0: xl reboot 5  # after 9\n");
	world_free(&w);
}

static void
test_up(void **state)
{
	struct world w;

	(void)state;
	open_world(&w, false);
	check(&w, ACTION_START, "start 5 VMs",
	    "1 h0: xl create /etc/xen/a1.cfg\n"
	    "2 h0: xl create /etc/xen/a2.cfg\n"
	    "3 h0: xl create /etc/xen/m1.cfg  # after 1, 2, done or not\n"
	    "4 h0: xl create /etc/xen/z1.cfg  # after 3, done or not\n"
	    "5 h0: xl create /etc/xen/z2.cfg  # after 3, done or not\n");
	world_free(&w);
}

/* The start order outranks the priority, and a stage is awaited. */
static void
test_start_order(void **state)
{
	struct err errs[VMS];
	struct world w;
	struct plan p;

	(void)state;
	open_world(&w, false);
	w.conf.vms[1].start_order = 1;
	w.conf.vms[1].ready = x_strdup("ping");
	w.conf.vms[1].ready_timeout_ms = 60000;
	w.conf.vms[1].ready_else = READY_ELSE_STOP;
	assert_int_equal(plan(&p, &w, ACTION_START, errs), VMS);
	assert_int_equal(p.n, VMS + 1);
	assert_string_equal(p.steps[0].req.name, "z1");
	assert_int_equal(p.steps[2].req.op, REQ_READY);
	assert_string_equal(p.steps[2].req.arg, "z1 (ping), z2 (ping)");
	for (size_t i = 3; i < p.n; i++)
		assert_true(p.steps[i].nafter == 1 && p.steps[i].after[0] == 2);
	plan_free(&p);
	world_free(&w);
}

static void
check_word(struct world *w, enum action_kind kind, size_t n, const char *want)
{
	struct action v[VMS];
	char word[100];

	for (size_t i = 0; i < n; i++)
		action_init(&v[i], kind, model_find_vm(w->model, 0,
		    &(struct uuid){ { 0 } }, names[i])->id);
	consent_word(word, sizeof word, v, n, w->model);
	assert_string_equal(word, want);
}

/* In production whatever interrupts a VM wants its name; several want their
 * number everywhere, whatever is done to them. */
static void
test_word(void **state)
{
	static const enum action_kind harmless[] = { ACTION_START, ACTION_UNPAUSE,
		ACTION_MEMORY, ACTION_CD_INSERT, ACTION_MIGRATE };
	static const enum action_kind harmful[] = { ACTION_SHUTDOWN,
		ACTION_REBOOT, ACTION_KILL, ACTION_PAUSE, ACTION_SAVE,
		ACTION_RESTORE, ACTION_MOVE, ACTION_DUMP_CORE,
		ACTION_DISK_DETACH, ACTION_NIC_DETACH, ACTION_SYSRQ };
	struct world w;

	(void)state;
	open_world(&w, true);
	for (int production = 0; production < 2; production++) {
		w.conf.clusters[0].production = production;
		for (size_t i = 0; i < 5; i++) {
			check_word(&w, harmless[i], 1, "");
			check_word(&w, harmless[i], 2, "2");
		}
		for (size_t i = 0; i < 11; i++) {
			check_word(&w, harmful[i], 1, production ? "a1" : "");
			check_word(&w, harmful[i], 5, "5");
		}
	}
	world_free(&w);
}

/* Of many the numbers are told in short. */
static void
test_many(void **state)
{
	struct err errs[VMS];
	struct world w;
	struct buf out;
	struct plan p;

	(void)state;
	open_world(&w, true);
	plan(&p, &w, ACTION_KILL, errs);
	for (uint32_t i = 0; i < 4; i++)
		if (i != 1)
			plan_behind(&p, 4, i);
	plan_after(&p, 3, 0);
	plan_after(&p, 3, 1);
	plan_after(&p, 3, 2);
	buf_init(&out, 1 << 16);
	plan_text(&out, &p, &w.conf);
	assert_non_null(strstr(out.p, "destroy 1  # after 1-3\n"));
	assert_non_null(strstr(out.p, "destroy 4  # after 1, 3, 4, done"));
	buf_free(&out);
	plan_free(&p);
	world_free(&w);
}

/* What is refused keeps nobody waiting, and is not counted. */
static void
test_refused(void **state)
{
	struct err errs[VMS];
	struct world w;
	struct plan p;

	(void)state;
	open_world(&w, true);
	world_undom(&w, 0, 3);
	world_undom(&w, 0, 5);
	world_send(&w, 0);
	assert_int_equal(plan(&p, &w, ACTION_SHUTDOWN, errs), 3);
	assert_string_equal(p.title, "shut down 3 VMs");
	assert_int_equal(p.n, 3);
	assert_int_equal(p.steps[1].nbehind, 1);
	assert_int_equal(p.steps[2].nbehind, 1);
	assert_int_equal(errs[0].kind, ERR_NONE);
	assert_non_null(strstr(errs[1].msg, "z2 is not running"));
	plan_free(&p);
	world_undom(&w, 0, 1);
	world_undom(&w, 0, 4);
	world_send(&w, 0);
	assert_int_equal(plan(&p, &w, ACTION_SHUTDOWN, errs), 1);
	assert_string_equal(p.title, "shut z1 down on h0");
	plan_free(&p);
	world_free(&w);
}

enum { GIB = 1 << 20 };

/* Each runs with 1 GiB, and the host has 3 GiB to give. */
static void
open_redefined(struct world *w, struct def d)
{
	open_world(w, true);
	for (size_t i = 0; i < VMS; i++) {
		d.name = names[i];
		world_undef(w, 0, d.name);
		defset_add(&w->defs[0], &d, NULL);
	}
	w->obs[0].host.free_kb = 3 * GIB + w->conf.hosts[0].reserve_kb;
	world_send(w, 0);
}

static struct action
action_on(const struct world *w, size_t i, enum action_kind kind)
{
	struct action a;

	action_init(&a, kind, model_find_vm(w->model, 0, &(struct uuid){ { 0 } },
	    names[i])->id);
	return a;
}

static size_t
count_cold_reboots(int64_t mem_kb)
{
	struct action v[VMS];
	struct err errs[VMS];
	struct world w;
	struct plan p;
	size_t n;

	open_redefined(&w, (struct def){ .vcpus = 2, .mem_kb = mem_kb });
	for (size_t i = 0; i < VMS; i++) {
		v[i] = action_on(&w, i, ACTION_REBOOT);
		v[i].cold = true;
	}
	plan_init(&p);
	n = mass_plan(&p, v, VMS, w.model, errs);
	plan_free(&p);
	world_free(&w);
	return n;
}

static void
test_cold_reboots_take_their_growth(void **state)
{
	(void)state;
	assert_int_equal(count_cold_reboots(GIB + GIB / 2), VMS);
	assert_int_equal(count_cold_reboots(3 * GIB), 1);
}

static void
test_separate_plans_add_up(void **state)
{
	struct plan all, one;
	struct world w;

	(void)state;
	open_redefined(&w, (struct def){ .vcpus = 2, .mem_kb = GIB });
	for (size_t i = 0; i < w.obs[0].ndoms; i++)
		w.obs[0].doms[i].maxmem_kb = 3 * GIB;
	world_send(&w, 0);
	plan_init(&all);
	for (size_t i = 0; i < 2; i++) {
		struct action a = action_on(&w, i, ACTION_MEMORY);

		a.value = 3 * GIB;
		plan_init(&one);
		assert_int_equal(action_plan(&one, &a, w.model, NULL), 0);
		plan_add(&all, &one.steps[0].req, NULL);
		plan_free(&one);
		assert_int_equal(mass_check_room(&all, w.model, NULL), i == 0 ? 0 : -1);
	}
	plan_free(&all);
	world_free(&w);
}

/* age_s: how long the domain had run when the definition was written. */
static bool
reboot_warns(struct def d, int age_s, const char *words)
{
	struct buf text = BUF_INIT(ACTION_WARNINGS_MAX);
	struct action a;
	struct world w;
	bool warns;

	d.vcpus = 2;
	d.mem_kb = GIB;
	open_redefined(&w, d);
	for (size_t i = 0; i < w.obs[0].ndoms; i++)
		w.obs[0].doms[i].start_s = w.defs[0].v[0].mtime_s - age_s;
	world_send(&w, 0);
	a = action_on(&w, 0, ACTION_REBOOT);
	action_warnings(&text, &a, w.model);
	warns = text.len > 0 && strstr(text.p, words) != NULL;
	buf_free(&text);
	world_free(&w);
	return warns;
}

static void
test_reboot_names_what_is_pending(void **state)
{
	const struct def hvm = { .type = VM_TYPE_HVM };

	(void)state;
	assert_true(reboot_warns((struct def){ .maxmem_kb = 2 * GIB }, 1, "up to 2.0G"));
	assert_true(reboot_warns((struct def){ .vcpus_max = 4 }, 1, "vCPUs up to 4"));
	assert_true(reboot_warns(hvm, 1, "boot order"));
	assert_false(reboot_warns(hvm, -1, "--cold"));
	assert_false(reboot_warns((struct def){ .type = VM_TYPE_PVH }, 1, "--cold"));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_down),
		cmocka_unit_test(test_up),
		cmocka_unit_test(test_start_order),
		cmocka_unit_test(test_word),
		cmocka_unit_test(test_many),
		cmocka_unit_test(test_refused),
		cmocka_unit_test(test_cold_reboots_take_their_growth),
		cmocka_unit_test(test_separate_plans_add_up),
		cmocka_unit_test(test_reboot_names_what_is_pending),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
