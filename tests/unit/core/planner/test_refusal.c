/* What hosts say against a plan's moves: the next plan does without them. h0 is
 * to be empty; the planner would send web1 to h1. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "core/planner/fleet_model.h"
#include "core/base/mem.h"
#include "core/commands/probe.h"
#include "core/planner/refusal.h"
#include "core/planner/reorg_check.h"
#include "core/planner/reorg_plan.h"
#include "tests/lib/world.h"

enum { ROUNDS = 4 };

#define GIB ((int64_t)1024 * 1024) /* in KiB */

static const struct {
	const char *name;
	enum conf_move move; /* web1's rule */
	const char *said[4]; /* "1 bridge:no\t...": by that host */
	bool h2_full;
	size_t rounds;       /* until nothing is refused */
	const char *plan;
} cases[] = {
	{ "nothing is in the way", MOVES_AUTO, { NULL }, false, 1,
	    "  1 migrate web1 from h0 to h1: " },
	{ "h1 lets nobody in", MOVES_AUTO,
	    { "0 ssh:no\th1\tPermission denied (publickey)." }, false, 2,
	    "  1 migrate web1 from h0 to h2: " },
	{ "h1 lets nobody in, and h2 is full", MOVES_AUTO,
	    { "0 ssh:no\th1\tPermission denied (publickey)." }, true, 2,
	    "  1 move web1 cold from h0 to h1: " },
	{ "and it may only go live", MOVES_LIVE,
	    { "0 ssh:no\th1\tPermission denied (publickey)." }, true, 2,
	    "  - web1 (priority 5) is left: root of h0 may not log in" },
	{ "processors lack features", MOVES_AUTO,
	    { "1 cpu:yes\t-\t0fcbf3fd:f6d83200" }, true, 2,
	    "  1 move web1 cold from h0 to h1: " },
	{ "h1 has no bridge", MOVES_AUTO,
	    { "1 bridge:no\txenbr0\tthere is none" }, false, 2,
	    "  1 migrate web1 from h0 to h2: " },
	{ "nor has h2, which is known", MOVES_AUTO,
	    { "1 bridge:no\txenbr0\tnone", "2 bridge:no\txenbr0\tnone" },
	    false, 2, "  - web1 (priority 5) is left: h1 has no bridge "
	    "xenbr0\n" },
	{ "h1 has another disk", MOVES_COLD,
	    { "1 disk:yes\t- /dev/vg/web1\tblock 1024 lvm:bbb" }, false, 2,
	    "  1 move web1 cold from h0 to h2: " },
};

static void
say(struct probes *p, uint32_t host, const char *line, struct mono now)
{
	char *text = x_asprintf("xendeck-probe:%s\n", line);

	assert_int_equal(probes_add(p, host, text, strlen(text), now), 1);
	x_free(text);
}

static void
say_all(struct probes *p, const char *const *more, struct mono now)
{
	probes_init(p);
	for (uint32_t i = 0; i < 3; i++) {
		say(p, i, "disk:yes\t- /dev/vg/web1\tblock 1024 lvm:aaa", now);
		say(p, i, "bridge:yes\txenbr0\t", now);
		say(p, i, "cpu:yes\t-\t0fcbf3fd:f6d8320b", now);
	}
	say(p, 0, "ssh:yes\th1\t", now);
	say(p, 0, "ssh:yes\th2\t", now);
	for (size_t i = 0; i < 4 && more[i] != NULL; i++)
		say(p, (uint32_t)(more[i][0] - '0'), more[i] + 2, now);
}

static void
set_up(struct world *w, struct obs_disk *disk, struct obs_nic *nic, size_t at)
{
	struct conf_vm *rule;
	struct obs_dom *d;

	world_init(w, 1, 3);
	rule = conf_add_vm(&w->conf);
	rule->match = x_strdup("web1");
	rule->move = cases[at].move;
	model_free(w->model);
	w->model = model_new(&w->conf);
	d = world_dom(w, 0, 5, 1, "web1");
	d->disks = disk;
	d->ndisks = 1;
	d->nics = nic;
	d->nnics = 1;
	if (cases[at].h2_full)
		w->obs[2].host.free_kb = 100 * 1024;
	for (uint32_t i = 0; i < 3; i++) {
		w->obs[i].host.virt_caps = "pv hvm hap";
		w->obs[i].host.boot_id = "boot";
		world_def(w, i, "web1");
		world_link(w, i, LINK_LIVE, NULL);
		world_send(w, i);
	}
	world_pass(w, 2000);
	for (uint32_t i = 0; i < 3; i++)
		world_send(w, i);
}

/* What the last plan says of itself is true, and its steps can be made. */
static void
check(const struct fleet *f, const struct reorg_want *want,
    const struct reorg *r, const struct model *m, const struct probes *probes,
    const char *plan)
{
	struct err err = { .msg = "" };
	struct buf text;
	struct plan p;

	plan_init(&p);
	buf_init(&text, 1 << 16);
	reorg_text(&text, r, f);
	if (strncmp(text.p, plan, strlen(plan)) != 0)
		fail_msg("not %s, but\n%s", plan, text.p);
	if (reorg_check(f, want, r, &err) != 0 ||
	    reorg_plan(&p, r, f, m, probes, NULL, NULL, &err) != 0)
		fail_msg("%s", err.msg);
	plan_free(&p);
	buf_free(&text);
}

static void
plan_again(struct world *w, const struct probes *probes, size_t at)
{
	const uint32_t h0 = 0;
	const struct reorg_want want = { .goal = REORG_EVACUATE, .hosts = &h0,
		.nhosts = 1, .vm = FLEET_NONE };
	struct refusals no = { .v = NULL };
	struct fleet f;
	struct reorg r;

	fleet_of_model(&f, w->model, 0);
	for (size_t i = 1; i <= ROUNDS; i++) {
		reorg_solve(&r, &f, &want);
		if (refusals_find(&no, &r, &f, w->model, probes) == 0) {
			assert_int_equal(i, cases[at].rounds);
			check(&f, &want, &r, w->model, probes, cases[at].plan);
			break;
		}
		reorg_free(&r);
		fleet_free(&f);
		fleet_of_model(&f, w->model, 0);
		refusals_apply(&no, &f);
		assert_int_not_equal(i, ROUNDS);
	}
	reorg_free(&r);
	fleet_free(&f);
	refusals_free(&no);
}

static void
plans_go_round_refusals(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct obs_disk disk = { .vdev = "xvda",
			.target = "/dev/vg/web1" };
		struct obs_nic nic = { .bridge = "xenbr0" };
		struct probes probes;
		struct world w;

		print_message("%s\n", cases[i].name);
		set_up(&w, &disk, &nic, i);
		say_all(&probes, cases[i].said, w.now);
		plan_again(&w, &probes, i);
		w.obs[0].doms[0].disks = NULL;
		w.obs[0].doms[0].nics = NULL;
		probes_free(&probes);
		world_free(&w);
	}
}

static void
add_vm(struct world *w, uint32_t host, unsigned n, const char *name,
    uint32_t undefined_on)
{
	struct obs_dom *d = world_dom(w, host, 4 + n, n, name);
	struct def def = { .name = name, .vcpus = 1, .mem_kb = 8 * GIB,
		.uuid = world_uuid(n) };

	d->mem_kb = d->maxmem_kb = 8 * GIB;
	d->vcpus = 1;
	for (uint32_t i = 0; i < w->conf.nhosts; i++)
		if (i != undefined_on)
			defset_add(&w->defs[i], &def, NULL);
}

/* h0 dies. Its mail may go to h2 only, where room has to be made for it first. */
static void
a_start_for_which_room_is_made(void **state)
{
	static const uint32_t dead = 0;
	const struct reorg_want want = { .goal = REORG_DOWN, .hosts = &dead,
		.nhosts = 1, .vm = FLEET_NONE };
	struct refusals no = { .v = NULL };
	struct probes probes;
	struct world w;
	struct fleet f;
	struct reorg r;
	struct buf text;

	(void)state;
	world_init(&w, 1, 3);
	add_vm(&w, 0, 1, "mail", 1);
	add_vm(&w, 2, 2, "web1", FLEET_NONE);
	for (uint32_t i = 0; i < 3; i++) {
		w.obs[i].host.virt_caps = "pv hvm hap";
		w.obs[i].host.boot_id = "boot";
		w.obs[i].host.free_kb = (i == 2 ? 4 : 40) * GIB;
		world_link(&w, i, LINK_LIVE, NULL);
		world_send(&w, i);
	}
	world_link(&w, 0, LINK_DOWN, "dead");
	for (int i = 0; i < 20; i++) {
		world_pass(&w, 2000);
		world_send(&w, 1);
		world_send(&w, 2);
	}
	probes_init(&probes);
	fleet_of_model(&f, w.model, 0);
	reorg_solve(&r, &f, &want);
	while (refusals_find(&no, &r, &f, w.model, &probes) > 0) {
		refusals_apply(&no, &f);
		reorg_free(&r);
		reorg_solve(&r, &f, &want);
	}
	buf_init(&text, 1 << 16);
	reorg_text(&text, &r, &f);
	assert_non_null(strstr(text.p, "start mail on h2"));
	buf_free(&text);
	reorg_free(&r);
	fleet_free(&f);
	refusals_free(&no);
	probes_free(&probes);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(plans_go_round_refusals),
		cmocka_unit_test(a_start_for_which_room_is_made),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
