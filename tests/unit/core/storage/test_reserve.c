/* Which rounds may run while the replica's pool is in its reserve. */
#include <stdio.h>
#include <string.h>

#include "core/pools/replicate.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

/* The disk has 100 MiB of data. */
static const struct example {
	int mark_mb, replica_mb, age_hours;
	bool scheduled, runs;
} examples[] = {
	{ 100, 100, 24, false, false }, /* there is nothing to free */
	{ 100, 200, 0, false, true },
	{ 200, 200, 0, true, true },  /* the guest has trimmed */
	{ 100, 200, 1, true, false }, /* the last round could not shrink it */
	{ 100, 200, 7, true, true },
};

static void
make_pair(struct world *w, const struct example *x)
{
	char listing[1024];
	struct notice replicated;

	world_init(w, 1, 2);
	notice_follow(w->model);
	defset_add_text(&w->defs[0], "db",
	    "name = 'db'\ndisk = [ '/dev/vg/db,raw,xvda,rw' ]\n");
	w->wall_ms = INT64_C(1704067200000) + x->age_hours * INT64_C(3600000);
	world_dom(w, 0, 1, 1, "db");
	world_send(w, 0);
	world_send(w, 1);
	world_pass(w, 1000);
	replicated = notice_now(w->model, NOTICE_REPLICATED, 0, "h1/db", "h0");
	replicated.until_ms -= x->age_hours * INT64_C(3600000);
	notice_apply(w->model, &replicated);
	snprintf(listing, sizeof listing,
	    "h0\tpool\tthin\tvg/pool\t1024000\t512000\n"
	    "h0\tvolume\t/dev/vg/db\t512000\tpool\t\t\t102400\n"
	    "h0\tvolume\t/dev/vg/xdrep.20240101T000000Z.h1..db"
	    "\t512000\tpool\t\t\t%d\nh0\tlisted\n"
	    "h1\tpool\tthin\tvg/pool\t1024000\t80000\n"
	    "h1\tvolume\t/dev/vg/replica.db..db\t512000\tpool\t\t\t%d\n"
	    "h1\tlisted\n\tlisted\n",
	    x->mark_mb * 1024, x->replica_mb * 1024);
	inventory_read(w->model, listing, strlen(listing));
}

static void
only_a_round_that_may_free_space_runs(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
		struct replicate r = { .to = 1,
			.scheduled = examples[i].scheduled };
		struct err err = { .kind = ERR_NONE };
		struct world w;
		struct plan p;
		bool runs;

		make_pair(&w, &examples[i]);
		r.vm = model_vm_at(w.model, 0);
		plan_init(&p);
		runs = replicate_plan(&p, &r, w.model, &err) == 0;
		if (runs != examples[i].runs ||
		    (!runs && strstr(err.msg, "over 90 % full") == NULL))
			fail_msg("example %zu: %s", i, runs ? "runs" : err.msg);
		plan_free(&p);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_round_that_may_free_space_runs),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
