/* What a job owes at each moment, and what a debt makes of its VM. */
#include <string.h>

#include "core/base/mem.h"
#include "core/commands/debtsteps.h"
#include "core/commands/unfinished.h"
#include "core/jobs/owing.h"
#include "core/model/wanted.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define ASIDE "/dev/vg/deleted.db-undone.20260131T020000Z.."

static void
add_plain(struct plan *p, enum request_op op)
{
	struct request r;

	request_init(&r, op);
	r.host = 0;
	r.name = x_strdup("db");
	plan_add(p, &r, NULL);
}

/* Sets the disk aside (a), gives a new one its name (n), rolls it back (r),
 * overwrites it (o) or removes it (x). */
static void
add_change(struct task *t, char kind, const char *disk)
{
	char *path = x_asprintf("/dev/vg/%s", disk);
	char *aside = x_asprintf(ASIDE "%s", disk);
	struct task_step *s = task_step(t, TASK_FINISH,
	    kind == 'r'     ? TASKSTEP_ROLLBACK :
		kind == 'o' ? TASKSTEP_OVERWRITE :
		kind == 'x' ? TASKSTEP_REMOVE :
			      TASKSTEP_RENAME,
	    "change it");

	STEP_PUT(&s->args, .path = kind == 'n' ? "/dev/vg/xdtmp.1..new" : path);
	if (kind == 'a' || kind == 'n')
		STEP_PUT(&s->args, .to = kind == 'a' ? aside : path,
		    .volume.back = kind == 'a' ? path : aside);
	x_free(path);
	x_free(aside);
}

/* The steps are: shutdown, the changes, settle, clean, start. Each two letters
 * are a change and its disk. */
static struct job *
make_job(const struct conf *conf, const char *changes)
{
	struct job *job;
	struct plan p;
	struct task t;

	plan_init(&p);
	add_plain(&p, REQ_SHUTDOWN);
	task_init(&t, &p, conf, 0);
	t.vm = "db";
	STEP_PUT(&t.args, .rewinds = "rollback", .part = "/root");
	for (const char *c = changes; *c != '\0'; c += 2)
		add_change(&t, c[0], (char[]){ c[1], '\0' });
	task_recovery(&t, TASK_THEN_SETTLE);
	task_recovery(&t, TASK_THEN_CLEAN);
	task_add(&p, &t, "roll db back");
	add_plain(&p, REQ_START);
	job = job_new("key-1", &p, "alice", 0);
	job->state = JOB_RUNNING;
	plan_free(&p);
	return job;
}

/* A letter for each step: done, running, failed, failed untouched, or skipped.
 */
static void
set_steps(struct job *job, const char *letters)
{
	for (struct job_step *s = job->steps; *letters != '\0';
	     s++, letters++) {
		if (*letters != '-')
			strcpy(s->run_id, "run");
		s->state = *letters == 'd' ? STEP_DONE :
		    *letters == 'r'        ? STEP_RUNNING :
		    *letters == '-'        ? STEP_SKIPPED :
					     STEP_FAILED;
		s->result = step_over(s) ? s->state : STEP_WAITING;
		s->status = *letters == 'u' ? TASKSTEP_EXIT_UNTOUCHED : 1;
	}
}

static struct debt
debt_of(struct arena *mem, const struct world *w, const char *changes,
    const char *steps)
{
	struct job *job = make_job(&w->conf, changes);
	struct debt d;

	debt_init(&d);
	d.id = "key-1-1";
	d.vm = "db";
	d.host = "h0";
	set_steps(job, steps);
	assert_true(owing_begins(job, 0, false));
	assert_int_equal(owing_needs_record(job, 0, 0), changes[0] != '\0');
	owing_update(&d, mem, job, 0, &w->conf);
	job_free(job);
	return d;
}

static void
test_the_disks_at_each_moment(void **state)
{
	static const struct {
		const char *changes, *steps;
		enum debt_disks disks;
		bool can_finish, is_paid;
	} rows[] = {
		{ "", "r", .disks = DEBT_WHOLE },
		{ "", "f--", .is_paid = true },
		{ "", "d-dd", .is_paid = true },
		{ "a1a2n1n2", "d", .disks = DEBT_WHOLE },
		{ "a1a2n1n2", "dr", .disks = DEBT_UNSETTLED },
		{ "a1a2n1n2", "ddddr", .disks = DEBT_UNSETTLED },
		{ "a1a2n1n2", "ddddd", .disks = DEBT_WHOLE },
		{ "a1a2n1n2", "dddf-r", .disks = DEBT_UNSETTLED },
		{ "a1a2n1n2", "dddf-f", .disks = DEBT_UNSETTLED },
		{ "a1a2n1n2", "dddf-d", .disks = DEBT_WHOLE },
		{ "r1r2", "du-d", .disks = DEBT_WHOLE },
		{ "r1r2", "dr", DEBT_MIXED, .can_finish = true },
		{ "r1r2", "dd", DEBT_MIXED, .can_finish = true },
		{ "r1r2", "ddud", DEBT_MIXED, .can_finish = true },
		{ "r1r2", "ddd", .disks = DEBT_WHOLE },
		{ "a1n1r2", "dddud", DEBT_MIXED, .can_finish = true },
		{ "a1n1r2", "ddf-d", .disks = DEBT_WHOLE },
		{ "o1", "dr", .disks = DEBT_MIXED },
		{ "x1n1", "dr", .disks = DEBT_MIXED },
		{ "x1n1", "df-d", .disks = DEBT_WHOLE },
		{ "x1n1", "ddd", .disks = DEBT_WHOLE },
	};
	struct arena mem = { NULL };
	struct world w;

	(void)state;
	world_init(&w, 1, 2);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct debt d =
		    debt_of(&mem, &w, rows[i].changes, rows[i].steps);

		if (d.disks != rows[i].disks ||
		    (d.rest[0] != '\0') != rows[i].can_finish ||
		    d.state != (rows[i].is_paid ? DEBT_PAID : DEBT_HELD))
			fail_msg("%s at %s: disks %d, state %d",
			    rows[i].changes, rows[i].steps, d.disks, d.state);
	}
	arena_free(&mem);
	world_free(&w);
}

/* A payment beside it would settle the same move a second time. */
static void
test_a_task_that_holds_no_vm_is_a_job_on_it(void **state)
{
	struct jobs *jobs;
	struct world w;
	struct plan p;
	struct task t;

	(void)state;
	world_init(&w, 2, 1);
	jobs = jobs_new(&w.conf, "key");
	plan_init(&p);
	task_init(&t, &p, &w.conf, 0);
	STEP_PUT(&t.args, .vm = "db");
	task_step(&t, TASK_FINISH, TASKSTEP_COPY_SETTLE, "finish the move");
	task_add(&p, &t, "repair db");
	jobs_add(jobs, &p, "alice", w.now, w.wall_ms);
	assert_true(owing_has_job(jobs, 0, "db"));
	assert_false(owing_has_job(jobs, 0, "web"));
	assert_false(owing_has_job(jobs, 1, "db"));
	plan_free(&p);
	jobs_free(jobs);
	world_free(&w);
}

/* --- As a host reports it --- */

static void
report(struct world *w, uint32_t host, const struct debt *d, int64_t age_s)
{
	static const char def[] = "name = \"db\"\n";
	struct buf text = BUF_INIT(DEBT_MAX);

	debt_write(&text, d);
	buf_printf(&text, "debt\twritten\t%lld\n",
	    (long long)(w->wall_ms / 1000 - age_s));
	w->hold_defs = true;
	world_send(w, host);
	world_report(w, host,
	    (const struct def_file[]){
		{ "/etc/xen/db.cfg", def, strlen(def), 0 },
		{ HOSTSETUP_PATH, text.p, text.len, 0 } },
	    2);
	world_pass(w, 1);
	buf_free(&text);
}

static bool
is_missing(const struct world *w)
{
	return wanted_is_missing(w->model,
	    model_find_vm(w->model, 0, &(struct uuid){ { 0 } }, "db"));
}

static enum debt_state
state_of(const struct world *w)
{
	return debtindex_state(w->model, debtindex_find(w->model, "key-1-1"));
}

static void
test_a_job_is_alive_while_any_host_hears_of_it(void **state)
{
	struct arena mem = { NULL };
	struct world w;
	struct debt d;

	(void)state;
	world_init(&w, 1, 2);
	w.wall_ms = INT64_C(1767225600000);
	d = debt_of(&mem, &w, "", "d");
	report(&w, 0, &d, 100);
	report(&w, 1, &d, 10);
	assert_int_equal(state_of(&w), DEBT_HELD);
	assert_int_equal(unfinished_check_vm(w.model, 0, "db", NULL), -1);
	assert_false(is_missing(&w));

	report(&w, 1, &d, 100);
	assert_int_equal(state_of(&w), DEBT_DUE);
	assert_int_equal(unfinished_check_vm(w.model, 0, "db", NULL), 0);
	assert_true(is_missing(&w));

	d.state = DEBT_PAID;
	report(&w, 1, &d, 0);
	assert_false(is_missing(&w));
	arena_free(&mem);
	world_free(&w);
}

static void
test_a_host_supplies_only_steps_on_volumes(void **state)
{
	static const struct pending_step refused[] = {
		{ "extract", "h0", "text", "", "file=/etc/passwd\n" },
		{ "remove", "h0", "text", "", "path=/dev/vg/other\n" },
		{ "settle", "h1", "text", "", "token=1\n" },
	};
	struct hostdebt x = { .cluster = 0 };
	struct buf text = BUF_INIT(DEBT_MAX);
	struct notice n;
	struct world w;

	(void)state;
	world_init(&w, 2, 1);
	debt_init(&x.d);
	for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
		buf_clear(&text);
		STEP_PUT(&text, .recovery.pending = { &refused[i], 1 });
		x.d.recovery = text.p;
		assert_false(debtsteps_unfinished(&n, &x.mem, &x, w.model));
	}
	buf_clear(&text);
	STEP_PUT(&text,
	    .recovery.pending = ONE_ITEM(pending_step, "clean", "h0", "text",
		"", "part=/root\n"));
	x.d.recovery = text.p;
	assert_true(debtsteps_unfinished(&n, &x.mem, &x, w.model));
	assert_null(strstr(n.text, "/root"));
	buf_free(&text);
	arena_free(&x.mem);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_the_disks_at_each_moment),
		cmocka_unit_test(test_a_task_that_holds_no_vm_is_a_job_on_it),
		cmocka_unit_test(
		    test_a_job_is_alive_while_any_host_hears_of_it),
		cmocka_unit_test(test_a_host_supplies_only_steps_on_volumes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
