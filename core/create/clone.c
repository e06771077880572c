/* Plans the clone of a VM. A clone's disks are made beside the original's, in
 * their pools. A running VM's are copied from snapshots, and the task then
 * claims only the new name, so that it can never hold a failover up. */
#include "core/create/clone.h"

#include <string.h>

#include "core/actions/sizing.h"
#include "core/base/mem.h"
#include "core/base/nextcommand.h"
#include "core/base/str.h"
#include "core/model/bridge.h"
#include "core/pools/privacy.h"
#include "core/pools/vmdisk.h"
#include "core/safety/start_risk.h"
#include "core/storage/snapshot.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

struct cloning {
	struct newvm *n;
	struct clone *c;
	const struct model *m;
	const struct def *def;
	struct xlcfg settings;                /* of def */
	const struct obs_disk *seed, *edited; /* each may be NULL */
	const char *asked; /* guest_option, before it inherits any */
	char edited_path[DISK_PATH_MAX]; /* of its copy, while the task runs */
	bool live;
	bool is_twin; /* it may keep the identity of its original */
};

static bool
is_windows(const struct cloning *k)
{
	const struct xlcfg_setting *s = xlcfg_find(&k->settings, "viridian");

	return k->def->type == VM_TYPE_HVM && s != NULL &&
	    (s->list ? s->n > 0 : xlcfg_number(&k->settings, "viridian") != 0);
}

static int
check_running(const struct cloning *k, struct err *err)
{
	const struct vm *vm = k->c->origin;

	if (vm->ncopies > 1)
		return err_set(err, ERR_REFUSED,
		    "%s is migrating, or runs twice", vm->name);
	if (model_vm_stale(k->m, vm))
		return err_set(err, ERR_UNREACHABLE,
		    "%s runs on %s, which is unreachable", vm->name,
		    model_host(k->m, vm->host)->name);
	if (vm->detail.ndisks > k->def->ndisks)
		return err_set(err, ERR_REFUSED,
		    "%s has disks attached that its definition lacks",
		    vm->name);
	return 0;
}

/* The pool of the first disk decides which hosts can have the clone. */
static int
survey_disks(struct cloning *k, uint32_t host, struct err *err)
{
	for (size_t i = k->def->ndisks; i-- > 0;) {
		const struct obs_disk *d = &k->def->disks[i];
		const struct volume *v;

		if (!vmdisk_is_own(d))
			continue;
		if ((v = vmdisk_volume(k->m, host, d, err)) == NULL ||
		    vmdisk_check_side(k->m, v, err) != 0)
			return -1;
		k->n->pool = pool_of_snapshots(k->m, v);
		if (k->live && pool_access(k->n->pool) != POOL_DIRECT) {
			err_set(err, ERR_REFUSED,
			    "%s is running, and on DRBD or iSCSI only a "
			    "stopped VM can be cloned; shut it down first",
			    k->c->origin->name);
			return nextcommand_add(err, "stop", k->c->origin->name);
		}
		if (vmdisk_is_seed(d))
			k->seed = d;
	}
	return 0;
}

/* Only what was asked for changes in the text, so this comes first.
 */
static void
put_changes(struct buf *patch, const struct newvm *n, const struct def *d)
{
	if (n->mem_kb > 0)
		xlpatch_number(patch, "memory", n->mem_kb / 1024);
	if (n->maxmem_kb > 0)
		xlpatch_number(patch, "maxmem", n->maxmem_kb / 1024);
	else if (n->mem_kb > d->maxmem_kb ||
	    (n->mem_kb > 0 && sizing_needs_all_memory(d)))
		xlpatch_text(patch, "maxmem", NULL);
	if (n->vcpus > 0)
		xlpatch_number(patch, "vcpus", n->vcpus);
	if (n->vcpus_max > 0)
		xlpatch_number(patch, "maxvcpus", n->vcpus_max);
	else if (n->vcpus > d->vcpus_max)
		xlpatch_text(patch, "maxvcpus", NULL);
	if (n->description != NULL)
		xlpatch_text(patch, "xendeck_description", n->description);
	if (n->priority > 0)
		xlpatch_number(patch, "xendeck_priority", n->priority);
}

static int
take_hardware(const struct cloning *k, struct err *err)
{
	const struct def *d = k->def;
	struct newvm *n = k->n;

	if (n->nnics > (int)d->nnics)
		return err_set(err, ERR_USAGE, "%s has no NIC %d", d->name,
		    n->nnics);
	n->nnics = d->nnics < NETSPEC_NICS ? (int)d->nnics : NETSPEC_NICS;
	for (int i = 0; i < n->nnics; i++) {
		const struct conf_network *net =
		    bridge_forwarded(k->m, k->c->origin->host, &d->nics[i]);

		if (n->nics[i].network_name != NULL)
			continue;
		if (net != NULL && n->nics[i].bridge != NULL)
			return err_set(err, ERR_USAGE,
			    "--bridge: NIC %d is in the network %s; choose "
			    "another with --network",
			    i + 1, net->name);
		if (net != NULL)
			n->nics[i].network_name = net->name;
		else if (n->nics[i].bridge == NULL)
			n->nics[i].bridge = d->nics[i].bridge;
	}
	n->type = d->type;
	n->mem_kb = n->mem_kb > 0 ? n->mem_kb : d->mem_kb;
	n->vcpus = n->vcpus > 0 ? n->vcpus : d->vcpus;
	n->priority = n->priority > 0 ? n->priority : d->priority;
	return newvm_check_limits(n, err);
}

/* The first option that has to reach the guest; or NULL. */
static const char *
guest_option(const struct newvm *n)
{
	if (n->net.addressed)
		return "--address";
	if (n->net.ndns > 0)
		return "--dns";
	return n->key_file != NULL ? "--ssh-key" : NULL;
}

static const char *
why_unchanged(const struct cloning *k)
{
	if (k->c->keep_identity)
		return "of --keep-identity";
	if (is_windows(k))
		return "Windows cannot be changed from outside";
	return vmdisk_root(k->def) == NULL ? "it has no root disk" : NULL;
}

/* Only --keep-identity starts such a clone. */
static void
become_twin(struct cloning *k)
{
	k->is_twin = true;
	if (!k->n->start || k->c->keep_identity)
		return;
	k->n->start = false;
	newvm_tell(k->n, "So %s stays stopped until you start it.", k->n->name);
}

static int
check_start_of_twin(const struct cloning *k, struct err *err)
{
	if (k->live && k->n->start)
		return err_set(err, ERR_REFUSED,
		    "the clone would start with the address of %s, which is "
		    "running; add --no-start",
		    k->def->name);
	return 0;
}

static int
keep_identity(struct cloning *k, const char *why, struct err *err)
{
	if (k->asked != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s: cannot be applied, because %s", k->asked, why);
	if (check_start_of_twin(k, err) != 0)
		return -1;
	newvm_tell(k->n,
	    "Inside, the clone keeps the host name, IP address and SSH "
	    "host keys of %s, because %s.",
	    k->def->name, why);
	become_twin(k);
	return 0;
}

static bool
is_edited_encrypted(const struct cloning *k)
{
	return privacy_is_encrypted(k->m,
	    vmdisk_volume(k->m, k->n->task.host, k->edited, NULL));
}

/* Without a seed, its root disk is edited. */
static int
choose_edit(struct cloning *k, struct err *err)
{
	const char *why = why_unchanged(k);

	if (why != NULL)
		return keep_identity(k, why, err);
	k->edited = vmdisk_root(k->def);
	if (is_edited_encrypted(k))
		risks_add(&k->n->task.risks, RISK_PLAINTEXT,
		    "the encrypted disk %s would pass through a plain file on "
		    "this machine",
		    k->edited->vdev);
	newvm_tell(k->n,
	    "Its disk %s is read to this machine. If that has a Linux root, "
	    "the clone gets its own name, machine ID and SSH host keys%s. "
	    "--keep-identity skips this.",
	    k->edited->vdev, k->n->net.addressed ? "" : ", and uses DHCP");
	return 0;
}

/* Unless its root disk is checked, nothing shows that it reads its new seed. */
static int
choose_seeded(struct cloning *k, struct err *err)
{
	k->edited = k->c->keep_identity ? NULL : vmdisk_root(k->def);
	if (k->edited != NULL)
		return 0;
	if (check_start_of_twin(k, err) != 0)
		return -1;
	newvm_tell(k->n,
	    "The clone counts as a plain copy of %s: it gets its own name and "
	    "address only if cloud-init is enabled in it.",
	    k->def->name);
	become_twin(k);
	return 0;
}

static int
choose_setup(struct cloning *k, struct err *err)
{
	struct newvm *n = k->n;
	bool windows = k->seed != NULL && k->seed->vdev[0] == 'h';

	if (n->user_data != NULL && (k->seed == NULL || windows))
		return err_set(err, ERR_USAGE,
		    "--user-data: %s has no cloud-init disk", k->def->name);
	if (k->seed == NULL)
		return choose_edit(k, err);
	if (windows && n->key_file != NULL)
		return err_set(err, ERR_USAGE,
		    "--ssh-key: cannot be applied to Windows");
	STEP_PUT(&n->task.args,
	    .image.setup = windows ? "windows" : "cloud-init");
	if (windows && k->live)
		return keep_identity(k, "Windows was not shut down by sysprep",
		    err);
	if (!windows)
		return choose_seeded(k, err);
	newvm_tell(n,
	    "Windows takes its new name and address only if %s was shut down "
	    "by sysprep.",
	    k->def->name);
	become_twin(k);
	return 0;
}

/* A guest that is edited has its gateway and name servers on its disk. */
static void
inherit_routes(struct cloning *k)
{
	struct netspec *net = &k->n->net;
	enum netspec_family family;

	netspec_inherit(net, xlcfg_string(&k->settings, NEWVM_GATEWAY),
	    xlcfg_string(&k->settings, NEWVM_DNS));
	newvm_supply_dns(k->n, k->seed == NULL, k->m);
	family = netspec_unrouted(net);
	if (k->seed == NULL)
		return;
	if (family != NETSPEC_FAMILIES)
		newvm_tell(k->n,
		    "Warning: no IPv%d gateway is known for this address; add "
		    "--gateway if the clone needs one.",
		    family == NETSPEC_V4 ? 4 : 6);
}

/* These belong to one VM at a time, and no other value can be chosen for them.
 */
static void
tell_shared(const struct cloning *k)
{
	static const char *const keys[] = { "spiceport", "spicetls_port" };

	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		const struct xlcfg_setting *s =
		    xlcfg_find(&k->settings, keys[i]);

		if (s != NULL && s->n > 0)
			newvm_tell(k->n,
			    "Warning: it has the same \"%s\" as %s; edit that "
			    "before both run.",
			    keys[i], k->def->name);
	}
}

static int
add_snapshots(struct cloning *k, struct err *err)
{
	struct task *t = &k->n->task;
	char snapshot[DISK_PATH_MAX], base[DISK_PATH_MAX];

	STEP_PUT(&t->args, .vm = k->c->origin->name, .snap.cloned = true);
	for (size_t i = 0; i < k->def->ndisks; i++) {
		const struct obs_disk *d = &k->def->disks[i];
		const struct volume *v;
		const struct pool *pool;

		if (!vmdisk_is_own(d) || vmdisk_is_seed(d))
			continue;
		if ((v = vmdisk_volume(k->m, t->host, d, err)) == NULL)
			return -1;
		pool = pool_of_snapshots(k->m, v);
		if (pool_check_space(pool, pool_snapshot_kb(k->m, pool, v),
			err) != 0)
			return -1;
		volplan_scratch(snapshot, t, pool_snapshot_base(base, v));
		STEP_PUT(&t->args,
		    .snap.disks = ONE_ITEM(path_pair, v->path, snapshot));
	}
	snapshot_add_live(t, k->c->origin);
	newvm_tell(k->n,
	    "%s is running, so the clone gets its disks as after a power "
	    "loss.%s",
	    k->def->name,
	    k->n->pool != NULL && pool_has_files(k->n->pool) ?
		" That needs a file system with reflinks." :
		"");
	return 0;
}

/* A guest that cannot be edited fails the step: its definition has no mark that
 * would make a later start a risk. */
static void
add_identity(struct cloning *k)
{
	struct buf *args = &task_step(&k->n->task, TASK_PREPARE,
	    TASKSTEP_IDENTITY, "give %s its own identity", k->n->name)
				->args;

	STEP_PUT(args, .path = k->edited_path, .format = k->edited->format,
	    .image.setup = "clone");
}

/* The step edits the disk only if cloud-init is not enabled in it. */
static void
add_seeded_identity(struct cloning *k)
{
	struct buf *args =
	    &task_step(&k->n->task, TASK_PREPARE, TASKSTEP_IDENTITY,
		"give %s its own identity, unless cloud-init will", k->n->name)
		 ->args;

	STEP_PUT(args, .path = k->edited_path, .format = k->edited->format,
	    .image.kind = is_edited_encrypted(k) ? "encrypted" : NULL);
}

/* xen-tools keeps a guest's files in domains/NAME, which xen-delete-image
 * empties. So the clone's go into domains itself. */
static int
leave_folder(char path[DISK_PATH_MAX], const struct cloning *k, struct err *err)
{
	char *own =
	    x_asprintf("/domains/%s/%s", k->def->name, str_base_name(path));
	char *at = strstr(path, own);
	const char *file = str_base_name(path);

	if (at != NULL && pool_has_files(k->n->pool) &&
	    k->n->pool->declared == NULL)
		memmove(at + strlen("/domains/"), file, strlen(file) + 1);
	x_free(own);
	if (pool_volume(k->m, k->n->pool->host, path) != NULL)
		return err_set(err, ERR_REFUSED, "%s already exists", path);
	return 0;
}

static int
clone_disk(struct cloning *k, const struct obs_disk *d, struct err *err)
{
	struct newvm *n = k->n;
	const struct volume *v = vmdisk_volume(k->m, n->task.host, d, err);
	struct new_volume copy = { .format = "raw", .from_format = "raw" };
	char name[DISK_PATH_MAX], path[DISK_PATH_MAX], snapshot[DISK_PATH_MAX];
	struct volume from;

	if (v == NULL)
		return -1;
	if (pool_of_snapshots(k->m, v) != n->pool) {
		n->pool = pool_of_snapshots(k->m, v);
		if (pool_permit(&n->task, k->m, n->pool, POOL_ADDS, err) != 0)
			return -1;
	}
	if (pool_on(k->m, n->pool, n->host) == NULL)
		return err_set(err, ERR_FAILED,
		    "host %s does not share pool %s; choose another with --on",
		    model_host(k->m, n->host)->name, n->pool->name);
	from = *v;
	volplan_scratch_name(snapshot, &n->task, pool_snapshot_base(path, v));
	if (k->live)
		from.path = snapshot;
	copy.kb = v->kb;
	if (vmdisk_is_seed(d)) {
		copy.image = "seed";
		copy.format = vmdisk_copy_format(v->path, d->format);
	} else {
		copy.from = &from;
		copy.clone = true;
	}
	if (k->seed != NULL && vmdisk_is_swap(d))
		STEP_PUT(&n->task.args, .image.swap = d->vdev);
	newvm_disk_name(name, n, k->def->name, v->path, d->vdev);
	copy.pool = n->pool;
	copy.path = path;
	if (newvm_path(path, n, name, d->format, k->m, err) != 0 ||
	    leave_folder(path, k, err) != 0 ||
	    volplan_make(&n->task, &copy, k->m, err) != 0)
		return -1;
	if (d == k->edited)
		volplan_scratch_name(k->edited_path, &n->task, path);
	return newvm_retarget(n, d, path, d->format, err);
}

/* Snapshots are taken and read where the original runs. */
static int
add_disks(struct cloning *k, struct err *err)
{
	struct task *t = &k->n->task;

	if (k->live)
		t->host = k->c->origin->host;
	else
		t->vm = k->c->origin->name; /* it must stay stopped */
	if (k->live && add_snapshots(k, err) != 0)
		return -1;
	for (size_t i = 0; i < k->def->ndisks; i++)
		if (vmdisk_is_own(&k->def->disks[i]) &&
		    clone_disk(k, &k->def->disks[i], err) != 0)
			return -1;
	if (k->live)
		task_step(t, TASK_PREPARE, TASKSTEP_SNAPSHOT_CHECK,
		    "check that the snapshots are still valid");
	if (k->edited != NULL && k->seed != NULL)
		add_seeded_identity(k);
	else if (k->edited != NULL)
		add_identity(k);
	return 0;
}

static int
plan_all(struct plan *p, struct cloning *k, struct buf *patch, struct err *err)
{
	struct newvm *n = k->n;

	put_changes(patch, n, k->def);
	k->asked = guest_option(n);
	if (take_hardware(k, err) != 0 || newvm_begin(n, p, k->m, err) != 0 ||
	    choose_setup(k, err) != 0)
		return -1;
	inherit_routes(k);
	newvm_put_routes(patch, &n->net);
	xlpatch_text(patch, START_RISK_TWIN_OF,
	    k->is_twin ? k->def->name : NULL);
	if (newvm_network(n, k->m, err) != 0 ||
	    newvm_copy_text(n, k->def, k->m, err) != 0 ||
	    xlpatch_apply(&n->text, patch->p, err) != 0 ||
	    add_disks(k, err) != 0)
		return -1;
	tell_shared(k);
	newvm_tell_unmirrored(n, k->def);
	newvm_tell_place(n, p, k->m);
	if (newvm_finish(p, n, k->m, err) != 0)
		return -1;
	newvm_autostart(p, n, k->m);
	return 0;
}

int
clone_plan(struct plan *p, struct newvm *n, struct clone *c,
    const struct model *m, struct err *err)
{
	struct cloning k = {
		.n = n, .c = c, .m = m, .live = c->origin->ncopies > 0
	};
	struct arena a = { NULL };
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	uint32_t host;
	int rc;

	k.def = vmdisk_definition(&host, c->origin, m, err);
	if (k.def == NULL ||
	    (k.live ? check_running(&k, err) :
		      vmdisk_check_stopped(c->origin, m, err)) != 0 ||
	    survey_disks(&k, k.live ? c->origin->host : host, err) != 0)
		return -1;
	c->seeded = k.seed != NULL;
	n->cluster = c->origin->cluster;
	xlcfg_read(&k.settings, &a, k.def->text, k.def->len);
	rc = plan_all(p, &k, &patch, err);
	buf_free(&patch);
	arena_free(&a);
	return rc;
}
