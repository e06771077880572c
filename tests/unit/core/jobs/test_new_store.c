/* A store that is created anew has none of the old one's backups. */
#include "core/commands/task.h"
#include "core/jobs/jobs_priv.h"
#include "core/model/notice.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

static void
note(struct model *m, enum notice_kind kind, const char *name)
{
	const struct notice n = notice_now(m, kind, 0, name, "");

	notice_apply(m, &n);
}

static void
create_store(struct model *m, const char *name)
{
	struct buf args = BUF_INIT(BUF_UNLIMITED);
	struct job_step step = { .result = STEP_DONE };
	const struct job job = { .steps = &step, .nsteps = 1 };

	STEP_PUT(&args, .backup.records = "empty", .backup.store = name);
	step.plan.req.body = args.p;
	jobs_backup_result(&job, 0, m,
	    &(struct notice_sink){ world_put_in_model, m });
	buf_free(&args);
}

static void
a_lost_vm_has_no_backup_there(void **state)
{
	struct world w;

	(void)state;
	world_init(&w, 1, 2);
	note(w.model, NOTICE_BACKUP, "db");
	note(w.model, NOTICE_BACKUP, "on-h1/db");
	note(w.model, NOTICE_BACKUP, "on-h10/db");
	note(w.model, NOTICE_BACKUP_TRIED, "on-h1/db");
	create_store(w.model, "on-h1");
	assert_null(notice_find(w.model, NOTICE_BACKUP, 0, "on-h1/db"));
	assert_null(notice_find(w.model, NOTICE_BACKUP_TRIED, 0, "on-h1/db"));
	assert_non_null(notice_find(w.model, NOTICE_BACKUP, 0, "on-h10/db"));
	assert_non_null(notice_find(w.model, NOTICE_BACKUP, 0, "db"));
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_vm_has_no_backup_there),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
