/* On random clusters, the indexes of the safety rules agree with a walk through
 * all VMs, or all steps. */
#include <string.h>

#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/model/diskid.h"
#include "core/safety/safety_priv.h"
#include "core/safety/safety_starts.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { HOSTS = 4, DOMIDS = 3, SEEDS = 150, CHANGES = 40, STARTS = 8 };

#define COUNT(v) (sizeof(v) / sizeof *(v))
#define ANY(v)   ((v)[below(COUNT(v))])

static const char *const names[] = { "db", "web", "mail" };
static const char *const domains[] = { "db", "web", "db--incoming", NULL };
static const char *const targets[] = { "/dev/v/a", "/dev/mapper/v-a",
	"/dev/v/b", "/dev/sdb", "/dev/sdc1", "/dev/drbd1", "/vm/a", "/mnt/a",
	"/srv/a", "/link" };
static const char *const facts[] = { "id\t/dev/v/a\tLVM-1\n",
	"id\t/dev/v/a\tLVM-2\n", "id\t/dev/v/b\tLVM-1\n",
	"id\t/dev/sdb\tnaa.600\n", "id\t/dev/sdc1\tpart1-mpath-3600\n",
	"real\t/dev/v/a\t/dev/dm-1\n", "real\t/dev/v/b\t/dev/drbd1\n",
	"real\t/link\t/vm/a\n", "real\t/link\t/srv/a\n", "nfs\t/vm\th0:/srv\n",
	"nfs\t/mnt\tnas:/export\n", "share-id\t/vm\t192.0.2.1:/x\n",
	"share-id\t/mnt\t192.0.2.1:/x\n", "clusterfs\t/srv\tocfs2\n" };

static struct world w;
static struct prng dice;

static uint32_t
below(size_t n)
{
	return (uint32_t)prng_below(&dice, (uint32_t)n);
}

/* --- Domains --- */

static void
change(uint32_t host)
{
	uint32_t domid = 1 + below(DOMIDS), uuid = below(4);
	struct mono next = MONO_NEVER;

	if (obs_find(&w.obs[host], domid) != NULL)
		world_undom(&w, host, domid);
	if (below(3) > 0)
		world_dom(&w, host, domid, uuid, ANY(domains));
	world_link(&w, host, LINK_LIVE, NULL);
	world_send(&w, host);
	world_pass(&w, below(4000));
	if (below(4) == 0) {
		world_link(&w, host, LINK_DOWN, "cut");
		model_swear(w.model, host, ANY(names), ++w.wall_ms);
	}
	model_tick(w.model, w.now, w.wall_ms, &next);
}

static void
check_host(uint32_t host, const struct vm *vm)
{
	const struct vm *other;
	size_t indexed = 0, copies = 0;

	for (size_t at = 0; (other = mentions_on_host(w.model, host, &at));)
		indexed += other == vm;
	for (size_t i = 0; i < vm->ncopies; i++)
		copies += vm->copies[i].host == host;
	assert_int_equal(indexed, copies);
}

static size_t
check_meant(uint32_t cluster, const char *name)
{
	const struct uuid uuid = world_uuid(below(4));
	const struct question q = { w.model, cluster, &uuid, .name = name };
	const struct mentions_vms meant = safety_meant(&q);
	size_t n = 0;

	FOR_EACH_VM (vm, w.model)
		if (safety_is_meant(&q, vm))
			assert_true(n < meant.n && meant.v[n++] == vm);
	assert_int_equal(n, meant.n);
	x_free(meant.v);
	return n;
}

static void
no_domain_is_missed(void **state)
{
	size_t several = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		prng_init(&dice, seed);
		world_init(&w, 2, HOSTS / 2);
		world_def(&w, 0, "db");
		for (uint32_t i = 0; i < CHANGES; i++) {
			change(below(HOSTS));
			FOR_EACH_HOST (h, w.model)
				FOR_EACH_VM (vm, w.model)
					check_host(h->id, vm);
			several += check_meant(i % 2, ANY(domains)) > 1;
		}
		world_free(&w);
	}
	assert_true(several > SEEDS);
}

/* --- Disks --- */

/* Each VM's file has its name. */
static void
send_files(uint32_t host)
{
	struct def_file files[COUNT(names) + 1];
	struct buf setup = BUF_INIT(HOSTSETUP_MAX);
	char *texts[COUNT(names)];

	buf_puts(&setup, "link\tlo\tother\n");
	for (size_t i = 0; i < COUNT(facts); i++)
		buf_puts(&setup, below(2) == 0 ? facts[i] : "");
	files[0] = (struct def_file){ HOSTSETUP_PATH, setup.p, setup.len, -1 };
	for (size_t i = 0; i < COUNT(names); i++) {
		const char *first = ANY(targets), *second = ANY(targets);

		texts[i] = x_asprintf(
		    "name='%s'\ndisk=['%s,raw,xvda,%s','%s,raw,xvdb,w']\n",
		    names[i], first, below(3) == 0 ? "w" : "r", second);
		files[i + 1] = (struct def_file){ names[i], texts[i],
			strlen(texts[i]), -1 };
	}
	world_report(&w, host, files, COUNT(files));
	buf_free(&setup);
	for (size_t i = 0; i < COUNT(names); i++)
		x_free(texts[i]);
}

static void
check_keys(void)
{
	struct diskid ids[2];
	struct diskid_keys keys[2];
	bool shared = false;

	for (size_t i = 0; i < 2; i++) {
		const struct obs_disk d = { .target = ANY(targets) };

		diskid_of(&ids[i], w.model, below(HOSTS), &d);
		diskid_keys(&keys[i], &ids[i]);
	}
	for (size_t i = 0; i < keys[0].n; i++)
		for (size_t k = 0; k < keys[1].n; k++)
			shared |= strcmp(keys[0].v[i], keys[1].v[k]) == 0;
	assert_true(shared ||
	    diskid_match(&w.conf, &ids[0], &ids[1]) == DISK_DIFFERENT);
}

/* Returns whether the rule objects. */
static bool
add_start(struct plan *p, const struct safety_starts *index)
{
	struct err plain = { 0 }, indexed = { 0 };
	struct request r;
	int rc = 0;

	request_init(&r, below(3) > 0 ? REQ_START : REQ_RESTORE);
	r.host = below(HOSTS);
	r.name = x_strdup(ANY(names));
	r.arg = x_strdup(ANY(names));
	for (size_t i = 0; rc == 0 && i < p->n; i++)
		rc = safety_check_pair(w.model, &r, &p->steps[i].req, &plain);
	assert_int_equal(safety_starts_check(index, p, &r, w.model, &indexed),
	    rc);
	assert_string_equal(indexed.msg, plain.msg);
	plan_add(p, &r, NULL);
	return rc != 0;
}

static void
no_second_writer_is_missed(void **state)
{
	size_t refused = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		struct plan p;
		struct safety_starts index = { .plan = &p };

		prng_init(&dice, seed);
		world_init(&w, 1, HOSTS);
		plan_init(&p);
		for (uint32_t host = 0; host < HOSTS; host++)
			send_files(host);
		for (size_t i = 0; i < COUNT(targets) * COUNT(targets); i++)
			check_keys();
		for (int i = 0; i < STARTS; i++) {
			refused += add_start(&p, &index);
			if (below(4) > 0)
				safety_starts_extend(&index, w.model);
		}
		safety_starts_free(&index);
		plan_free(&p);
		world_free(&w);
	}
	assert_in_range(refused, SEEDS, SEEDS * (STARTS - 2));
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_domain_is_missed),
		cmocka_unit_test(no_second_writer_is_missed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
