/* The storage pools of simulated hosts. simstore.c has what is in them. */
#include "backends/sim/simpool.h"

#include <string.h>

#include "backends/sim/simpair.h"
#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/prng.h"

#define GIB(n) ((int64_t)(n) << 20)

enum { OF_PAIR = SIMPOOLS_MAX, MIRRORS };

/* The demos declare these; only the first exists outside them. */
static const struct simpool pools[] = {
	{ "lvm", "vgs", "/dev/vgs", "*", "*", GIB(4096) },
	{ "drbd", "vg0", "/dev/drbd/by-res", "spatz zeisig", "ci test-db",
	    GIB(500) },
	{ "thin", "ssd/thin", "/dev/ssd", "spatz zeisig", "sandbox2 test-mail",
	    GIB(200) },
	[OF_PAIR] = { "thin", "vg0/thin", "/dev/vg0", "*", "*", GIB(200) },
	[MIRRORS] = { "mirror", "vg0/thin", "/dev/drbd/by-res", "*",
	    SIMPAIR_MIRRORED, 0 },
};

const struct poolkind *
simpool_kind(const struct simpool *p)
{
	return poolkind_named(p->word);
}

bool
simpool_has_locks(const struct simpool *p)
{
	return simpool_kind(p)->driver->groups && !simpool_kind(p)->exclusive;
}

void
simpool_attach(struct simhost *h, const struct conf *conf)
{
	size_t n = conf->sim.demo ? SIMPOOLS_MAX : 1;

	if (conf->sim.pair) {
		h->pools[h->npools++] = &pools[OF_PAIR];
		h->pools[h->npools++] = &pools[MIRRORS];
		return;
	}
	for (size_t i = 0; i < n; i++)
		if (globs_match(pools[i].hosts, h->conf->name))
			h->pools[h->npools++] = &pools[i];
}

const struct simpool *
simpool_for(const struct simhost *h, const char *vm)
{
	size_t i = h->npools - 1;

	while (i > 0 && !globs_match(h->pools[i]->vms, vm))
		i--;
	return h->pools[i];
}

const struct simpool *
simpool_of(const struct simhost *h, const char *path)
{
	const char *slash = strrchr(path, '/');

	if (slash == NULL || slash[1] == '\0')
		return NULL;
	for (size_t i = 0; i < h->npools; i++) {
		const char *directory = h->pools[i]->directory;
		size_t n = strlen(directory);

		if (path + n == slash && strncmp(path, directory, n) == 0)
			return h->pools[i];
	}
	return NULL;
}

uint64_t
simpool_id(const struct simhost *h, const struct simpool *p)
{
	return prng_hash(simpool_kind(p)->exclusive ? h->seed : h->cluster,
	    (uint64_t)(p - pools));
}

uint64_t
simpool_volume_id(const struct simhost *h, const struct simpool *p,
    const char *path)
{
	return hash_more(simpool_id(h, p), path, strlen(path));
}
