/* Plans as files: written, read again, and what is said of those that are cut short,
 * edited by hand or out of date. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/base/mem.h"
#include "core/planner/planfile.h"
#include "tests/lib/fleetcase.h"

static const char cluster_text[] =
    "host cs1 32G: db 16G, web 4G\n"
    "host cs2 32G: mail 4G\n"
    "host cs3 8G:\n"
    "plan evacuate cs1\n";

struct given {
	struct fleetcase c;
	struct goal goal;
	struct reorg r;
	struct buf text;
};

static void
begin(struct given *g)
{
	const char *words[] = { "evacuate", "cs1" };
	struct err err = { .msg = "" };

	assert_int_equal(fleetcase_read(&g->c, cluster_text, &err), 0);
	assert_int_equal(goal_parse(&g->goal, words, 2, &err), 0);
	reorg_solve(&g->r, &g->c.f, &g->c.want);
	buf_init(&g->text, PLANFILE_MAX);
	assert_int_equal(planfile_write(&g->text, "prod", &g->goal, &g->r,
	    &g->c.f), 0);
}

static void
end(struct given *g)
{
	buf_free(&g->text);
	reorg_free(&g->r);
	goal_free(&g->goal);
	fleetcase_free(&g->c);
}

static void
what_is_written_is_read(void **state)
{
	struct err err = { .msg = "" };
	struct planfile p;
	struct reorg again;
	struct buf a, b;
	struct given g;

	(void)state;
	begin(&g);
	assert_int_equal(g.r.n, 2);
	assert_int_equal(planfile_read(&p, g.text.p, g.text.len, &err), 0);
	assert_string_equal(p.cluster, "prod");
	assert_int_equal(p.goal.kind, REORG_EVACUATE);
	assert_string_equal(p.goal.names[0], "cs1");
	assert_int_equal(planfile_plan(&again, &p, &g.c.f, &g.c.want, &err),
	    0);
	buf_init(&a, 1 << 16);
	buf_init(&b, 1 << 16);
	reorg_text(&a, &g.r, &g.c.f);
	reorg_text(&b, &again, &g.c.f);
	assert_string_equal(a.p, b.p);
	buf_free(&a);
	buf_free(&b);
	reorg_free(&again);
	planfile_free(&p);
	end(&g);
}

/* In the cluster above, or what has become of it. */
static void
refused(const char *now, const char *text, enum err_kind kind,
    const char *why)
{
	struct err err = { .msg = "" };
	struct reorg r = { .v = NULL };
	struct fleetcase c;
	struct planfile p;
	int rc;

	assert_int_equal(fleetcase_read(&c, now != NULL ? now : cluster_text,
	    &err), 0);
	rc = planfile_read(&p, text, strlen(text), &err);
	if (rc == 0)
		rc = planfile_plan(&r, &p, &c.f, &c.want, &err);
	assert_int_equal(rc, -1);
	if (strstr(err.msg, why) == NULL)
		fail_msg("\"%s\" does not say \"%s\"", err.msg, why);
	assert_int_equal(err.kind, kind);
	reorg_free(&r);
	planfile_free(&p);
	fleetcase_free(&c);
}

#define HEAD "plan 1\ncluster prod\ngoal evacuate cs1\n"
#define GOOD HEAD "1 migrate db from cs1 to cs2\nend\n"

static void
what_is_no_plan_is_refused(void **state)
{
	(void)state;
	refused(NULL, "", ERR_FAILED, "cut short");
	refused(NULL, "hello", ERR_FAILED, "begins with");
	refused(NULL, "plan 2\n", ERR_FAILED, "version 2");
	refused(NULL, HEAD "1 migrate db from cs1 to cs2\n", ERR_FAILED,
	    "cut short after line 4");
	refused(NULL, HEAD "2 migrate db from cs1 to cs2\nend\n", ERR_FAILED,
	    "numbered 1, 2, 3");
	refused(NULL, HEAD "1 carry db from cs1 to cs2\nend\n", ERR_FAILED,
	    "line 4");
	refused(NULL, HEAD "1 migrate db to cs2\nend\n", ERR_FAILED,
	    "from and to do not match");
	refused(NULL, HEAD "1 migrate db from cs1 to cs2 after 1\nend\n",
	    ERR_FAILED, "expected numbers of earlier steps after \"after\"");
	refused(NULL, HEAD "1 migrate \"db from cs1\nend\n", ERR_FAILED,
	    "quote");
	refused(NULL, GOOD "1\n", ERR_FAILED, "after the end");
	refused(NULL, "plan 1\ncluster prod\ngoal fly\n", ERR_USAGE,
	    "no goal 'fly'");
}

#define START "plan 1\ncluster prod\ngoal start-all\n1 start ns on cs1"

/* When VMs are ready is the file's, whatever rules say by now. */
static void
readiness_is_the_files(void **state)
{
	static const char now[] = "host cs1 32G:\noff: db 4G, ns 1G\n"
	    "order 1: ns\nready ping 60 must: ns\nplan start-all\n";
	static const char *const lines[][2] = {
		{ " ready tcp:53 within 90\n", "then tcp:53 within 90 s:" },
		{ " ready delay:5 else stop\n", "then 5 s, or no later "
		    "starts:" },
		{ " else stop\n", "start ns on cs1: " },
		{ "\n", "start ns on cs1: " },
	};

	(void)state;
	for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
		struct err err = { .msg = "" };
		struct fleetcase c;
		struct planfile p;
		struct reorg r;
		struct buf out;
		char *text = x_asprintf(START "%s2 start db on cs1\nend\n",
		    lines[i][0]);

		assert_int_equal(fleetcase_read(&c, now, &err), 0);
		if (planfile_read(&p, text, strlen(text), &err) != 0 ||
		    planfile_plan(&r, &p, &c.f, &c.want, &err) != 0)
			fail_msg("%s", err.msg);
		buf_init(&out, 1 << 12);
		reorg_text(&out, &r, &c.f);
		if (strstr(out.p, lines[i][1]) == NULL)
			fail_msg("%s", out.p);
		buf_free(&out);
		x_free(text);
		reorg_free(&r);
		planfile_free(&p);
		fleetcase_free(&c);
	}
	refused(NULL, START " ready\nend\n", ERR_FAILED, "needs a value");
	refused(NULL, START " ready `id`\nend\n", ERR_FAILED, "line 4");
	refused(NULL, START " within 1e9\nend\n", ERR_FAILED, "seconds");
	refused(NULL, START " else go\nend\n", ERR_FAILED, "stop");
	refused(NULL, HEAD "1 migrate db from cs1 to cs2 ready ping\nend\n",
	    ERR_FAILED, "a start also takes");
}

static void
what_has_changed_is_told(void **state)
{
	(void)state;
	/* A silent host may have it. */
	refused(NULL, HEAD "1 migrate nix from cs1 to cs2\nend\n", ERR_REFUSED,
	    "which no reachable host has");
	refused(NULL, HEAD "1 migrate db from cs1 to cs9\nend\n", ERR_REFUSED,
	    "host cs9");
	refused("host cs1 32G:\nhost cs2 32G:\nhost cs3 32G: db 16G\n"
	    "plan evacuate cs1\n", GOOD, ERR_REFUSED,
	    "db was on cs1 when the plan was made, and is on cs3 now");
	refused("host cs1 32G:\nhost cs2 32G:\noff: db 16G\n"
	    "plan evacuate cs1\n", GOOD, ERR_REFUSED,
	    "is not running now");
	/* It ran on cs1 when that died, and the plan has been carried out. */
	refused("host cs1 32G:\nhost cs2 32G: db 16G\nplan down cs1\n",
	    "plan 1\ncluster prod\ngoal down cs1\n1 start db on cs2\nend\n",
	    ERR_REFUSED, "the plan starts db, which already runs on cs2: "
	    "create a new plan");
	/* db ran there, and was shut down before the host died. */
	refused("host cs1 32G: web 4G\nhost cs2 32G:\noff: db 16G\n"
	    "plan down cs1\n", "plan 1\ncluster prod\ngoal down cs1\n"
	    "1 start db on cs2\nend\n", ERR_REFUSED,
	    "(db to cs2) starts a VM that was off already");
	refused(NULL, HEAD "1 migrate db from cs1 to cs3\nend\n", ERR_REFUSED,
	    "can no longer be applied");
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_written_is_read),
		cmocka_unit_test(what_is_no_plan_is_refused),
		cmocka_unit_test(readiness_is_the_files),
		cmocka_unit_test(what_has_changed_is_told),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
