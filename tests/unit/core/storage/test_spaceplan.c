/* Whether a pair's copies fit. Each host has a pool of 2,048 GiB, and one VM.
 */
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/hosts/hoststore.h"
#include "core/storage/spaceplan.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

#define GIB (INT64_C(1) << 20)

static struct world w;

static void
make_pair(int64_t gib_each, const char *more)
{
	struct buf listing = BUF_INIT(BUF_UNLIMITED);

	world_init(&w, 1, 2);
	for (uint32_t i = 0; i < 2; i++) {
		char name[8], text[80];

		snprintf(name, sizeof name, "vm%u", i);
		snprintf(text, sizeof text,
		    "name = '%s'\ndisk = [ '/dev/vg/%s,raw,xvda,rw' ]\n", name,
		    name);
		defset_add_text(&w.defs[i], name, text);
		world_send(&w, i);
		buf_printf(&listing,
		    "h%u\tpool\tthin\tvg/pool\t%lld\t%lld\n"
		    "h%u\tvolume\t/dev/vg/"
		    "%s\t%lld\tpool\t\t\t%lld\nh%u\tlisted\n",
		    i, (long long)(2048 * GIB),
		    (long long)((2048 - gib_each) * GIB), i, name,
		    (long long)(2000 * GIB), (long long)(gib_each * GIB), i);
	}
	buf_printf(&listing, "%s\tlisted\n", more);
	world_pass(&w, 1000);
	inventory_read(w.model, listing.p, listing.len);
	buf_free(&listing);
}

/* Twice, as a command and a rule may ask for the same copy. */
static void
add_copies(struct spaceplan *p, const char *store)
{
	for (int twice = 0; twice < 2; twice++)
		FOR_EACH_VM (vm, w.model) {
			spaceplan_add_disks(p, vm, 1 - vm->def_host, NULL,
			    SPACE_REPLICAS);
			spaceplan_add_backup(p, vm, store, NULL);
		}
}

static void
a_pool_holds_all_data_twice(void **state)
{
	static const struct {
		int64_t gib_each;
		enum spaceplan_fit fit;
	} rows[] = { { 1, SPACEPLAN_FITS }, { 400, SPACEPLAN_FITS },
		{ 450, SPACEPLAN_TIGHT }, { 750, SPACEPLAN_TOO_SMALL } };
	int64_t last_kb = 0;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		int64_t kb = rows[i].gib_each * GIB;
		const struct pool *pool;
		struct hoststore store;
		struct spaceplan p;
		struct space after;
		struct plan steps;
		struct err err;

		make_pair(rows[i].gib_each, "");
		pool = inventory_of(w.model)->pools;
		plan_init(&steps);
		if (hoststore_plan(&store, &steps, pool, 0, w.model, &err) != 0)
			fail_msg("%s", err.msg);
		assert_true(store.kb >= last_kb);
		last_kb = store.kb;
		spaceplan_init(&p, w.model, &w.conf);
		spaceplan_add_store(&p, store.name, pool, store.kb);
		add_copies(&p, store.name);
		assert_int_equal(spaceplan_judge_pool(&after, &p, pool),
		    rows[i].fit);
		assert_int_equal(after.kb[SPACE_REPLICAS], kb);
		assert_int_equal(after.used_kb, 4 * kb);
		assert_true(after.is_estimate[SPACE_STORE]);
		assert_int_equal(spaceplan_judge_store(p.stores),
		    SPACEPLAN_FITS);
		spaceplan_free(&p);
		plan_free(&steps);
		world_free(&w);
	}
}

static void
a_store_elsewhere_is_judged_by_its_disk(void **state)
{
	static const struct {
		const char *line;
		enum spaceplan_fit fit;
	} rows[] = { { "", SPACEPLAN_FITS },
		{ "\tstore\tmain\t9000000\t8000000\n", SPACEPLAN_FITS },
		{ "\tstore\tmain\t9000000\t1500000\n", SPACEPLAN_TIGHT },
		{ "\tstore\tmain\t9000000\t900000\n", SPACEPLAN_TOO_SMALL } };

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct spaceplan p;

		make_pair(1, rows[i].line);
		spaceplan_init(&p, w.model, &w.conf);
		add_copies(&p, CONFSTORE_MAIN);
		assert_int_equal(p.stores->more.kb, 2 * GIB);
		assert_int_equal(spaceplan_judge_store(p.stores), rows[i].fit);
		spaceplan_free(&p);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_pool_holds_all_data_twice),
		cmocka_unit_test(a_store_elsewhere_is_judged_by_its_disk),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
