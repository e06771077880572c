/* Checks what a running VM needs for its next start. It may have run for years,
 * while its file was edited and its kernel was removed. */
#include "core/actions/comeback.h"

#include <stdio.h>

#include "core/actions/action_priv.h"
#include "core/actions/connect.h"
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
#include "core/model/driverdom.h"
#include "core/model/hostneeds.h"
#include "core/model/hostshare.h"
#include "core/model/nextstart.h"
#include "core/xen/defname.h"
#include "core/xen/xlcfg.h"

enum question {
	ASK_CLIENTS = 1 << 0,    /* no running guest needs it */
	ASK_BACKENDS = 1 << 1,   /* its own driver domains run */
	ASK_DEFINITION = 1 << 2, /* the host has one, and all that it needs */
	ASK_MEMORY = 1 << 3,     /* the host has what its definition adds */
	ASK_SAMENESS = 1 << 4,   /* it keeps its devices, memory and vCPUs */
	ASK_DOMAIN = 1 << 5,     /* xl can rebuild the running domain */
	ASK_SHUTDOWN = 1 << 6,   /* a shutdown removes its domain */
	ASK_OTHERS = ASK_CLIENTS | ASK_BACKENDS,
	ASK_RESTART = ASK_SHUTDOWN | ASK_MEMORY,
	ASK_START = ASK_RESTART | ASK_DEFINITION,
};

static const unsigned questions[COMEBACK_WAYS] = {
	[COMEBACK_AS_IT_RAN] = ASK_OTHERS | ASK_START | ASK_SAMENESS,
	[COMEBACK_WITH_HOST] = ASK_BACKENDS | ASK_START | ASK_SAMENESS,
	[COMEBACK_RESTORED] = ASK_OTHERS | ASK_RESTART | ASK_SAMENESS,
	[COMEBACK_AS_DEFINED] = ASK_OTHERS | ASK_START,
	[COMEBACK_FORCED] = ASK_OTHERS | ASK_MEMORY | ASK_DEFINITION,
	[COMEBACK_REBOOTED] = ASK_OTHERS | ASK_DOMAIN,
	[COMEBACK_MOVED] = ASK_OTHERS | ASK_RESTART | ASK_SAMENESS,
	[COMEBACK_MIGRATED] = ASK_OTHERS,
};

/* --- By the last reports --- */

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
static int
check_size(const struct model *m, const struct vm *vm, struct err *err)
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
		    vm->name, units_memory_exact(then, d->mem_kb),
		    units_memory_exact(now, c->mem_kb));
	if (c->vcpus > d->vcpus)
		return err_set(err, ERR_REFUSED,
		    "%s would come back with only %d of its %d vCPUs. Keep "
		    "them "
		    "with xendeck set --vcpus, or return them with vcpu-set",
		    vm->name, d->vcpus, c->vcpus);
	return 0;
}

static int
check_needs(const struct model *m, const struct vm *vm, uint32_t host,
    const struct def *d, struct err *err)
{
	struct err why;

	if (check_shares(m, d, host, err) != 0 ||
	    hostneeds_check_defaults(m, d, host, host, err) != 0)
		return err_prefix(err, "%s would not start again", vm->name);
	if (hostneeds_check(m, d, host, &why) != 0)
		return err_set(err, why.kind,
		    "%s would not start again: %s. Correct that on the host, "
		    "or run: xendeck edit %s",
		    vm->name, why.msg, vm->name);
	return 0;
}

static int
check_definition(const struct model *m, const struct vm *vm, uint32_t host,
    const struct def *pending, struct err *err)
{
	const struct def *d = def_of_vm(m, vm, host), *rival;

	if (d == NULL || pending == NULL || def_is_another(d, vm))
		return err_set(err, ERR_FAILED,
		    "%.100s has no definition of %.100s to start it from; "
		    "copy its file into /etc/xen there",
		    model_host(m, host)->name, vm->name);
	if ((rival = defname_rival(model_defs(m, host), d)) != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s would not start again: %s and %s both define it; "
		    "remove one or add .disabled to its name",
		    vm->name, d->path, rival->path);
	return check_needs(m, vm, host, pending, err);
}

/* The clients of a domain that has ended have nothing more to lose. */
static int
check_clients(const struct model *m, const struct vm *vm, struct err *err)
{
	char clients[DRIVERDOM_TEXT];

	if (!vm_runs(vm) || vm->state == VM_CRASHED ||
	    !driverdom_say_clients(clients, m, vm))
		return 0;
	return err_set(err, ERR_REFUSED,
	    "%s, which would lose the devices that it serves. Stop its guests "
	    "first, and start them again afterwards",
	    clients);
}

/* A domain that stays, or that xl builds again, is in the way of the start. */
static int
check_shutdown(const struct vm *vm, const struct def *d, struct err *err)
{
	struct arena a = { NULL };
	const char *action;
	struct xlcfg c;
	int rc = 0;

	if (strstr(d->text, "on_poweroff") == NULL)
		return 0;
	xlcfg_read(&c, &a, d->text, d->len);
	action = xlcfg_string(&c, "on_poweroff");
	if (d->returns || str_same(action, "preserve"))
		rc = err_set(err, ERR_REFUSED,
		    "%s has on_poweroff = \"%.30s\", so a shutdown would not "
		    "remove its domain. Delete that line with xendeck edit %s; "
		    "that applies from its next start",
		    vm->name, action, vm->name);
	arena_free(&a);
	return rc;
}

/* On another host, the move judges all of its memory. */
static int
check_memory(const struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *d, struct err *err)
{
	const struct vm_copy *c = vm_copy_on(vm, host);
	struct err why;

	if (c == NULL || c->mem_kb <= 0 ||
	    d->mem_kb - c->mem_kb <= NEXTSTART_OVERHEAD_KB ||
	    action_has_room(p, vm, host, d->mem_kb - c->mem_kb, m, &why) == 0)
		return 0;
	return err_set(err, why.kind,
	    "%s, so it would not start again. Free some memory there, or run: "
	    "xendeck set %s --memory SIZE",
	    why.msg, vm->name);
}

/* A file without any device or kernel only names the VM. */
static int
check_sameness(const struct model *m, const struct vm *vm, const struct def *d,
    struct err *err)
{
	if (check_size(m, vm, err) != 0)
		return -1;
	return d->ndisks + d->nnics + d->nneeds > 0 ?
	    comeback_check_devices(m, vm, d, err) :
	    0;
}

/* The running domain's NICs, as a definition. The needs of d, which may be
 * NULL, show whether they are a driver domain's. */
static struct def
nics_of_domain(const struct vm *vm, const struct def *d)
{
	return (struct def){ .nics = vm->detail.nics,
		.nnics = vm->detail.nnics,
		.needs = d != NULL ? d->needs : NULL,
		.nneeds = d != NULL ? d->nneeds : 0 };
}

/* No report has the domain's files and its on_reboot, so a step asks for those.
 */
static int
check_domain(const struct model *m, const struct vm *vm, uint32_t host,
    const struct def *d, struct err *err)
{
	const struct def domain = nics_of_domain(vm, d);
	struct hostneed n;
	struct err why;

	FOR_EACH_NEED (&n, m, &domain, host)
		if (n.nic != NULL && n.need.kind != NEED_FORWARDING &&
		    hostneeds_judge(&n, host, &why) == NEED_MISSING)
			return err_set(err, ERR_REFUSED,
			    "%s would not start again: %s. Correct that on the "
			    "host first",
			    vm->name, why.msg);
	return 0;
}

/* The definition that it would start from; or NULL. A move takes one along. */
static const struct def *
next_definition(struct arena *a, const struct model *m, const struct vm *vm)
{
	const struct def *d = defpending_def(a, m, vm, vm->host);

	return d != NULL ? d : def_of_vm(m, vm, MODEL_NONE);
}

static int
judge(const struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, enum comeback_way way, const struct def *d, struct err *err)
{
	unsigned asks = questions[way];

	/* A guest that hangs may get its definition from another host. */
	if (way == COMEBACK_FORCED && def_of_vm(m, vm, host) == NULL)
		asks &= ~(unsigned)ASK_DEFINITION;
	if (((asks & ASK_CLIENTS) != 0 && check_clients(m, vm, err) != 0) ||
	    ((asks & ASK_DOMAIN) != 0 &&
		check_domain(m, vm, host, d, err) != 0) ||
	    ((asks & ASK_DEFINITION) != 0 &&
		check_definition(m, vm, host, d, err) != 0))
		return -1;
	if (d == NULL)
		return 0;
	if ((asks & ASK_BACKENDS) != 0 &&
	    driverdom_check_running(m, d, host, err) != 0)
		return err_prefix(err, "%s would not run again", vm->name);
	if (((asks & ASK_SHUTDOWN) != 0 && check_shutdown(vm, d, err) != 0) ||
	    ((asks & ASK_MEMORY) != 0 &&
		check_memory(p, m, vm, host, d, err) != 0))
		return -1;
	return (asks & ASK_SAMENESS) != 0 ? check_sameness(m, vm, d, err) : 0;
}

int
comeback_check(const struct model *m, const struct vm *vm, uint32_t host,
    enum comeback_way way, struct err *err)
{
	const struct plan nothing = { .n = 0 };
	struct arena a = { NULL };
	int rc =
	    judge(&nothing, m, vm, host, way, next_definition(&a, m, vm), err);

	arena_free(&a);
	return rc;
}

/* --- Asking the host afresh --- */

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

static void
ask_definition(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *d)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	uint32_t first = migrate_step(p, m, vm, REQ_DEF_CHECK, host, NULL,
	    d->path, "xl must accept it");

	p->steps[first].req.body = x_strdup(d->text);
	/* PROBE_DISK would object to the snapshots of a device in use. */
	for (size_t i = 0; i < d->ndisks && !driverdom_serves(d, "disk"); i++)
		if (is_new_disk(m, vm, host, &d->disks[i]))
			ask_disk(&lines, &d->disks[i]);
	ask_needs(&lines, m, d, host);
	if (lines.len > 0)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check the VM's disks and bridges");
	plan_chain(p, first);
	buf_free(&lines);
}

static void
ask_domain(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host)
{
	const struct vm_copy *c = vm_copy_on(vm, host);
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	char arg[PROBE_ARG_MAX];

	if (c == NULL)
		return;
	snprintf(arg, sizeof arg, "%u %s", c->domid, vm->name);
	if (probe_line(&line, PROBE_REBOOTS, arg, NULL) == 0)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, line.p,
		    "check that xl can start it again");
	buf_free(&line);
}

int
comeback_plan(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, enum comeback_way way, struct err *err)
{
	struct arena a = { NULL };
	const struct def *d = next_definition(&a, m, vm);
	const size_t first = p->n;
	int rc = judge(p, m, vm, host, way, d, err);

	if (rc == 0 && (questions[way] & ASK_DOMAIN) != 0)
		connect_install_script(p, vm, host, vm->detail.disks,
		    vm->detail.ndisks, m);
	else if (rc == 0 && d != NULL)
		connect_install_script(p, vm, host, d->disks, d->ndisks, m);
	if (rc == 0 && (questions[way] & ASK_DEFINITION) != 0 && d != NULL)
		ask_definition(p, m, vm, host, d);
	if (rc == 0 && (questions[way] & ASK_DOMAIN) != 0)
		ask_domain(p, m, vm, host);
	plan_chain(p, first);
	arena_free(&a);
	return rc;
}

int
comeback_plan_as(struct plan *p, const struct model *m, const struct vm *vm,
    uint32_t host, const struct def *next, struct err *err)
{
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	if (comeback_check(m, vm, host, COMEBACK_AS_IT_RAN, err) != 0 ||
	    check_needs(m, vm, host, next, err) != 0)
		return -1;
	ask_needs(&lines, m, next, host);
	if (lines.len > 0)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check what its new definition needs");
	buf_free(&lines);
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
	asks = lines.len > 0 && !driverdom_serves(d, "disk");
	if (asks)
		migrate_step(p, m, vm, REQ_PROBE, host, NULL, lines.p,
		    "check the VM's disks");
	buf_free(&lines);
	return asks;
}
