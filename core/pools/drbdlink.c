/* Judges the network link of a mirror or pool. DRBD 8.4 encrypts nothing, so a
 * guest on the same bridge could divert and read the disk's data. A NIC's
 * filter does not stop that, since it drops only tags. A host sends the data to
 * its peer's migration address. An iSCSI target admits whoever has an address
 * of its initiators.
 *
 * The risk is declared when storage and guests first meet on a link. So a link
 * that has both needs no record of the consent. */
#include "core/pools/drbdlink.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/config/confnet.h"
#include "core/model/bridge.h"
#include "core/model/mirror.h"
#include "core/pools/pool.h"
#include "core/xen/vifspec.h"

/* The interface of the host's narrowest route to that address. NULL if the host
 * reports no routes, or the address is a name. */
static const char *
interface_to(const struct model *m, uint32_t host, const char *peer)
{
	const char *rest, *found = NULL;
	const struct setup_fact *f = NULL;
	uint32_t address, subnet, mask, best = 0;

	rest = confnet_read(&address, peer);
	if (!str_same(rest, ""))
		return NULL;
	while ((f = hostsetup_next(model_setup(m, host), "subnet", NULL, f)) !=
	    NULL)
		if ((rest = confnet_read(&subnet, f->key)) != NULL &&
		    *rest == '/' && confnet_read(&mask, rest + 1) != NULL &&
		    (address & mask) == subnet &&
		    (found == NULL || mask > best)) {
			found = f->value;
			best = mask;
		}
	return found;
}

/* `link` is a bridge, BRIDGE.TAG, another interface, or NULL for any. A guest
 * in a VLAN sees only that, and one with a filter no VLAN at all. */
static bool
shares(const char *link, const char *bridge, const struct obs_nic *nic)
{
	if (link == NULL)
		return true;
	if (vifspec_is_tagged(nic))
		return str_same(link, nic->bridge);
	return str_same(link, bridge) || str_same(link, nic->bridge) ||
	    (str_begins(link, bridge) && link[strlen(bridge)] == '.' &&
		!vifspec_is_filtered(nic->script));
}

static bool
find_nic(char bridge[DISK_PATH_MAX], const char *link,
    const struct obs_nic *nics, size_t n, uint32_t host, const struct model *m)
{
	for (size_t i = 0; i < n; i++)
		if (bridge_name(bridge, m, host, &nics[i]) &&
		    shares(link, bridge, &nics[i]))
			return true;
	return false;
}

/* Any VM of the cluster may come to run on the host. */
static bool
find_guests(char bridge[DISK_PATH_MAX], const char *link, uint32_t host,
    const struct model *m)
{
	FOR_EACH_HOST (h, m) {
		const struct defs *defs = model_defs(m, h->id);

		if (defs == NULL || h->cluster != model_host(m, host)->cluster)
			continue;
		for (size_t i = 0; i < defs->n; i++)
			if (find_nic(bridge, link, defs->v[i]->nics,
				defs->v[i]->nnics, host, m))
				return true;
	}
	return false;
}

static const char *
link_to_peer(uint32_t host, uint32_t peer, const struct model *m)
{
	return interface_to(m, host,
	    conf_migration_address(&model_conf(m)->hosts[peer]));
}

static const char *
link_to_portal(uint32_t host, const struct conf_pool *p, const struct model *m)
{
	char portal[CONFNET_TEXT];

	snprintf(portal, sizeof portal, "%.*s", (int)strcspn(p->location, "/"),
	    p->location);
	return interface_to(m, host, portal);
}

static bool
declare_from(struct risks *out, const char *subject, uint32_t host,
    uint32_t peer, const struct model *m)
{
	const char *link = link_to_peer(host, peer, m);
	char bridge[DISK_PATH_MAX];

	if (!find_guests(bridge, link, host, m))
		return false;
	risks_add(out, RISK_EXPOSED,
	    "%s is not encrypted, and %s cross %.20s on "
	    "%.64s, whose guests could read it. To avoid that, set each host's "
	    "migration_address to its IP address on a link without guests",
	    subject, link != NULL ? "would" : "may", bridge,
	    model_host(m, host)->name);
	return true;
}

static void
declare(struct risks *out, const char *kind, const char *name, uint32_t host,
    uint32_t peer, const struct model *m)
{
	char subject[100];

	snprintf(subject, sizeof subject, "%s %.64s", kind, name);
	if (!declare_from(out, subject, host, peer, m))
		declare_from(out, subject, peer, host, m);
}

void
drbdlink_declare_mirror(struct risks *out, const struct vm *vm, uint32_t host,
    uint32_t peer, const struct model *m)
{
	declare(out, "the mirror of", vm->name, host, peer, m);
}

static bool
has_volumes(const struct pool *p, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);

	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inventory_is_in(&inv->volumes[i], p) &&
		    pool_on(m, p, inv->volumes[i].host) != NULL)
			return true;
	return false;
}

static bool
admits_network(const char *initiators)
{
	for (const char *s = initiators; *s != '\0'; s = str_next_word(s)) {
		const char *bits = s + strcspn(s, "/ ");

		if (*bits == '/' && !str_begins(bits, "/32"))
			return true;
	}
	return false;
}

static void
declare_iscsi(struct risks *out, const struct pool *p, const struct model *m)
{
	char bridge[DISK_PATH_MAX];

	if (!admits_network(p->declared->initiators))
		return;
	FOR_EACH_HOST (h, m)
		if (pool_on(m, p, h->id) != NULL &&
		    find_guests(bridge, link_to_portal(h->id, p->declared, m),
			h->id, m)) {
			risks_add(out, RISK_EXPOSED,
			    "iSCSI pool %.64s admits a whole network, so the "
			    "guests on "
			    "%.20s of %.64s may read and write all its "
			    "volumes. To "
			    "avoid that, list only the hosts' addresses in its "
			    "initiators",
			    p->name, bridge, h->name);
			return;
		}
}

void
drbdlink_declare_pool(struct risks *out, const struct pool *p,
    const struct model *m)
{
	if (pool_access(p) == POOL_SERVED && !has_volumes(p, m))
		declare_iscsi(out, p, m);
	if (pool_access(p) != POOL_MIRRORED || pool_is_mirror(p) ||
	    has_volumes(p, m))
		return;
	FOR_EACH_HOST (h, m)
		if (h->id != p->host && pool_on(m, p, h->id) != NULL)
			declare(out, "the traffic of DRBD pool", p->name,
			    p->host, h->id, m);
}

/* Whether the host has a mirror or a declared DRBD pool, and with which peer.
 */
static bool
find_drbd_peer(uint32_t *peer, const struct host *h, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	struct mirror_side s = { .path = NULL };

	while (mirror_next_side(&s, m, h->id))
		if (s.ours &&
		    (*peer = mirror_peer(m, h->id, s.path)) != MODEL_NONE)
			return true;
	*peer = mirror_peer(m, h->id, "");
	for (size_t i = 0; *peer != MODEL_NONE && i < conf->npools; i++)
		if (poolkind_of(&conf->pools[i])->driver->access ==
			POOL_MIRRORED &&
		    conf_about(conf, conf->pools[i].cluster, h->cluster))
			return true;
	return false;
}

/* Whether one of the NICs would be the link's first. */
static bool
is_first(char bridge[DISK_PATH_MAX], const char *link,
    const struct obs_nic *nics, size_t n, uint32_t host, const struct model *m)
{
	char other[DISK_PATH_MAX];

	return find_nic(bridge, link, nics, n, host, m) &&
	    !find_guests(other, link, host, m);
}

static void
declare_nics_on(struct risks *out, const struct obs_nic *nics, size_t n,
    const struct host *h, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	char bridge[DISK_PATH_MAX];
	uint32_t peer;

	if (find_drbd_peer(&peer, h, m) &&
	    is_first(bridge, link_to_peer(h->id, peer, m), nics, n, h->id, m))
		risks_add(out, RISK_EXPOSED,
		    "DRBD's traffic is not encrypted, and the first guest on "
		    "%.20s may read it. To avoid that, use another bridge",
		    bridge);
	for (size_t i = 0; i < conf->npools; i++) {
		const struct conf_pool *p = &conf->pools[i];

		if (poolkind_of(p)->driver->access == POOL_SERVED &&
		    conf_about(conf, p->cluster, h->cluster) &&
		    admits_network(p->initiators) &&
		    is_first(bridge, link_to_portal(h->id, p, m), nics, n,
			h->id, m))
			risks_add(out, RISK_EXPOSED,
			    "iSCSI pool %.64s admits a whole network, so the "
			    "first guest on %.20s may read and write all its "
			    "volumes. To avoid that, use another bridge",
			    p->name != NULL ? p->name : p->location, bridge);
	}
}

void
drbdlink_declare_nics(struct risks *out, const struct obs_nic *nics, size_t n,
    uint32_t cluster, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster)
			declare_nics_on(out, nics, n, h, m);
}

int
drbdlink_check_edit(const struct def *d, uint32_t cluster,
    const struct model *m, struct err *err)
{
	struct risks risks = { 0 };
	const char *why;
	int rc = 0;

	drbdlink_declare_nics(&risks, d->nics, d->nnics, cluster, m);
	if ((why = risks.why[RISK_EXPOSED]) != NULL)
		rc = err_set(err, ERR_REFUSED,
		    "%.*s. To accept it, use xendeck nic add with "
		    "--shared-link",
		    (int)strcspn(why, "\n"), why);
	risks_free(&risks);
	return rc;
}

/* An unknown link counts as another one. */
static bool
is_same_link(const char *was, const char *is, uint32_t host,
    const struct model *m)
{
	const char *link = interface_to(m, host, was);

	return str_same(was, is) ||
	    (link != NULL && str_same(link, interface_to(m, host, is)));
}

static int
check_address(const struct mirror_side *s, const struct conf *next,
    const struct model *m, struct err *err)
{
	const uint32_t peer = mirror_peer(m, s->host, s->path);
	const struct conf_host *was;
	uint32_t is;

	if (!s->ours || !s->fresh || peer == MODEL_NONE)
		return 0;
	was = &model_conf(m)->hosts[peer];
	is = conf_find_host(next, was->name);
	if (is == CONF_NO_HOST ||
	    is_same_link(conf_migration_address(was),
		conf_migration_address(&next->hosts[is]), s->host, m))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "the mirror %.64s would keep the old address of %.64s. First run "
	    "xendeck unprotect VM --mirror for each mirrored VM",
	    s->name, was->name);
}

int
drbdlink_check_addresses(const struct conf *next, const struct model *m,
    struct err *err)
{
	FOR_EACH_HOST (h, m) {
		struct mirror_side s = { .path = NULL };

		while (mirror_next_side(&s, m, h->id))
			if (check_address(&s, next, m, err) != 0)
				return -1;
	}
	return 0;
}
