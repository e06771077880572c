#ifndef CORE_REACH_H
#define CORE_REACH_H

#include "core/base/arena.h"
#include "core/config/conf.h"
#include "core/base/globs.h"

/* On which hosts VMs may run, and would rather, by their entry in the
 * configuration. Hosts are meant by their place among those of one cluster, in
 * the configuration's order. */

struct reach_rule {
	const uint64_t *allowed; /* a bit per host; NULL: all */
	/* Home and then the preferred ones, as far as they are allowed, each
	 * once; and how dear each is, from 0 on: those that one pattern named
	 * are equally dear. */
	const uint32_t *prefer, *rank;
	size_t nprefer;
};

struct reach {
	const struct conf *conf;
	struct globs names;     /* of the hosts, with their places */
	size_t n;
	struct reach_rule **of; /* by index in conf->vms; what was asked for */
	struct arena mem;
	/* Of the entry that is being worked out. */
	uint32_t *hosts, *ranks;
	uint64_t *seen;
};

/* CONF_ANY: the hosts of all clusters. */
#define CONF_ANY UINT32_MAX

void reach_init(struct reach *r, const struct conf *c, uint32_t cluster);
void reach_free(struct reach *r);

/* Lasts as long as r; v NULL: there is no entry. */
const struct reach_rule *reach_of(struct reach *r, const struct conf_vm *v);

static inline bool
reach_has(const uint64_t *bits, size_t host)
{
	return bits == NULL || (bits[host / 64] >> (host % 64) & 1) != 0;
}

#endif
