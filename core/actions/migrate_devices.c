/* Preflight for a guest's disks: what to ask the two
 * hosts, and what their answers mean. Whatever cannot be checked is listed. */
#include <stdio.h>
#include <string.h>

#include "core/actions/comeback.h"
#include "core/actions/connect.h"
#include "core/actions/migrate_priv.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/commands/probe.h"
#include "core/model/diskid.h"
#include "core/model/hostbound.h"
#include "core/model/hostshare.h"
#include "core/model/pacemaker.h"
#include "core/pools/diskmove.h"
#include "core/protect/snapshottie.h"
#include "core/xen/needs.h"

#define SAY(weight, code, ...)                                                 \
	migrate_say(t, MIGRATE_##weight, code, __VA_ARGS__)

static bool
stays_behind(const struct passage *p, const struct obs_disk *d)
{
	return p->from != p->to && inventory_of(p->m) != NULL &&
	    diskmove_is_local(p->m, d, p->from->id, MODEL_NONE);
}

int
migrate_ask_devices(struct buf *out, const struct passage *p, bool there,
    struct err *err)
{
	const struct obs_dom *d = passage_devices(p);
	char name[DISK_PATH_MAX], arg[PROBE_ARG_MAX];
	int rc = 0;

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (p->audit && stays_behind(p, &d->disks[i]))
			continue;
		if (diskspec_path(name, &d->disks[i]) &&
		    !hostshare_hangs(p->m, (there ? p->to : p->from)->id,
			&d->disks[i])) {
			snprintf(arg, sizeof arg, "- %s", name);
			rc |= probe_line(out, PROBE_DISK, arg, err);
			if (p->live && diskspec_is_drbd(name))
				rc |= probe_line(out, PROBE_DUAL, name, err);
		}
		if (there && needs_script(name, d->disks[i].script))
			rc |= probe_line(out, PROBE_FILE, name, err);
	}
	if (there)
		migrate_ask_needs(out, p);
	return rc;
}

/* For a disk that the target lacks. */
static const char *
advice(const struct passage *p, bool readonly)
{
	if (readonly)
		return "";
	if (snapshottie_volume(p->m, p->vm) != NULL)
		return " Delete its snapshot first.";
	if (p->audit)
		return "";
	return p->a->with_disks ?
	    " Only volumes of a pool can be copied; see xendeck volume list." :
	    " To copy it, add --with-disks.";
}

static void
judge_file(struct migrate_target *t, const struct passage *p,
    const struct obs_disk *d, const char *path, bool on_share)
{
	struct diskid here, there;

	diskid_of(&here, p->m, p->from->id, d);
	diskid_of(&there, p->m, p->to->id, d);
	if (diskid_match(model_conf(p->m), &here, &there) == DISK_SAME)
		return;
	if (d->readonly)
		SAY(WARNS, "not-shared",
		    "Each host has its own copy of the read-only %s; they must "
		    "be identical.",
		    path);
	else if (on_share)
		SAY(BLOCKS, "not-shared",
		    "Cannot verify that %s is the same file on %s and %s. If "
		    "it "
		    "is, list it in shared_paths.",
		    path, p->from->name, p->to->name);
	else
		SAY(BLOCKS, "not-shared",
		    "%s is a file on a disk that the hosts do not share.%s",
		    path, advice(p, false));
}

/* Two disks of the same name are often just each host's own. */
static void
judge_unidentified(struct migrate_target *t, const struct passage *p,
    const struct obs_disk *d, const char *path, bool is_present)
{
	const struct conf_cluster *c =
	    &model_conf(p->m)->clusters[p->vm->cluster];

	if (globs_match(c->shared_paths, path))
		return;
	if (is_present && !d->readonly)
		SAY(BLOCKS, "not-shared",
		    "Cannot verify that %s is the same volume on %s and %s. If "
		    "it is, list it in shared_paths.",
		    path, p->from->name, p->to->name);
	else
		SAY(WARNS, "not-shared",
		    "Not checked: whether %s is the same volume on %s and %s.",
		    path, p->from->name, p->to->name);
}

static void
judge_volume(struct migrate_target *t, const struct passage *p,
    const struct obs_disk *d, const char *path, const struct probe_answer *here,
    const struct probe_answer *there)
{
	const char *a = probe_disk_id(here), *b = probe_disk_id(there);
	bool local =
	    strncmp(a, "local:", 6) == 0 || strncmp(b, "local:", 6) == 0;
	bool on_share = str_begins(a, "net:") || str_begins(b, "net:");
	char lv[256];

	if (local || (on_share && strcmp(a, b) != 0))
		judge_file(t, p, d, path, on_share);
	else if (a[0] != '\0' && b[0] != '\0' && strcmp(a, b) != 0)
		SAY(BLOCKS, "not-shared",
		    "%s on %s is not the same volume as on %s: the storage is "
		    "not shared.%s",
		    path, p->to->name, p->from->name, advice(p, d->readonly));
	else if (there->said == PROBE_NO &&
	    migrate_volume(lv, sizeof lv, path) && a[0] != '\0')
		SAY(MENDED, "inactive",
		    "The volume %s is not active on %s: it is activated there.",
		    lv, p->to->name);
	else if (a[0] == '\0' || b[0] == '\0')
		judge_unidentified(t, p, d, path,
		    p->from != p->to && there->said == PROBE_YES);
}

static bool
is_single_primary(const struct passage *p, const struct host *h,
    const char *path)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, h->id, PROBE_DUAL, path);

	return p->live && a != NULL && a->said == PROBE_NO;
}

/* Whether the migration itself has to allow two Primaries on that disk. */
static bool
is_switched(const struct passage *p, const char *path)
{
	const struct probe_answer *a =
	    probes_find(p->a->probes, p->from->id, PROBE_DUAL, path);

	return p->live && a != NULL && a->said == PROBE_MAYBE;
}

/* Its agent does not switch DRBD. */
static bool
is_under_pacemaker(const struct passage *p)
{
	uint32_t cluster = p->vm->cluster;

	return pacemaker_is_declared(p->m, cluster) &&
	    pacemaker_managed(p->m, pacemaker_host(p->m, cluster),
		p->vm->name) != NULL;
}

char *
migrate_switched_resources(const struct passage *p)
{
	const struct obs_dom *d = passage_devices(p);
	char given[DISK_PATH_MAX], path[DISK_PATH_MAX];
	struct buf names = BUF_INIT(BUF_UNLIMITED);

	for (size_t i = 0; d != NULL && i < d->ndisks; i++) {
		if (!diskspec_path(given, &d->disks[i]) ||
		    !is_switched(p, given))
			continue;
		diskspec_canonical(path, given);
		buf_printf(&names, "%s%s", names.len > 0 ? " " : "",
		    str_base_name(path));
	}
	return names.p;
}

/* A VM may leave a share that is stale, but one that hangs keeps its writes. */
static int
check_shares(const struct passage *p, const struct obs_disk *d, struct err *err)
{
	return hostshare_check_disk(p->m,
	    hostshare_hangs(p->m, p->from->id, d) ? p->from->id : p->to->id, d,
	    err);
}

static void
judge_disk(struct migrate_target *t, const struct passage *p,
    const struct obs_disk *d)
{
	const struct probe_answer *here, *there;
	char path[DISK_PATH_MAX], arg[PROBE_ARG_MAX];
	struct err why;

	if (check_shares(p, d, &why) != 0) {
		SAY(BLOCKS, "disk", "%s cannot move: %s; see xendeck health.",
		    p->vm->name, why.msg);
		return;
	}
	if (p->audit && stays_behind(p, d)) {
		SAY(BLOCKS, "local", "%s is local to %s.", d->target,
		    p->from->name);
		return;
	}
	if (needs_script(path, d->script) &&
	    !connect_lacks_script(p->m, p->to->id, d))
		migrate_judge_file(t, p, path, true);
	if (!diskspec_path(path, d)) {
		if (d->target != NULL)
			SAY(WARNS, "unchecked",
			    "Not checked: whether %s can use the disk %s.",
			    p->to->name, d->target);
		return;
	}
	snprintf(arg, sizeof arg, "- %s", path);
	here = probes_find(p->a->probes, p->from->id, PROBE_DISK, arg);
	there = probes_find(p->a->probes, p->to->id, PROBE_DISK, arg);
	if (here == NULL || there == NULL)
		migrate_say_unasked(t, p, here == NULL ? p->from : p->to,
		    "disk", "which disk %s is", path);
	else if (there->said == PROBE_NO && diskspec_is_iscsi(path))
		SAY(MENDED, "iscsi",
		    "%s will log in to the iSCSI target of %s.", p->to->name,
		    d->vdev);
	else if (there->said == PROBE_NO && d->readonly &&
	    p->copy->type == VM_TYPE_HVM && globs_match("*.[Ii][Ss][Oo]", path))
		SAY(BLOCKS, "disk",
		    "%s lacks its CD %s. Copy that, or eject it with: xendeck "
		    "set %s --cd none",
		    p->to->name, path, p->vm->name);
	else if (there->said == PROBE_NO && probe_disk_id(there)[0] == '\0')
		SAY(BLOCKS, "disk", "%s: %s %s.%s", p->to->name, path,
		    there->text[0] != '\0' ? there->text : "is missing",
		    advice(p, d->readonly || diskspec_is_drbd(path)))
		    ->because = there->reason;
	else if (here->reason == BECAUSE_DRBD_UNSYNCED ||
	    here->reason == BECAUSE_HAS_SNAPSHOT)
		SAY(BLOCKS, "disk", "%s: %s %s.", p->from->name, path,
		    here->text);
	else if (is_switched(p, path) && p->moves_disks)
		SAY(BLOCKS, "dual-primary",
		    "%s has both mirrored and local disks, and cannot migrate "
		    "live; use xendeck move --with-disks.",
		    p->vm->name);
	else if (is_single_primary(p, p->from, path) ||
	    is_single_primary(p, p->to, path) ||
	    (is_switched(p, path) && is_under_pacemaker(p)))
		SAY(BLOCKS, "dual-primary",
		    "Live migration needs allow-two-primaries on %s; set it, "
		    "or use xendeck move.",
		    path);
	else
		judge_volume(t, p, d, path, here, there);
}

void
migrate_judge_devices(struct migrate_target *t, const struct passage *p)
{
	const struct obs_dom *d = passage_devices(p);
	const struct def *known = migrate_def_known(p);
	struct err why;

	if (hostbound_check(p->m, known, p->to->id, &why) != 0) {
		SAY(BLOCKS, "tied", "%s cannot move: %s.", p->vm->name,
		    why.msg);
		return;
	}
	/* xl lists a domain before its devices. */
	if (d == NULL ||
	    (d->ndisks == 0 && known != NULL && known->ndisks > 0)) {
		SAY(UNASKED, "devices",
		    "%s has not reported which disks and bridges %s uses.",
		    p->from->name, p->vm->name);
		return;
	}
	if (!p->moves_disks || migrate_judge_diskmove(t, p))
		for (size_t i = 0; i < d->ndisks; i++)
			if (!passage_takes(p, &d->disks[i]))
				judge_disk(t, p, &d->disks[i]);
	if (!p->audit && p->vm->ncopies > 0 &&
	    comeback_check(p->m, p->vm, p->to->id,
		p->live ? COMEBACK_MIGRATED : COMEBACK_MOVED, &why) != 0)
		SAY(BLOCKS, "attached", "%s.", why.msg);
	migrate_judge_needs(t, p);
}
