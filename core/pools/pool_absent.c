/* Hosts that are away. One blocks only the storage that it could reach. */
#include "core/pools/pool.h"

#include <string.h>

#include "core/model/notice.h"

/* Whether the host had a volume of that group when it was last listed. */
static bool
had_group(const struct model *m, const struct pool *p, uint32_t host)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct volume *old = inv->remembered;
	     old < inv->remembered + inv->nremembered; old++) {
		const struct volume *now = pool_volume(m, p->host, old->path);
		const struct pool *its =
		    now != NULL ? pool_of_volume(m, now) : NULL;

		if (old->host == host && its != NULL &&
		    strcmp(its->id, p->id) == 0 &&
		    strcmp(now->id, old->id) == 0)
			return true;
	}
	return false;
}

/* A group with a thin pool cannot be shared. */
static bool
has_thin_pool(const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct pool *o = inv->pools; o < inv->pools + inv->npools;
	     o++)
		if (o->kind->exclusive && strcmp(o->id, p->id) == 0)
			return true;
	return false;
}

static bool
has_volumes(const struct model *m, const struct pool *p)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct volume *v = inv->volumes;
	     v < inv->volumes + inv->nvolumes; v++)
		if (v->host == p->host && inventory_is_in(v, p))
			return true;
	return false;
}

/* Any volume group may be on a SAN, unless something shows that it is not. */
static bool
may_reach(const struct model *m, const struct pool *p, const struct host *h)
{
	if (p->id[0] == '\0')
		return false;
	if (!p->kind->driver->groups || p->writable_shared ||
	    pool_count_hosts(m, p) > 1 || had_group(m, p, h->id))
		return true;
	return !has_thin_pool(m, p) &&
	    (notice_find(m, NOTICE_DISKS, h->cluster, h->name) == NULL ||
		!has_volumes(m, p));
}

/* For a NULL pool, any host counts. */
static int
check(const struct model *m, uint32_t cluster, const struct pool *p,
    struct err *err)
{
	if (inventory_of(m)->host_error == NULL)
		return err_set(err, ERR_FAILED,
		    "the storage is not listed yet");
	FOR_EACH_HOST (h, m) {
		const char *why = inventory_of(m)->host_error[h->id];

		if (h->cluster == cluster && why != NULL &&
		    !notice_host_is_down(m, h) &&
		    (p == NULL || may_reach(m, p, h)))
			return err_set(err, ERR_UNREACHABLE,
			    "%s may use this storage, and cannot be asked "
			    "(%s). Bring it back, fence it, or remove it from "
			    "the configuration",
			    h->name, why);
	}
	return 0;
}

int
pool_check_hosts(const struct model *m, uint32_t cluster, struct err *err)
{
	return check(m, cluster, NULL, err);
}

int
pool_check_users(const struct model *m, const struct pool *p, struct err *err)
{
	return check(m, model_host(m, p->host)->cluster, p, err);
}
