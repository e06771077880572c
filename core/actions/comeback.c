/* Checks what a running VM needs for its next start. It may have run for years,
 * while its file was edited and its kernel was removed. */
#include "core/actions/comeback.h"

#include <stdio.h>

#include "core/actions/migrate_priv.h"
#include "core/actions/needprobe.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/probe.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/diskid.h"
#include "core/model/hostneeds.h"
#include "core/model/hostshare.h"
#include "core/model/nextstart.h"
#include "core/xen/defname.h"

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

/* Whether one of these disks is that one. A volume that was renamed keeps its
 * virtual device, and has no identity under its old path. */
static bool
has_disk(const struct model *m, uint32_t host, const struct def *d,
    const struct obs_disk *disk)
{
	struct diskid attached, defined;

	diskid_of(&attached, m, host, disk);
	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks;
	     o++) {
		if (o->target == NULL)
			continue;
		diskid_of(&defined, m, host, o);
		if (diskid_match(model_conf(m), &attached, &defined) !=
		    DISK_DIFFERENT)
			return true;
		if (str_same(o->vdev, disk->vdev) &&
		    (o->script != NULL ||
			(attached.id[0] == '\0' && defined.id[0] != '\0')))
			return true;
	}
	return false;
}

static bool
is_medium(const struct obs_disk *d)
{
	return d->target == NULL || d->target[0] == '\0' ||
	    diskspec_is_seed(d) ||
	    (d->readonly && globs_match("*.[Ii][Ss][Oo]", d->target));
}

int
comeback_check_devices(const struct model *m, const struct vm *vm,
    const struct def *d, struct err *err)
{
	const struct obs_dom *dom = &vm->detail;

	if (vm->ncopies == 0 || dom->domid != vm_main(vm)->domid)
		return 0;
	for (const struct obs_disk *o = dom->disks;
	     o < dom->disks + dom->ndisks; o++)
		if (!is_medium(o) && !has_disk(m, vm->host, d, o))
			return err_set(err, ERR_REFUSED,
			    "%s would come back without its disk %s, which its "
			    "definition lacks. Detach that disk, or add it "
			    "with "
			    "xendeck edit %s",
			    vm->name, o->target, vm->name);
	if (dom->nnics > d->nnics)
		return err_set(err, ERR_REFUSED,
		    "%s would come back with only %zu of its %zu NICs. Detach "
		    "the others, or add them to its definition with xendeck "
		    "edit %s",
		    vm->name, d->nnics, dom->nnics, vm->name);
	return 0;
}

/* A definition that has changed since the start says what its owner wants. */
int
comeback_check_size(const struct model *m, const struct vm *vm, struct err *err)
{
	const struct vm_copy *c = vm_main(vm);
	const struct def *d = c != NULL ? def_of_vm(m, vm, c->host) : NULL;
	char now[UNITS_TEXT], then[UNITS_TEXT];

	if (d == NULL || !nextstart_is_unedited(vm, m) ||
	    defpending_is(m, vm, c->host))
		return 0;
	if (d->mem_kb > 0 && c->mem_kb - d->mem_kb > NEXTSTART_OVERHEAD_KB)
		return err_set(err, ERR_REFUSED,
		    "%s would come back with only %s of its %s of memory. Keep "
		    "it with xendeck set --memory, or return it with mem-set",
		    vm->name, units_text_kb(then, d->mem_kb),
		    units_text_kb(now, c->mem_kb));
	if (c->vcpus > d->vcpus)
		return err_set(err, ERR_REFUSED,
		    "%s would come back with only %d of its %d vCPUs. Keep "
		    "them "
		    "with xendeck set --vcpus, or return them with vcpu-set",
		    vm->name, d->vcpus, c->vcpus);
	return 0;
}

int
comeback_check_start(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host), *rival;
	struct arena a = { NULL };
	struct err why;
	int rc = 0;

	if (d == NULL || def_is_another(d, vm))
		return err_set(err, ERR_FAILED,
		    "%.100s has no definition of %.100s to start it from; "
		    "copy its file into /etc/xen there",
		    model_host(m, host)->name, vm->name);
	if ((rival = defname_rival(model_defs(m, host), d)) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s would not start again: %s and %s both define it; "
		    "remove one or add .disabled to its name",
		    vm->name, d->path, rival->path);
	d = defpending_def(&a, m, vm, host);
	if (check_shares(m, d, host, err) != 0 ||
	    hostneeds_check_defaults(m, d, host, host, err) != 0)
		rc = err_prefix(err, "%s would not start again", vm->name);
	else if (hostneeds_check(m, d, host, &why) != 0)
		rc = err_set(err, why.kind,
		    "%s would not start again: %s. Correct that on the host, "
		    "or run: xendeck edit %s",
		    vm->name, why.msg, vm->name);
	arena_free(&a);
	return rc;
}

int
comeback_check(const struct model *m, const struct vm *vm, uint32_t host,
    struct err *err)
{
	struct arena a = { NULL };
	int rc;

	if (comeback_check_start(m, vm, host, err) != 0 ||
	    comeback_check_size(m, vm, err) != 0)
		return -1;
	rc =
	    comeback_check_devices(m, vm, defpending_def(&a, m, vm, host), err);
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

/* The host's report is current enough for a file, and a guest starts without
 * forwarding. */
static void
ask_needs(struct buf *lines, const struct model *m, const struct def *d,
    uint32_t host)
{
	struct hostneed n;

	FOR_EACH_NEED (&n, m, d, host)
		if (n.need.kind != NEED_ACCEPTANCE &&
		    n.need.kind != NEED_FORWARDING &&
		    !(needs_is_file(&n.need) &&
			(str_begins(n.need.path, "/dev/") ||
			    hostneeds_has(m, host, n.need.path))))
			needprobe_ask(lines, &n, host);
}

int
comeback_plan_start(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	struct arena a = { NULL };
	const struct def *d;
	uint32_t first;

	if (comeback_check_start(m, vm, host, err) != 0)
		return -1;
	d = defpending_def(&a, m, vm, host);
	first = migrate_step(p, m, vm, REQ_DEF_CHECK, host, NULL, d->path,
	    "xl must accept it");
	p->steps[first].req.body = x_strdup(d->text);
	/* PROBE_DISK would object to the snapshots of a device in use. */
	for (size_t i = 0; i < d->ndisks; i++)
		if (is_new_disk(m, vm, host, &d->disks[i]))
			ask_disk(&lines, &d->disks[i]);
	/* dom0 does not see the disks of a driver domain. */
	if (strstr(d->text, "backend=") != NULL)
		buf_clear(&lines);
	ask_needs(&lines, m, d, host);
	if (lines.len > 0)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check the VM's disks and bridges");
	plan_chain(p, first);
	buf_free(&lines);
	arena_free(&a);
	return 0;
}

int
comeback_plan(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, struct err *err)
{
	return comeback_check(m, vm, host, err) != 0 ?
	    -1 :
	    comeback_plan_start(p, m, vm, host, err);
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
