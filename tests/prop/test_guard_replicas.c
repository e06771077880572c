/* Guard looks after two replicated VMs on a simulated pair, while hosts lose
 * power and guard is killed, at times with its journal. Only the hosts' records
 * then say which copy is current. No VM may run twice or from outdated disks,
 * and all must run in the end.
 *
 * REPLICAS_SEED=N plays that seed alone, and prints what happens. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "backends/config/confread.h"
#include "backends/sim/sim.h"
#include "backends/sim/simstore.h"
#include "core/base/mem.h"
#include "core/model/copyindex.h"
#include "core/storage/replicator.h"
#include "core/xen/diskspec.h"
#include "tests/lib/desk.h"
#include "tests/lib/need.h"
#include "tests/lib/unit.h"

enum { HOSTS = 2, VMS = 2, FAULTS = 16, SEEDS = 100, END_S = 1800 };

/* simpool.c gives these names of the demo a thin pool. */
static const char settings[] =
    "clusters = ( { name = \"lab\"; on_host_down = \"auto\";\n"
    "  boot_grace = \"20 s\"; fence_interval = \"20 s\";\n"
    "  restart_limit = 100; hosts = (\n"
    "  { name = \"spatz\"; fence = ( { agent = \"fence_x\"; } ); },\n"
    "  { name = \"zeisig\"; fence = ( { agent = \"fence_x\"; } ); } ); } );\n"
    "vms = ( { match = \"*\"; autostart = \"yes\"; } );\n"
    "replicas = ( { match = \"*\"; to = [ \"spatz\", \"zeisig\" ];\n"
    "  every = \"30 s\"; max_loss = \"10 h\"; } );\n"
    "simulator = {\n"
    "  hosts = ( { name = \"spatz\"; }, { name = \"zeisig\"; } );\n"
    "  vms = ( { name = \"test-mail\"; host = \"spatz\"; },\n"
    "    { name = \"sandbox2\"; host = \"zeisig\"; } ); };\n";

/* A guest writes its epoch to its disk. Each failover begins the next. */
struct guest {
	uint32_t host;
	int64_t epoch;
};

struct pair {
	uint64_t seed;
	struct prng rng;
	struct conf conf;
	struct desk desk;
	struct simworld *sim;
	struct guard_io io;
	struct guard *guard;
	bool listing;
	struct guest guests[VMS];
	/* The journal: every notice so far. */
	struct notice *notices;
	size_t nnotices, notices_cap;
	struct arena texts;
};

static void
expect(const struct pair *p, bool holds, uint32_t vm, const char *complaint)
{
	if (!holds)
		fail_msg("REPLICAS_SEED=%" PRIu64 ": %s %s", p->seed,
		    p->sim->vms[vm].name, complaint);
}

/* --- Guard's surroundings --- */

static uint64_t
apply(void *arg, const struct plan *plan)
{
	struct desk *d = &((struct pair *)arg)->desk;

	desk_say(d, "GUARD %s", plan->title);
	return jobs_add(d->jobs, plan, "guard", d->now, desk_wall(d->now));
}

static void
ask(void *arg, uint32_t host, const char *lines)
{
	struct desk *d = &((struct pair *)arg)->desk;

	asking_ask(&d->asking, host, lines, d->now);
}

static void
ask_power(void *arg, uint32_t host)
{
	struct desk *d = &((struct pair *)arg)->desk;

	asking_power(&d->asking, d->m, host, d->now);
}

static void
notice(void *arg, const struct notice *n)
{
	struct pair *p = arg;
	struct notice kept = *n;

	desk_say(&p->desk, "NOTICE %d %s: %s", (int)n->kind, n->name, n->text);
	kept.name = arena_strdup(&p->texts, n->name);
	kept.text = arena_strdup(&p->texts, n->text);
	p->notices = x_grow(p->notices, p->nnotices, &p->notices_cap,
	    sizeof *p->notices);
	p->notices[p->nnotices++] = kept;
	notice_apply(p->desk.m, &kept);
}

static void
on_write(void *arg, const struct job_effect *e)
{
	struct pair *p = arg;

	jobs_notices_of(e, p->desk.m, &(struct notice_sink){ notice, p });
}

static void
start_guard(struct pair *p)
{
	p->io = (struct guard_io){ .model = p->desk.m,
		.jobs = p->desk.jobs,
		.probes = &p->desk.asking.probes,
		.apply = apply,
		.ask = ask,
		.ask_power = ask_power,
		.notice = notice,
		.arg = p };
	p->guard = guard_new(0, &p->io);
	p->listing = false;
	notice_follow(p->desk.m);
	for (size_t i = 0; i < p->nnotices; i++)
		notice_apply(p->desk.m, &p->notices[i]);
}

/* As in guarding.c, the storage is listed first. */
static void
schedule_replicas(struct pair *p)
{
	if (asking_count(&p->desk.asking) > 0)
		return;
	if (p->listing)
		replicator_run(&p->io, 0);
	p->listing = !p->listing && replicator_is_due(&p->io, 0);
	if (p->listing)
		asking_inventory(&p->desk.asking, p->desk.m,
		    &(struct inventory_want){ .parts = WANT_POOLS },
		    p->desk.now);
}

/* --- The guests --- */

static bool
runs_on(const struct pair *p, uint32_t vm, uint32_t host)
{
	const struct simdom *d = simdom_of(&p->sim->hosts[host], vm, SIM_PLAIN);

	return d != NULL && simdom_runs(d);
}

static bool
runs(const struct pair *p, uint32_t vm)
{
	return runs_on(p, vm, 0) || runs_on(p, vm, 1);
}

static void
write_disk(struct pair *p, uint32_t vm, uint32_t host)
{
	struct guest *g = &p->guests[vm];
	char path[DISK_PATH_MAX];
	struct simstored *disk;

	expect(p, !runs_on(p, vm, 1 - host), vm, "runs twice");
	assert_true(diskspec_path(path, p->sim->vms[vm].disks));
	disk = simstore_volume(p->sim, host, path);
	expect(p, disk != NULL, vm, "runs without its disk");
	expect(p, disk->content == g->epoch, vm, "runs from outdated disks");
	if (host != g->host)
		disk->content = ++g->epoch;
	g->host = host;
}

/* --- The walk --- */

static void
pass(struct pair *p, uint32_t seconds)
{
	struct desk *d = &p->desk;

	for (uint32_t ms = 0; ms < seconds * 1000; ms += GUARD_TURN_MS) {
		struct mono now = mono_add_ms(d->now, GUARD_TURN_MS);

		d->b->ops->postpoll(d->b, NULL, now, desk_wall(now));
		desk_turn(d, now);
		desk_effects(d);
		guard_turn(p->guard, asking_count(&d->asking) > 0);
		schedule_replicas(p);
		for (uint32_t vm = 0; vm < VMS; vm++)
			if (runs(p, vm))
				write_disk(p, vm, runs_on(p, vm, 0) ? 0 : 1);
	}
}

static void
power(struct pair *p, uint32_t host, bool on)
{
	desk_say(&p->desk, "POWER of host %u %s", host, on ? "on" : "off");
	p->desk.b->ops->control(p->desk.b, host,
	    on ? CONTROL_SIM_HEAL : CONTROL_SIM_DIE, p->desk.now);
}

/* An operator ends half a start, but only on guard's advice. */
static void
follow_alarm(struct pair *p, uint32_t vm)
{
	const struct notice *n =
	    notice_find(p->desk.m, NOTICE_LEFT_DOWN, 0, p->sim->vms[vm].name);

	if (n == NULL || strstr(n->text, "xendeck unpause") == NULL)
		return;
	for (uint32_t host = 0; host < HOSTS; host++)
		if (simdom_of(&p->sim->hosts[host], vm, SIM_PLAIN) != NULL)
			simworld_pause(p->sim, host, vm, false, NULL);
}

static void
kill_guard(struct pair *p)
{
	if (prng_below(&p->rng, 2) == 0) {
		desk_say(&p->desk, "JOURNAL is lost");
		p->nnotices = 0;
		deskjournal_free(p->desk.journal);
		p->desk.journal = deskjournal_new();
	}
	guard_free(p->guard);
	desk_crash(&p->desk);
	start_guard(p);
}

static void
fault(struct pair *p)
{
	uint32_t host = prng_below(&p->rng, HOSTS);

	switch (prng_below(&p->rng, 5)) {
	case 0: power(p, host, false); break;
	case 1: kill_guard(p); break;
	case 2: /* one host returns alone from a blackout */
		power(p, 0, false);
		power(p, 1, false);
		kill_guard(p);
		power(p, host, true);
		break;
	default: power(p, 0, true); power(p, 1, true);
	}
}

static void
open_pair(struct pair *p)
{
	struct conf_errors errors;
	struct event_sink sink;

	prng_init(&p->rng, p->seed);
	conf_init(&p->conf);
	conf_errors_init(&errors);
	assert_int_equal(confread_text("pair", settings, strlen(settings),
			     &p->conf, &errors),
	    0);
	conf_errors_free(&errors);
	p->conf.simulated = p->conf.sim.demo = true;
	desk_init(&p->desk, "guard", &p->conf, &p->rng);
	p->desk.verbose = getenv("REPLICAS_SEED") != NULL;
	p->desk.on_write = on_write;
	p->desk.arg = p;
	sink = desk_sink(&p->desk);
	desk_open(&p->desk, sim_new(&p->conf, &sink, p->desk.now), false,
	    p->desk.now);
	p->sim = sim_world(p->desk.b);
	p->conf.sim.demo = false; /* the demo's past is that of other VMs */
	simstore_stock(p->sim);
	p->conf.sim.demo = true;
	for (uint32_t vm = 0; vm < VMS; vm++)
		p->guests[vm].host = p->sim->vms[vm].home;
	start_guard(p);
}

static void
close_pair(struct pair *p)
{
	guard_free(p->guard);
	desk_free(&p->desk);
	p->desk.b->ops->free(p->desk.b);
	conf_free(&p->conf);
	arena_free(&p->texts);
	x_free(p->notices);
}

/* Returns the number of failovers. */
static int64_t
play(uint64_t seed)
{
	struct pair p = { .seed = seed };
	size_t records = 0;

	open_pair(&p);
	pass(&p, 60);
	for (size_t at = 0; copyindex_next(p.desk.m, NULL, &at) != NULL;)
		records++;
	assert_int_equal(records, HOSTS * VMS);
	for (int i = 0; i < FAULTS; i++) {
		fault(&p);
		pass(&p, 1 + prng_below(&p.rng, 150));
	}
	for (uint32_t vm = 0; vm < VMS; vm++)
		for (int s = 0; !runs(&p, vm); s += 60) {
			expect(&p, s < END_S, vm, "stays down");
			follow_alarm(&p, vm);
			power(&p, 0, true);
			power(&p, 1, true);
			pass(&p, 60);
		}
	close_pair(&p);
	return p.guests[0].epoch + p.guests[1].epoch;
}

static void
no_vm_starts_from_an_outdated_copy(void **state)
{
	const char *only = getenv("REPLICAS_SEED");
	int64_t failovers = 0;

	(void)state;
	if (only != NULL) {
		play(strtoull(only, NULL, 10));
		return;
	}
	for (uint64_t seed = 1; seed <= cases_of(SEEDS); seed++)
		failovers += play(seed);
	print_message("%" PRId64 " failovers\n", failovers);
	assert_true(failovers > 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_vm_starts_from_an_outdated_copy),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
