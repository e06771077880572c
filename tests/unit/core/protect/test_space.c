/* The account of a pool's space, and the advice on freeing some. */
#include <string.h>

#include "core/doctor/doctor.h"
#include "core/model/difference.h"
#include "core/model/notice.h"
#include "core/protect/space.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

/* Sizes are in KiB. The definition of web names /dev/vg/web. */
#define THIN(free) "h0\tpool\tthin\tvg/pool\t1000\t" #free "\n"
#define THICK      "h0\tpool\tlvm\tvg\t1000\t400\n"
#define LV(name, kb, used)                                                     \
	"h0\tvolume\t/dev/vg/" name "\t" #kb "\tpool\t\t\t" #used "\n"
#define FAT(name, kb, origin)                                                  \
	"h0\tvolume\t/dev/vg/" name "\t" #kb "\t\t" origin "\t\t0\n"

static const struct example {
	const char *listing, *parts, *freeable;
} examples[] = {
	{ THIN(1000), "", "" },
	{ THIN(400) LV("web", 900, 300) LV("replica.db..db", 900, 200)
		LV("xdrep.1.h1..web", 900, 290) LV("xendeck-backups", 333, 50),
	    "VMs 300K, replicas 200K, snapshots ~50K, backups 50K",
	    "50K of backups (xendeck backup delete VM --backup ID)" },
	{ THIN(100) LV("web", 900, 300) LV("deleted.db-lost..a", 900, 200)
		LV("deleted.db-lost..b", 900, 200)
		    LV("replaced.1..web", 900, 150) LV("snap.old..web", 900, 0),
	    "VMs 300K, snapshots ~50K, set aside 550K",
	    "400K set aside (xendeck purge db-lost), 150K set aside (xendeck "
	    "purge replaced.1..web), up to 50K in a snapshot (xendeck volume "
	    "delete /dev/vg/snap.old..web --on h0)" },
	/* Clones share their blocks. */
	{ THIN(600) LV("web", 900, 400) LV("deleted.db..db", 900, 400),
	    "VMs ~200K, set aside ~200K",
	    "up to 400K set aside (xendeck purge db)" },
	/* A volume that no VM names is never offered. */
	{ THICK FAT("web", 300, "") FAT("root", 200, "")
		FAT("snap.a..web", 100, "web"),
	    "VMs 300K, snapshots 100K, other 200K",
	    "100K in a snapshot (xendeck volume delete /dev/vg/snap.a..web "
	    "--on h0)" },
};

static void
make_world(struct world *w, const char *listing)
{
	static const char web[] =
	    "name = 'web'\ndisk = [ '/dev/vg/web,raw,xvda,rw' ]\n";

	world_init(w, 1, 1);
	defset_add_text(&w->defs[0], "web", web);
	world_send(w, 0);
	world_pass(w, 1000);
	inventory_read(w->model, listing, strlen(listing));
}

static void
the_parts_add_up(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
		struct buf parts = BUF_INIT(BUF_UNLIMITED);
		char advice[SPACE_ADVICE];
		const struct pool *p;
		struct world w;
		struct space s;
		int64_t sum = 0;

		make_world(&w, examples[i].listing);
		p = inventory_of(w.model)->pools;
		s = space_of(w.model, p);
		for (int part = 0; part < SPACE_PARTS; part++)
			sum += s.kb[part];
		assert_int_equal(sum, p->size_kb - p->free_kb);
		space_put_parts(&parts, &s);
		assert_string_equal(parts.len > 0 ? parts.p : "",
		    examples[i].parts);
		assert_string_equal(space_freeable(advice, w.model, p),
		    examples[i].freeable);
		buf_free(&parts);
		world_free(&w);
	}
}

static void
a_store_has_no_more_room_than_its_pool(void **state)
{
	struct world w;
	struct space s;

	(void)state;
	make_world(&w, THIN(150) LV("xendeck-backups", 333, 33));
	s = space_of(w.model, inventory_of(w.model)->pools);
	assert_int_equal(s.store_size_kb, 333);
	assert_int_equal(s.store_room_kb, s.room_kb);
	assert_true(s.room_kb > 0 && s.room_kb < 150);
	world_free(&w);
}

static void
no_state_from_before_a_surge_is_offered(void **state)
{
	char advice[SPACE_ADVICE];
	const struct pool *p;
	struct notice n;
	struct world w;

	(void)state;
	make_world(&w,
	    THICK FAT("web", 100, "") FAT("snap.a..web", 140,
		"web") FAT("deleted.web-undone..web", 130, "")
		FAT("deleted.web-lost.20260101T000000Z..old", 120, "")
		    FAT("deleted.web-replaced.20260103T000000Z..web", 60, "")
			FAT("snap.a..db", 50, "db"));
	p = inventory_of(w.model)->pools;
	assert_non_null(strstr(space_freeable(advice, w.model, p),
	    "snap.a..web"));
	n = notice_now(w.model, NOTICE_SURGE, 0, "web",
	    "20260102T000000Z 1767312000 0 0");
	notice_apply(w.model, &n);
	assert_string_equal(space_freeable(advice, w.model, p),
	    "60K set aside (xendeck purge web-replaced), 50K in a snapshot "
	    "(xendeck volume delete /dev/vg/snap.a..db --on h0)");
	world_free(&w);
}

static void
apply(void *model, const struct notice *n)
{
	notice_apply(model, n);
}

static size_t
count_leftovers(const struct model *m)
{
	struct doctor d = { .m = m };
	size_t n;

	doctor_leftovers(&d);
	n = d.found.n;
	findings_free(&d.found);
	return n;
}

static void
doctor_purges_no_side_of_an_open_difference(void **state)
{
	struct world w;
	size_t before;

	(void)state;
	make_world(&w,
	    THICK FAT("web", 100, "")
		FAT("deleted.web-differed.20260103T000000Z..web", 60, "")
		    FAT("deleted.web-lost.20260102T000000Z..web", 60, "")
			FAT("deleted.db-lost.20260102T000000Z..db", 60, ""));
	before = count_leftovers(w.model);
	difference_put(w.model, 0, "web",
	    difference_new(DIFFERENCE_REPLICA, model_wall_ms(w.model) / 1000,
		"web", "h0", "h1"),
	    &(struct notice_sink){ apply, w.model });
	assert_int_equal(count_leftovers(w.model), before - 2);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_state_from_before_a_surge_is_offered),
		cmocka_unit_test(doctor_purges_no_side_of_an_open_difference),
		cmocka_unit_test(the_parts_add_up),
		cmocka_unit_test(a_store_has_no_more_room_than_its_pool),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
