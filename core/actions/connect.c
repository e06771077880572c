/* Plans the steps of connect.sh. */
#include "core/actions/connect.h"

#include "core/base/mem.h"
#include "core/model/replica.h"
#include "core/xen/diskspec.h"

static void
add(struct plan *p, const struct request *about, const char *path, bool alone)
{
	struct request r;

	request_init(&r, REQ_CONNECT);
	r.host = about->host;
	r.cluster = about->cluster;
	r.uuid = about->uuid;
	r.name = x_strdup(about->name);
	r.arg = x_strdup(path);
	r.arg2 = x_strdup(alone ? "alone" : "paired");
	plan_add(p, &r,
	    diskspec_is_drbd(path) ? "its DRBD data must be current" :
				     "log in to its iSCSI target");
}

void
connect_for_start(struct plan *p, const struct request *start,
    const struct def *d, const struct model *m)
{
	bool alone = (start->flags & REQUEST_SWORN) != 0;
	char path[DISK_PATH_MAX];
	size_t first = p->n;

	/* Pacemaker may bring the disks up itself, before the VM. */
	if (d == NULL || (start->flags & REQUEST_PACEMAKER) != 0)
		return;
	replica_check(m, start->host, d, &alone, NULL);
	for (size_t i = 0; i < d->ndisks; i++)
		if (diskspec_path(path, &d->disks[i]) &&
		    (diskspec_is_drbd(path) || diskspec_is_iscsi(path)))
			add(p, start, path, alone);
	plan_chain(p, first);
}

void
connect_for_arrival(struct plan *p, const struct vm *vm, uint32_t host,
    const struct obs_dom *devices)
{
	const struct request about = { .host = host,
		.cluster = vm->cluster,
		.uuid = vm->uuid,
		.name = vm->name };
	char path[DISK_PATH_MAX];
	size_t first = p->n;

	for (size_t i = 0; devices != NULL && i < devices->ndisks; i++)
		if (diskspec_path(path, &devices->disks[i]) &&
		    diskspec_is_iscsi(path))
			add(p, &about, path, false);
	plan_chain(p, first);
}
