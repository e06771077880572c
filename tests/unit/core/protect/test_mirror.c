/* Which side of a mirror may start, and what is promised of it. The VM db has
 * the resources a and b, on the hosts h0 and h1. */
#include <string.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/doctor/doctor_mirror.h"
#include "core/ha/failover.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/planner/fleet_model.h"
#include "core/protect/drbdside.h"
#include "core/protect/health.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/protect/verdict.h"
#include "core/safety/unfenced_risk.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define SIDE(name, state, words)                                               \
	"drbd\t/dev/drbd/by-res/" name "\t" state "\n"                         \
	"drbd-side\t/dev/drbd/by-res/" name "\tours peer-disk:" words "\n"
#define SYNCED(name)                                                           \
	SIDE(name, "Secondary UpToDate Connected", "UpToDate fenced")
#define B(state, words)    SYNCED("a") SIDE("b", state, words)
#define GOOD               SYNCED("a") SYNCED("b")
#define ALONE(disk, words) B("Secondary " disk " Connecting", words)
#define WRITER(words)      B("Primary UpToDate Connecting", words)
#define UNFENCED           B("Secondary UpToDate Connected", "UpToDate")
#define ROW                "health\tdrbd b\tcritical fault\n"
#define POOL(percent)                                                          \
	"drbd-below\t/dev/drbd/by-res/b\t/dev/v-g/xdrbd.101\n"                 \
	"health\tthin v--g-pool\tcritical data " percent " %\n"
#define DISKS  "'drbd:a,xvda,w', 'drbd:b,xvdb,w'"
#define CHOOSE "xendeck replica choose db --on "

static struct world w;

/* disks NULL: the host does not define the VM. */
static void
report(uint32_t host, const char *facts, const char *disks)
{
	char *setup = x_asprintf("listed\tdrbd\tyes\n%s", facts);
	char *def = x_asprintf("name = 'db'\nmemory = 64\ndisk = [ %s ]\n",
	    disks != NULL ? disks : "");
	const struct def_file files[] = {
		{ HOSTSETUP_PATH, setup, strlen(setup), -1 },
		{ "/etc/xen/db.cfg", def, strlen(def), -1 },
	};

	world_report(&w, host, files, disks != NULL ? 2 : 1);
	x_free(def);
	x_free(setup);
}

/* db runs on h0. */
static const struct vm *
begin(const char *on_h0, const char *on_h1)
{
	world_init(&w, 1, 2);
	w.hold_defs = true;
	world_dom(&w, 0, 1, 1, "db");
	for (uint32_t i = 0; i < 2; i++) {
		world_link(&w, i, LINK_LIVE, NULL);
		world_send(&w, i);
		report(i, i == 0 ? on_h0 : on_h1, DISKS);
	}
	return model_vm_at(w.model, 0);
}

/* An empty part stands for an empty text. */
static void
expect_text(size_t row, const char *text, const char *part)
{
	if (part[0] == '\0' ? text[0] != '\0' : strstr(text, part) == NULL)
		fail_msg("row %zu: expected \"%s\", got \"%s\"", row, part,
		    text);
}

static void
only_a_current_side_starts(void **state)
{
	static const struct {
		const char *h0;
		bool dies;
		const char *h1, *refusal;
	} rows[] = {
		{ GOOD, true, ALONE("UpToDate", "DUnknown fenced"), "" },
		{ WRITER("DUnknown fenced frozen:fencing"), true,
		    ALONE("UpToDate", "DUnknown fenced"), "" },
		/* A report from before the last resync. */
		{ WRITER("Outdated fenced"), true,
		    ALONE("UpToDate", "DUnknown fenced"), "" },
		{ GOOD, true, ALONE("UpToDate", "Outdated fenced"), "" },
		{ UNFENCED, true, ALONE("UpToDate", "DUnknown"), "" },
		/* Thawed by hand, and upgraded on one host only. */
		{ WRITER("DUnknown fenced"), true,
		    ALONE("UpToDate", "DUnknown fenced"), CHOOSE "h1" },
		{ WRITER("DUnknown"), true,
		    ALONE("UpToDate", "DUnknown fenced"), CHOOSE "h1" },
		{ GOOD, true, ALONE("Outdated", "DUnknown fenced"),
		    CHOOSE "h1" },
		{ GOOD, true, ALONE("Consistent", "DUnknown fenced"),
		    CHOOSE "h1" },
		{ GOOD, true, ALONE("UpToDate", "Outdated fenced in-doubt"),
		    CHOOSE "h1" },
		{ "", false, ALONE("UpToDate", "Outdated fenced in-doubt"),
		    CHOOSE "h1" },
		{ GOOD, true, ALONE("Inconsistent", "DUnknown fenced"),
		    "backup" },
		{ WRITER("Outdated fenced"), false,
		    ALONE("UpToDate", "Outdated fenced"), CHOOSE "HOST" },
		{ WRITER("Outdated fenced"), false,
		    ALONE("Outdated", "DUnknown fenced"), "Use h0" },
		{ WRITER("DUnknown fenced frozen:fencing"), false,
		    ALONE("UpToDate", "DUnknown fenced"), "Use h0" },
		{ GOOD, false, SYNCED("a"), "b is not up on h1" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct vm *vm = begin(rows[i].h0, rows[i].h1);
		struct err err = { 0 };
		int rc;

		if (rows[i].dies)
			world_link(&w, 0, LINK_DOWN, "off");
		rc = drbdside_check(w.model, 1, mirror_def(w.model, vm), NULL,
		    &err);
		expect_text(i, err.msg, rows[i].refusal);
		assert_int_equal(rc, rows[i].refusal[0] != '\0' ? -1 : 0);
		world_free(&w);
	}
}

/* Of a start on h1, so long after the last report of h0. */
static bool
is_stale(const char *h0, const char *h1, int64_t ms)
{
	const struct vm *vm = begin(h0, h1);
	struct request r;
	struct plan p;
	bool is;

	world_link(&w, 0, LINK_DOWN, "off");
	w.wall_ms += ms;
	world_pass(&w, ms);
	world_send(&w, 1);
	report(1, h1, DISKS);
	request_init(&r, REQ_START);
	r.host = 1;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	plan_init(&p);
	plan_add(&p, &r, NULL);
	unfenced_risk_of_steps(&p, w.model);
	is = risks_open(&p.risks) == RISK_BIT(RISK_STALE);
	plan_free(&p);
	world_free(&w);
	return is;
}

static void
an_unfenced_side_of_unknown_age_is_a_risk(void **state)
{
	enum { MINUTE = 60000, HOUR = 60 * MINUTE };

	(void)state;
	assert_true(is_stale(UNFENCED, ALONE("UpToDate", "DUnknown"), HOUR));
	assert_true(is_stale("", ALONE("UpToDate", "DUnknown"), MINUTE));
	assert_false(is_stale(UNFENCED, ALONE("UpToDate", "DUnknown"), MINUTE));
	assert_false(is_stale(UNFENCED, ALONE("UpToDate", "Outdated"), HOUR));
	assert_false(is_stale(GOOD, ALONE("UpToDate", "DUnknown fenced"),
	    HOUR));
}

static bool
plans_promise(void)
{
	struct fleet f;
	bool lossless;

	world_pass(&w, 0);
	fleet_of_model(&f, w.model, 0);
	lossless = f.vms[0].lossless;
	fleet_free(&f);
	return lossless;
}

static bool
is_promised(const struct vm *vm)
{
	struct protection p;

	protection_failover(&p, w.model, vm);
	assert_int_equal(p.lossless, strstr(p.brief, "loses nothing") != NULL);
	assert_int_equal(p.lossless, strstr(p.text, "loses nothing") != NULL);
	assert_int_equal(p.lossless, plans_promise());
	return p.lossless;
}

static void
a_fault_of_either_side_ends_the_promise(void **state)
{
	static const struct {
		const char *facts;
		enum mirror_state state;
		const char *brief;
	} rows[] = {
		{ UNFENCED, MIRROR_UNFENCED, "can lose writes" },
		{ B("Secondary UpToDate Connected", "UpToDate other-handler"),
		    MIRROR_UNFENCED, "to h1" },
		{ SYNCED("a") "drbd\t/dev/drbd/by-res/b\tSecondary UpToDate "
			      "Connected\n",
		    MIRROR_UNKNOWN, "none" },
		{ B("Secondary Inconsistent Connected",
		      "UpToDate fenced resync:42"),
		    MIRROR_RESYNC, "resync 42 %" },
		{ SYNCED("a"), MIRROR_ALONE, "none" },
		{ WRITER("Outdated fenced"), MIRROR_ALONE, "none" },
		{ B("Secondary Diskless Connected", "UpToDate"),
		    MIRROR_DETACHED, "none" },
		{ WRITER("DUnknown fenced frozen:fencing"), MIRROR_FROZEN,
		    "none" },
		{ WRITER("Outdated fenced split"), MIRROR_SPLIT, "none" },
	};
	struct protection p;
	struct mirror mirror;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		for (uint32_t host = 0; host < 2; host++) {
			const struct vm *vm = begin(GOOD, GOOD);

			assert_true(is_promised(vm));
			report(host, rows[i].facts, DISKS);
			assert_int_equal(mirror_of(&mirror, w.model, vm),
			    rows[i].state);
			assert_false(is_promised(vm));
			protection_failover(&p, w.model, vm);
			expect_text(i, p.brief, rows[i].brief);
			world_free(&w);
		}
}

static void
sides_in_sync_are_not_enough(void **state)
{
	const struct vm *vm = begin(GOOD, GOOD POOL("99"));
	char why[NOTICE_TEXT];

	(void)state;
	assert_true(is_promised(vm));
	report(1, GOOD POOL("100"), DISKS);
	assert_false(is_promised(vm));
	report(1, GOOD, NULL);
	assert_false(is_promised(vm));
	report(1, GOOD, "'drbd:a,xvda,w'");
	assert_false(is_promised(vm));
	report(1, GOOD "file\t/srv/ro\tno\n", DISKS ", 'file:/srv/ro,xvdc,r'");
	assert_false(is_promised(vm));
	for (uint32_t i = 0; i < 2; i++)
		report(i, GOOD, DISKS ", 'phy:/dev/vg/c,xvdc,w'");
	assert_false(is_promised(vm));
	for (uint32_t i = 0; i < 2; i++)
		report(i, GOOD, DISKS);
	world_link(&w, 1, LINK_DOWN, "off");
	assert_false(is_promised(vm));
	world_link(&w, 1, LINK_LIVE, NULL);
	world_send(&w, 1);
	assert_false(is_promised(vm));
	report(1, GOOD, DISKS);
	assert_true(is_promised(vm));
	notice_apply(w.model,
	    &(struct notice){
		NOTICE_MIRROR_VERIFIED, 0, "db", "they differ", INT64_MAX });
	assert_false(is_promised(vm));
	assert_string_equal(replicaduty_trouble(why, w.model, vm, MODEL_NONE),
	    "they differ");
	world_link(&w, 0, LINK_DOWN, "off");
	assert_false(plans_promise());
	world_free(&w);
}

static void
collect(void *arg, const struct health_fault *f)
{
	buf_puts(arg, f->text);
}

static void
alarms_name_the_way_on(void **state)
{
	static const struct {
		const char *facts, *advice;
	} rows[] = {
		{ ROW WRITER("DUnknown fenced frozen:fencing"),
		    "db stalls. Make sure that h1 is off. Run xendeck failover "
		    "h1" },
		{ ROW B("Primary Diskless Connecting",
		      "DUnknown frozen:no-data"),
		    "only h1 has the data of db" },
		{ ROW WRITER("DUnknown frozen:fencing"), "--confirm-down h1" },
		{ ROW WRITER("DUnknown fenced frozen:user"), "drbd b: fault" },
		{ ROW WRITER("Outdated fenced split"), CHOOSE "HOST" },
		{ ROW ALONE("Consistent", "DUnknown fenced"), CHOOSE "h0" },
		{ ROW ALONE("UpToDate", "Outdated fenced in-doubt"),
		    CHOOSE "h0" },
		{ ROW B("Primary Diskless Connected", "UpToDate"),
		    "xendeck replicate db" },
		{ ROW ALONE("Inconsistent", "DUnknown fenced"),
		    "backup restore db --as" },
		{ GOOD POOL("96"), "stalls its mirrored VMs" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);

		begin(rows[i].facts, GOOD);
		world_link(&w, 1, LINK_DOWN, "off");
		health_faults(w.model, 0, collect, &text);
		expect_text(i, text.len > 0 ? text.p : "", rows[i].advice);
		buf_free(&text);
		world_free(&w);
	}
}

static void
doctor_names_the_cure(void **state)
{
	static const struct {
		const char *facts, *disks, *fix;
	} rows[] = {
		{ GOOD, DISKS, "" },
		{ B("Secondary UpToDate Connected", "UpToDate other-handler"),
		    DISKS, "" },
		{ UNFENCED, DISKS,
		    "ha enable`, then `xendeck protect db --mirror" },
		{ GOOD "drbd-lacks\tservice\tyes\n", DISKS,
		    "protect db --mirror" },
		{ GOOD, NULL, "replicate db" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct vm *vm = begin(GOOD, GOOD);
		struct doctor d = { .m = w.model };

		report(1, rows[i].facts, rows[i].disks);
		doctor_mirror(&d, vm);
		expect_text(i, d.found.n > 0 ? d.found.v[0].fix : "",
		    rows[i].fix);
		findings_free(&d.found);
		world_free(&w);
	}
}

#define MANAGED "crm\tquorum\tyes\ncrm-vm\tdb\tres-db\n"

/* xendeck asks before it starts a side that may be old, but Pacemaker does not.
 */
static void
pacemaker_needs_fencing(void **state)
{
	const struct vm *vm = begin(UNFENCED MANAGED, UNFENCED MANAGED);
	struct doctor d = { .m = w.model };
	struct verdict_refuge r;
	struct gap g;

	(void)state;
	verdict_failover(&g, &r, w.model, vm);
	assert_int_equal(g.level, GAP_IS_UNASKED);
	w.conf.clusters[0].ha = HA_BY_PACEMAKER;
	verdict_failover(&g, &r, w.model, vm);
	assert_int_equal(g.kind, GAP_MIRROR_UNFENCED);
	assert_int_equal(g.level, GAP_IS_PROBLEM);
	doctor_mirror(&d, vm);
	assert_int_equal(d.found.v[0].grade, GRADE_PROBLEM);
	findings_free(&d.found);
	for (uint32_t i = 0; i < 2; i++)
		report(i,
		    B("Secondary UpToDate Connected", "UpToDate other-handler")
			MANAGED,
		    DISKS);
	verdict_failover(&g, &r, w.model, vm);
	assert_int_equal(g.kind, GAP_NONE);
	world_free(&w);
}

/* The commands for a lost VM assume that no other host has its disks. */
static void
it_is_not_lost_while_it_has_a_side(void **state)
{
	const struct vm *vm = begin(GOOD, ALONE("Outdated", "DUnknown fenced"));

	(void)state;
	world_pass(&w, 60000);
	world_send(&w, 1);
	world_link(&w, 0, LINK_DOWN, "off");
	notice_apply(w.model,
	    &(struct notice){ NOTICE_DOWN, 0, "h0", NOTICE_OFF,
		model_wall_ms(w.model) + NOTICE_LASTING_MS });
	assert_true(hostoff_is(w.model, model_host(w.model, 0)));
	assert_false(lost_is(w.model, vm));
	report(1, ALONE("Inconsistent", "DUnknown fenced"), DISKS);
	assert_false(lost_is(w.model, vm));
	world_free(&w);
}

static void
a_start_chooses_the_current_side(void **state)
{
	struct err err = { 0 };
	struct action a;
	struct plan p;

	(void)state;
	begin(ALONE("Outdated", "DUnknown fenced"),
	    ALONE("UpToDate", "Outdated fenced"));
	world_undom(&w, 0, 1);
	for (int second = 0; second < 60; second++) {
		world_pass(&w, 1000);
		world_send(&w, 0);
		world_send(&w, 1);
	}
	action_init(&a, ACTION_START, model_vm_at(w.model, 0)->id);
	plan_init(&p);
	if (action_plan(&p, &a, w.model, &err) != 0)
		fail_msg("%s", err.msg);
	assert_int_equal(p.steps[p.n - 1].req.host, 1);
	plan_free(&p);
	world_free(&w);
}

static void
a_frozen_disk_needs_proof_of_an_empty_host(void **state)
{
	struct goal goal;
	struct host h;

	(void)state;
	begin(WRITER("Outdated fenced"), GOOD);
	world_link(&w, 1, LINK_DOWN, "off");
	h = *model_host(w.model, 1);
	h.kept_ms = h.last_wall_ms = 1;
	assert_int_equal(goal_parse(&goal,
			     (const char *const[]){ "down", "h1" }, 2, NULL),
	    0);
	assert_int_equal(failover_proof(&h, &goal, w.model), PROOF_NEEDLESS);
	report(0, WRITER("DUnknown fenced frozen:fencing"), DISKS);
	assert_int_equal(failover_proof(&h, &goal, w.model), PROOF_MISSING);
	assert_int_equal(failover_proof(&h, NULL, w.model), PROOF_NEEDLESS);
	goal_free(&goal);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_current_side_starts),
		cmocka_unit_test(an_unfenced_side_of_unknown_age_is_a_risk),
		cmocka_unit_test(a_fault_of_either_side_ends_the_promise),
		cmocka_unit_test(sides_in_sync_are_not_enough),
		cmocka_unit_test(alarms_name_the_way_on),
		cmocka_unit_test(doctor_names_the_cure),
		cmocka_unit_test(pacemaker_needs_fencing),
		cmocka_unit_test(it_is_not_lost_while_it_has_a_side),
		cmocka_unit_test(a_start_chooses_the_current_side),
		cmocka_unit_test(a_frozen_disk_needs_proof_of_an_empty_host),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
