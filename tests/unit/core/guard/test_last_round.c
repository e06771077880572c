/* When guard may start a VM on the host of its replica, as its own host is up
 * but lacks the memory. */
#include <stdio.h>

#include "core/guard/guard_priv.h"
#include "tests/lib/site.h"
#include "tests/lib/unit.h"

static const char description[] =
    "cluster c0 h0 h1 ; on_host_down = \"%s\";\n"
    "conf vms = ( { match = \"db\"; autostart = \"yes\"; } ); "
    "replicas = ( { match = \"db\"; to = \"h1\"; %s } );\n"
    "h0 free 100M\n"
    "h0 vm db /dev/vg0/db-root,raw,xvda,w\n"
    "h0 record db current generation=1~0000000a peer=h1|this-boot "
    "disk=/dev/vg0/db-root\n"
    "h1 record db replica generation=1~0000000a source=h0 label=db "
    "disk=/dev/vg0/db-root mark=20260131T115900Z time=1769860740000 "
    "def-path=/etc/xen/db.cfg ; /dev/vg0/db-root,raw,xvda,w\n";

static void
ignore(void *arg, const struct notice *n)
{
	(void)arg;
	(void)n;
}

static bool
starts_elsewhere(const char *on_host_down, const char *rule)
{
	struct goal goal = { .kind = REORG_START };
	struct replan r = { 0 };
	char text[sizeof description + 100];
	struct probes probes;
	struct guard *g;
	struct jobs *jobs;
	struct site s;
	bool starts;

	snprintf(text, sizeof text, description, on_host_down, rule);
	site_build(&s, text);
	notice_follow(s.model);
	probes_init(&probes);
	jobs = jobs_new(&s.conf, "key");
	g = guard_new(0,
	    &(struct guard_io){ s.model, jobs, &probes, .notice = ignore });
	g->now = model_now(s.model);
	assert_int_equal(guard_prepare(g, &r, &goal, NULL), 0);
	replan_solve(&r);
	starts = r.reorg.n > 0 && r.fleet.hosts[r.reorg.v->to].id == 1;
	replan_free(&r);
	guard_free(g);
	jobs_free(jobs);
	probes_free(&probes);
	site_free(&s);
	return starts;
}

static void
it_takes_what_a_failover_takes(void **state)
{
	(void)state;
	assert_true(starts_elsewhere("auto", "max_loss = \"1 h\";"));
	assert_false(starts_elsewhere("suggest", "max_loss = \"1 h\";"));
	assert_false(starts_elsewhere("auto", ""));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_takes_what_a_failover_takes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
