/* Results and purposes are fields. No sentence is read for them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/jobs/ledger.h"
#include "core/jobs/purpose.h"
#include "tests/lib/jobrig.h"

static void
make_plan(struct plan *p, const char *title)
{
	struct request r;

	plan_init(p);
	p->title = x_strdup(title);
	jobrig_request(&r, REQ_START, 0, 1, REQUEST_NO_DOMID);
	plan_add(p, &r, NULL);
}

static void
check_fields(bool adopted, const char *output, const char *verdict,
    const char *warning)
{
	const struct job_step *s;
	struct jobrig g;
	struct plan p;
	uint64_t id;

	jobrig_init(&g);
	make_plan(&p, "any");
	if (adopted)
		id = jobs_adopt(g.jobs, job_new("old-1", &p, "bob", g.wall_ms),
		    g.w.now, g.wall_ms);
	else
		id = jobs_add(g.jobs, &p, "bob", g.w.now, g.wall_ms);
	jobrig_pass(&g, 2000);
	jobrig_news(&g, RUN_STARTED, 0, NULL);
	jobrig_news(&g, RUN_OUTPUT, 0, output);
	jobrig_news(&g, RUN_ENDED, 0, NULL);
	s = jobrig_job(&g, id)->steps;
	assert_string_equal(s->verdict != NULL ? s->verdict : "none", verdict);
	assert_string_equal(s->warning != NULL ? s->warning : "none", warning);
	plan_free(&p);
	jobrig_free(&g);
}

static void
test_fields(void **state)
{
	(void)state;
	check_fields(false,
	    "xendeck-verdict: passed: a\nxendeck-warning: b\nfine\n",
	    "passed: a", "b");
	check_fields(false, "no file 'the test passed: a'\n", "none", "none");
	check_fields(true, "xendeck-verdict: passed: a\nthe test failed: b\n",
	    "passed: a", "none");
	check_fields(true, "the test failed: b\n", "none", "none");
}

static void
check_purpose(const char *title, unsigned given)
{
	struct ledger_job stored;
	struct job *job;
	struct jobrig g;
	struct plan p;

	jobrig_init(&g);
	make_plan(&p, title);
	purpose_set(&p, given);
	job = job_new("old-1", &p, "bob", g.wall_ms);
	assert_int_equal(purpose_of(job), given);
	ledger_from_job(&stored, job, &g.w.conf);
	job_free(job);
	job = ledger_to_job(&stored, &g.w.conf, NULL);
	assert_int_equal(purpose_of(job), given);
	job_free(job);
	ledger_job_free(&stored);
	plan_free(&p);
	jobrig_free(&g);
}

static void
test_purposes(void **state)
{
	(void)state;
	check_purpose("reworded", REQUEST_FOR_TEST);
	check_purpose("scheduled backups in vault", 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_fields),
		cmocka_unit_test(test_purposes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
