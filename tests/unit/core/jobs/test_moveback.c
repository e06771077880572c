/* After a failed move, a VM returns to its old disks only if it cannot have
 * written to the new ones, or if the plan compares the two. */
#include "core/base/mem.h"
#include "core/commands/task.h"
#include "core/jobs/moveback.h"
#include "tests/lib/jobrig.h"
#include "tests/lib/unit.h"

enum { OLD_HOST, NEW_HOST };
enum way { STAYS, RETURNS, COMPARES };

struct row {
	const char *what;
	enum taskstep_id step;  /* between the shutdown and the start */
	enum step_state result; /* of that step */
	enum step_state start;
	int status;     /* of xl create; -1: it gave none */
	bool paused;    /* xl create -p */
	bool unwatched; /* the new host was silent after that step */
	bool adopted;   /* from another process */
	enum way expected;
};

#define SWITCHED TASKSTEP_SWITCH, STEP_DONE
#define RENAMED  TASKSTEP_RENAME, STEP_DONE

static const struct row rows[] = {
	{ "no start", SWITCHED, STEP_SKIPPED, .expected = RETURNS },
	{ "xl refuses", SWITCHED, STEP_FAILED, 3, .expected = RETURNS },
	{ "created, and gone", SWITCHED, STEP_FAILED, 0, .expected = STAYS },
	{ "its host rebooted", SWITCHED, STEP_FAILED, -1, .expected = STAYS },
	{ "never unpaused", SWITCHED, STEP_FAILED, -1, .paused = true,
	    .expected = RETURNS },
	{ "unknown start", SWITCHED, STEP_UNKNOWN, -1, .expected = STAYS },
	{ "it runs", SWITCHED, STEP_DONE, 0, .expected = STAYS },
	{ "unwatched", SWITCHED, STEP_FAILED, 3, .unwatched = true,
	    .expected = COMPARES },
	{ "adopted", SWITCHED, STEP_FAILED, 3, .adopted = true,
	    .expected = COMPARES },
	{ "unknown switch", TASKSTEP_SWITCH, STEP_UNKNOWN, STEP_SKIPPED,
	    .expected = STAYS },
	{ "renamed", RENAMED, STEP_FAILED, 3, .expected = RETURNS },
	{ "renamed, unwatched", RENAMED, STEP_FAILED, 3, .unwatched = true,
	    .expected = STAYS },
	{ "renamed, adopted", RENAMED, STEP_FAILED, 3, .adopted = true,
	    .expected = STAYS },
	{ "rolled back", TASKSTEP_ROLLBACK, STEP_DONE, STEP_FAILED, 3,
	    .expected = STAYS },
	{ "removed", TASKSTEP_REMOVE, STEP_DONE, STEP_FAILED, 3,
	    .expected = STAYS },
};

static void
add_task(struct plan *p, const struct world *w, enum taskstep_id id)
{
	const struct moved_disk disk = { .path = "/dev/vg0/web1",
		.scratch = "/dev/vg0/scratch",
		.name = "/dev/vg0/web1",
		.aside = "/dev/vg0/aside" };
	struct task t;

	task_init(&t, p, &w->conf, NEW_HOST);
	t.vm = "web1";
	STEP_PUT(&task_step(&t, TASK_SWITCH, id, "change the disks")->args,
	    .source = "h0", .target = "h1", .move.disks = { &disk, 1 },
	    .path = disk.path, .to = disk.aside, .volume.back = disk.path,
	    .volume.snapshot = "old");
	task_add(p, &t, "move web1");
}

static struct job *
failed_move(const struct world *w, const struct row *row)
{
	struct job_step *start;
	struct request r;
	struct job *job;
	struct plan p;

	plan_init(&p);
	jobrig_request(&r, REQ_SHUTDOWN, OLD_HOST, 1, 7);
	plan_add(&p, &r, NULL);
	add_task(&p, w, row->step);
	jobrig_request(&r, REQ_START, NEW_HOST, 1, REQUEST_NO_DOMID);
	r.flags |= row->paused ? REQUEST_PAUSED : 0;
	plan_add(&p, &r, NULL);
	job = job_new("key", &p, "alice", 0);
	plan_free(&p);

	job->state = JOB_FAILED;
	job->adopted = row->adopted;
	for (size_t i = 0; i < job->nsteps; i++) {
		job->steps[i].state = job->steps[i].result = STEP_DONE;
		job->steps[i].unbegun = w->now;
	}
	job->steps[1].state = job->steps[1].result = row->result;
	start = &job->steps[job->nsteps - 1];
	start->state = row->start;
	start->status = row->status;
	start->run_id[0] = row->start == STEP_SKIPPED ? '\0' : 'r';
	start->doubted = mono_add_ms(w->now, row->unwatched ? 1 : -1);
	return job;
}

static enum way
way_of(const struct plan *p)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		if (r->op == REQ_TASK && STEP_HAS(r->body, move.compare))
			return COMPARES;
	}
	return p->n > 0 ? RETURNS : STAYS;
}

static void
test_only_unused_disks_are_given_up(void **state)
{
	struct world w;

	(void)state;
	world_init(&w, 1, 2);
	world_def(&w, OLD_HOST, "web1");
	world_send(&w, OLD_HOST);
	world_send(&w, NEW_HOST);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct job *job = failed_move(&w, &rows[i]);
		struct plan p;

		plan_init(&p);
		moveback_plan(&p, job, w.model);
		if (way_of(&p) != rows[i].expected)
			fail_msg("UNSAFE: %s: way %d, not %d", rows[i].what,
			    way_of(&p), rows[i].expected);
		plan_free(&p);
		job_free(job);
	}
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_unused_disks_are_given_up),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
