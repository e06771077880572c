/* Which side of a DRBD resource is current. Once disconnected, both sides call
 * their own disk UpToDate, so the peer's last report decides. */
#include "core/model/replica.h"

#include <fnmatch.h>
#include <string.h>

#include "core/xen/diskspec.h"
#include "core/xen/hostsetup.h"

/* "ROLE DISK CONNECTION", or NULL. */
static const char *
state_of(const struct model *m, uint32_t host, const char *path)
{
	return hostsetup_get(model_setup(m, host), "drbd", path);
}

static bool
is(const char *state, const char *pattern)
{
	return state != NULL && fnmatch(pattern, state, 0) == 0;
}

static int
check_disk(const struct model *m, const struct host *h, const char *path,
    struct err *err)
{
	const char *own = state_of(m, h->id, path),
		   *name = strrchr(path, '/') + 1;

	if (own != NULL && !is(own, "* UpToDate *"))
		return err_set(err, ERR_REFUSED,
		    "DRBD %s is not UpToDate on %s (%s); connect it and wait "
		    "for the resync",
		    name, h->name, own);
	if (is(own, "* Connected") || is(own, "Primary *"))
		return 0;
	FOR_EACH_HOST (peer, m) {
		const char *other = state_of(m, peer->id, path);

		if (peer == h || peer->cluster != h->cluster || other == NULL)
			continue;
		/* An older agent reports no DRBD at all; connect.sh checks
		 * there. */
		if (own == NULL &&
		    hostsetup_get(model_setup(m, h->id), "listed", "drbd") !=
			NULL)
			return err_set(err, ERR_REFUSED,
			    "DRBD %s is not up on %s", name, h->name);
		if (own != NULL && is(other, "* UpToDate *") &&
		    (peer->health == HOST_LIVE || !is(other, "* Connected")))
			return err_set(err, ERR_REFUSED,
			    "DRBD %s is disconnected, and %s may have newer "
			    "data than %s. Reconnect it, "
			    "or run drbdadm primary on the host whose data is "
			    "current",
			    name, peer->name, h->name);
	}
	return 0;
}

int
replica_check(const struct model *m, uint32_t host, const struct def *d,
    bool *alone, struct err *err)
{
	char given[DISK_PATH_MAX], path[DISK_PATH_MAX];

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (!diskspec_path(given, &d->disks[i]) ||
		    !diskspec_is_drbd(given))
			continue;
		diskspec_canonical(path, given);
		if (check_disk(m, model_host(m, host), path, err) != 0)
			return -1;
		if (alone != NULL && state_of(m, host, path) != NULL)
			*alone |= !is(state_of(m, host, path), "* Connected");
	}
	return 0;
}

bool
replica_any(const struct model *m, uint32_t host)
{
	return state_of(m, host, NULL) != NULL;
}
