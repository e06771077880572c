/* The three results of a verification and of a restore test: what each does to
 * a failover's advice, and to the verdict. */
#include <string.h>

#include "core/commands/task.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/backupstate.h"
#include "core/model/lost.h"
#include "core/protect/verdict_priv.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define PASSED  "passed: restored and answered a ping"
#define NO_BOOT "failed: the copy crashed or stopped"

/* Each letter is an event, an hour after the one before:
 *
 *	verification	test
 *	g		G	is good
 *	b		B	is bad
 *	u		U	fails without a verdict
 *	o		O	has failed under 0.4.0
 *	r			finds only backups that no repair could heal
 *	y			meets another verification
 *			C	passes, and then cannot clean up
 *	n			a new backup
 */
static const struct {
	const char *events;
	bool is_advised;
	enum gap_kind gap;
} histories[] = {
	{ "g", true, GAP_NONE },
	{ "u", true, GAP_VERIFY_UNKNOWN },
	{ "gu", true, GAP_VERIFY_UNKNOWN },
	{ "un", true, GAP_VERIFY_UNKNOWN },
	{ "ug", true, GAP_NONE },
	{ "gy", true, GAP_NONE },
	{ "b", false, GAP_BACKUP_DAMAGED },
	{ "ub", false, GAP_BACKUP_DAMAGED },
	{ "bu", false, GAP_BACKUP_DAMAGED },
	{ "bg", true, GAP_NONE },
	{ "r", false, GAP_BACKUP_DAMAGED },
	{ "o", false, GAP_BACKUP_DAMAGED },
	{ "ou", false, GAP_BACKUP_DAMAGED },
	{ "og", true, GAP_NONE },
	{ "G", true, GAP_NONE },
	{ "U", true, GAP_TEST_UNKNOWN },
	{ "GU", true, GAP_TEST_UNKNOWN },
	{ "UG", true, GAP_NONE },
	{ "B", false, GAP_TEST_FAILED },
	{ "BU", false, GAP_TEST_FAILED },
	{ "BnU", true, GAP_TEST_UNKNOWN },
	{ "BC", true, GAP_TEST_UNKNOWN },
	{ "BG", true, GAP_NONE },
	{ "O", false, GAP_TEST_FAILED },
	{ "OG", true, GAP_NONE },
};

static void
note(struct model *m, enum notice_kind kind, const char *text)
{
	const struct notice n = notice_now(m, kind, 0, "db", text);

	notice_apply(m, &n);
}

static void
end_check(struct model *m, bool is_test, bool is_done, const char *verdict)
{
	char outcome[] = "the link is down", boot[] = "boot",
	     verify[] = "verify";
	char text[64];
	struct job_step step = { .outcome = outcome,
		.result = is_done ? STEP_DONE : STEP_FAILED };
	const struct job job = {
		.steps = &step, .nsteps = 1, .made_ms = model_wall_ms(m)
	};
	struct buf args = BUF_INIT(BUF_UNLIMITED);

	if (verdict != NULL)
		step.verdict = strcpy(text, verdict);
	STEP_PUT(&args, .vm = "db",
	    .backup.records = is_test ? "test" : "verify");
	step.plan.req = (struct request){
		.op = REQ_TASK, .arg2 = is_test ? boot : verify, .body = args.p
	};
	jobs_backup_result(&job, 0, m,
	    &(struct notice_sink){ world_put_in_model, m });
	buf_free(&args);
}

static void
happen(struct model *m, char event)
{
	static const char *const verdicts[128] = { ['b'] = BACKUPSTATE_DAMAGED,
		['r'] = BACKUPSTATE_RUINED,
		['y'] = BACKUPSTATE_BUSY,
		['G'] = PASSED,
		['C'] = PASSED,
		['B'] = NO_BOOT };

	if (event == 'n')
		note(m, NOTICE_BACKUP, "");
	else if (event == 'o')
		note(m, NOTICE_BACKUP_VERIFIED, "could not verify: borg: x");
	else if (event == 'O')
		note(m, NOTICE_BACKUP_TESTED, "could not test: borg: x");
	else
		end_check(m, event < 'a', event == 'g' || event == 'G',
		    verdicts[(int)event]);
}

static void
only_a_bad_check_disqualifies(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof histories / sizeof *histories; i++) {
		struct gap g = { .kind = GAP_NONE };
		struct world w;

		world_init(&w, 1, 2);
		w.wall_ms = INT64_C(1800000000000);
		world_dom(&w, 0, 1, 1, "db");
		world_pass(&w, 1000);
		world_send(&w, 0);
		happen(w.model, 'n');
		for (const char *e = histories[i].events; *e != '\0'; e++) {
			w.wall_ms += 3600000;
			world_pass(&w, 1);
			happen(w.model, *e);
		}
		g.vm = model_vm_at(w.model, 0);
		verdict_backup_jobs(&g, w.model);
		if (g.kind != histories[i].gap ||
		    (lost_backup_ms(w.model, g.vm) != INT64_MAX) !=
			histories[i].is_advised)
			fail_msg("after %s, the gap is %s", histories[i].events,
			    gap_infos[g.kind].name);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_bad_check_disqualifies),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
