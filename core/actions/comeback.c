/* Checks what a running VM needs for its next start. It may have run for years,
 * while its file was edited and its kernel was removed. */
#include "core/actions/comeback.h"

#include <stdio.h>

#include "core/actions/migrate_priv.h"
#include "core/actions/moveneeds.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/probe.h"
#include "core/model/bridge.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/diskid.h"
#include "core/model/hostneeds.h"
#include "core/model/hostshare.h"
#include "core/xen/defname.h"

/* A start may activate a disk in /dev, or connect to it. */
static int
check_needs(const struct model *m, const struct def *d, uint32_t host,
    struct err *err)
{
	for (size_t i = 0; i < d->nneeds; i++) {
		const struct need *n = &d->needs[i];

		if (hostneeds_lacks(m, host, n->path) &&
		    !str_begins(n->path, "/dev/"))
			return err_set(err, ERR_REFUSED,
			    "%s would not start again: %s lacks its %s %s. Put "
			    "that back, or run: xendeck edit %s",
			    d->name, model_host(m, host)->name, needs_noun(n),
			    n->path, d->name);
	}
	return 0;
}

/* The files in an unmounted folder may be those that the VM has always used, so
 * each disk counts as one that is only read. */
static int
check_shares(const struct model *m, const struct def *d, uint32_t host,
    struct err *err)
{
	for (size_t i = 0; i < d->ndisks; i++) {
		struct obs_disk disk = d->disks[i];

		disk.readonly = true;
		if (hostshare_check_disk(m, host, &disk, err) != 0)
			return -1;
	}
	return 0;
}

int
comeback_check(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host), *rival;
	struct arena a = { NULL };
	int rc;

	if (d == NULL || def_is_another(d, vm))
		return err_set(err, ERR_FAILED,
		    "%.100s has no definition of %.100s to start it from; see "
		    "xendeck doctor",
		    model_host(m, host)->name, vm->name);
	if ((rival = defname_rival(model_defs(m, host), d)) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s would not start again: %s and %s both define it; "
		    "remove one or add .disabled to its name",
		    vm->name, d->path, rival->path);
	d = defpending_def(&a, m, vm, host);
	if (check_shares(m, d, host, err) != 0 ||
	    moveneeds_check_defaults(m, d, host, host, err) != 0)
		rc = err_prefix(err, "%s would not start again", vm->name);
	else
		rc = check_needs(m, d, host, err);
	arena_free(&a);
	return rc;
}

/* Whether the domain is known to run without that disk. */
static bool
is_new_disk(const struct model *m, const struct vm *vm, uint32_t host,
    const struct obs_disk *d)
{
	struct diskid wanted, attached;

	diskid_of(&wanted, m, host, d);
	for (size_t i = 0; i < vm->detail.ndisks; i++) {
		if (vm->detail.disks[i].target == NULL)
			continue;
		diskid_of(&attached, m, host, &vm->detail.disks[i]);
		if (diskid_match(model_conf(m), &wanted, &attached) !=
		    DISK_DIFFERENT)
			return false;
	}
	return vm->detail.ndisks > 0;
}

static void
ask_disk(struct buf *lines, const struct obs_disk *d)
{
	char path[DISK_PATH_MAX], any[DISK_PATH_MAX + 2];

	if (d->script != NULL || !diskspec_path(path, d) ||
	    diskspec_is_drbd(path) || diskspec_is_iscsi(path))
		return;
	snprintf(any, sizeof any, "- %s", path);
	probe_line(lines, PROBE_DISK, any, NULL);
}

static void
ask_nic(struct buf *lines, const struct model *m, uint32_t host,
    const struct obs_nic *nic)
{
	char name[DISK_PATH_MAX];

	if (bridge_name(name, m, host, nic))
		probe_line(lines, PROBE_BRIDGE, name, NULL);
	if (moveneeds_vif_script(name, m, host, nic))
		probe_line(lines, PROBE_FILE, name, NULL);
}

static void
ask_settings(struct buf *lines, const struct def *d)
{
	struct moveneeds_setting v[MOVENEEDS_SETTINGS];
	size_t n = moveneeds_settings(v, d);

	for (size_t i = 0; i < n; i++)
		probe_line(lines, v[i].ask, v[i].value, NULL);
}

int
comeback_plan(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	struct arena a = { NULL };
	const struct def *d;
	uint32_t first;

	if (comeback_check(m, vm, host, err) != 0)
		return -1;
	d = defpending_def(&a, m, vm, host);
	first = migrate_step(p, m, vm, REQ_DEF_CHECK, host, NULL, d->path,
	    "xl must accept it");
	p->steps[first].req.body = x_strdup(d->text);
	/* PROBE_DISK would object to the snapshots of a device in use. */
	for (size_t i = 0; i < d->ndisks; i++)
		if (is_new_disk(m, vm, host, &d->disks[i]))
			ask_disk(&lines, &d->disks[i]);
	for (size_t i = 0; i < d->nnics; i++)
		ask_nic(&lines, m, host, &d->nics[i]);
	ask_settings(&lines, d);
	/* dom0 does not see the devices of a driver domain. */
	if (lines.len > 0 && strstr(d->text, "backend=") == NULL)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check the VM's disks and bridges");
	plan_chain(p, first);
	buf_free(&lines);
	arena_free(&a);
	return 0;
}

bool
comeback_ask_disks(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *d)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	bool asks;

	for (size_t i = 0; i < d->ndisks; i++)
		if (!d->disks[i].readonly)
			ask_disk(&lines, &d->disks[i]);
	asks = lines.len > 0 && strstr(d->text, "backend=") == NULL;
	if (asks)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check the VM's disks");
	buf_free(&lines);
	return asks;
}
