/* Who fills a pool. */
#include <string.h>

#include "core/storage/owners.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

/* Sizes are in KiB. web has the disks "web" and "data" in each pool. */
#define THIN(free)     "h0\tpool\tthin\tvg/pool\t1000\t" #free "\n"
#define LV(name, used) "h0\tvolume\t/dev/vg/" name "\t900\tpool\t\t\t" used "\n"
#define THICK          "h0\tpool\tlvm\tvg\t1000\t400\n"
#define FAT(name, kb, origin)                                                  \
	"h0\tvolume\t/dev/vg/" name "\t" #kb "\t\t" origin "\t\t0\n"
#define ZFS "h0\tpool\tzfs\ttank\t1000\t700\n"
#define ZVOL(name, used)                                                       \
	"h0\tvolume\t/dev/zvol/tank/" name                                     \
	"\t900\t\t\t\t800\t0\t16384\t\t" #used "\n"
#define DIR(reflinks) "h0\tpool\tdir\t/srv\t1000\t500\t\t" reflinks "\n"
#define IMAGE(name)   "h0\tvolume\t/srv/" name "\t900\t\t\t\t200\n"

/* Each volume is "WORDS KB", and the first of a VM has "/TOTAL". */
static const struct example {
	const char *listing, *volumes;
	int64_t snapshots_kb;
	bool may_count_twice;
} examples[] = {
	{ THIN(1000), "", 0, false },
	{ THIN(300) LV("data", "100") LV("replica.db..db", "250")
		LV("snap.old..web", "190") LV("spare", "0") LV("web", "200")
		    LV("xdrep.1.h1..db", "250") LV("xendeck-backups", "50"),
	    "disk of web 200/300, disk of web 100, snapshot 'old' of web -2, "
	    "replica of db 250/250, change tracking of db -2, "
	    "backup store 50/50, spare (no VM) 0/0",
	    100, true },
	{ THIN(400) LV("web", "100")
		LV("deleted.web-lost.20260101T000000Z..web", "300")
		    LV("deleted.old-deleted.20260101T000000Z..old", "200"),
	    "disk of web 100/400, web-lost, set aside 300, "
	    "old-deleted, set aside 200/200",
	    0, true },
	/* What is left may belong to the volume that is not active. */
	{ THIN(400) LV("web", "100") LV("data", "") LV("snap.a..web", ""),
	    "disk of web 100/>100, disk of web -1, snapshot 'a' of web -2", 0,
	    true },
	{ THICK FAT("root", 200, "") FAT("web", 150, "")
		FAT("by-hand", 100, "web"),
	    "disk of web 150/250, snapshot of web 100, root (no VM) 200/200", 0,
	    false },
	{ ZFS ZVOL("web", 290) ZVOL("snap.a..web", 10),
	    "disk of web 290/300, snapshot 'a' of web 10", 0, false },
	{ DIR("no-reflinks") IMAGE("web") IMAGE("snap.a..web"),
	    "disk of web 200/400, snapshot 'a' of web 200", 0, false },
	{ DIR("") IMAGE("web") IMAGE("snap.a..web"),
	    "disk of web 200/200, snapshot 'a' of web -2", 0, true },
};

static void
put_volumes(struct buf *out, const struct owners *o)
{
	char words[OWNERS_TEXT];

	for (const struct owned *x = o->v; x < o->v + o->n; x++) {
		buf_printf(out, "%s%s %lld", x > o->v ? ", " : "",
		    owners_describe(words, x), (long long)x->kb);
		if (x->is_first)
			buf_printf(out, "/%s%lld",
			    x->is_total_partial ? ">" : "",
			    (long long)x->total_kb);
	}
}

static void
each_vm_has_its_sum(void **state)
{
	static const char web[] =
	    "name = 'web'\ndisk = [ '/dev/vg/web,raw,xvda,rw', "
	    "'/dev/vg/data,raw,xvdb,rw', '/dev/zvol/tank/web,raw,xvdc,rw', "
	    "'/srv/web,raw,xvdd,rw' ]\n";

	(void)state;
	for (const struct example *e = examples;
	     e < examples + sizeof examples / sizeof *examples; e++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);
		struct owners o;
		struct world w;

		world_init(&w, 1, 1);
		defset_add_text(&w.defs[0], "web", web);
		world_send(&w, 0);
		world_pass(&w, 1000);
		inventory_read(w.model, e->listing, strlen(e->listing));
		owners_of(&o, w.model, inventory_of(w.model)->pools);
		put_volumes(&text, &o);
		assert_string_equal(text.len > 0 ? text.p : "", e->volumes);
		assert_int_equal(o.snapshots_kb, e->snapshots_kb);
		assert_int_equal(o.may_count_twice, e->may_count_twice);
		buf_free(&text);
		owners_free(&o);
		world_free(&w);
	}
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_vm_has_its_sum),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
