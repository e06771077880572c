/* Chooses the pool that a host's meter shows: the fullest one that has volumes.
 */
#include "core/model/poolfill.h"

#include <string.h>

#include "core/model/inventory.h"

/* A volume group is meant to be full if a thin pool takes its space. */
static bool
holds_thin_pool(const struct inventory *inv, const struct pool *p)
{
	for (size_t i = 0; p->thin[0] == '\0' && i < inv->npools; i++)
		if (inv->pools[i].host == p->host &&
		    inv->pools[i].thin[0] != '\0' &&
		    strcmp(inv->pools[i].directory, p->directory) == 0)
			return true;
	return false;
}

static bool
has_volumes(const struct inventory *inv, const struct pool *p)
{
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host == p->host &&
		    inventory_is_in(&inv->volumes[i], p))
			return true;
	return false;
}

static bool
from_inventory(struct poolfill *out, const struct inventory *inv, uint32_t host)
{
	double best = -1;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];
		double rank;

		if (p->host != host || p->below != NULL || p->size_kb <= 0 ||
		    p->free_kb < 0 || holds_thin_pool(inv, p))
			continue;
		rank = (has_volumes(inv, p) ? 3 : 1) -
		    (double)p->free_kb / (double)p->size_kb;
		if (rank <= best)
			continue;
		best = rank;
		*out = (struct poolfill){ p->size_kb - p->free_kb, p->size_kb };
	}
	return best >= 0;
}

bool
poolfill_of(struct poolfill *out, const struct model *m, uint32_t host)
{
	return from_inventory(out, inventory_of(m), host);
}
