/* A host dies, and what it ran starts elsewhere: by keys, with an oath, and only
 * with that. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/goal.h"
#include "core/jobs/jobs.h"
#include "core/jobs/maintenance.h"
#include "core/base/mem.h"
#include "core/commands/probe.h"
#include "tests/lib/scene.h"
#include "tests/lib/scene_look.h"
#include "tui/views/view.h"

static struct scene s;

static void
kill_host(int host, unsigned others)
{
	scene_pass(&s, 12, others);
	scene_link(&s, host, LINK_DOWN, "no sign of life for 12 s", NULL);
	scene_pass(&s, 60, others);
}

static int
setup(void **state)
{
	scene_setup(state);
	scene_define_all(&s);
	scene_pass(&s, 2, 0xf);
	return 0;
}

#define DOWN ":beta<Enter>P<Enter>"

static void
starts_elsewhere_when_sworn(void **state)
{
	const struct plan *p;
	size_t starts = 0;

	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN);
	assert_true(scene_shows(&s, "Plan: fail over beta"));
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "cannot verify that"));
	scene_press(&s, "!beat<Enter>");
	assert_null(s.app.fx.plan);
	scene_press(&s, "<End><^U>beta<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++) {
		if ((p->steps[i].req.flags & REQUEST_SWORN) != 0)
			assert_true(p->steps[i].req.flags & REQUEST_DEAD);
		if (p->steps[i].req.op != REQ_START)
			continue;
		assert_true(p->steps[i].req.flags & REQUEST_SWORN);
		assert_int_not_equal(p->steps[i].req.host, BETA);
		starts++;
	}
	assert_int_equal(starts, 3);
}

/* Its VMs are on their way already. Another host's are not, nor is it another goal. */
static void
what_is_under_way_is_not_begun_again(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	assert_true(scene_shows(&s, "beta is down with 3 VMs"));
	scene_press(&s, DOWN "<Enter>!beta<Enter>");
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	jobs_add(s.jobs, s.app.fx.plan, "anna", s.now, s.wall_ms);
	scene_press(&s, "<Esc><Home>");
	assert_false(scene_shows(&s, "is down with 3 VMs"));
	scene_press(&s, ":plan down beta<Enter>");
	assert_false(scene_shows(&s, "Plan: fail over beta"));
	assert_true(scene_shows(&s, "Tab 4 shows what is already in progress: fail "
	    "over beta"));
	scene_press(&s, ":plan evacuate beta<Enter>");
	assert_true(scene_shows(&s, "Plan: evacuate beta"));
	scene_press(&s, "<Esc>:plan down alpha<Enter>");
	assert_true(scene_shows(&s, "Plan: fail over alpha"));
}

/* In prod; it takes web1 to beta. */
static void
begin_job(const char *goal, const char *title)
{
	struct request r;
	struct plan p;

	plan_init(&p);
	p.title = x_strdup(title);
	p.goal = goal_read(goal);
	request_init(&r, REQ_MIGRATE);
	r.host = ALPHA;
	r.to = BETA;
	r.cluster = 0;
	r.name = x_strdup("web1");
	plan_add(&p, &r, NULL);
	jobs_add(s.jobs, &p, "anna", s.now, s.wall_ms);
	plan_free(&p);
}

/* Goals that name no host are those of a cluster. */
static void
nor_what_names_no_host(void **state)
{
	(void)state;
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	begin_job("balance", "even prod out");
	scene_press(&s, ":plan balance<Enter>");
	assert_false(scene_shows(&s, "Plan: balance"));
	assert_true(scene_shows(&s, "Tab 4 shows what is already in progress: even "
	    "prod out"));
	scene_press(&s, ":plan balance --cluster lab<Enter>");
	assert_true(scene_shows(&s, "Plan: balance"));
	scene_press(&s, "<Esc>:plan start-all<Enter>");
	assert_true(scene_shows(&s, "Plan: start-all"));
	begin_job("start-all", "start all");
	scene_press(&s, "<Enter>"); /* another console's, taken over meanwhile */
	assert_true(scene_shows(&s, "already in progress: start all"));
}

/* Nor does anybody suggest it. */
static void
evening_out_is_suggested_once(void **state)
{
	struct advice x;

	(void)state;
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	scene_drop(&s, GAMMA, "ns1");
	scene_drop(&s, GAMMA, "Zoë's böx");
	scene_pass(&s, 60, 0xf);
	s.obs[GAMMA].host.uptime_s = 100;
	scene_pass(&s, 1, 0xf);
	assert_true(advise(&x, s.model, s.alarms, s.jobs, GAMMA));
	assert_int_equal(x.goal, REORG_BALANCE);
	begin_job("balance", "even prod out");
	assert_false(advise(&x, s.model, s.alarms, s.jobs, GAMMA));
}

static void
titles_are_for_people(void **state)
{
	(void)state;
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	begin_job(NULL, "evacuate alpha");
	scene_press(&s, ":plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "Plan: evacuate alpha"));
	begin_job("evacuate gamma alpha", "make room");
	scene_press(&s, "<Esc>:plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "already in progress: make room"));
}

/* The one takes VMs off the host that the other brings to it: left to go on, the
 * first would empty it after all. One that is cancelled begins nothing more. */
static void
return_waits_for_the_end_of_evacuation(void **state)
{
	uint64_t id;

	(void)state;
	scene_press(&s, ":maintenance alpha on<Enter><Enter>prod<Enter>");
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	id = jobs_add(s.jobs, s.app.fx.plan, "anna", s.now, s.wall_ms);
	scene_press(&s, "<Esc><Home>:maintenance alpha off<Enter>");
	assert_false(scene_shows(&s, "Plan: fail back alpha"));
	assert_true(scene_shows(&s, "Cancel this first (x on tab 4): evacuate "
	    "alpha"));
	jobs_cancel(s.jobs, id);
	scene_press(&s, ":maintenance alpha off<Enter>");
	assert_true(scene_shows(&s, "Plan: fail back alpha, maintenance over"));
}

static void
move_cold(struct plan *p, enum request_op op, int host)
{
	struct request r;

	request_init(&r, op);
	r.host = (uint32_t)host;
	r.cluster = 0;
	r.name = x_strdup("ns1");
	plan_add(p, &r, NULL);
}

/* It is shut down already, and nobody would start it. */
static void
cancelling_tells_who_stays_off(void **state)
{
	struct job *job;
	struct plan p;

	(void)state;
	plan_init(&p);
	p.title = x_strdup("evacuate gamma");
	move_cold(&p, REQ_SHUTDOWN, GAMMA);
	move_cold(&p, REQ_START, BETA);
	s.app.jobs = s.jobs = jobs_new(&s.conf, "7f3a2c91");
	jobs_add(s.jobs, &p, "anna", s.now, s.wall_ms);
	scene_press(&s, "Jx");
	assert_false(scene_shows(&s, "off"));
	scene_press(&s, "<Esc><Esc>");
	job = job_new("7f3a2c91-7", &p, "anna", s.wall_ms);
	job->steps[0].state = job->steps[0].result = STEP_DONE;
	job->steps[0].began_ms = job->steps[0].ended_ms = s.wall_ms;
	jobs_adopt(s.jobs, job, s.now, s.wall_ms);
	plan_free(&p);
	scene_press(&s, "J<Home>x");
	assert_true(scene_shows(&s, "Then off until you start it: ns1."));
	app_resize(&s.app, 60, 15); /* a line is all that a menu leaves */
	assert_true(scene_shows(&s, "Then off until you start it: ns1."));
}

/* Whoever looks at the dead host then sees what has become of its VMs. */
static void
dead_host_tells_where_they_are(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_dom(&s, GAMMA, 77, 5, "mail");
	scene_pass(&s, 2, 0xf & ~(1u << BETA));
	assert_true(model_swear(s.model, BETA, "mail", s.wall_ms));
	scene_pass(&s, 2, 0xf & ~(1u << BETA));
	scene_link(&s, BETA, LINK_CONNECTING, "trying again", NULL);
	s.app.h = 60;
	scene_press(&s, ":beta<Enter><Enter>");
	assert_true(scene_shows(&s, "for 1m, link connecting"));
	assert_true(scene_shows(&s, "mail ran here, and is now on gamma"));
	assert_true(scene_shows(&s, "If it is down"));
}

/* Who has to be interrupted, and why. */
static void
cold_move_says_why_not_live(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "not live: it is a P"));
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "migrate live: it is a PV"));
}

/* As long as there is room for it. */
static void
reason_is_told_to_its_end(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "shadow paging; leaves 27G free"));
}

/* Where there is room for few hosts, it says that there are more. */
static void
small_screen_names_hosts(void **state)
{
	(void)state;
	s.app.w = 60;
	s.app.h = 11;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "and 2 more hosts"));
}

/* Who swears at night reads what it costs when it is not true, and what is
 * known. */
static void
oath_says_what_a_false_one_does(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN "<Enter>!");
	assert_true(scene_shows(&s, "If beta still runs, these VMs run twice "
	    "and destroy their disks"));
	assert_true(scene_shows(&s, "beta last answered at 14:1"));
}

/* The dead one is no place to go to, though it is among the hosts. */
static void
places_tell_who_is_silent(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN "m");
	assert_true(scene_shows(&s, " beta (unreachable) "));
	assert_false(scene_shows(&s, " gamma (unreachable) "));
}

static void
live_host_is_not_failed_over(void **state)
{
	(void)state;
	scene_press(&s, ":plan down beta<Enter><Enter>");
	assert_true(scene_shows(&s, "beta is live: there is nothing to fail "
	    "over"));
	assert_false(scene_shows(&s, "confirms that"));
	scene_press(&s, "!");
	assert_true(scene_shows(&s, "there is nothing to fail over"));
}

/* Its half-received domain is removed, and it starts with the others. */
static void
one_on_its_way_holds_nobody_up(void **state)
{
	const struct plan *p;
	size_t starts = 0, removals = 0;

	(void)state;
	scene_dom(&s, GAMMA, 77, 5, "mail--incoming")->flags = DOM_PAUSED;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN);
	assert_true(scene_shows(&s, "its half-received domain"));
	scene_press(&s, "<Enter>!beta<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;

		removals += r->op == REQ_DESTROY && r->domid == 77;
		starts += r->op == REQ_START;
		if (r->op == REQ_START && strcmp(r->name, "mail") == 0)
			assert_int_equal(removals, 1);
	}
	assert_int_equal(starts, 3);
}

/* Not all hosts define all VMs. */
static void
one_starts_where_it_is_defined(void **state)
{
	const struct plan *p;
	size_t starts = 0;

	(void)state;
	scene_undefine(&s, ALPHA, "mail");
	scene_pass(&s, 2, 0xf);
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN);
	assert_true(scene_shows(&s, "alpha does not take mail"));
	scene_press(&s, "<Enter>!beta<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++)
		starts += p->steps[i].req.op == REQ_START;
	assert_int_equal(starts, 3);
}

/* What hosts have against a plan is heeded so often, and no more. */
static void
one_refused_holds_nobody_up(void **state)
{
	const struct plan *p;

	(void)state;
	scene_undefine(&s, ALPHA, "mail");
	scene_pass(&s, 2, 0xf);
	kill_host(BETA, 0xf & ~(1u << BETA));
	s.app.probing = 1;
	scene_press(&s, DOWN);
	s.app.ui.planning.r.heeded = 5;
	s.app.probing = 0;
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "alpha has no definition of mail"));
	assert_true(scene_shows(&s, "The plan cannot be applied while it "
	    "includes mail."));
	assert_true(scene_shows(&s, "Space plans without that VM"));
	scene_press(&s, " ");
	assert_true(scene_shows(&s, "This is the plan without mail"));
	assert_true(scene_shows(&s, "you skipped it"));
	scene_press(&s, "<Enter>!beta<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++)
		assert_string_not_equal(p->steps[i].req.name, "mail");
}

/* Right from when it is down, and not only when that has become an alarm. */
static void
nothing_leaves_a_silent_host(void **state)
{
	(void)state;
	scene_pass(&s, 12, 0xf & ~(1u << BETA));
	scene_link(&s, BETA, LINK_DOWN, "no sign of life for 12 s", NULL);
	scene_press(&s, DOWN);
	assert_true(scene_shows(&s, "Plan: fail over beta"));
	scene_press(&s, "<Esc>:plan evacuate beta<Enter>");
	assert_true(scene_shows(&s, "left mail: its host is unreachable"));
}

/* An oath about one host says nothing about the other: each is named. */
static void
two_deaths_are_two_names(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	kill_host(GAMMA, 0xf & ~(1u << BETA) & ~(1u << GAMMA));
	scene_press(&s, DOWN "<Enter>!");
	assert_true(scene_shows(&s, "gamma is also unreachable"));
	assert_true(scene_shows(&s, "2 hosts are unreachable"));
	scene_press(&s, "beta<Enter>");
	assert_null(s.app.fx.plan);
	scene_press(&s, " gamma<Enter>");
	assert_non_null(s.app.fx.plan);
}

/* One that falls silent while the name of the other is typed was not sworn to. */
static void
second_death_while_swearing(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN "<Enter>!beta");
	kill_host(GAMMA, 0xf & ~(1u << BETA) & ~(1u << GAMMA));
	scene_press(&s, "<Enter>");
	assert_null(s.app.fx.plan);
	assert_true(scene_shows(&s, "review it"));
}

/* On a telephone the question has the line on which that is told elsewhere. */
static void
wrong_name_is_told(void **state)
{
	static const int widths[] = { 60, 80 };

	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN "<Enter>!gamma<Enter>");
	for (size_t i = 0; i < 2; i++) {
		app_resize(&s.app, widths[i], 15);
		assert_true(scene_shows(&s, "That is not \"beta\": nothing was "
		    "done."));
	}
}

/* It was the network: who is about to swear is told. */
static void
back_while_swearing(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, DOWN "<Enter>!");
	assert_false(scene_shows(&s, "is reachable again"));
	scene_link(&s, BETA, LINK_LIVE, NULL, NULL);
	scene_pass(&s, 2, 0xf);
	assert_true(scene_shows(&s, "beta is reachable again: it is not down"));
	scene_press(&s, "beta<Enter>");
	assert_null(s.app.fx.plan);
}

static void
silence_gamma(void)
{
	scene_pass(&s, 12, 0xf & ~(1u << GAMMA));
	scene_link(&s, GAMMA, LINK_DOWN, "no sign of life for 12 s", NULL);
}

static void
empty_gamma(void)
{
	while (s.obs[GAMMA].ndoms > 1)
		scene_drop(&s, GAMMA, s.obs[GAMMA].doms[1].name);
	scene_pass(&s, 60, 0xf);
}

#define MARK ":maintenance gamma on<Enter>"
#define MARK_FULL MARK "<Enter>prod<Enter><Esc>"

/* One that is switched off for maintenance holds nobody up: it was seen to be empty
 * after it was marked. Who swears is told that he does so for both. */
static void
one_in_maintenance_may_be_off(void **state)
{
	(void)state;
	empty_gamma();
	scene_press(&s, MARK);
	assert_false(scene_shows(&s, "kept empty for maintenance"));
	scene_press(&s, "<Enter>");
	scene_pass(&s, 2, 0xf);
	/* Its end is what comes next. */
	scene_press(&s, ":gamma<Enter>P<Enter>");
	assert_true(scene_shows(&s, "Plan: fail back gamma, maintenance over"));
	scene_press(&s, "<Esc>");
	silence_gamma();
	kill_host(BETA, 1u << ALPHA | 1u << DELTA);
	scene_press(&s, DOWN "<Enter>!");
	assert_true(scene_shows(&s, "gamma is in maintenance and unreachable: "
	    "confirm only if it is off"));
	scene_press(&s, "beta<Enter>");
	assert_non_null(s.app.fx.plan);
}

/* When beta dies, too, its VMs cannot be started elsewhere. */
static void
beta_waits_for_gamma(void)
{
	kill_host(BETA, 1u << ALPHA | 1u << DELTA);
	scene_press(&s, DOWN "<Enter>!");
	assert_true(scene_shows(&s, "gamma is also unreachable"));
	assert_null(s.app.fx.plan);
}

/* Somebody else may have started a VM there before it was marked. */
static void
one_marked_while_silent_may_run_vms(void **state)
{
	(void)state;
	empty_gamma();
	silence_gamma();
	scene_press(&s, MARK "<Enter>");
	beta_waits_for_gamma();
	assert_true(scene_shows(&s, "gamma is also unreachable"));
	assert_true(scene_shows(&s, "confirm only if it is off"));
}

/* One that only lacks a key lives, most likely: nobody is asked to swear that it
 * is dead, but told what to do. */
static void
one_that_waits_for_its_key_is_no_riddle(void **state)
{
	(void)state;
	scene_link(&s, GAMMA, LINK_REFUSED, "its key has changed", NULL);
	kill_host(BETA, 1u << ALPHA | 1u << DELTA);
	scene_press(&s, DOWN "<Enter>!");
	assert_true(scene_shows(&s, "gamma refuses the login (its key has "
	    "changed)"));
}

static void
one_in_maintenance_may_have_vms_left(void **state)
{
	(void)state;
	scene_press(&s, MARK_FULL);
	scene_pass(&s, 2, 0xf);
	silence_gamma();
	beta_waits_for_gamma();
}

/* Between Enter and the question the hosts are asked; that takes seconds. */
static void
word_typed_ahead(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	s.app.probing = 1;
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "checking the hosts"));
	scene_press(&s, "q bprod<Enter>");
	assert_true(scene_shows(&s, "Plan: evacuate alpha"));
	assert_true(scene_shows(&s, "checking the hosts"));
	assert_int_equal(s.app.ui.planning.r.nedits, 0);
	s.app.probing = 0;
	scene_serve(&s);
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	assert_int_equal(s.app.ui.line.len, 0);
	scene_press(&s, "<Esc>");
	s.app.probing = 1;
	scene_press(&s, "<Enter><Esc>");
	assert_true(scene_shows(&s, "Nothing was done"));
	s.app.probing = 0;
	app_plan_follow(&s.app);
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
}

static void
keys_wait_for_the_plan(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	app_key(&s.app, 'r');
	app_key(&s.app, ' ');
	app_key(&s.app, KEYC_ENTER);
	app_key(&s.app, 'y');
	assert_true(scene_shows(&s, "key that was typed early"));
	s.app.fx.solve = true;
	scene_serve(&s);
	assert_int_equal(s.app.ui.planning.r.nedits, 1);
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	assert_int_equal(s.app.ui.line.len, 0);
}

static void
answer_now(void)
{
	s.app.probing = 0;
	app_action_follow(&s.app);
}

/* However it is said where to, and however fast. */
static void
nothing_migrates_unasked(void **state)
{
	static const char *const ways[] = { ":migrate web1 beta<Enter>",
		":web1<Enter>m<Enter>", ":web1<Enter>  m<Enter>",
		":move web1 beta<Enter>" };

	(void)state;
	for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
		s.app.probing = 1;
		scene_press(&s, ways[i]);
		assert_true(scene_shows(&s, "Checking prerequisites on the "
		    "hosts"));
		scene_press(&s, "yq2<Enter>");
		assert_null(s.app.fx.plan);
		assert_int_equal(s.app.ui.act.stage, ACT_ASKING);
		answer_now();
		assert_int_equal(s.app.ui.act.order.nplanned, i == 2 ? 2 : 1);
		assert_true(scene_shows(&s, i == 3 ? "cut off" : "Migrates web"));
		scene_press(&s, "<Esc>");
		assert_null(s.app.fx.plan);
		marks_free(&s.app.ui.marks);
		probes_free(&s.probes);
		s.mute = true;
		scene_press(&s, ways[i]);
		assert_int_equal(s.app.ui.act.stage, ACT_REFUSED);
		assert_true(scene_shows(&s, "has not reported"));
		scene_press(&s, "<Esc>");
		s.mute = false;
		marks_free(&s.app.ui.marks);
	}
}

static bool
alpha_is_kept(void)
{
	return host_kept_empty(model_host(s.model, ALPHA));
}

/* The host that what is carried out takes that VM to, or -1. */
static int
sent_to(const char *vm)
{
	const struct plan *p = s.app.fx.plan;

	for (size_t i = 0; p != NULL && i < p->n; i++)
		if (p->steps[i].req.op == REQ_MIGRATE &&
		    strcmp(p->steps[i].req.name, vm) == 0)
			return (int)p->steps[i].req.to;
	return -1;
}

/* As long as nobody has agreed to the plan, nothing has changed. */
static void
maintenance_begins_when_agreed_to(void **state)
{
	(void)state;
	scene_press(&s, ":maintenance alpha on new disks<Enter>");
	assert_true(scene_shows(&s, "Plan: evacuate alpha for maintenance"));
	assert_false(alpha_is_kept());
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	scene_press(&s, "<Esc>");
	assert_true(scene_shows(&s, "Nothing was done"));
	assert_false(alpha_is_kept());
	assert_false(s.app.fx.maintain);
	scene_press(&s, "<Enter>prod<Enter>");
	assert_true(alpha_is_kept());
	assert_string_equal(model_host(s.model, ALPHA)->kept_why, "new disks");
	assert_int_not_equal(sent_to("web1"), -1);
}

/* Nobody has to leave it, but the others' VMs could have come there. */
static void
spare_host_is_missed(void **state)
{
	(void)state;
	s.conf.clusters[0].tolerate_failures = -1;
	for (int h = ALPHA; h <= BETA; h++)
		for (size_t i = 1; i < s.obs[h].ndoms; i++)
			s.obs[h].doms[i].mem_kb = 10 << 20;
	empty_gamma();
	scene_press(&s, MARK "<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_ASK);
	assert_true(scene_shows(&s, "will no longer survive the loss of "));
	assert_true(scene_shows(&s, "gamma will be kept empty"));
	scene_press(&s, "<Esc><Esc>");
	s.conf.clusters[0].tolerate_failures = 1;
	scene_press(&s, MARK "<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	assert_false(host_kept_empty(model_host(s.model, GAMMA)));
	scene_press(&s, "anyway<Enter>");
	assert_true(host_kept_empty(model_host(s.model, GAMMA)));
	scene_press(&s, ":maintenance gamma off<Enter><Enter>");
	assert_false(host_kept_empty(model_host(s.model, GAMMA)));
	s.conf.clusters[0].tolerate_failures = 0;
	scene_press(&s, MARK "<Enter>");
	assert_true(host_kept_empty(model_host(s.model, GAMMA)));
}

static void
pause_all(int host)
{
	for (size_t i = 1; i < s.obs[host].ndoms; i++)
		s.obs[host].doms[i].flags = DOM_PAUSED;
	scene_pass(&s, 4, 0xf);
}

/* No step takes anybody off it: that does not make it empty. */
static void
host_that_nobody_can_leave_is_not_empty(void **state)
{
	(void)state;
	pause_all(GAMMA);
	scene_press(&s, MARK);
	assert_false(scene_shows(&s, "is empty"));
	assert_false(scene_shows(&s, "No VM has to be moved"));
	assert_true(scene_shows(&s, "maintenance, not empty: 2 VMs stay there"));
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	assert_true(scene_shows(&s, "stay on gamma"));
	assert_false(host_kept_empty(model_host(s.model, GAMMA)));
	scene_press(&s, "prod<Enter>");
	assert_true(host_kept_empty(model_host(s.model, GAMMA)));
}

/* Who cuts the power when it is done has been told twice. */
static void
who_stays_is_told_and_kept(void **state)
{
	(void)state;
	scene_find(&s, GAMMA, "ns1")->flags = DOM_PAUSED;
	scene_pass(&s, 4, 0xf);
	scene_press(&s, ":plan evacuate gamma<Enter><Enter>");
	assert_true(scene_shows(&s, "However, ns1 stays on gamma."));
	scene_press(&s, "prod<Enter>");
	assert_non_null(s.app.fx.plan);
	assert_string_equal(s.app.fx.plan->title, "evacuate gamma, but ns1 "
	    "stays on gamma");
	assert_true(s.app.fx.plan->partly);
}

/* Another job takes it off the host, and may yet fail to. */
static void
who_is_leaving_is_not_said_to_stay(void **state)
{
	(void)state;
	scene_dom(&s, GAMMA, 77, 5, "mail--incoming")->flags = DOM_PAUSED;
	scene_pass(&s, 4, 0xf);
	scene_press(&s, ":plan evacuate beta<Enter><Enter>");
	assert_true(scene_shows(&s, "However, mail is still leaving beta."));
	assert_false(scene_shows(&s, "mail stays on"));
}

static void
leave_alpha(void *arg, const struct maintenance_record *r)
{
	model_maintain(arg, r);
}

static void
maintenance_ends_when_agreed_to(void **state)
{
	const struct maintenance_sink to = { leave_alpha, s.model };
	int host;

	(void)state;
	scene_press(&s, ":maintenance alpha on<Enter><Enter>prod<Enter>");
	maintenance_leave(s.app.fx.plan, s.model, s.wall_ms, &to);
	host = sent_to("web1");
	scene_drop(&s, ALPHA, "web1");
	scene_dom(&s, host, 40, 1, "web1");
	scene_pass(&s, 2, 0xf);
	scene_press(&s, "<Esc>:maintenance alpha off<Enter>");
	assert_true(scene_shows(&s, "-> alpha"));
	scene_press(&s, "<Enter>");
	assert_false(scene_shows(&s, "is in maintenance"));
	scene_press(&s, "<Esc><Esc>");
	assert_true(alpha_is_kept());
	assert_int_equal(model_naway(s.model), 4);
	scene_press(&s, ":maintenance alpha off<Enter><Enter>prod<Enter>");
	assert_false(alpha_is_kept());
	assert_int_equal(sent_to("web1"), ALPHA);
}

/* The row says where it ran, not where it is to run. */
static void
one_vm_starts_elsewhere(void **state)
{
	(void)state;
	kill_host(BETA, 0xf & ~(1u << BETA));
	scene_press(&s, ":mail<Enter>u");
	assert_true(scene_shows(&s, "cannot verify that mail runs nowhere "
	    "else"));
	scene_press(&s, "!mail<Enter>");
	assert_non_null(s.app.fx.plan);
	assert_int_equal(s.app.fx.plan->steps[0].req.op, REQ_START);
	assert_int_not_equal(s.app.fx.plan->steps[0].req.host, BETA);
}

static void
what_is_left_out_stays(void **state)
{
	const struct plan *p;

	(void)state;
	scene_press(&s, ":web1<Enter>P<Enter>:<Esc>");
	assert_true(scene_shows(&s, "Plan: evacuate alpha"));
	scene_press(&s, "<End> ");
	assert_true(scene_shows(&s, "you skipped it"));
	scene_press(&s, "<Enter>prod<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++)
		assert_string_not_equal(p->steps[i].req.name, "web2");
}

/* It is 14:14, and db-primary belongs to beta. */
static void
waits_for_its_window(void **state)
{
	const struct plan *p;

	(void)state;
	s.conf.clusters[0].move_window = x_strdup("Mon-Fri 22:00-06:00");
	scene_press(&s, ":plan return beta<Enter>");
	assert_true(scene_shows(&s, "db-primary: may be moved from 22:00 on"));
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "There is nothing to apply"));
	/* Who sends it somewhere by name does not want to wait. */
	scene_press(&s, "mjj<Enter>");
	assert_true(scene_shows(&s, "alpha -> beta"));
	scene_press(&s, "<Enter>prod<Enter>");
	p = s.app.fx.plan;
	assert_non_null(p);
	for (size_t i = 0; i < p->n; i++)
		assert_false(p->steps[i].req.flags & REQUEST_NO_NEED);
}

/* At each moment before it is begun. */
static void
window_shuts_meanwhile(void **state)
{
	(void)state;
	s.conf.clusters[0].move_window = x_strdup("22:00-14:20");
	scene_press(&s, ":plan return beta<Enter>");
	assert_true(scene_shows(&s, "alpha -> beta"));
	scene_press(&s, "<Enter>");
	scene_pass(&s, 600, 0xf);
	scene_press(&s, "prod<Enter>");
	assert_null(s.app.fx.plan);
	assert_true(scene_shows(&s, "db-primary may be moved from 22:00 on"));
	scene_press(&s, "<Esc>");
	assert_true(scene_shows(&s, "alpha -> beta"));
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "The state has changed"));
	assert_true(scene_shows(&s, "db-primary: may be moved from 22:00 on"));
}

/* For looking at: whatever is supposed, no step of it reaches a host. */
static void
what_if(void **state)
{
	const struct reorg *r = &s.app.ui.planning.r.reorg;
	const struct fleet *f = &s.app.ui.planning.r.fleet;

	(void)state;
	/* It is asked for as long as nothing is said. */
	scene_press(&s, "jPi<Enter>");
	assert_true(s.app.ui.command_typing);
	assert_string_equal(s.app.ui.line.text, "if ");
	assert_true(scene_shows(&s, "WHAT is down HOST, maintenance HOST"));
	scene_press(&s, "<Esc>:if down nowhere<Enter>");
	assert_true(scene_shows(&s, "there is no host nowhere"));
	assert_int_equal(s.app.ui.supposed.n, 0);
	scene_press(&s, ":if down beta<Enter>");
	assert_true(s.app.fx.supposed);
	assert_true(scene_shows(&s, "IF down beta"));
	scene_press(&s, ":alpha<Enter>P<Enter>");
	assert_true(r->n > 0);
	for (size_t i = 0; i < r->n; i++)
		assert_string_equal(f->hosts[r->v[i].to].name, "gamma");
	scene_press(&s, "iadd new 256GiB 64<Enter>");
	assert_true(scene_shows(&s, "2 IFS"));
	assert_true(scene_shows(&s, "-> new"));
	scene_press(&s, "<Enter>");
	assert_true(scene_shows(&s, "a what-if scenario"));
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
	scene_press(&s, ":if<Enter>");
	assert_false(scene_shows(&s, "-> new"));
	scene_press(&s, "<Enter>");
	assert_int_not_equal(s.app.ui.act.stage, ACT_NONE);
}

/* Its death would leave gamma alone with all of alpha. */
static void
what_if_in_figures(void **state)
{
	const struct prospect *p = s.app.prospects->hosts;

	(void)state;
	assert_int_equal(p[ALPHA].out.lost, 0);
	assert_true(p[BETA].known);
	scene_press(&s, ":if down beta<Enter>:if memory gamma 8GiB<Enter>");
	scene_pass(&s, 1, 0xf);
	assert_true(p[ALPHA].out.lost > 0);
	assert_false(p[BETA].known);
	scene_press(&s, ":if<Enter>");
	scene_pass(&s, 1, 0xf);
	assert_int_equal(p[ALPHA].out.lost, 0);
}

static void
plan_refused_by_gamma(bool wants_run)
{
	static const char text[] = "xendeck-probe:ssh:no\tgamma.example.net\t"
	    "Permission denied (publickey).\n";

	s.mute = true;
	s.app.probing = 1;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	assert_true(scene_shows(&s, "alpha -> gamma"));
	if (wants_run)
		scene_press(&s, "<Enter>");
	assert_int_equal(probes_add(&s.probes, ALPHA, text, sizeof text - 1,
	    s.now), 1);
	s.mute = false;
	s.app.probing = 0;
	scene_press(&s, "<Up>");
}

/* The hosts are asked while somebody looks at the plan. */
static void
refused_moves_go_elsewhere(void **state)
{
	(void)state;
	plan_refused_by_gamma(false);
	assert_true(scene_shows(&s, "gamma does not take"));
	assert_false(scene_shows(&s, "alpha -> gamma"));
	scene_press(&s, "<Enter>");
	assert_int_equal(s.app.ui.act.stage, ACT_CONFIRM);
	scene_press(&s, "<Esc>");
	probes_free(&s.probes);
	probes_init(&s.probes);
	/* Somebody has seen to it. */
	scene_press(&s, "r");
	assert_true(scene_shows(&s, "alpha -> gamma"));
}

/* Nobody agrees to another plan than the one that was shown. */
static void
refused_after_enter(void **state)
{
	(void)state;
	plan_refused_by_gamma(true);
	assert_true(scene_shows(&s, "Review it"));
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
}

/* Before anybody presses Enter. */
static void
says_what_has_changed(void **state)
{
	(void)state;
	scene_press(&s, ":plan evacuate alpha<Enter>");
	scene_pass(&s, 4, 0xf);
	assert_false(scene_shows(&s, "replans"));
	scene_drop(&s, ALPHA, "web1");
	scene_dom(&s, GAMMA, 40, 1, "web1");
	scene_pass(&s, 4, 0xf);
	assert_true(scene_shows(&s, "r replans: web1 runs on gamma now."));
	scene_press(&s, "r");
	assert_false(scene_shows(&s, "replans"));
}

/* The verbs that carry plans out are taken, too: here one sees it first. */
static void
verbs_of_plans(void **state)
{
	(void)state;
	scene_command(&s, "evacuate alpha --dry-run", "Plan: evacuate alpha");
	scene_command(&s, "failback gamma", "Plan: fail back");
	scene_command(&s, "balance --cluster prod", "Plan: balance");
	scene_command(&s, "lab", "lab");
	scene_command(&s, "balance", "Plan: balance");
	assert_int_equal(s.app.ui.planning.r.cluster, 1);
	scene_command(&s, "beta", "beta");
	scene_command(&s, "evacuate", "Plan: evacuate beta");
	scene_command(&s, "plan evacuate alpha --without web1", "not web1");
	scene_command(&s, "evacuate alpha -o x", "Unknown option '-o'");
	scene_command(&s, "plan evacuate alpha -o x", "-o is for the shell");
	scene_command(&s, "evacuate alpha --without wbe1", "did you mean \"web1\"?");
	scene_command(&s, "def web1", "web1");
	scene_press(&s, ":preflight web1<Enter>");
	assert_non_null(s.app.fx.report);
	assert_null(s.app.fx.plan);
}

/* As in the shell: live migrations are what a plan does as a rule. */
static void
yes_carries_a_plan_out(void **state)
{
	(void)state;
	scene_press(&s, ":evacuate beta --yes --cold<Enter>");
	app_plan_follow(&s.app);
	assert_int_equal(s.app.ui.act.stage, ACT_NONE);
	assert_non_null(s.app.fx.plan);
	scene_press(&s, "<Esc><Esc>:evacuate alpha --yes<Enter>");
	app_plan_follow(&s.app);
	assert_null(s.app.fx.plan);
	assert_int_not_equal(s.app.ui.act.stage, ACT_NONE);
}

int
main(void)
{
#define TEST(f) \
	cmocka_unit_test_prestate_setup_teardown(f, setup, scene_teardown, &s)
	const struct CMUnitTest tests[] = {
		TEST(starts_elsewhere_when_sworn),
		TEST(what_is_under_way_is_not_begun_again),
		TEST(nor_what_names_no_host),
		TEST(evening_out_is_suggested_once),
		TEST(titles_are_for_people),
		TEST(return_waits_for_the_end_of_evacuation),
		TEST(cancelling_tells_who_stays_off),
		TEST(nothing_leaves_a_silent_host),
		TEST(two_deaths_are_two_names),
		TEST(second_death_while_swearing),
		TEST(wrong_name_is_told),
		TEST(back_while_swearing),
		TEST(oath_says_what_a_false_one_does),
		TEST(places_tell_who_is_silent),
		TEST(live_host_is_not_failed_over),
		TEST(cold_move_says_why_not_live),
		TEST(reason_is_told_to_its_end),
		TEST(small_screen_names_hosts),
		TEST(dead_host_tells_where_they_are),
		TEST(one_on_its_way_holds_nobody_up),
		TEST(one_starts_where_it_is_defined),
		TEST(one_refused_holds_nobody_up),
		TEST(one_in_maintenance_may_be_off),
		TEST(one_marked_while_silent_may_run_vms),
		TEST(one_in_maintenance_may_have_vms_left),
		TEST(one_that_waits_for_its_key_is_no_riddle),
		TEST(word_typed_ahead),
		TEST(keys_wait_for_the_plan),
		TEST(nothing_migrates_unasked),
		TEST(maintenance_begins_when_agreed_to),
		TEST(spare_host_is_missed),
		TEST(host_that_nobody_can_leave_is_not_empty),
		TEST(who_stays_is_told_and_kept),
		TEST(who_is_leaving_is_not_said_to_stay),
		TEST(maintenance_ends_when_agreed_to),
		TEST(one_vm_starts_elsewhere),
		TEST(what_is_left_out_stays),
		TEST(waits_for_its_window),
		TEST(window_shuts_meanwhile),
		TEST(refused_moves_go_elsewhere),
		TEST(refused_after_enter),
		TEST(says_what_has_changed),
		TEST(what_if),
		TEST(what_if_in_figures),
		TEST(verbs_of_plans),
		TEST(yes_carries_a_plan_out),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
