/* Which side of a DRBD resource is current. A fenced Primary writes alone only
 * once its peer is outdated or off, so a fenced side knows that by itself.
 * Without fencing, both sides call their own disk UpToDate once disconnected,
 * and the peer's last report decides. */
#include "core/protect/drbdside.h"

#include <stdio.h>

#include "core/model/mirror.h"
#include "core/protect/remedy.h"
#include "core/xen/hostsetup.h"

struct question {
	const struct model *m;
	const struct host *h;
	const struct vm *vm;
	struct mirror_side own;
};

/* The reachable host whose side is known to be the current one; or NULL. */
static const char *
current_peer(const struct question *q)
{
	struct mirror_side other;

	if (!mirror_peer_side(&other, q->m, q->h->id, q->own.path) ||
	    !other.fresh || other.in_doubt ||
	    !(other.primary || mirror_side_is_ahead(&other)))
		return NULL;
	return model_host(q->m, other.host)->name;
}

/* xendeck changes only the resources that it has created. */
static int
refuse(const struct question *q, const char *why, struct err *err)
{
	if (!q->own.ours)
		return err_set(err, ERR_REFUSED,
		    "DRBD %s %s. Reconnect it, or run drbdadm primary%s on the "
		    "host whose data is current",
		    q->own.name, why,
		    q->own.disk != MIRROR_UP_TO_DATE ? " --force" : "");
	if (current_peer(q) != NULL)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_REPLICATE, .vm = q->vm }, q->m,
		    "DRBD %s %s. Use %s, or to reconnect the mirror,",
		    q->own.name, why, current_peer(q));
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_GIVE_UP_PEER, .vm = q->vm, .host = q->h },
	    q->m, "DRBD %s %s;", q->own.name, why);
}

static int
refuse_stale(const struct question *q, struct err *err)
{
	char why[200];

	snprintf(why, sizeof why, "is not UpToDate on %.64s (%s)", q->h->name,
	    mirror_data_name(q->own.disk));
	if (q->own.link != MIRROR_CONNECTED && q->own.disk >= MIRROR_OUTDATED)
		return refuse(q, why, err);
	if (q->own.resync_percent >= 0)
		return err_set(err, ERR_REFUSED,
		    "DRBD %s %s; wait for the resync", q->own.name, why);
	if (q->own.primary && q->own.peer_disk == MIRROR_UP_TO_DATE)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_MIGRATE, .vm = q->vm }, q->m,
		    "DRBD %s %s; first", q->own.name, why);
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_RESTORE_COPY, .vm = q->vm }, q->m,
	    "DRBD %s %s; it needs a resync from its peer;", q->own.name, why);
}

static bool
may_be_newer(const struct question *q, const struct mirror_side *other)
{
	if (other->disk != MIRROR_UP_TO_DATE)
		return false;
	if (!q->own.fenced || !other->fenced)
		return model_host(q->m, other->host)->health == HOST_LIVE ||
		    other->link != MIRROR_CONNECTED;
	if (other->fresh)
		return other->primary || mirror_side_is_ahead(other);
	/* Only `drbdadm resume-io` lets a Primary write without the handler. */
	return other->primary && other->link != MIRROR_CONNECTED &&
	    !other->frozen && !mirror_side_is_ahead(other) &&
	    !mirror_side_is_ahead(&q->own);
}

static int
refuse_split(const struct question *q, struct err *err)
{
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_CHOOSE_BY_HAND, .vm = q->vm }, q->m,
	    "DRBD %s has a split brain: both sides have been written;",
	    q->own.name);
}

static int
refuse_uncompared(const struct question *q, struct err *err)
{
	return remedy_refuse(err,
	    (struct remedy){ REMEDY_GIVE_UP_DISK, .vm = q->vm, .host = q->h },
	    q->m, "DRBD %s on %s may be older than its peer's detached disk;",
	    q->own.name, q->h->name);
}

static int
check_disconnected(const struct question *q, struct err *err)
{
	struct mirror_side other;
	char why[200];

	if (q->own.fenced && q->own.split)
		return refuse_split(q, err);
	FOR_EACH_HOST (peer, q->m) {
		if (peer == q->h || peer->cluster != q->h->cluster ||
		    !mirror_side(&other, q->m, peer->id, q->own.path))
			continue;
		if (q->own.ours && mirror_sides_split(&q->own, &other))
			return refuse_split(q, err);
		if (!may_be_newer(q, &other))
			continue;
		snprintf(why, sizeof why,
		    "is disconnected, and %.64s may have newer data than %.64s",
		    peer->name, q->h->name);
		return refuse(q, why, err);
	}
	if (!q->own.in_doubt)
		return 0;
	snprintf(why, sizeof why,
	    "has not been connected since %.64s booted, so its peer may have "
	    "newer data",
	    q->h->name);
	return refuse(q, why, err);
}

/* An older agent reports no DRBD at all; connect.sh checks there. */
static int
check_unreported(const struct question *q, const char *path, struct err *err)
{
	struct mirror_side other;

	if (!mirror_is_listed(q->m, q->h->id) ||
	    !mirror_peer_side(&other, q->m, q->h->id, path))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "DRBD %s is not up on %s; if that host has it, run there: drbdadm "
	    "up %s",
	    other.name, q->h->name, other.name);
}

int
drbdside_check(const struct model *m, uint32_t host, const struct def *d,
    bool *alone, struct err *err)
{
	char path[DISK_PATH_MAX];

	for (size_t at = 0; d != NULL && mirror_next_disk(path, d, &at);) {
		const struct host *h = model_host(m, host);
		char name[OBS_NAME_MAX + 1];
		const struct vm vm = remedy_named_vm(name, h->cluster, d->name);
		struct question q = { .m = m, .h = h, .vm = &vm };

		if (!mirror_side(&q.own, m, host, path)) {
			if (check_unreported(&q, path, err) != 0)
				return -1;
			continue;
		}
		if (q.own.disk != MIRROR_UP_TO_DATE)
			return refuse_stale(&q, err);
		if (q.own.link == MIRROR_CONNECTED && q.own.in_doubt)
			return refuse_uncompared(&q, err);
		if (q.own.link == MIRROR_CONNECTED)
			continue;
		if (!q.own.primary && check_disconnected(&q, err) != 0)
			return -1;
		if (alone != NULL)
			*alone = true;
	}
	return 0;
}

bool
drbdside_any(const struct model *m, uint32_t host)
{
	return hostsetup_get(model_setup(m, host), "drbd", NULL) != NULL;
}
