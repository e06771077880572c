/* Disks are compared by what their hosts say they are. */
#include <string.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/jobs/jobs.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/notice.h"
#include "core/model/room.h"
#include "tests/lib/scene.h"
#include "tests/lib/unit.h"

static struct scene s;

static void
report(uint32_t host, const char *text)
{
	const struct def_file f = { HOSTSETUP_PATH, text, strlen(text), -1 };
	const struct defs *d = defs_read(NULL, &f, 1, NULL);

	model_apply(s.model,
	    &(struct event){
		.type = EVENT_DEFS, .host = host, .at = s.now, .u.defs = d });
	defs_unref(d);
}

static enum disk_match
match(const char *on_alpha, uint32_t host, const char *there)
{
	struct diskid a, b;

	diskid_of(&a, s.model, ALPHA, &(struct obs_disk){ .target = on_alpha });
	diskid_of(&b, s.model, host, &(struct obs_disk){ .target = there });
	return diskid_match(&s.conf, &a, &b);
}

static void
across_clusters(void **state)
{
	(void)state;
	report(ALPHA,
	    "id\t/dev/sda\tnaa.6001\nid\t/dev/sda2\tnaa.6001-part2\nnfs\t/"
	    "a\tnas:/vm/\n");
	report(DELTA,
	    "id\t/dev/m\tmpath-36001\nid\t/dev/m1\tpart1-mpath-36001\nnfs\t/"
	    "b\tnas:/\n");
	assert_int_equal(match("/dev/sda", DELTA, "/dev/m"), DISK_SAME);
	assert_int_equal(match("/dev/sda", DELTA, "/dev/m1"), DISK_SAME);
	assert_int_equal(match("/dev/sda2", DELTA, "/dev/m1"), DISK_DIFFERENT);
	assert_int_equal(match("/a/x", DELTA, "/b/vm/x"), DISK_SAME);
	assert_int_equal(match("iqn=a,portal=1", DELTA, "portal=2,iqn=a"),
	    DISK_SAME);
	assert_int_equal(match("r0", DELTA, "r0"), DISK_DIFFERENT);
	s.conf.clusters[0].storage_group = x_strdup("san");
	s.conf.clusters[1].storage_group = x_strdup("san");
	assert_int_equal(match("r0", DELTA, "/dev/drbd/by-res/r0/0"),
	    DISK_SAME);
}

static void
within_a_cluster(void **state)
{
	(void)state;
	report(ALPHA,
	    "id\t/dev/v/a\tLVM-1\nreal\t/dev/v/b\t/dev/dm-1\nreal\t/dev/drbd/"
	    "by-res/r0\t/dev/drbd3\n");
	report(BETA, "id\t/dev/v/a\tLVM-2\nreal\t/dev/v/c\t/dev/dm-1\n");
	assert_int_equal(match("/dev/v/a", BETA, "/dev/v/a"), DISK_DIFFERENT);
	assert_int_equal(match("/dev/v/b", BETA, "/dev/v/c"), DISK_DIFFERENT);
	assert_int_equal(match("/dev/v/b", ALPHA, "/dev/dm-1"), DISK_SAME);
	assert_int_equal(match("r0", BETA, "/dev/drbd3"), DISK_SAME);
	assert_int_equal(match("/dev/a-b/c-d", BETA, "/dev/mapper/a--b-c--d"),
	    DISK_SAME_PATH);
}

/* Of a VM that runs on alpha with this disk. */
static enum devreach
reach_on_beta(const char *disk, const char *alpha, const char *beta)
{
	const struct vm vm = { .name = (char[]){ "shop" },
		.host = ALPHA,
		.copies = &(struct vm_copy){ .host = ALPHA },
		.ncopies = 1,
		.detail = { .disks = &(struct obs_disk){ .target = disk },
		    .ndisks = 1 } };

	report(ALPHA, alpha);
	report(BETA, beta);
	return devreach_of(s.model, &vm, BETA, NULL);
}

static void
a_vm_needs_its_own_disks(void **state)
{
	static const char lv[] = "id\t/dev/v/a\tLVM-1\n", none[] = "x\ty\tz\n",
			  nfs[] = "nfs\t/vm\tnas:/vm\n",
			  ocfs[] = "clusterfs\t/vm\tocfs2\n";
	static const char snapped[] =
	    "id\t/dev/v/a\tLVM-1\nsnapshot\t/dev/v/a\tsnap.x..a\n";

	(void)state;
	assert_int_equal(reach_on_beta("/dev/v/a", lv, lv), DEVREACH_SAME);
	assert_int_equal(reach_on_beta("/dev/v/a", lv, none), DEVREACH_UNKNOWN);
	assert_int_equal(reach_on_beta("/vm/a", nfs, nfs), DEVREACH_SAME);
	assert_int_equal(reach_on_beta("/vm/a", nfs, none), DEVREACH_UNKNOWN);
	assert_int_equal(reach_on_beta("/vm/a", ocfs, ocfs), DEVREACH_SAME);
	assert_int_equal(reach_on_beta("/vm2/a", ocfs, ocfs), DEVREACH_UNKNOWN);
	assert_int_equal(reach_on_beta("/dev/drbd1", none, none),
	    DEVREACH_SAME);
	s.conf.clusters[0].shared_paths = x_strdup("/vm/* /dev/v/*");
	assert_int_equal(reach_on_beta("/vm/a", none, none), DEVREACH_SAME);
	assert_int_equal(reach_on_beta("/dev/v/a", lv, "id\t/dev/v/a\tLVM-2\n"),
	    DEVREACH_OTHER);
	/* Until the operator activates it there. */
	assert_int_equal(reach_on_beta("/dev/v/a", snapped, none),
	    DEVREACH_UNKNOWN);
	assert_int_equal(reach_on_beta("/dev/v/a", snapped, lv), DEVREACH_SAME);
}

static void
define_shop(uint32_t host, const char *setup)
{
	static const char def[] = "name='shop'\ndisk=['/dev/v/a,raw,xvda,w']\n";
	const struct def_file files[] = {
		{ "/etc/xen/shop.cfg", def, strlen(def), -1 },
		{ HOSTSETUP_PATH, setup, strlen(setup), -1 },
	};
	const struct defs *d = defs_read(NULL, files, 2, NULL);

	model_apply(s.model,
	    &(struct event){
		.type = EVENT_DEFS, .host = host, .at = s.now, .u.defs = d });
	defs_unref(d);
}

static const struct vm *
define_shop_twice(void)
{
	const struct uuid any = { { 0 } };
	struct mono next = MONO_NEVER;

	define_shop(ALPHA, "id\t/dev/v/a\tLVM-1\n");
	define_shop(BETA, "id\t/dev/v/a\tLVM-2\n");
	model_tick(s.model, s.now, s.wall_ms, &next);
	return model_find_vm(s.model, 0, &any, "shop");
}

static void
a_start_refuses_another_volume(void **state)
{
	const struct vm *vm = define_shop_twice();
	struct action a;
	struct err err;
	struct plan p;

	(void)state;
	/* Nobody knows which of the two has its data. */
	assert_int_equal(devreach_of(s.model, vm, ALPHA, NULL),
	    DEVREACH_AMBIGUOUS);
	notice_apply(s.model,
	    &(struct notice){ NOTICE_RAN, 0, "shop", "alpha", INT64_MAX });
	assert_int_equal(devreach_of(s.model, vm, ALPHA, NULL), DEVREACH_SAME);
	action_init(&a, ACTION_START, vm->id);
	a.host = BETA;
	plan_init(&p);
	assert_int_equal(action_plan(&p, &a, s.model, &err), -1);
	assert_non_null(strstr(err.msg, "not the same volume"));
	a.other_disk = true;
	assert_int_equal(action_plan(&p, &a, s.model, &err), 0);
	plan_free(&p);
}

/* Beta has booted, and so has activated the snapshot while alpha wrote. */
static void
a_start_elsewhere_reloads_a_snapshot(void **state)
{
	static const char snapped[] =
	    "id\t/dev/v/a\tLVM-1\nsnapshot\t/dev/v/a\tsnap.x..a\n";
	const struct vm *vm = define_shop_twice();
	struct action a;
	struct plan p;

	(void)state;
	define_shop(ALPHA, snapped);
	define_shop(BETA, snapped);
	notice_apply(s.model,
	    &(struct notice){ NOTICE_RAN, 0, "shop", "alpha", INT64_MAX });
	action_init(&a, ACTION_START, vm->id);
	a.host = BETA;
	plan_init(&p);
	assert_int_equal(action_plan(&p, &a, s.model, NULL), 0);
	assert_int_equal(p.steps[0].req.op, REQ_LV_DEACTIVATE);
	assert_int_equal(p.steps[1].req.op, REQ_LV_ACTIVATE);
	assert_int_equal(p.steps[1].req.host, BETA);
	assert_string_equal(p.steps[1].req.arg, "v/a");
	assert_int_equal(p.steps[1].nafter, 1);
	assert_int_equal(p.steps[2].req.op, REQ_START);
	assert_int_equal(p.steps[2].nafter, 2);
	plan_cut(&p, 0);
	a.host = ALPHA;
	assert_int_equal(action_plan(&p, &a, s.model, NULL), 0);
	assert_int_equal(p.steps[0].req.op, REQ_START);
	plan_free(&p);
}

static void
a_start_does_not_guess_between_volumes(void **state)
{
	struct action a;
	struct err err;
	struct plan p;

	(void)state;
	action_init(&a, ACTION_START, define_shop_twice()->id);
	plan_init(&p);
	assert_int_equal(action_plan(&p, &a, s.model, &err), -1);
	assert_non_null(strstr(err.msg, "--on HOST"));
	a.host = BETA;
	assert_int_equal(action_plan(&p, &a, s.model, &err), 0);
	plan_free(&p);
}

static void
apply_notice(void *arg, const struct notice *n)
{
	notice_apply(arg, n);
}

/* The host that the journal names for the VM after such a record, or "". */
static const char *
noted_after(enum job_record record, struct request r, const char *vm)
{
	struct job_step step = { .plan.req = r, .result = STEP_DONE };
	const struct job job = { .steps = &step, .nsteps = 1 };
	const struct notice *n;

	jobs_notices_of(&(struct job_effect){ .record = record, .job = &job },
	    s.model, &(struct notice_sink){ apply_notice, s.model });
	n = notice_find(s.model, NOTICE_RAN, 0, vm);
	return n != NULL ? n->text : "";
}

static void
a_job_notes_which_host_has_the_data(void **state)
{
	struct request r = { .op = REQ_START, .name = (char[]){ "shop" } };

	(void)state;
	define_shop_twice();
	assert_string_equal(noted_after(RECORD_INTENT, r, "shop"), "");
	assert_string_equal(noted_after(RECORD_OUTCOME, r, "shop"), "alpha");
	r.op = REQ_MIGRATE;
	r.to = BETA;
	assert_string_equal(noted_after(RECORD_INTENT, r, "shop"), "alpha");
	assert_string_equal(noted_after(RECORD_OUTCOME, r, "shop"), "beta");
	r.op = REQ_SHUTDOWN; /* after plain xl has moved it back */
	assert_string_equal(noted_after(RECORD_INTENT, r, "shop"), "alpha");
}

static void
a_fence_notes_the_vms_that_it_ends(void **state)
{
	const struct request r = { .op = REQ_FENCE, .arg = (char[]){ "off" } };

	(void)state;
	scene_dom(&s, ALPHA, 77, 77, "shop");
	scene_send(&s, ALPHA);
	define_shop_twice();
	assert_string_equal(noted_after(RECORD_INTENT, r, "shop"), "alpha");
}

static void
memory_as_xl_counts_it(void **state)
{
	const int64_t gib = 1 << 20;
	const struct host *h = model_host(s.model, ALPHA);

	(void)state;
	assert_int_equal(room_needed_kb(VM_TYPE_HVM, 4 * gib, 64 * gib, 4),
	    4 * gib + 262 * 1024);
	s.conf.hosts[ALPHA].dom0_min_kb = 2 * gib;
	report(ALPHA, "xl.conf\tautoballoon\ton\n");
	assert_int_equal(room_reclaimable_kb(s.model, h), 2 * gib);
	report(ALPHA, "xl.conf\tautoballoon\t0\n");
	assert_int_equal(room_reclaimable_kb(s.model, h), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE_TEST(across_clusters, &s),
		SCENE_TEST(within_a_cluster, &s),
		SCENE_TEST(a_vm_needs_its_own_disks, &s),
		SCENE_TEST(a_start_refuses_another_volume, &s),
		SCENE_TEST(a_start_elsewhere_reloads_a_snapshot, &s),
		SCENE_TEST(a_start_does_not_guess_between_volumes, &s),
		SCENE_TEST(a_job_notes_which_host_has_the_data, &s),
		SCENE_TEST(a_fence_notes_the_vms_that_it_ends, &s),
		SCENE_TEST(memory_as_xl_counts_it, &s),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
