/* Other hosts ping a host that seems dead. A reply outweighs its fence device,
 * which may be wired to another machine or to one power supply of two. */
#include "core/ha/witness.h"

#include <string.h>

#include "core/base/mem.h"
#include "core/commands/probe.h"

/* Those that follow it in the configuration, which spreads the work. */
size_t
witness_choose(uint32_t v[WITNESSES], const struct model *m,
    const struct host *h)
{
	uint32_t count = (uint32_t)model_nhosts(m);
	size_t n = 0;

	for (uint32_t i = 1; i < count && n < WITNESSES; i++) {
		const struct host *other = model_host(m, (h->id + i) % count);

		if (other->cluster == h->cluster && other->health == HOST_LIVE)
			v[n++] = other->id;
	}
	return n;
}

static size_t
addresses_of(const char *v[WITNESS_OWN_ADDRESSES], const struct conf_host *c)
{
	v[0] = c->address != NULL ? c->address : c->name;
	v[1] = c->migration_address;
	return v[1] != NULL ? 2 : 1;
}

size_t
witness_addresses(const char *v[WITNESS_OWN_ADDRESSES], const struct model *m,
    const struct host *h)
{
	return addresses_of(v, &model_conf(m)->hosts[h->id]);
}

/* As a gateway's is, which forwards one port to each host. */
static bool
is_shared(const char *address, const struct conf *conf, uint32_t host)
{
	for (uint32_t i = 0; i < conf->nhosts; i++) {
		const char *other = conf->hosts[i].address;

		if (i != host && other != NULL && strcmp(other, address) == 0)
			return true;
	}
	return false;
}

size_t
witness_unique_addresses(const char *v[WITNESS_OWN_ADDRESSES],
    const struct conf *conf, uint32_t host)
{
	size_t all = addresses_of(v, &conf->hosts[host]), n = 0;

	for (size_t i = 0; i < all; i++)
		if (!is_shared(v[i], conf, host))
			v[n++] = v[i];
	return n;
}

void
witness_add_pings(struct plan *p, const struct host *h, const struct model *m)
{
	const char *addresses[WITNESS_OWN_ADDRESSES];
	size_t naddresses =
	    witness_unique_addresses(addresses, model_conf(m), h->id);
	uint32_t witnesses[WITNESSES];
	size_t n = witness_choose(witnesses, m, h);
	char *why = x_asprintf("%s must not answer pings", h->name);
	struct buf lines;

	buf_init(&lines, (size_t)WITNESS_OWN_ADDRESSES * 2 * PROBE_ARG_MAX);
	for (size_t i = 0; i < naddresses; i++)
		probe_line(&lines, PROBE_SILENT, addresses[i], NULL);
	for (size_t i = 0; lines.len > 0 && i < n; i++) {
		struct request r;

		request_init(&r, REQ_PROBE);
		r.host = witnesses[i];
		r.cluster = h->cluster;
		r.arg = x_strdup(lines.p);
		plan_add(p, &r, why);
	}
	buf_free(&lines);
	x_free(why);
}

void
witness_add_steps(struct plan *p, uint32_t fence, const struct model *m)
{
	uint32_t first = (uint32_t)p->n;

	witness_add_pings(p, model_host(m, p->steps[fence].req.host), m);
	for (uint32_t i = first; i < p->n; i++)
		plan_after(p, i, fence);
}
