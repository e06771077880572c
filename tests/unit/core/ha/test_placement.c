/* Whatever chooses a host for a VM keeps it where its disks and bridges are. */
#include <stdio.h>
#include <string.h>

#include "backends/sim/simdef.h"
#include "backends/sim/simworld.h"
#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/ha/cib.h"
#include "core/ha/failover.h"
#include "core/ha/rehearsal.h"
#include "core/model/devreach.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define BRIDGED "link\tbr1\tbridge\n"
#define PLAIN   "link\tlo\tother\n"

static struct world w;

static void
apply_defs(struct model *m, uint32_t host, const struct defs *d)
{
	struct mono next = MONO_NEVER;

	model_apply(m,
	    &(struct event){
		.type = EVENT_DEFS, .host = host, .at = w.now, .u.defs = d });
	model_tick(m, w.now, model_wall_ms(w.model), &next);
}

static void
report(uint32_t host, const char *devices, const char *setup)
{
	char *def = x_asprintf("name='shop'\nmemory=64\n%s\n", devices);
	const struct def_file files[] = {
		{ "/etc/xen/shop.cfg", def, strlen(def), -1 },
		{ HOSTSETUP_PATH, setup, strlen(setup), -1 },
	};
	const struct defs *d = defs_read(NULL, files, 2, NULL);

	apply_defs(w.model, host, d);
	defs_unref(d);
	x_free(def);
}

static const struct vm *
shop(const struct model *m)
{
	return model_find_vm(m, 0, &(struct uuid){ { 0 } }, "shop");
}

static void
run_shop_on_h0(void)
{
	world_dom(&w, 0, 1, 1, "shop");
	world_send(&w, 0);
}

static enum devreach
reach_on_h1(const char *vif, const char *h0, const char *h1)
{
	report(0, vif, h0);
	report(1, vif, h1);
	return devreach_of(w.model, shop(w.model), 1, NULL);
}

static void
a_vm_needs_its_files(void **state)
{
	static const char has[] = "file\t/f\tyes\n", lacks[] = "file\t/f\tno\n";
	static const char *const needed[] = { "kernel='/f'", "ramdisk='/f'",
		"firmware='/f'", "type='hvm'\nbios_path_override='/f'",
		"bootloader='/f'", "disk=['/f,raw,xvdb,ro']" };

	(void)state;
	run_shop_on_h0();
	for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++) {
		assert_int_equal(reach_on_h1(needed[i], has, has),
		    DEVREACH_SAME);
		assert_int_equal(reach_on_h1(needed[i], has, lacks),
		    DEVREACH_INCOMPLETE);
	}
	assert_int_equal(reach_on_h1("disk=['/f,,hdc,cdrom']", has, lacks),
	    DEVREACH_SAME);
	assert_int_equal(reach_on_h1("bootloader='pygrub'\nkernel='/f'", has,
			     lacks),
	    DEVREACH_SAME);
}

#define HVM  "builder='hvm'\n"
#define STUB HVM "device_model_stubdomain_override=1\n"

static void
what_xl_ignores_is_no_need(void **state)
{
	static const char lacks[] = "file\t/f\tno\nfile\t/x/hvmloader\tno\n";
	static const struct {
		const char *lines;
		bool is_ignored;
	} rows[] = {
		{ HVM "kernel='/x/hvmloader'", true },
		{ "kernel='/x/hvmloader'", false },
		{ HVM "kernel='/f'", false },
		{ HVM "firmware_override='/x/hvmloader'", false },
		{ HVM "device_model='/f'", true },
		{ HVM "device_model_override='/f'", false },
		{ STUB "device_model_override='/f'", true },
		{ HVM "stubdomain_kernel='/f'", true },
		{ STUB "stubdomain_kernel='/f'", false },
		{ HVM "bootloader='/f'", true },
		{ HVM "bootloader='pygrub'\nkernel='/f'", false },
		{ "bios_path_override='/f'\nfirmware_override='/f'", true },
		{ "acpi_firmware='/f'\nsmbios_firmware='/f'", true },
		{ HVM "acpi_firmware='/f'", false },
	};

	(void)state;
	run_shop_on_h0();
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
		assert_int_equal(reach_on_h1(rows[i].lines, PLAIN, lacks),
		    rows[i].is_ignored ? DEVREACH_SAME : DEVREACH_INCOMPLETE);
}

/* The host that a failover of h0 chooses, and its plan's words for that. */
static uint32_t
fail_over(char why[400])
{
	struct replan r = { .failover = true };
	struct goal g;
	struct err err;
	struct plan p;
	uint32_t host;

	assert_true(failover_goal(&g, 0, w.model));
	assert_int_equal(replan_begin(&r, &g, NULL, w.model, &err), 0);
	replan_solve(&r);
	plan_init(&p);
	assert_int_equal(replan_steps_if_off(&p, &r, w.model, NULL, NULL, &err),
	    0);
	assert_int_equal(p.steps[0].req.op, REQ_START);
	host = p.steps[0].req.host;
	snprintf(why, 400, "%s", p.steps[0].why);
	plan_free(&p);
	replan_free(&r);
	return host;
}

static void
a_failover_tries_without_a_boot_file(void **state)
{
	static const char has[] = "file\t/f\tyes\n", lacks[] = "file\t/f\tno\n";
	static const char kernel[] = "kernel='/f'";
	char why[400];

	(void)state;
	run_shop_on_h0();
	report(0, kernel, has);
	world_link(&w, 0, LINK_DOWN, "timed out");
	for (uint32_t able = 1; able <= 2; able++) {
		report(able, kernel, has);
		report(3 - able, kernel, lacks);
		assert_int_equal(fail_over(why), able);
		assert_null(strstr(why, "may fail"));
	}
	w.obs[2].host.free_kb = 0;
	world_send(&w, 2);
	assert_int_equal(fail_over(why), 1);
	assert_non_null(strstr(why, "may fail, as h1 lacks its kernel /f"));
}

static void
a_vm_needs_its_bridges(void **state)
{
	static const char vif[] = "vif=['bridge=br1']",
			  ovs[] = "vif=['bridge=br1.7,script=vif-openvswitch']",
			  other[] = "link\tbr1\tother\n";

	(void)state;
	run_shop_on_h0();
	assert_int_equal(reach_on_h1(vif, BRIDGED, BRIDGED), DEVREACH_SAME);
	assert_int_equal(reach_on_h1(vif, BRIDGED, PLAIN), DEVREACH_NO_BRIDGE);
	assert_int_equal(reach_on_h1(vif, BRIDGED, other), DEVREACH_NO_BRIDGE);
	assert_int_equal(reach_on_h1(ovs, other, other), DEVREACH_SAME);
	assert_int_equal(reach_on_h1(ovs, other, PLAIN), DEVREACH_NO_BRIDGE);
	assert_int_equal(reach_on_h1("vif=['']", BRIDGED,
			     PLAIN "xl.conf\tvif.default.bridge\tbr1\n"),
	    DEVREACH_NO_BRIDGE);
	/* An older agent, a driver domain, and a routed interface. */
	assert_int_equal(reach_on_h1(vif, BRIDGED, "a\tb\tc\n"), DEVREACH_SAME);
	assert_int_equal(reach_on_h1(vif, PLAIN, PLAIN), DEVREACH_SAME);
	assert_int_equal(reach_on_h1("vif=['bridge=br1,script=vif-route']",
			     BRIDGED, PLAIN),
	    DEVREACH_SAME);
}

static void
start_chooses_a_host_with_its_disk(void **state)
{
	static const char disk[] = "disk=['/dev/v/a,raw,xvda,w']";
	struct action a;
	struct err err;
	struct plan p;

	(void)state;
	run_shop_on_h0();
	report(0, disk, "id\t/dev/v/a\tLVM-1\n");
	report(1, disk, "id\t/dev/v/a\tLVM-2\n");
	report(2, disk, "id\t/dev/v/a\tLVM-1\n");
	world_link(&w, 0, LINK_DOWN, "timed out");
	action_init(&a, ACTION_START, shop(w.model)->id);
	a.sworn = true;
	plan_init(&p);
	assert_int_equal(action_plan(&p, &a, w.model, &err), 0);
	assert_int_equal(p.steps[0].req.host, 2);
	plan_free(&p);
}

static void
an_old_definition_has_other_disks(void **state)
{
	static const char web[] = "disk=['/vm/web,raw,xvda,w']";
	static const char *const old[] = {
		"disk=['/local/web,raw,xvda,w']",
		"disk=['/local/web,raw,xvda2,w']",
		"disk=['/vm/web,raw,xvda,w','/local/data,raw,xvdb,w']",
		"disk=[]",
	};

	(void)state;
	w.conf.clusters[0].shared_paths = x_strdup("/vm/*");
	run_shop_on_h0();
	report(0, web, PLAIN);
	for (size_t i = 0; i < sizeof old / sizeof old[0]; i++) {
		report(1, old[i], PLAIN);
		assert_int_equal(devreach_of(w.model, shop(w.model), 1, NULL),
		    DEVREACH_UNKNOWN);
	}
	report(1, "disk=['/vm/web,raw,hda,w','/a.iso,raw,hdc,r,cdrom']", PLAIN);
	assert_int_equal(devreach_of(w.model, shop(w.model), 1, NULL),
	    DEVREACH_SAME);
}

static bool
is_banned(const char *note)
{
	struct cib cib;
	struct err err;
	bool noted;

	assert_int_equal(cib_export(&cib, w.model, 0, &err), 0);
	noted = cib.notes.len > 0 && strstr(cib.notes.p, note) != NULL;
	assert_true(!noted || strstr(cib.xml.p, "-INFINITY") != NULL);
	cib_free(&cib);
	return noted;
}

static void
pacemaker_gets_bans(void **state)
{
	static const char both[] =
	    "vif=['bridge=br1']\ndisk=['/vm/a,raw,xvda,w']";

	(void)state;
	for (uint32_t i = 0; i < 3; i++)
		report(i, both, i == 1 ? PLAIN : BRIDGED);
	assert_true(
	    is_banned("from h0: cannot verify which host has its data"));
	run_shop_on_h0();
	assert_false(is_banned("from h0"));
	assert_true(is_banned("from h1: h1 has no bridge br1"));
	assert_true(is_banned("from h2: cannot verify that h2 has its disk"));
	w.conf.clusters[0].shared_paths = x_strdup("/vm/*");
	assert_false(is_banned("from h2"));
}

static void
ignore(void *arg, uint32_t host, const char *text)
{
	(void)arg;
	(void)host;
	(void)text;
}

static void
a_rehearsal_keeps_the_ties(void **state)
{
	static const char spare[] = "name='spare'\n";
	struct simworld *sim;
	struct world copy;
	struct err why;

	(void)state;
	run_shop_on_h0();
	for (uint32_t i = 0; i < 3; i++)
		report(i, "vif=['bridge=br1']", i == 1 ? PLAIN : BRIDGED);
	world_init(&copy, 1, 3);
	rehearsal_make(&copy.conf, w.model);
	sim = simworld_new(&copy.conf, ignore, NULL);
	simdef_write(sim, 1, "/etc/xen/spare.cfg", spare, sizeof spare - 1);
	for (uint32_t i = 0; i < 3; i++)
		apply_defs(copy.model, i, sim->hosts[i].defs);
	assert_int_equal(devreach_of(copy.model, shop(copy.model), 2, NULL),
	    DEVREACH_SAME);
	assert_int_equal(devreach_of(copy.model, shop(copy.model), 1, &why),
	    DEVREACH_NO_BRIDGE);
	assert_string_equal(why.msg, "h1 has no bridge br1");
	simworld_free(sim);
	world_free(&copy);
}

static int
set_up(void **state)
{
	(void)state;
	world_init(&w, 1, 3);
	w.hold_defs = true;
	for (uint32_t i = 0; i < 3; i++) {
		w.obs[i].host.mem_kb = 16 << 20;
		w.obs[i].host.free_kb = 8 << 20;
		world_send(&w, i);
	}
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	world_free(&w);
	return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_vm_needs_its_bridges),
		TEST(a_vm_needs_its_files),
		TEST(what_xl_ignores_is_no_need),
		TEST(a_failover_tries_without_a_boot_file),
		TEST(start_chooses_a_host_with_its_disk),
		TEST(an_old_definition_has_other_disks),
		TEST(pacemaker_gets_bans),
		TEST(a_rehearsal_keeps_the_ties),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
