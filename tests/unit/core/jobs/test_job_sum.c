/* What came of a plan in numbers: each VM once, whatever its steps were. And who is off
 * because of it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "core/jobs/jobs.h"
#include "core/base/mem.h"
#include "tests/lib/world.h"

struct row {
	const char *vm;
	enum request_op op;
	enum step_state state;
};

static struct job *
make_job(const struct row *v, size_t n, int64_t expected_ms)
{
	struct plan p;
	struct job *job;

	plan_init(&p);
	p.ms = expected_ms;
	for (size_t i = 0; i < n; i++) {
		struct request r;

		request_init(&r, v[i].op);
		r.name = x_strdup(v[i].vm);
		plan_add(&p, &r, NULL);
	}
	job = job_new("k-1", &p, "anna", 1000);
	job->ended_ms = 96000;
	for (size_t i = 0; i < n; i++)
		job->steps[i].state = v[i].state;
	plan_free(&p);
	return job;
}

static void
check(const struct row *v, size_t n, int64_t expected_ms, const char *want)
{
	struct job *job = make_job(v, n, expected_ms);
	char sum[200];

	job_sum(sum, sizeof sum, job);
	assert_string_equal(sum, want);
	job_free(job);
}

static void
each_vm_counts_once(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_PROBE, STEP_DONE },
		{ "web1", REQ_MIGRATE, STEP_DONE },
		{ "web1", REQ_UNPAUSE, STEP_DONE },
		{ "web2", REQ_MIGRATE, STEP_DONE },
		{ "db1", REQ_SHUTDOWN, STEP_DONE },
		{ "db1", REQ_START, STEP_DONE },
		{ "mail", REQ_PROBE, STEP_FAILED },
		{ "mail", REQ_MIGRATE, STEP_SKIPPED },
		{ "dns1", REQ_START, STEP_SKIPPED },
		{ NULL, REQ_READY, STEP_DONE },
	};

	(void)state;
	check(v, 10, 88000, "2 VMs migrated, 1 restarted, 1 failed and 1 "
	    "abandoned in 95 s, about 88 s expected");
	check(v, 3, 88000, "1 VM migrated in 95 s, about 88 s expected");
	check(v, 10, 0, "");
}

/* Such a VM may run: who takes it for failed starts it a second time. */
static void
unknown_is_not_failed(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_START, STEP_UNKNOWN },
		{ "web1", REQ_RELEASE, STEP_SKIPPED },
		{ "db1", REQ_START, STEP_FAILED },
		{ "db1", REQ_RELEASE, STEP_SKIPPED },
	};

	(void)state;
	check(v, 2, 88000, "1 VM unknown in 95 s, about 88 s expected");
	check(v, 4, 88000, "1 VM failed and 1 unknown in 95 s, about 88 s "
	    "expected");
}

/* The outcome tells why the first of them failed; which others did, nothing else does. */
static void
who_failed_is_named(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_START, STEP_DONE },
		{ "db1", REQ_START, STEP_FAILED },
		{ "db1", REQ_RELEASE, STEP_SKIPPED },
		{ "mail", REQ_START, STEP_FAILED },
		{ "dns1", REQ_START, STEP_FAILED },
		{ "dns2", REQ_START, STEP_FAILED },
		{ "dns3", REQ_START, STEP_FAILED },
		{ NULL, REQ_READY, STEP_FAILED },
	};

	(void)state;
	check(v, 4, 88000, "1 VM started and 2 failed (db1 and mail) in 95 s, "
	    "about 88 s expected");
	check(v, 8, 88000, "1 VM started and 5 failed (db1, mail, dns1 and 2 "
	    "more) in 95 s, about 88 s expected");
}

/* One whose definition has no UUID comes with another at its start: the steps behind
 * that are about the same VM all the same. */
static void
a_new_uuid_is_no_other_vm(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_START, STEP_DONE },
		{ "web1", REQ_RELEASE, STEP_FAILED },
	};
	struct job *job = make_job(v, 2, 88000);
	char sum[200];

	(void)state;
	job->steps[0].plan.req.uuid.b[0] = 1;
	job->steps[1].plan.req.uuid.b[0] = 2;
	job_sum(sum, sizeof sum, job);
	assert_string_equal(sum, "1 VM failed in 95 s, about 88 s expected");
	job_free(job);
}

static void
check_off(const struct row *v, size_t n, enum job_state state, size_t count,
    const char *want)
{
	struct job *job = make_job(v, n, 0);
	struct world w;
	char off[300];

	world_init(&w, 1, 1);
	job->state = state;
	assert_int_equal(job_left_off(off, sizeof off, job, w.model), count);
	assert_string_equal(off, want);
	world_free(&w);
	job_free(job);
}

static void
who_is_left_off(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_SHUTDOWN, STEP_DONE },
		{ "web1", REQ_START, STEP_SKIPPED },
		{ "web2", REQ_SHUTDOWN, STEP_DONE },
		{ "web2", REQ_START, STEP_SKIPPED },
		{ "web3", REQ_SHUTDOWN, STEP_DONE },
		{ "web3", REQ_START, STEP_SKIPPED },
		{ "web4", REQ_SHUTDOWN, STEP_DONE },
		{ "web4", REQ_START, STEP_SKIPPED },
		{ "web5", REQ_SHUTDOWN, STEP_DONE },
		{ "web5", REQ_START, STEP_SKIPPED },
	};

	(void)state;
	check_off(v, 1, JOB_CANCELLED, 0, "");
	check_off(v, 2, JOB_CANCELLED, 1, "web1");
	check_off(v, 8, JOB_CANCELLED, 4, "web1, web2, web3 and web4");
	check_off(v, 10, JOB_CANCELLED, 5, "web1, web2, web3 and 2 more");
}

/* What has begun to shut one down may well do it. */
static void
who_would_be_left_off(void **state)
{
	static const struct row v[] = {
		{ "web1", REQ_SHUTDOWN, STEP_DONE },
		{ "web1", REQ_START, STEP_WAITING },
		{ "web2", REQ_SHUTDOWN, STEP_RUNNING },
		{ "web2", REQ_START, STEP_WAITING },
		{ "web3", REQ_SHUTDOWN, STEP_UNKNOWN },
		{ "web3", REQ_START, STEP_WAITING },
		{ "web4", REQ_SHUTDOWN, STEP_WAITING },
		{ "web4", REQ_START, STEP_WAITING },
		{ "web5", REQ_SHUTDOWN, STEP_FAILED },
		{ "web5", REQ_START, STEP_WAITING },
		{ "web6", REQ_SHUTDOWN, STEP_DONE },
		{ "web6", REQ_START, STEP_RUNNING },
	};

	(void)state;
	check_off(v, 12, JOB_RUNNING, 3, "web1, web2 and web3");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_vm_counts_once),
		cmocka_unit_test(unknown_is_not_failed),
		cmocka_unit_test(who_failed_is_named),
		cmocka_unit_test(a_new_uuid_is_no_other_vm),
		cmocka_unit_test(who_is_left_off),
		cmocka_unit_test(who_would_be_left_off),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
