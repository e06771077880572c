/* The three results of a verification and of a restore test: what each does to
 * a failover's advice, and to the verdict. */
#include <string.h>

#include "core/base/mem.h"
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

/* Plays a first backup by guard, whose first step ends with that verdict. */
static enum gap_kind
gap_after_attempt(char *verdict)
{
	char body[] = "\nvm=db\ntoken=t\n", outcome[] = "no", open[] = "open",
	     commit[] = "commit";
	struct request req = {
		.op = REQ_TASK, .body = body, .flags = REQUEST_FOR_BACKUPS
	};
	struct job_step steps[2] = { { .outcome = outcome },
		{ .outcome = outcome } };
	struct job job = { .steps = steps, .nsteps = 2 };
	struct job_effect e = { .job = &job, .record = RECORD_INTENT };
	struct notice_sink to = { world_put_in_model, NULL };
	struct gap g = { .kind = GAP_NONE };
	struct conf_backup *rule;
	struct world w;

	world_init(&w, 1, 2);
	rule = conf_add_backup(&w.conf);
	rule->match = x_strdup("db");
	rule->every_ms = 86400000;
	rule->test_ms = 0;
	conf_index(&w.conf);
	notice_follow(to.arg = w.model);
	job.made_ms = w.wall_ms = INT64_C(1800000000000);
	world_dom(&w, 0, 1, 1, "db");
	world_pass(&w, 1000);
	world_send(&w, 0);
	steps[0].plan.req = steps[1].plan.req = req;
	steps[0].plan.req.arg2 = open;
	steps[1].plan.req.arg2 = commit;
	jobs_backup_progress(&e, w.model, &to);
	steps[0].state = steps[0].result = STEP_FAILED;
	steps[0].verdict = verdict;
	steps[1].state = steps[1].result = STEP_SKIPPED;
	note(w.model, NOTICE_BACKUP_TRIED, "");
	e.record = RECORD_OUTCOME;
	e.step = 1;
	jobs_backup_progress(&e, w.model, &to);
	g.vm = model_vm_at(w.model, 0);
	verdict_backup_jobs(&g, w.model);
	world_free(&w);
	return g.kind;
}

static void
a_first_backup_behind_one_by_hand_is_not_overdue(void **state)
{
	char busy[] = BACKUPSTATE_BUSY;

	(void)state;
	assert_int_equal(gap_after_attempt(busy), GAP_NONE);
	assert_int_equal(gap_after_attempt(NULL), GAP_BACKUP_OVERDUE);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_bad_check_disqualifies),
		cmocka_unit_test(
		    a_first_backup_behind_one_by_hand_is_not_overdue),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
