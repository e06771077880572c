/* On random clusters that keep changing, each index and shortcut agrees with a
 * walk through everything. */
#include <fnmatch.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/inventory.h"
#include "core/model/lost.h"
#include "core/model/replication.h"
#include "core/planner/fleet_devices.h"
#include "core/planner/fleet_model.h"
#include "core/protect/replicaduty.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { HOSTS = 7, SEEDS = 40, CHANGES = 25 };

#define COUNT(v) (sizeof(v) / sizeof *(v))
#define ANY(v)   ((v)[below(COUNT(v))])
#define GROUP(c) "LVM-" c "0000000000000000000000000000000"
#define RECORD(role, generation)                                               \
	"copy\tformat\t1\ncopy\tvm\tdb\ncopy\trole\t" role "\n"                \
	"copy\tgeneration\t" generation "\ncopy\tsource\th0\n"                 \
	"copy\tpeer\th5\tboot\ncopy\tend\t1\n"

static const char *const names[] = { "db", "web", "mail" };
static struct obs_disk disks[] = {
	{ .vdev = "xvda", .target = "/dev/v/a" },
	{ .vdev = "xvda", .target = "/dev/mapper/v-a" },
	{ .vdev = "xvda", .target = "/dev/v/b" },
	{ .vdev = "xvda", .target = "/dev/drbd1" },
	{ .vdev = "xvda", .target = "/vm/a" },
};
static const char *const facts[] = {
	"id\t/dev/v/a\t" GROUP("1") "a\n",
	"id\t/dev/v/b\t" GROUP("2") "b\n",
	"id\t/dev/v/c\t" GROUP("1") "c\n",
	"id\t/dev/v/d\t" GROUP("2") "d\n",
	"id\t/dev/v/a\t" GROUP("3") "a\n",
	"real\t/vm/a\t/srv/a\n",
	"real\t/dev/v/b\t/dev/drbd1\n",
	"nfs\t/vm\tnas:/vm\n",
	"link\txenbr0\tbridge\n",
	"link\tother\tbridge\n",
	"file\t/boot/k\tyes\n",
	"file\t/boot/k\tno\n",
};
static const char *const records[] = { "", "", "", "", "",
	RECORD("current", "1 00000001"), RECORD("replica", "1 00000001"),
	RECORD("current", "2 00000002 00000001") };

static struct world w;
static struct prng dice;
static size_t ruled_out;

static uint32_t
below(size_t n)
{
	return (uint32_t)prng_below(&dice, (uint32_t)n);
}

static void
change_files(uint32_t host)
{
	char *def =
	    x_asprintf("name='%s'\ndisk=['%s,raw,xvda,w']\nvif=['']\n%s",
		ANY(names), ANY(disks).target,
		below(3) == 0 ? "kernel='/boot/k'\n" : "");
	struct buf setup = BUF_INIT(HOSTSETUP_MAX);

	buf_printf(&setup, "%scopies\tlisted\tyes\n", ANY(records));
	for (size_t i = 0; i < COUNT(facts); i++)
		buf_puts(&setup, below(3) == 0 ? facts[i] : "");
	world_report(&w, host,
	    (struct def_file[]){ { HOSTSETUP_PATH, setup.p, setup.len, -1 },
		{ "/etc/xen/a.cfg", def, strlen(def), -1 } },
	    2);
	buf_free(&setup);
	x_free(def);
}

static void
change(uint32_t host)
{
	uint32_t vm = below(COUNT(names));
	char name[NOTICE_KEY];

	if (obs_find(&w.obs[host], 1) != NULL)
		world_undom(&w, host, 1);
	if (below(2) == 0) {
		struct obs_dom *d = world_dom(&w, host, 1, vm + 1, names[vm]);

		d->disks = &ANY(disks);
		d->ndisks = 1;
	}
	world_send(&w, host);
	change_files(host);
	replication_name(name, w.conf.hosts[host].name, names[vm]);
	if (below(8) == 0)
		notice_apply(w.model,
		    &(struct notice){
			below(2) ? NOTICE_OUTDATED : NOTICE_REPLICA, 0, name,
			"h0\n", w.wall_ms + NOTICE_LASTING_MS });
	world_pass(&w, 1);
}

static void
assert_user(const struct vm *vm, const char *path)
{
	struct mentions_vms users = { .v = NULL };
	size_t found = 0;

	mentions_add_users(&users, w.model, path);
	for (size_t i = 0; i < users.n; i++)
		found += users.v[i] == vm;
	assert_int_equal(found, 1);
	x_free(users.v);
}

static void
check_disk(const struct vm *vm, uint32_t host, const struct obs_disk *d)
{
	struct diskid id;

	diskid_of(&id, w.model, host, d);
	assert_user(vm, id.name);
	assert_user(vm, id.real);
}

static void
check_vm(const struct model *m, const struct vm *vm)
{
	const struct hostfilter duty = replicaduty_hosts(m, vm);
	struct devreach_scan scan;

	if (vm->ncopies > 0 && vm->detail.ndisks > 0)
		check_disk(vm, vm->host, vm->detail.disks);
	devreach_scan_begin(&scan, m, vm, false);
	FOR_EACH_HOST (h, m) {
		enum devreach reach = devreach_of(m, vm, h->id, NULL);
		const struct def *d = def_of_vm(m, vm, h->id);

		if (d != NULL)
			check_disk(vm, h->id, d->disks);
		assert_int_equal(devreach_scan_of(&scan, h->id, NULL), reach);
		if (devreach_scan_rules_out(&scan, h->id)) {
			assert_true(reach > DEVREACH_INCOMPLETE);
			ruled_out++;
		}
		if (d != NULL || replicaduty_wants(m, vm, h->id) ||
		    replicaduty_time_ms(m, vm, h->id) != 0)
			assert_true(hostfilter_passes(&duty, h->id));
	}
}

static void
cache_record(uint32_t host)
{
	const char *text = ANY(records);
	char name[] = "h0\tdb";

	name[1] = (char)('0' + host);
	notice_apply(w.model,
	    &(struct notice){ NOTICE_COPY, 0, name, text,
		text[0] != '\0' ? NOTICE_LASTING_MS : 0 });
}

static void
check_records(const struct model *m, uint32_t host)
{
	char name[] = "db";
	const struct hostcopy *c, *best = NULL;
	size_t own = 0;

	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;) {
		if (c->host != host)
			continue;
		assert_ptr_equal(copyindex_next_on(m, host, &own), c);
		if (best == NULL ||
		    c->r.lineage.generation > best->r.lineage.generation)
			best = c;
	}
	assert_null(copyindex_next_on(m, host, &own));
	assert_ptr_equal(copyindex_on(m, &(struct vm){ .name = name }, host),
	    best);
}

static void
check_fleet(const struct model *m)
{
	struct fleet quick, plain;

	fleet_for_failover(&quick, m, 0);
	fleet_of_model(&plain, m, 0);
	fleet_devices_require(&plain, m, DEVREACH_REPLICA);
	for (size_t i = 0; i < plain.nvms; i++) {
		const struct fleet_vm *a = &quick.vms[i], *b = &plain.vms[i];

		assert_true(a->claimed == b->claimed ||
		    str_same(a->claimed, b->claimed));
		for (uint32_t host = 0; host < HOSTS; host++)
			assert_int_equal(fleet_allows(a, host),
			    fleet_allows(b, host));
	}
	fleet_free(&quick);
	fleet_free(&plain);
}

static void
hosts_and_users(void **state)
{
	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		prng_init(&dice, seed);
		world_init(&w, 1, HOSTS);
		w.hold_defs = true;
		conf_add_replica(&w.conf)->match = x_strdup("*b");
		w.conf.replicas->to = x_strdup(seed % 4 ? "h0 h1" : "h[23]");
		for (int i = 0; i < CHANGES; i++) {
			change(below(HOSTS));
			if (seed % 2 == 0)
				cache_record(below(HOSTS));
			FOR_EACH_HOST (h, w.model)
				check_records(w.model, h->id);
			FOR_EACH_VM (vm, w.model)
				check_vm(w.model, vm);
			check_fleet(w.model);
		}
		world_free(&w);
	}
	assert_true(ruled_out > SEEDS);
}

static bool
check_lost(const struct model *m, const char *name)
{
	const struct vm *found = lost_find(m, 0, name);
	bool is_lost = notice_find(m, NOTICE_BACKUP, 0, name) != NULL;

	FOR_EACH_VM (vm, m)
		is_lost &= strcmp(vm->name, name) != 0;
	assert_string_equal(found != NULL ? found->name : "",
	    is_lost ? name : "");
	return is_lost;
}

/* VMs come, go and are renamed, and their backups are noted and expire. */
static void
a_backup_without_a_vm_is_lost(void **state)
{
	size_t lost = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= SEEDS; seed++) {
		prng_init(&dice, seed);
		world_init(&w, 1, 1);
		world_link(&w, 0, LINK_LIVE, NULL);
		for (int i = 0; i < CHANGES; i++) {
			const uint32_t domid = 1 + below(2);
			const int64_t until_ms =
			    below(4) > 0 ? NOTICE_LASTING_MS : 0;

			if (obs_find(&w.obs[0], domid) != NULL)
				world_undom(&w, 0, domid);
			if (below(2) == 0)
				world_dom(&w, 0, domid, domid, ANY(names));
			notice_apply(w.model,
			    &(struct notice){
				NOTICE_BACKUP, 0, ANY(names), "", until_ms });
			world_pass(&w, below(20000));
			world_send(&w, 0);
			world_pass(&w, 1);
			for (size_t k = 0; k < COUNT(names); k++)
				lost += check_lost(w.model, names[k]);
		}
		world_free(&w);
	}
	assert_true(lost > SEEDS);
}

static void
the_first_rule_counts(void **state)
{
	static const char *const words[] = { "db", "web", "mail", "*b", "d?",
		"w\\eb", "x", "y*" };

	(void)state;
	prng_init(&dice, 1);
	for (int round = 0; round < SEEDS * CHANGES; round++) {
		const char *name = ANY(names);
		const struct conf_vm *first = NULL;
		struct conf c;

		conf_init(&c);
		for (int i = 0; i < 5; i++) {
			conf_add_vm(&c)->match = x_strdup(ANY(words));
			if (below(3) == 0)
				conf_index(&c);
		}
		for (size_t i = c.nvms; i-- > 0;)
			if (fnmatch(c.vms[i].match, name, 0) == 0)
				first = &c.vms[i];
		assert_ptr_equal(conf_find_vm(&c, 0, name), first);
		conf_free(&c);
	}
}

static void
kin_have_any_prefix(void **state)
{
	static const char text[] =
	    "h0\tvolume\t/v/.a\t1\nh0\tvolume\t/v/b\t1\n"
	    "h1\tvolume\t/v/.a\t2\nh0\tvolume\t/w/snap.x...a\t4\n"
	    "h0\tvolume\t/v/deleted.y..snap.x...a\t8\n";
	int64_t here = 0, all = 0;

	(void)state;
	world_init(&w, 1, 2);
	inventory_read(w.model, text, strlen(text));
	FOR_EACH_KIN (v, inventory_of(w.model), 0, "/v/.a")
		here += v->kb;
	FOR_EACH_KIN (v, inventory_of(w.model), MODEL_NONE, "snap.z...a")
		all += v->kb;
	assert_int_equal(here, 1 + 4 + 8);
	assert_int_equal(all, here + 2);
	world_free(&w);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(hosts_and_users),
		cmocka_unit_test(a_backup_without_a_vm_is_lost),
		cmocka_unit_test(the_first_rule_counts),
		cmocka_unit_test(kin_have_any_prefix),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
