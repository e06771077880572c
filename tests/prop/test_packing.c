/* Whether there is room for all, against every way there is, over random fleets with
 * random rules. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "core/planner/packing.h"
#include "tests/lib/fleets.h"

enum { FLEETS = 3000, VICTIMS_MAX = 7, TEXT_MAX = 1 << 20 };

static bool
fits_any_way(struct seats *s, const uint32_t *vms, size_t n)
{
	for (uint32_t host = 0; n > 0 && host < s->f->nhosts; host++) {
		size_t mark = seats_mark(s);
		bool fits;

		if (seats_judge(s, vms[0], host) != SEAT_OK)
			continue;
		seats_put(s, vms[0], host);
		fits = fits_any_way(s, vms + 1, n - 1);
		seats_undo(s, mark);
		if (fits)
			return true;
	}
	return n == 0;
}

/* Of the host that has most of those that can be tried. */
static size_t
victims(uint32_t *vms, struct seats *s)
{
	const struct fleet *f = s->f;
	size_t most = 0, n = 0;
	uint32_t host = 0;

	for (uint32_t h = 0; h < f->nhosts; h++) {
		size_t here = 0;

		for (uint32_t v = s->first[h]; v != FLEET_NONE; v = s->next[v])
			here++;
		if (here > most && here <= VICTIMS_MAX) {
			most = here;
			host = h;
		}
	}
	if (most == 0)
		return 0;
	for (uint32_t v = s->first[host]; v != FLEET_NONE; v = s->next[v])
		vms[n++] = v;
	seats_kill(s, host);
	return n;
}

/* Also in how many it takes a search to see that all fit, and in how many they do
 * not. */
struct tally {
	unsigned searched, fit_not;
};

static void
judge(const struct fleetcase *c, uint64_t seed, struct tally *t)
{
	uint32_t vms[VICTIMS_MAX];
	long work = 1000000;
	const long all = work;
	struct seats s;
	struct buf text;
	size_t n;
	bool fits;

	seats_init(&s, &c->f);
	n = victims(vms, &s);
	fits = fits_any_way(&s, vms, n);
	if (packing_seat(&s, vms, n, &work) !=
	    (fits ? PACKING_FITS : PACKING_FITS_NOT)) {
		buf_init(&text, TEXT_MAX);
		fleetcase_text(&text, c);
		fail_msg("seed %llu: %zu VMs %s\n%s", (unsigned long long)seed,
		    n, fits ? "fit" : "do not fit", text.p);
	}
	for (size_t i = 0; i < n; i++)
		assert_true((s.at[vms[i]] != FLEET_NONE) == fits);
	t->searched += fits && work < all;
	t->fit_not += !fits;
	seats_free(&s);
}

static void
whatever_the_rules(void **state)
{
	static const struct fleets_size size = { 6, 24, REORG_BALANCE, false };
	struct tally t = { 0 };

	(void)state;
	for (uint64_t seed = 1; seed <= FLEETS; seed++) {
		struct fleetcase c;

		fleets_make(&c, seed, &size);
		judge(&c, seed, &t);
		fleetcase_free(&c);
	}
	assert_true(t.fit_not > FLEETS / 20);
}

/* What is free is just what is needed, or a little less in one place and more in
 * another. */
static void
however_tight(void **state)
{
	enum { HOSTS = 3, UNIT_KB = 1024 };
	struct tally t = { 0 };

	(void)state;
	for (uint64_t seed = 1; seed <= FLEETS; seed++) {
		int64_t free_kb[HOSTS] = { 0 };
		char names[HOSTS + VICTIMS_MAX][4];
		struct fleetcase c = { .want.goal = REORG_BALANCE };
		struct prng r;

		prng_init(&r, seed);
		fleet_init(&c.f);
		fleet_add_host(&c.f, "a")->mem_kb = 1000 * UNIT_KB;
		for (uint32_t i = 0; i < VICTIMS_MAX; i++) {
			char *name = names[HOSTS + i];
			struct fleet_vm *vm;

			snprintf(name, sizeof names[0], "v%u", (unsigned)i);
			vm = fleet_add_vm(&c.f, name);
			vm->at = 0;
			vm->mem_kb = prng_between(&r, 1, 20) * UNIT_KB;
			free_kb[prng_below(&r, HOSTS)] += vm->mem_kb;
		}
		if (seed % 2 == 0) {
			free_kb[0] += UNIT_KB;
			free_kb[1] -= free_kb[1] > 0 ? UNIT_KB : 0;
		}
		for (uint32_t i = 0; i < HOSTS; i++) {
			snprintf(names[i], sizeof names[0], "h%u", (unsigned)i);
			fleet_add_host(&c.f, names[i])->mem_kb = free_kb[i];
		}
		fleet_seal(&c.f);
		judge(&c, seed, &t);
		fleetcase_free(&c);
	}
	assert_true(t.searched > FLEETS / 20);
	assert_true(t.fit_not > FLEETS / 20);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(whatever_the_rules),
		cmocka_unit_test(however_tight),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
