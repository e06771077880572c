/* Plans the steps that make a VM's disks ready on a host. Most are those of
 * connect.sh and primary.sh. */
#include "core/actions/connect.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/hostneeds.h"
#include "core/model/mirror.h"
#include "core/protect/drbdside.h"
#include "core/xen/blockdrbd.h"
#include "core/xen/diskspec.h"
#include "core/xen/hostsetup.h"

static void
add_step(struct plan *p, const struct request *about, uint32_t host,
    const char *path, const char *mode, const char *why)
{
	struct request r;

	request_init(&r, REQ_CONNECT);
	r.host = host;
	r.cluster = about->cluster;
	r.uuid = about->uuid;
	r.name = x_strdup(about->name);
	r.arg = x_strdup(path);
	r.arg2 = x_strdup(mode);
	plan_add(p, &r, why);
}

static void
add(struct plan *p, const struct request *about, const char *path, bool alone)
{
	add_step(p, about, about->host, path, alone ? "alone" : "paired",
	    diskspec_is_drbd(path) ? "its DRBD data must be current" :
				     "log in to its iSCSI target");
}

static bool
has_one_primary(const struct mirror_side *s)
{
	return s->ours && (!s->two_primaries || s->for_migration);
}

/* The peer may have been left Primary since its last report. */
static void
release_peers(struct plan *p, const struct request *start, const struct def *d,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct mirror_side own, peer;

	for (size_t at = 0; mirror_next_disk(path, d, &at);)
		if (mirror_side(&own, m, start->host, path) &&
		    mirror_peer_side(&peer, m, start->host, path) &&
		    peer.fresh && has_one_primary(&peer) &&
		    (!own.primary || peer.primary))
			add_step(p, start, peer.host, path, "yield",
			    "only one host may write to it");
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
	drbdside_check(m, start->host, d, &alone, NULL);
	release_peers(p, start, d, m);
	for (size_t i = 0; i < d->ndisks; i++)
		if (diskspec_path(path, &d->disks[i]) &&
		    (diskspec_is_drbd(path) || diskspec_is_iscsi(path)))
			add(p, start, path, alone);
	plan_chain(p, first);
}

static bool
is_shared(const struct diskid *id, const struct vm *vm, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h != id->host && h->cluster == vm->cluster &&
		    (nameindex_has(mentions_of_group(m, id->id), h->id) ||
			(h->id == devreach_origin(m, vm) &&
			    devreach_is_shared(m, vm, h->id, id->host->id))))
			return true;
	return false;
}

static void
add_volume_step(struct plan *p, enum request_op op, const struct diskid *id,
    const struct vm *vm)
{
	struct request r;

	request_init(&r, op);
	r.host = id->host->id;
	r.cluster = vm->cluster;
	r.uuid = vm->uuid;
	r.name = x_strdup(vm->name);
	r.arg = x_strdup(id->name + strlen("/dev/"));
	plan_add(p, &r, "another host may have changed its snapshot");
}

static bool
has_snapshot(const struct model *m, uint32_t host, const struct diskid *id)
{
	return host < model_nhosts(m) &&
	    hostsetup_get(model_setup(m, host), "snapshot", id->name) != NULL;
}

/* The kernel reads a thick snapshot's table of chunks only when it activates
 * the snapshot, as at a boot. lvchange --refresh hands the old table over. */
void
connect_reload_snapshots(struct plan *p, const struct vm *vm, uint32_t host,
    const struct def *d, const struct model *m)
{
	const size_t first = p->n;
	struct diskid id;

	if (d == NULL || devreach_origin(m, vm) == host)
		return;
	for (size_t i = 0; i < d->ndisks; i++) {
		if (d->disks[i].readonly || d->disks[i].target == NULL)
			continue;
		diskid_of(&id, m, host, &d->disks[i]);
		if (str_begins(id.name, "/dev/") &&
		    (has_snapshot(m, host, &id) ||
			has_snapshot(m, devreach_origin(m, vm), &id)) &&
		    is_shared(&id, vm, m)) {
			add_volume_step(p, REQ_LV_DEACTIVATE, &id, vm);
			add_volume_step(p, REQ_LV_ACTIVATE, &id, vm);
		}
	}
	plan_chain(p, first);
}

void
connect_for_move(struct plan *p, const struct request *start,
    const struct def *d, const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	for (size_t at = 0; mirror_next_disk(path, d, &at);)
		if (mirror_side(&s, m, start->host, path) &&
		    has_one_primary(&s)) {
			connect_for_start(p, start, d, m);
			return;
		}
}

bool
connect_lacks_script(const struct model *m, uint32_t host,
    const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];

	return needs_script(path, d->script) && str_same(path, BLOCK_DRBD) &&
	    hostneeds_lacks(m, host, path);
}

void
connect_install_script(struct plan *p, const struct vm *vm, uint32_t host,
    const struct obs_disk *disks, size_t n, const struct model *m)
{
	const struct request about = {
		.cluster = vm->cluster, .uuid = vm->uuid, .name = vm->name
	};

	for (size_t i = 0; i < n; i++)
		if (connect_lacks_script(m, host, &disks[i])) {
			add_step(p, &about, host, BLOCK_DRBD, "script",
			    "newer versions of drbd-utils have none");
			return;
		}
}

void
connect_for_arrival(struct plan *p, const struct vm *vm, uint32_t host,
    const struct obs_dom *devices, const struct model *m)
{
	const struct request about = { .host = host,
		.cluster = vm->cluster,
		.uuid = vm->uuid,
		.name = vm->name };
	char path[DISK_PATH_MAX];
	size_t first = p->n;

	if (devices != NULL)
		connect_install_script(p, vm, host, devices->disks,
		    devices->ndisks, m);
	for (size_t i = 0; devices != NULL && i < devices->ndisks; i++) {
		struct mirror_side s;

		if (!diskspec_path(path, &devices->disks[i]))
			continue;
		if (diskspec_is_iscsi(path))
			add(p, &about, path, false);
		else if (mirror_side(&s, m, host, path) && s.fenced)
			add_step(p, &about, host, path, "arrival",
			    "record that its DRBD data is current");
	}
	plan_chain(p, first);
}

/* --- After a migration --- */

void
connect_after_migration(struct plan *p, uint32_t migration)
{
	const struct request r =
	    p->steps[migration].req; /* the steps may move */
	char path[DISK_PATH_MAX];
	size_t last = p->n - 1;

	if (r.arg2 == NULL || (r.flags & REQUEST_PAUSED) == 0)
		return;
	for (const char *name = r.arg2; *name != '\0';
	     name += strspn(name, " ")) {
		int length = (int)strcspn(name, " ");

		snprintf(path, sizeof path, "/dev/drbd/by-res/%.*s", length,
		    name);
		add_step(p, &r, r.host, path, "yield",
		    "only one host may write to it");
		name += length;
	}
	plan_chain(p, last);
}

static bool
is_left_open(const struct model *m, uint32_t host, const char *path)
{
	struct mirror_side s;

	return mirror_side(&s, m, host, path) && s.fresh && s.for_migration;
}

static void
reset_host(struct plan *p, const struct vm *vm, uint32_t host, const char *mode,
    const struct model *m)
{
	const struct request about = {
		.cluster = vm->cluster, .uuid = vm->uuid, .name = vm->name
	};
	const struct def *d = mirror_def(m, vm);
	char path[DISK_PATH_MAX];

	for (size_t at = 0; mirror_next_disk(path, d, &at);)
		if (is_left_open(m, host, path))
			add_step(p, &about, host, path, mode,
			    "a migration has left two Primaries allowed");
}

bool
connect_plan_reset(struct plan *p, const struct vm *vm, uint32_t user,
    const struct model *m)
{
	uint32_t first = (uint32_t)p->n;

	if (!mirror_has(m, vm))
		return false;
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->id != user)
			reset_host(p, vm, h->id, "yield", m);
	if (user != MODEL_NONE)
		reset_host(p, vm, user, "single", m);
	plan_chain(p, first);
	return p->n > first;
}
