/* Guard's schedule of rounds, for 30 VMs of one simulated host, in virtual
 * time. The real job engine runs them. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "backends/config/confread.h"
#include "backends/sim/sim.h"
#include "backends/sim/simstore.h"
#include "core/base/str.h"
#include "core/jobs/purpose.h"
#include "core/pools/replicate.h"
#include "core/storage/replicator.h"
#include "tests/lib/desk.h"
#include "tests/lib/unit.h"

enum {
	VMS = 30,
	TICK_MS = 250,
	TURN_MS = 2000,    /* as in guarding.c */
	LISTING_MS = 1000, /* of both hosts' storage */
	ROUND_MS = 1000,   /* and up to as much again */
	BIG_KB = 200 << 20,
};

struct rig {
	struct prng rng;
	struct conf conf;
	struct desk desk;
	struct guard_io io;
	struct mono due;
	bool is_listing;
	struct runner_ops slow;
	char first[VMS][TASK_VALUE]; /* the VMs of the first rounds to start */
	int started, rounds, logged, listings;
	int64_t oldest_ms;
};

static struct rig rig;
static const struct runner_ops *simulated;

static uint64_t
apply(void *arg, const struct plan *p)
{
	(void)arg;
	rig.rounds++;
	rig.logged +=
	    !purpose_is_quiet(&p->steps->req, &p->steps[p->n - 1].req);
	return jobs_add(rig.desk.jobs, p, "guard", rig.desk.now,
	    desk_wall(rig.desk.now));
}

static void
notice(void *arg, const struct notice *n)
{
	(void)arg;
	notice_apply(rig.desk.m, n);
}

static void
on_write(void *arg, const struct job_effect *e)
{
	(void)arg;
	jobs_notices_of(e, rig.desk.m, &(struct notice_sink){ notice, NULL });
	if (e->record == RECORD_INTENT && e->step == 0 && rig.started < VMS)
		rig.started += replicate_vm_of(rig.first[rig.started],
		    &e->job->steps[e->step].plan.req);
}

/* The simulator counts a run's time from that moment on. */
static int
start_slowly(struct runner *r, const struct run *run, struct mono now)
{
	int64_t ms = strcmp(run->argv[4], "list") == 0 ?
	    LISTING_MS :
	    ROUND_MS + (int64_t)prng_below(&rig.rng, ROUND_MS);

	return simulated->start(r, run, mono_add_ms(now, ms));
}

static void
schedule(void)
{
	struct desk *d = &rig.desk;

	if (asking_count(&d->asking) > 0 || !mono_reached(rig.due, d->now))
		return;
	if (rig.is_listing)
		replicator_run(&rig.io, 0);
	rig.is_listing = !rig.is_listing && replicator_is_due(&rig.io, 0);
	rig.listings += rig.is_listing;
	if (rig.is_listing)
		asking_inventory(&d->asking, d->m,
		    &(struct inventory_want){ .parts = WANT_POOLS }, d->now);
	else
		rig.due = mono_add_ms(d->now, TURN_MS);
}

/* A replica is as old as the beginning of its round. */
static void
watch_ages(void)
{
	const struct model *m = rig.desk.m;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_REPLICATED, n)) != NULL;)
		if (notice_since_ms(m, notice_at_ms(n)) > rig.oldest_ms)
			rig.oldest_ms = notice_since_ms(m, notice_at_ms(n));
}

static void
pass(int seconds)
{
	struct desk *d = &rig.desk;

	for (int ms = TICK_MS; ms <= seconds * 1000; ms += TICK_MS) {
		struct mono now = mono_add_ms(d->now, TICK_MS);

		d->b->ops->postpoll(d->b, NULL, now, desk_wall(now));
		desk_turn(d, now);
		watch_ages();
		if (ms % GUARD_TURN_MS == 0)
			schedule();
		for (int write = 0; write < 2; write++) {
			desk_effects(d);
			desk_turn(d, now);
		}
	}
}

static void
read_settings(void)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct conf_errors errors;

	buf_puts(&text,
	    "clusters = ( { name = \"c\";\n"
	    "  hosts = ( { name = \"a\"; }, { name = \"b\"; } ); } );\n"
	    "pools = ( { type = \"thin\"; location = \"vg0/thin\"; } );\n"
	    "replicas = ( { match = \"*\"; to = [ \"b\" ]; every = \"1 min\"; "
	    "} );\n"
	    "simulator = { hosts = ( { name = \"a\"; }, { name = \"b\"; } );\n"
	    "  vms = (\n");
	for (int i = 0; i < VMS; i++)
		buf_printf(&text,
		    "%s{ name = \"vm%02d\"; host = \"a\"; memory = \"256 "
		    "MiB\"; }",
		    i > 0 ? "," : "", i);
	buf_puts(&text, "); };\n");
	conf_init(&rig.conf);
	conf_errors_init(&errors);
	assert_int_equal(confread_text("rig", text.p, text.len, &rig.conf,
			     &errors),
	    0);
	conf_errors_free(&errors);
	buf_free(&text);
	rig.conf.simulated = rig.conf.sim.demo = true;
}

/* The later a VM's name, the smaller its disk. The first two are big. */
static void
stock(struct simworld *w)
{
	rig.conf.sim.demo = false; /* the demo's past is that of other VMs */
	simstore_stock(w);
	rig.conf.sim.demo = true;
	for (struct simstored *s = w->stored; s < w->stored + w->nstored; s++) {
		const char *number = str_after(s->name, "/dev/vg0/vm");
		int64_t n = number != NULL ? strtol(number, NULL, 10) : 0;

		if (number != NULL && strchr(number, '-') != NULL)
			s->kb = 4; /* some have a second disk */
		else if (number != NULL)
			s->kb = n < 2 ? BIG_KB : (VMS - n) << 12;
	}
}

static int
open_rig(void **state)
{
	struct event_sink sink;
	struct backend *sim;

	(void)state;
	rig = (struct rig){ .is_listing = false };
	prng_init(&rig.rng, 1);
	read_settings();
	desk_init(&rig.desk, "guard", &rig.conf, &rig.rng);
	rig.desk.on_write = on_write;
	rig.desk.is_prompt = true;
	sink = desk_sink(&rig.desk);
	rig.conf.sim.pair = true; /* for its thin pools alone */
	sim = sim_new(&rig.conf, &sink, rig.desk.now);
	rig.conf.sim.pair = false;
	desk_open(&rig.desk, sim, false, rig.desk.now);
	stock(sim_world(sim));
	simulated = rig.desk.runners.v[1]->ops;
	rig.slow = *simulated;
	rig.slow.start = start_slowly;
	rig.desk.runners.v[1]->ops = &rig.slow;
	rig.io = (struct guard_io){ .model = rig.desk.m,
		.jobs = rig.desk.jobs,
		.apply = apply,
		.notice = notice };
	notice_follow(rig.desk.m);
	rig.due = mono_add_ms(rig.desk.now, 10000); /* the hosts report first */
	return 0;
}

static int
close_rig(void **state)
{
	(void)state;
	desk_free(&rig.desk);
	rig.desk.b->ops->free(rig.desk.b);
	conf_free(&rig.conf);
	return 0;
}

static int
place_of(const char *vm)
{
	int i = 0;

	while (i < VMS && strcmp(rig.first[i], vm) != 0)
		i++;
	return i;
}

static void
small_first_copies_begin_first(void **state)
{
	(void)state;
	pass(55);
	assert_int_equal(rig.started, VMS);
	assert_string_equal(rig.first[0], "vm29");
	assert_true(place_of("vm03") < place_of("vm02"));
	/* The big ones have places of their own, and take none of these. */
	assert_true(place_of("vm01") < 4 && place_of("vm00") < 4);
	assert_int_equal(rig.logged, VMS);
}

static void
no_replica_gets_older_than_every(void **state)
{
	enum { MINUTES = 10 };

	(void)state;
	pass(MINUTES * 60);
	print_message("%d rounds, %d listings; the oldest replica: %" PRId64
		      " ms\n",
	    rig.rounds, rig.listings, rig.oldest_ms);
	assert_in_range(rig.oldest_ms, 45000, 60000);
	assert_in_range(rig.rounds, VMS * MINUTES, VMS * MINUTES * 3 / 2);
	assert_true(rig.listings * 8 < rig.rounds);
	assert_int_equal(rig.logged, VMS);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(small_first_copies_begin_first,
		    open_rig, close_rig),
		cmocka_unit_test_setup_teardown(
		    no_replica_gets_older_than_every, open_rig, close_rig),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
