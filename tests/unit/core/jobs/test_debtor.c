/* The debtor against hosts that lag behind, fail or return. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "core/commands/debtsteps.h"
#include "core/jobs/debtor_priv.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { OWN, WITNESS, HOSTS, EXPIRED_S = 100 };

#define ID "key-1-1"

struct scene {
	struct runner runner;
	struct runners runners;
	struct world w;
	struct jobs *jobs;
	struct debtor *k;
	/* Each host's unanswered run, and what that does; or "". */
	char run[HOSTS][RUN_ID_MAX + 1], how[HOSTS][16];
};

static int
start(struct runner *r, const struct run *run, struct mono now)
{
	struct scene *s = (struct scene *)r;

	(void)now;
	snprintf(s->run[run->host], sizeof *s->run, "%s", run->id);
	snprintf(s->how[run->host], sizeof *s->how, "%s", run->argv[4]);
	return 0;
}

static void
forget(struct runner *r, uint32_t host, const char *id)
{
	(void)id;
	((struct scene *)r)->how[host][0] = '\0';
}

static int
set_up(void **state)
{
	static const struct runner_ops ops = { .start = start,
		.forget = forget };
	struct scene *s = x_calloc(1, sizeof *s);

	s->runner.ops = &ops;
	s->runners = (struct runners){ { &s->runner }, 1 };
	world_init(&s->w, 1, HOSTS);
	s->w.wall_ms = INT64_C(1767225600000);
	s->jobs = jobs_new(&s->w.conf, "key");
	s->k = debtor_new(s->w.model, s->jobs, &s->runners, "key",
	    &(struct notice_sink){ world_put_notice, &s->w });
	*state = s;
	return 0;
}

static int
tear_down(void **state)
{
	struct scene *s = *state;

	debtor_free(s->k);
	jobs_free(s->jobs);
	world_free(&s->w);
	x_free(s);
	return 0;
}

static void
turn(struct scene *s)
{
	struct mono deadline = MONO_NEVER;

	debtor_turn(s->k, true, s->w.now, &deadline);
}

static void
answer(struct scene *s, uint32_t host, int status)
{
	assert_true(debtor_news(s->k,
	    &(struct run_news){
		RUN_ENDED, s->run[host], host, .status = status },
	    s->w.now));
	turn(s);
}

static struct debt
debt_at(int64_t changes)
{
	struct debt d;

	debt_init(&d);
	d.id = ID;
	d.vm = "db";
	d.host = "h0";
	d.witness = "h1";
	d.owed = DEBT_START;
	d.serial = changes + 1;
	d.changes = changes;
	d.disks = changes > 0 ? DEBT_MIXED : DEBT_WHOLE;
	return d;
}

static void
report(struct scene *s, uint32_t host, struct debt d, int64_t age_s)
{
	static const char def[] = "name = \"db\"\n";
	struct buf text = BUF_INIT(DEBT_MAX);

	debt_write(&text, &d);
	buf_printf(&text, "debt\twritten\t%lld\n",
	    (long long)(s->w.wall_ms / 1000 - age_s));
	s->w.hold_defs = true;
	world_send(&s->w, host);
	world_report(&s->w, host,
	    (const struct def_file[]){
		{ "/etc/xen/db.cfg", def, strlen(def), 0 },
		{ HOSTSETUP_PATH, text.p, text.len, 0 } },
	    2);
	world_pass(&s->w, 1);
	buf_free(&text);
}

/* --- A witness that has missed the job's later writes --- */

static void
test_no_take_before_the_own_host_has_reported(void **state)
{
	struct scene *s = *state;

	report(s, WITNESS, debt_at(0), EXPIRED_S);
	turn(s);
	assert_string_equal(s->how[WITNESS], "");
	report(s, OWN, debt_at(1), 0);
	turn(s);
	assert_string_equal(s->how[WITNESS], "");
	report(s, OWN, debt_at(1), EXPIRED_S);
	turn(s);
	assert_string_equal(s->how[OWN], "take");
}

static void
test_a_take_in_a_partition_hides_no_changed_disk(void **state)
{
	struct scene *s = *state;
	struct debt taken = debt_at(0);

	report(s, OWN, debt_at(1), 0);
	for (taken.state = DEBT_DUE; taken.state < DEBT_PAID; taken.state++) {
		report(s, WITNESS, taken, 0);
		turn(s);
		assert_int_equal(debtindex_find(s->w.model, ID)->d.disks,
		    DEBT_MIXED);
		assert_string_equal(s->how[OWN], "");
	}
}

/* --- The end of a debt --- */

static void
run_again(struct scene *s)
{
	world_dom(&s->w, OWN, 7, 1, "db");
	report(s, OWN, debt_at(0), EXPIRED_S);
	report(s, WITNESS, debt_at(0), EXPIRED_S);
	turn(s);
}

static void
test_a_boot_on_mixed_disks_leaves_the_debt_to_a_person(void **state)
{
	struct scene *s = *state;
	struct debt due = debt_at(1);

	due.state = DEBT_DUE;
	world_dom(&s->w, OWN, 7, 1, "db");
	report(s, OWN, due, 0);
	report(s, WITNESS, due, 0);
	turn(s);
	assert_int_equal(debtindex_find(s->w.model, ID)->d.state, DEBT_LEFT);
	notice_apply(s->w.model,
	    &(struct notice){ NOTICE_INCIDENT_ACK, 0, ID, "alice", INT64_MAX });
	turn(s);
	assert_int_equal(debtindex_find(s->w.model, ID)->d.state, DEBT_PAID);
}

static void
test_a_rename_waits_for_the_payment(void **state)
{
	struct scene *s = *state;
	struct debt due = debt_at(0);
	struct action a;
	struct err err;
	struct plan p;

	due.state = DEBT_DUE;
	report(s, OWN, due, 0);
	report(s, WITNESS, due, 0);
	action_init(&a, ACTION_RENAME, model_vm_at(s->w.model, 0)->id);
	a.arg = "other";
	plan_init(&p);
	assert_int_equal(action_plan(&p, &a, s->w.model, &err), -1);
	assert_non_null(strstr(err.msg, "has left db down; first run xendeck"));
	plan_free(&p);
}

static void
test_a_paid_debt_leaves_no_file(void **state)
{
	struct scene *s = *state;

	run_again(s);
	answer(s, OWN, 0);
	answer(s, WITNESS, 0);
	assert_string_equal(s->how[OWN], "remove");
	assert_string_equal(s->how[WITNESS], "remove");
}

/* The witness would bring the unpaid debt back, however much later. */
static void
check_outlasts_witness(struct scene *s, int status)
{
	run_again(s);
	assert_string_equal(s->how[OWN], "update");
	answer(s, OWN, 0);
	answer(s, WITNESS, status);
	assert_string_equal(s->how[OWN], "");
}

static void
test_a_paid_debt_outlasts_a_dying_witness(void **state)
{
	check_outlasts_witness(*state, 1);
}

static void
test_a_paid_debt_outlasts_a_read_only_witness(void **state)
{
	check_outlasts_witness(*state, DEBT_EXIT_FORBIDDEN);
}

static void
test_full_disks_keep_no_paid_debt(void **state)
{
	struct scene *s = *state;

	run_again(s);
	answer(s, OWN, 1);
	answer(s, WITNESS, 1);
	world_pass(&s->w, 2000);
	turn(s);
	assert_string_equal(s->how[OWN], "remove");
	assert_string_equal(s->how[WITNESS], "remove");
}

/* --- A job that has slept --- */

static const struct job *
add_restart(struct scene *s)
{
	static const enum request_op ops[] = { REQ_SHUTDOWN, REQ_START };
	struct plan p;
	uint64_t id;

	plan_init(&p);
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++) {
		struct request r;

		request_init(&r, ops[i]);
		r.host = OWN;
		r.name = x_strdup("db");
		plan_add(&p, &r, NULL);
	}
	id = jobs_add(s->jobs, &p, "alice", s->w.now, s->w.wall_ms);
	plan_free(&p);
	return jobs_find(s->jobs, id);
}

static void
intend(struct scene *s, const struct job *job, size_t step)
{
	debtor_record(s->k,
	    &(struct job_effect){
		.job = job, .step = step, .record = RECORD_INTENT });
	turn(s);
}

/* Another machine may have paid the debt, and its operator stopped the VM. */
static void
test_a_start_asks_whether_the_debt_is_still_ours(void **state)
{
	struct scene *s = *state;
	const struct job *job;
	struct err err;

	world_send(&s->w, OWN);
	job = add_restart(s);
	intend(s, job, 0);
	answer(s, OWN, 0);
	assert_int_equal(debtor_own_gate(s->k, job, 0, s->w.now, &err),
	    JOBS_GATE_OPEN);
	intend(s, job, 1);
	assert_int_equal(debtor_own_gate(s->k, job, 1, s->w.now, &err),
	    JOBS_GATE_WAIT);
	answer(s, OWN, DEBT_EXIT_OUTRANKED);
	assert_int_equal(debtor_own_gate(s->k, job, 1, s->w.now, &err),
	    JOBS_GATE_SHUT);
}

#define SCENE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		SCENE(test_no_take_before_the_own_host_has_reported),
		SCENE(test_a_take_in_a_partition_hides_no_changed_disk),
		SCENE(test_a_boot_on_mixed_disks_leaves_the_debt_to_a_person),
		SCENE(test_a_rename_waits_for_the_payment),
		SCENE(test_a_paid_debt_leaves_no_file),
		SCENE(test_a_paid_debt_outlasts_a_dying_witness),
		SCENE(test_a_paid_debt_outlasts_a_read_only_witness),
		SCENE(test_full_disks_keep_no_paid_debt),
		SCENE(test_a_start_asks_whether_the_debt_is_still_ours),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
