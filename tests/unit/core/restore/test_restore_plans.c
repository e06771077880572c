/* The planners of core/restore, by the tables beside this file. */
#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/jobs/ledger.h"
#include "core/model/defdiff.h"
#include "core/restore/boot_files.h"
#include "core/restore/restore.h"
#include "core/restore/restoretest.h"
#include "core/restore/sheet.h"
#include "core/restore/whole_cluster.h"
#include "tests/lib/plantable.h"
#include "tests/lib/unit.h"

enum { TEST_ID = 0x123456 };

static const struct manifest *
manifest_of(const struct plancall *c)
{
	return restore_manifest(c->m, c->line.words[0], NULL, c->err);
}

static struct revive
revival_of(const struct plancall *c)
{
	uint32_t host = plancall_host(c, "confirm-down");

	return (struct revive){ .start = plancall_flag(c, "start"),
		.confirmed = { host },
		.nconfirmed = host != MODEL_NONE };
}

static int
in_place(const struct plancall *c)
{
	const struct restore_over how = { plancall_vm(c),
		plancall_option(c, "disk"),
		plancall_flag(c, "overwrite") ? c->told : NULL,
		.is_whole = plancall_flag(c, "full") };
	struct action stop;
	int rc;

	action_init(&stop, ACTION_SHUTDOWN, how.vm->id);
	if (plancall_flag(c, "stop"))
		assert_int_equal(action_plan(c->plan, &stop, c->m, c->err), 0);
	rc = restore_over(c->plan, &how, c->m, c->err);
	if (rc != 0) { /* as its command does */
		plan_cut(c->plan, 0);
		buf_clear(c->told);
	}
	return rc;
}

/* What decides between a restore in place, a new VM and a refusal. */
static int
judge(const struct plancall *c)
{
	const struct manifest *x = manifest_of(c);

	if (x == NULL || restore_check_newest(x, c->m, c->err) != 0)
		return -1;
	return buf_printf(c->told, "%s VM's backup%s%s",
	    restore_is_foreign(c->m) ? "another" : "this",
	    restore_has_failed_test(x, c->m) ? "; its test has failed" : "",
	    restore_boot_mends(plancall_vm(c), x, c->m) ?
		"; it mends the boot" :
		"");
}

static int
as_new(const struct plancall *c)
{
	const struct manifest *x = manifest_of(c);
	const struct revive how = revival_of(c);
	struct newvm n = {
		.name = siteline_option(&c->line, "as", c->line.words[0]),
		.host = plancall_host(c, "on"),
		.pool_name = plancall_option(c, "pool"),
		.salvages = plancall_flag(c, "salvage"),
		.is_isolated = plancall_flag(c, "isolated"),
		.follows_changes = !plancall_flag(c, "full"),
	};
	struct err obstacle;
	int rc;

	assert_non_null(x);
	rc = restore_new(c->plan, &n, x, &how, &obstacle, c->m, c->err);
	if (rc == 0 && obstacle.msg[0] != '\0')
		buf_printf(c->told, "not started: %s\n", obstacle.msg);
	if (rc == 0 && n.told.len > 0)
		buf_puts(c->told, n.told.p);
	newvm_free(&n);
	return rc;
}

static void
tell(void *arg, const char *text, bool lost)
{
	buf_printf(arg, "%s%s\n", lost ? "lost: " : "", text);
}

static int
rebuild(const struct plancall *c)
{
	char *without = x_strdup(plancall_option(c, "without"));
	const struct rebuild r = { plancall_option(c, "pool"),
		plancall_host(c, "on"), &without, without != NULL,
		revival_of(c), tell, c->told, NULL };
	size_t before = plancall_flag(c, "full") ? LEDGER_STEPS_MAX : 0, n;
	struct request filler;

	while (c->plan->n < before) {
		request_init(&filler, REQ_PROBE);
		plan_add(c->plan, &filler, NULL);
	}
	n = rebuild_plan(c->plan, &r, c->m);
	if (before > 0 && c->plan->n == before)
		plan_cut(c->plan, 0);
	if (c->plan->risks.why[RISK_CONTROLLER] != NULL)
		buf_printf(c->told, "risk: %s",
		    c->plan->risks.why[RISK_CONTROLLER]);
	x_free(without);
	return n > 0 ? 0 : err_set(c->err, ERR_FAILED, "nothing is restored");
}

static struct restoretest
test_of(const struct plancall *c)
{
	return (struct restoretest){ TEST_ID, plancall_host(c, "on"),
		plancall_option(c, "pool"), .by_id = plancall_flag(c, "by-id"),
		.seconds = plancall_flag(c, "briefly") ? 5 : 0,
		.force = plancall_flag(c, "force") };
}

static int
test_backup(const struct plancall *c)
{
	struct restoretest t = test_of(c);

	return restoretest_plan_backup(c->plan, &t, manifest_of(c), c->m,
	    c->err);
}

static int
test_replica(const struct plancall *c)
{
	struct restoretest t = test_of(c);

	return restoretest_plan_replica(c->plan, &t, plancall_vm(c), c->m,
	    c->err);
}

/* The VM's own definition, as if a planner had left its disks as they are. */
static int
isolate(const struct plancall *c)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	buf_puts(&text, def_of_vm(c->m, plancall_vm(c), MODEL_NONE)->text);
	rc = restoretest_isolate(&text, c->told, TEST_ID, c->err);
	buf_free(&text);
	return rc;
}

static int
end_test(const struct plancall *c)
{
	restoretest_plan_end(c->plan, TEST_ID,
	    model_host(c->m, plancall_host(c, "on")),
	    plancall_flag(c, "volumes"), c->m);
	return 0;
}

/* The lines of the emergency sheet that have that text. */
static int
sheet(const struct plancall *c)
{
	static const char *const states[] = { [SHEET_NEEDLESS] = "needless",
		[SHEET_MISSING] = "missing",
		[SHEET_OUTDATED] = "outdated",
		[SHEET_CURRENT] = "current" };
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct arena a = { NULL };
	const char *wanted = siteline_unescape(&a, c->line.words[0]);
	const struct sheet s = { c->m, 0,
		siteline_unescape(&a,
		    siteline_option(&c->line, "passphrase", "")),
		plancall_option(c, "kept-at"), plancall_option(c, "fault"),
		"admin", .default_store = "/var/lib/xendeck/backups" };

	sheet_print(&text, &s);
	for (char *rest = text.p, *line;
	     (line = strtok_r(rest, "\n", &rest)) != NULL;)
		if (strstr(line, wanted) != NULL)
			buf_printf(c->told, "%s\n", line);
	if (str_same(wanted, "state"))
		buf_puts(c->told, states[sheet_state(&s)]);
	buf_free(&text);
	arena_free(&a);
	return 0;
}

static const struct plancommand commands[] = {
	{ "in-place", in_place },
	{ "judge", judge },
	{ "new", as_new },
	{ "rebuild", rebuild },
	{ "test-backup", test_backup },
	{ "test-replica", test_replica },
	{ "isolate", isolate },
	{ "end-test", end_test },
	{ "sheet", sheet },
	{ NULL },
};

PLANTABLE(restores_in_place, "tests/unit/core/restore/in_place.txt", commands)
PLANTABLE(new_vms, "tests/unit/core/restore/restore.txt", commands)
PLANTABLE(whole_clusters, "tests/unit/core/restore/whole_cluster.txt", commands)
PLANTABLE(restore_tests, "tests/unit/core/restore/restoretest.txt", commands)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(restores_in_place),
		cmocka_unit_test(new_vms),
		cmocka_unit_test(whole_clusters),
		cmocka_unit_test(restore_tests),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
