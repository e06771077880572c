/* Which host gets a VM's autostart entry, and what a plan says if none does. */
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/defplan.h"
#include "core/doctor/doctor_boot.h"
#include "core/model/bootentry.h"
#include "core/model/devreach.h"
#include "core/model/notice.h"
#include "core/storage/replica_autostart.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define PATH  "/etc/xen/web.cfg"
#define ENTRY "/etc/xen/auto/10-web"
#define BOOTS "boot\tweb\t" ENTRY "\n"

static const char text[] = "name='web'\nmemory=64\nkernel='/boot/old'\n"
			   "disk=['/srv/web.img,,xvda']\n";
static struct world w;
static struct plan p;

/* Only h0 defines web. */
static const struct vm *
begin(const char *facts0, const char *facts1)
{
	world_init(&w, 1, 2);
	w.hold_defs = true;
	plan_init(&p);
	for (uint32_t i = 0; i < 2; i++) {
		const char *facts = i == 0 ? facts0 : facts1;
		const struct def_file files[] = {
			{ HOSTSETUP_PATH, facts, strlen(facts), -1 },
			{ PATH, text, strlen(text), -1 },
		};

		world_send(&w, i);
		world_report(&w, i, files, 2 - i);
	}
	world_pass(&w, 10);
	return model_find_vm(w.model, 0, &(struct uuid){ { 0 } }, "web");
}

static int
end(void **state)
{
	(void)state;
	plan_free(&p);
	world_free(&w);
	return 0;
}

static void
says(const char *said, const char *part)
{
	if (strstr(said, part) == NULL)
		fail_msg("%s", said);
}

static void
test_target_starts_nothing(void **state)
{
	const struct vm *vm = begin(BOOTS, "xendomains\tstarts\tno\n");
	struct buf told = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	autostart_disable(&p, w.model, vm, 0);
	assert_false(autostart_carry(&p, w.model, vm, 0, 1, PATH));
	autostart_tell_loss(&p, 0, w.model, vm, 0);
	says(p.steps[0].why, "set web --autostart yes && systemctl enable");
	defplan_write(&p, w.model, vm, 1, PATH, NULL, text, NULL);
	autostart_warn(&told, &p, w.model);
	says(told.p, "web gets no autostart entry on h1. Nothing starts web");
	buf_free(&told);
}

static void
test_guard_takes_the_entry_over(void **state)
{
	const struct vm *vm = begin(BOOTS, "\n");
	const struct notice n = notice_now(w.model, NOTICE_GUARD, 0, "", "");
	struct buf changes = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	notice_apply(w.model, &n);
	assert_true(replica_autostart_hand_over(&p, &changes, w.model, vm));
	assert_int_equal(risks_open(&p.risks), 0);
	assert_int_equal(p.n, 1);
	assert_int_equal(p.steps[0].req.op, REQ_AUTOSTART_OFF);
	says(changes.p, "autostart");
	buf_free(&changes);
}

static void
test_failover_needs_guard(void **state)
{
	const struct vm *vm = begin(BOOTS, "\n");
	char instead[AUTOSTART_TEXT];

	(void)state;
	assert_false(replica_autostart_hand_over(&p, NULL, w.model, vm));
	says(p.risks.why[RISK_TWICE], "autostart disable web --on h0");
	w.conf.clusters[0].on_host_down = ON_AUTO;
	assert_false(autostart_carry(&p, w.model, vm, 0, 1, PATH));
	says(autostart_instead(instead, w.model, 0, "web"),
	    "you run: systemctl enable");
}

static void
test_return_gets_the_old_link(void **state)
{
	const struct vm *vm = begin("xendomains\tstarts\tno\n",
	    "boot-link\t/etc/xen/auto.disabled/10-web\t" PATH "\n");

	(void)state;
	assert_false(autostart_carry(&p, w.model, vm, 0, 1, "/etc/xen/db.cfg"));
	assert_true(autostart_carry(&p, w.model, vm, 0, 1, PATH));
	assert_string_equal(p.steps[0].req.arg, ENTRY);
}

static void
test_restore_links_on_one_host(void **state)
{
	const struct vm *vm = begin(BOOTS, "\n");
	struct buf told = BUF_INIT(BUF_UNLIMITED);

	(void)state;
	assert_int_equal(defplan_write(&p, w.model, vm, 1, PATH, NULL, text,
			     NULL),
	    0);
	autostart_restore(&p, &told, w.model, 1, NULL, true);
	autostart_restore(&p, &told, w.model, 1, ENTRY, false);
	assert_int_equal(p.n, 2);
	says(told.p, "Nothing starts web at boot");
	autostart_restore(&p, &told, w.model, 1, ENTRY, true);
	assert_int_equal(p.n, 4);
	assert_int_equal(p.steps[2].req.op, REQ_AUTOSTART_OFF);
	assert_int_equal(p.steps[3].req.host, 1);
	assert_int_equal(p.steps[3].after[0], 2);
	buf_free(&told);
}

static void
test_stale_copy(void **state)
{
	const struct vm *vm = begin(BOOTS "boot-copy\t" ENTRY "\t1 2\n", "\n");
	struct doctor d = { .m = w.model };
	struct action a;
	struct err err;

	(void)state;
	action_init(&a, ACTION_RENAME, vm->id);
	a.arg = "shop";
	assert_int_equal(action_plan(&p, &a, w.model, &err), -1);
	says(err.msg, "autostart enable web");
	doctor_boot(&d);
	assert_int_equal(d.found.n, 1);
	findings_free(&d.found);
}

static void
test_masked_copy(void **state)
{
	struct def d = { .name = "web", .path = PATH };

	(void)state;
	begin(BOOTS "boot-copy\t" ENTRY "\t1 2\n", "\n");
	d.text = "vncpasswd=\"***\"";
	d.len = strlen(d.text);
	assert_null(bootentry_stale(w.model, 0, &d));
	d.text = "vncpasswd=\"abc\"";
	assert_string_equal(bootentry_stale(w.model, 0, &d), ENTRY);
}

static void
test_kernel_is_a_copy(void **state)
{
	static const char pinned[] =
	    "name='web'\nkernel='" CONF_ISOS "/boot/1-2/vmlinuz'\n";
	struct doctor d = { .m = NULL };

	(void)state;
	begin("\n", "\n");
	d.m = w.model;
	doctor_boot(&d);
	assert_int_equal(d.found.n, 0);
	world_report(&w, 0,
	    &(struct def_file){ PATH, pinned, strlen(pinned), -1 }, 1);
	doctor_boot(&d);
	assert_int_equal(d.found.n, 1);
	says(d.found.v[0].text, "web boots a copy of vmlinuz");
	says(d.found.v[0].fix, "Name the host's own kernel");
	findings_free(&d.found);

	d.found = (struct findings){ 0 };
	world_link(&w, 0, LINK_DOWN, "no route");
	doctor_boot(&d);
	assert_int_equal(d.found.n, 1);
	says(d.found.v[0].fix, "When its host is back");
	findings_free(&d.found);
}

static void
test_kernel_is_gone(void **state)
{
	const struct vm *vm = begin("file\t/boot/old\tno\n", "\n");
	struct err err;

	(void)state;
	assert_int_equal(comeback_plan(&p, w.model, vm, 0, COMEBACK_AS_IT_RAN,
			     &err),
	    -1);
	says(err.msg, "h0 lacks its kernel /boot/old");
}

/* The journal has never seen it start. */
static void
test_stays_with_its_files(void **state)
{
	const struct vm *vm = begin(BOOTS, "\n");

	(void)state;
	assert_int_equal(devreach_of(w.model, vm, 0, NULL), DEVREACH_SAME);
	assert_int_equal(devreach_of(w.model, vm, 1, NULL), DEVREACH_UNKNOWN);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(test_target_starts_nothing, end),
		cmocka_unit_test_teardown(test_guard_takes_the_entry_over, end),
		cmocka_unit_test_teardown(test_failover_needs_guard, end),
		cmocka_unit_test_teardown(test_return_gets_the_old_link, end),
		cmocka_unit_test_teardown(test_restore_links_on_one_host, end),
		cmocka_unit_test_teardown(test_stale_copy, end),
		cmocka_unit_test_teardown(test_masked_copy, end),
		cmocka_unit_test_teardown(test_kernel_is_a_copy, end),
		cmocka_unit_test_teardown(test_kernel_is_gone, end),
		cmocka_unit_test_teardown(test_stays_with_its_files, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
