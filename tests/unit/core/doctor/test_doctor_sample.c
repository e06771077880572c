/* On random clusters, doctor finds by its samples what it finds by asking each
 * host about each VM. */
#include <stdio.h>
#include <string.h>

#include "core/actions/migrate_audit.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/prng.h"
#include "core/doctor/doctor.h"
#include "core/model/inventory.h"
#include "tests/lib/unit.h"
#include "tests/lib/world.h"

enum { HOSTS = 4, VMS = 24, SEEDS = 40, TEXT = 160 };

/* They run on h0 and h1, whose default bridges may differ. */
static struct guest {
	char name[TEXT / 8], path[TEXT / 4], definition[TEXT];
	struct obs_disk disk;
	struct obs_nic nic;
	uint32_t host;
	bool has_disk[HOSTS];
} guests[VMS];

static struct world w;
static struct prng dice;
static uint64_t seed;

static bool
one_in(uint32_t n)
{
	return prng_below(&dice, n) == 0;
}

static void
add_guest(uint32_t i, struct buf *listing)
{
	struct guest *g = &guests[i];
	const bool is_local = one_in(4), is_file = one_in(8);
	struct obs_dom *d;

	snprintf(g->name, sizeof g->name, "vm%u", i);
	snprintf(g->path, sizeof g->path, "%s/vm%u",
	    is_file      ? "/srv" :
		is_local ? "/dev/own" :
			   "/dev/san",
	    i);
	g->disk = (struct obs_disk){ .vdev = "xvda", .target = g->path };
	g->host = i % 2;
	g->nic = (struct obs_nic){ .bridge = one_in(4) ? "br1" : "br0" };
	snprintf(g->definition, sizeof g->definition,
	    "name='vm%u'\nkernel='/boot/"
	    "%d'\nvif=['bridge=%s']\ndisk=['%s,raw,xvda,w']\n",
	    i, one_in(4), g->nic.bridge, g->disk.target);
	if (one_in(3))
		g->nic.bridge = NULL;
	d = world_dom(&w, g->host, i + 1, i + 1, g->name);
	d->disks = &g->disk;
	d->nics = &g->nic;
	d->ndisks = d->nnics = 1;
	for (uint32_t host = 0; host < HOSTS; host++) {
		g->has_disk[host] =
		    host == g->host || (!is_local && !one_in(12));
		if (g->has_disk[host] && !is_file)
			buf_printf(listing, "h%u\tvolume\t%s\t1\t\t\tid%u\n",
			    host, g->path, i);
	}
}

static void
report(uint32_t host)
{
	const char *setup =
	    one_in(3) ? "xl.conf\tvif.default.bridge\tbr2\n" : "\n";
	struct def_file files[VMS + 1] = { { HOSTSETUP_PATH, setup,
	    strlen(setup), -1 } };
	size_t n = 1;

	for (const struct guest *g = guests; g < guests + VMS; g++)
		if (host == g->host || one_in(8))
			files[n++] = (struct def_file){ g->name, g->definition,
				strlen(g->definition), -1 };
	world_link(&w, host, LINK_LIVE, NULL);
	world_send(&w, host);
	world_report(&w, host, files, n);
}

static void
make_cluster(void)
{
	struct buf listing = BUF_INIT(BUF_UNLIMITED);

	prng_init(&dice, seed);
	world_init(&w, 1, HOSTS);
	w.hold_defs = true;
	for (uint32_t i = 0; i < VMS; i++)
		add_guest(i, &listing);
	for (uint32_t host = 0; host < HOSTS; host++) {
		report(host);
		buf_printf(&listing,
		    "h%u\tpool\tlvm\tsan\t99\t9\tsan\nh%u\tlisted\n", host,
		    host);
	}
	buf_puts(&listing, "h1\tpool\tlvm\town\t99\t9\tother\n");
	buf_puts(&listing, "h0\tpool\tlvm\town\t99\t9\town\n\tlisted\n");
	inventory_read(w.model, listing.p, listing.len);
	buf_free(&listing);
}

/* A host lacks one in seven of the bridges and files. */
static bool
has(uint32_t host, const char *arg)
{
	for (const struct guest *g = guests; g < guests + VMS; g++)
		if (arg[0] == '-' && strcmp(arg + 2, g->path) == 0)
			return g->has_disk[host];
	return hash_more(seed * HOSTS + host, arg, strlen(arg)) % 7 != 0;
}

static void
answer(struct probes *p, uint32_t host, char *lines)
{
	char *line, text[TEXT];

	while ((line = strtok_r(lines, "\n", &lines)) != NULL) {
		const char *arg = strchr(line, ' ') + 1;
		const bool yes = has(host, arg);

		snprintf(text, sizeof text, "xendeck-probe:%.*s:%s\t%s\t%s\n",
		    (int)(arg - line) - 1, line, yes ? "yes" : "no", arg,
		    yes ? "block 1024 lvm:a" : "");
		assert_int_equal(probes_add(p, host, text, strlen(text), w.now),
		    1);
	}
}

static void
ask(struct doctor *d, struct probes *p, enum doctor_round round, bool samples)
{
	struct buf lines[HOSTS];

	for (uint32_t host = 0; host < HOSTS; host++)
		buf_init(&lines[host], BUF_UNLIMITED);
	FOR_EACH_VM (vm, w.model) {
		if (samples)
			doctor_ask_vm(lines, d, round, vm);
		for (uint32_t host = 0; !samples && host < HOSTS; host++)
			migrate_audit_ask(lines, w.model, vm, host);
	}
	for (uint32_t host = 0; host < HOSTS; host++) {
		if (lines[host].len > 0)
			answer(p, host, lines[host].p);
		buf_free(&lines[host]);
	}
}

/* Appends the findings, and returns the number of questions. */
static size_t
examine(struct buf *out, bool samples)
{
	struct probes p = { .n = 0 };
	struct doctor d = { .m = w.model, .probes = &p };
	size_t asked;

	for (enum doctor_round round = 0; round < DOCTOR_ROUNDS; round++)
		ask(&d, &p, round, samples);
	FOR_EACH_VM (vm, w.model)
		doctor_vm(&d, vm);
	for (size_t i = 0; i < d.found.n; i++)
		buf_printf(out, "%s: %s\n", d.found.v[i].subject,
		    d.found.v[i].text);
	asked = p.n;
	probes_free(&p);
	doctor_free(&d);
	return asked;
}

static void
samples_hide_no_finding(void **state)
{
	struct buf all = BUF_INIT(BUF_UNLIMITED),
		   sampled = BUF_INIT(BUF_UNLIMITED);
	size_t saved = 0;

	(void)state;
	for (seed = 1; seed <= SEEDS; seed++) {
		const size_t from = all.len;

		make_cluster();
		saved += examine(&all, false) - examine(&sampled, true);
		assert_string_equal(sampled.p + from, all.p + from);
		world_free(&w);
	}
	assert_in_range(saved, SEEDS * HOSTS, SEEDS * HOSTS * VMS);
	assert_non_null(strstr(all.p, "has no bridge br1"));
	assert_non_null(strstr(all.p, "/boot/1"));
	assert_non_null(strstr(all.p, "h1: /dev/san/"));
	assert_non_null(strstr(all.p, "local thick LVM"));
	assert_null(strstr(all.p, "not checked"));
	buf_free(&all);
	buf_free(&sampled);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(samples_hide_no_finding),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
