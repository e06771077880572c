/* Pools that are full, missing or failed on a host that is up. A VM's remedy
 * gives up writes, so it needs positive signs. */
#include "core/protect/poolfault.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/hostshare.h"
#include "core/model/inventory.h"
#include "core/model/lost.h"
#include "core/model/thinhealth.h"
#include "core/model/wanted.h"

#define POOLLESS                                                               \
	"no-pool\t" /* and a copy's first disk: a line of NOTICE_DISKS */

/* Sets the item of a zvol's health row. False for any other path. */
static bool
zfs_item(char item[DISK_PATH_MAX], const char *path)
{
	const char *pool = str_after(path, "/dev/zvol/");

	if (pool != NULL)
		snprintf(item, DISK_PATH_MAX, "zfs %.*s",
		    (int)strcspn(pool, "/"), pool);
	return pool != NULL;
}

/* By the host's own report. While it boots, it may still be checking a pool. */
static bool
is_inactive(const struct model *m, const struct host *h, const char *path)
{
	const struct hostsetup *setup = model_setup(m, h->id);
	const struct setup_fact *f = NULL;
	char item[DISK_PATH_MAX];

	if (h->facts.uptime_s <= OBS_BOOT_S)
		return false;
	if (zfs_item(item, path))
		return hostsetup_get(setup, "listed", "zfs") != NULL &&
		    hostsetup_get(setup, HEALTH_OF_HOST, item) == NULL;
	while ((f = hostsetup_next(setup, "inactive", NULL, f)) != NULL)
		if (str_begins(path, f->key))
			return true;
	return false;
}

/* For a path of NULL: whether it lists any pool. */
static bool
lists_pool(const struct inventory *inv, uint32_t host, const char *path)
{
	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == host &&
		    (path == NULL ||
			str_begins(str_after(path, inv->pools[i].directory),
			    "/")))
			return true;
	return false;
}

/* A replica proves that the disk was in a pool, and the pools of its host prove
 * that the listing was one of pools. */
static bool
is_missing(const struct model *m, const struct vm *vm, const struct diskid *id)
{
	const struct inventory *inv = inventory_of(m);
	const struct hostcopy *replica = lost_replica(m, vm);
	uint32_t host = id->host->id;

	return vm->ncopies == 0 && inv->known && replica != NULL &&
	    inv->host_error[host] == NULL &&
	    lists_pool(inv, replica->host, NULL) &&
	    !lists_pool(inv, host, id->name) &&
	    !lists_pool(inv, host, id->real);
}

static bool
has_failed(const struct model *m, const struct diskid *id)
{
	const struct thincount thin =
	    thinhealth_count(m, id->host->id, id->name);
	const struct hostsetup *setup = model_setup(m, id->host->id);
	char item[DISK_PATH_MAX];
	const char *row;

	if (zfs_item(item, id->name))
		return (row = hostsetup_get(setup, HEALTH_OF_HOST, item)) !=
		    NULL &&
		    healthitem_parse(m, id->host->id, item, row).has_failed;
	if (hostsetup_get(setup, "dead", id->real) != NULL)
		return true;
	return thin.failed > 0 && thin.failed == thin.all;
}

static bool
has_critical_row(const struct model *m, uint32_t host)
{
	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.level == NOTE_ALARM)
			return true;
	return false;
}

/* One that was never seen to run belongs where xendomains starts it. */
static uint32_t
host_of(const struct model *m, const struct vm *vm)
{
	uint32_t host = devreach_origin(m, vm);

	if (host == MODEL_NONE && vm->defined &&
	    hostsetup_get(model_setup(m, vm->def_host), "boot", vm->name) !=
		NULL)
		return vm->def_host;
	return host;
}

uint32_t
poolfault_host(const struct model *m, const struct vm *vm)
{
	uint32_t host = host_of(m, vm);
	const struct def *d;
	struct diskid id;

	if (host >= model_nhosts(m) ||
	    model_host(m, host)->health != HOST_LIVE ||
	    (vm->ncopies > 0 && !has_critical_row(m, host)))
		return MODEL_NONE;
	d = def_of_vm(m, vm, host);
	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (d->disks[i].readonly || d->disks[i].target == NULL ||
		    diskspec_is_drbd(d->disks[i].target))
			continue;
		diskid_of(&id, m, host, &d->disks[i]);
		if (has_failed(m, &id) || is_missing(m, vm, &id) ||
		    (vm->ncopies == 0 && is_inactive(m, id.host, id.name)))
			return host;
	}
	return MODEL_NONE;
}

static bool
is_in_any_listing(const struct inventory *inv, const struct diskid *id)
{
	for (size_t i = 0; i < inv->nvolumes; i++)
		if (inv->volumes[i].host == id->host->id &&
		    (str_same(inv->volumes[i].path, id->name) ||
			str_same(inv->volumes[i].path, id->real)))
			return true;
	return inventory_unlisted(inv, id->host->id, id->name) != NULL;
}

/* A pool lists nothing below its own folder. */
static bool
is_volume_of_pool(const struct inventory *inv, const struct diskid *id)
{
	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++) {
		const char *rest = str_after(id->name, p->directory);

		if (p->host == id->host->id && str_begins(rest, "/") &&
		    strchr(rest + 1, '/') == NULL)
			return true;
	}
	return false;
}

/* A listing from before the VM's last start may predate its disks. */
bool
poolfault_lacks_volume(const struct model *m, const struct vm *vm)
{
	const struct inventory *inv = inventory_of(m);
	uint32_t host = host_of(m, vm);
	const struct def *d;
	struct wanted w;
	struct diskid id;

	if (vm->ncopies > 0 || host >= model_nhosts(m) || !inv->known ||
	    inv->host_error[host] != NULL ||
	    (wanted_find(&w, m, vm) && inv->read_ms < w.since_ms))
		return false;
	d = def_of_vm(m, vm, host);
	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (d->disks[i].readonly || d->disks[i].target == NULL ||
		    diskspec_is_drbd(d->disks[i].target))
			continue;
		diskid_of(&id, m, host, &d->disks[i]);
		if (is_volume_of_pool(inv, &id) && !is_in_any_listing(inv, &id))
			return true;
	}
	return false;
}

/* An ordinary start takes less time, and should wait for no listing. */
bool
poolfault_needs_listing(const struct model *m)
{
	enum { START_MS = 15000 };
	int64_t age_ms = notice_since_ms(m, inventory_of(m)->read_ms);

	FOR_EACH_VM (vm, m) {
		int64_t down_ms = mono_diff_ms(model_now(m), vm->since);

		if (down_ms >= START_MS && down_ms < age_ms &&
		    wanted_is_missing(m, vm))
			return true;
	}
	return false;
}

/* The disks of a replicated VM are always in pools. */
static bool
lacks_pool(const struct model *m, const struct hostcopy *c)
{
	const struct inventory *inv = inventory_of(m);

	if (!inv->known || inv->npools == 0 || inv->host_error[c->host] != NULL)
		return false;
	for (size_t i = 0; i < c->r.disks.n; i++)
		if (!lists_pool(inv, c->host, c->r.disks.v[i]))
			return true;
	return false;
}

static bool
lacks_pool_of_replica(const struct model *m, uint32_t host)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next_on(m, host, &at)) != NULL;)
		if (c->r.role == COPYRECORD_REPLICA && lacks_pool(m, c))
			return true;
	return false;
}

void
poolfault_put_missing(struct buf *lines, const struct model *m, uint32_t host)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next_on(m, host, &at)) != NULL;)
		if (c->r.role != COPYRECORD_GONE && lacks_pool(m, c))
			buf_printf(lines, POOLLESS "%s\n", c->r.disks.v[0]);
}

static bool
lacked_pool(const struct model *m, const struct hostcopy *c)
{
	const struct host *h = model_host(m, c->host);
	const struct notice *n =
	    notice_find(m, NOTICE_DISKS, h->cluster, h->name);
	char line[DISK_PATH_MAX + sizeof POOLLESS];

	if (n == NULL || c->r.disks.n == 0 || h->health != HOST_LIVE)
		return false;
	snprintf(line, sizeof line, POOLLESS "%s\n", c->r.disks.v[0]);
	return strstr(n->text, line) != NULL;
}

static bool
is_poolless(const struct model *m, const struct hostcopy *c)
{
	return inventory_of(m)->known ? lacks_pool(m, c) : lacked_pool(m, c);
}

void
poolfault_find_missing(const struct model *m, uint32_t host,
    health_found *found, void *arg)
{
	const struct hostcopy *c;

	for (size_t at = 0; (c = copyindex_next_on(m, host, &at)) != NULL;)
		if (c->r.role == COPYRECORD_REPLICA && is_poolless(m, c)) {
			health_warn(m, host, "pool of replicas",
			    "the pool of its replicas is missing or inactive; "
			    "check its disks, then see vgs or zpool import",
			    found, arg);
			return;
		}
}

bool
poolfault_hits_copy(const struct model *m, const struct vm *vm, uint32_t host)
{
	const struct hostcopy *c = copyindex_on(m, vm, host);
	struct diskid id;

	if (c == NULL || c->r.role == COPYRECORD_GONE)
		return false;
	for (size_t i = 0; i < c->r.disks.n; i++) {
		diskid_of(&id, m, host,
		    &(struct obs_disk){ .target = c->r.disks.v[i] });
		if (has_failed(m, &id))
			return true;
	}
	return is_poolless(m, c);
}

/* Only the disks of VMs have their real path reported. */
static bool
has_dead_disk(const struct model *m, uint32_t host)
{
	const struct hostsetup *setup = model_setup(m, host);
	const struct setup_fact *f = NULL;

	while ((f = hostsetup_next(setup, "real", NULL, f)) != NULL)
		if (hostsetup_get(setup, "dead", f->value) != NULL)
			return true;
	return false;
}

bool
poolfault_is_item(const struct model *m, uint32_t host,
    const struct health_item *item)
{
	return item->has_failed || item->kind == HEALTH_REPLICA_POOL ||
	    (item->kind == HEALTH_DEVICE && has_dead_disk(m, host));
}

bool
poolfault_is_on(const struct model *m, uint32_t host)
{
	if (model_host(m, host)->health != HOST_LIVE)
		return false;
	for (struct health_row r = { NULL };
	     health_next(&r, m, host, HEALTH_OF_HOST);)
		if (r.about.has_failed)
			return true;
	return has_dead_disk(m, host) || lacks_pool_of_replica(m, host);
}

void
poolfault_find_full(const struct model *m, uint32_t host, health_found *found,
    void *arg)
{
	enum { STALE_MS = 3600000, RESERVE_PARTS = 10 };
	const struct inventory *inv = inventory_of(m);
	char item[NOTICE_KEY], text[2 * NOTICE_KEY];

	if (notice_since_ms(m, inv->read_ms) > STALE_MS)
		return;
	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];

		if (p->host != host || !p->kind->sparse || p->thin[0] != '\0' ||
		    p->size_kb <= 0 || p->free_kb < 0 ||
		    p->free_kb > p->size_kb / RESERVE_PARTS)
			continue;
		if (hostshare_find(model_setup(m, host), "nfs", p->directory) !=
		    NULL)
			continue; /* its share has a row */
		snprintf(item, sizeof item, "space %s", p->name);
		snprintf(text, sizeof text, "pool %s is %.0f %% full", p->name,
		    100 - 100 * (double)p->free_kb / (double)p->size_kb);
		health_warn(m, host, item, text, found, arg);
	}
}
