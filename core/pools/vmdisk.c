/* Which volumes a VM has, and which VM a volume has. */
#include "core/pools/vmdisk.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/nextcommand.h"
#include "core/base/str.h"
#include "core/model/absent.h"
#include "core/model/current.h"
#include "core/model/defdiff.h"
#include "core/model/defpending.h"
#include "core/model/devreach.h"
#include "core/model/diskid.h"
#include "core/model/mentions.h"
#include "core/model/unread.h"
#include "core/pools/lun.h"
#include "core/protect/drbdside.h"
#include "core/xen/xlcfg.h"

struct vmdisk_use {
	const struct vm *vm;
	uint32_t host;
	const char *name, *real, *format;
};

struct vmdisk_uses {
	struct vmdisk_use *v;
	size_t n, cap;
	struct arena mem;
};

const struct vm *
vmdisk_existing(const struct model *m, uint32_t cluster, const char *name)
{
	struct mentions_vms named = { .v = NULL };
	const struct vm *found = NULL;

	mentions_add_named(&named, m, cluster, name);
	for (size_t i = 0; i < named.n; i++)
		if (named.v[i]->ncopies > 0 ||
		    (named.v[i]->defined && found == NULL))
			found = named.v[i];
	x_free(named.v);
	return found;
}

static bool
has_root_volume(const struct vm *vm, uint32_t host, const struct model *m)
{
	const struct def *d = def_of_vm(m, vm, host);
	const struct obs_disk *root = d != NULL ? vmdisk_root(d) : NULL;

	return model_host(m, host)->cluster == vm->cluster && root != NULL &&
	    vmdisk_volume(m, host, root, NULL) != NULL;
}

/* The host of a stopped VM is only its home, or the first that reported a
 * definition. */
static uint32_t
host_of_disks(const struct vm *vm, const struct model *m)
{
	uint32_t origin = devreach_origin(m, vm);

	if (origin < model_nhosts(m))
		return devreach_is_shared(m, vm, origin, vm->host) ? vm->host :
								     origin;
	if (has_root_volume(vm, vm->host, m))
		return vm->host;
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (has_root_volume(vm, i, m))
			return i;
	return vm->host;
}

int
vmdisk_check_side(const struct model *m, const struct volume *v,
    struct err *err)
{
	const struct vm *vm =
	    v->backing != NULL ? vmdisk_user(m, v, NULL) : NULL;

	return vm == NULL ?
	    0 :
	    drbdside_check(m, v->host, def_of_vm(m, vm, v->host), NULL, err);
}

/* Of the two hosts of a stopped, mirrored VM, one may have stale sides. */
static uint32_t
prefer_current_side(const struct vm *vm, uint32_t host, const struct model *m)
{
	if (vm->ncopies > 0 ||
	    drbdside_check(m, host, def_of_vm(m, vm, host), NULL, NULL) == 0)
		return host;
	FOR_EACH_HOST (h, m)
		if (has_root_volume(vm, h->id, m) &&
		    drbdside_check(m, h->id, def_of_vm(m, vm, h->id), NULL,
			NULL) == 0)
			return h->id;
	return host;
}

/* Returns an unreachable host that had the VM or its definition; or NULL. */
static const struct host *
absent_definer(const struct vm *vm, const struct model *m)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster && h->link != LINK_LIVE &&
		    (h->id == vm->host || model_defs(m, h->id) == NULL ||
			def_of_vm(m, vm, h->id) != NULL))
			return h;
	return NULL;
}

const struct def *
vmdisk_any_definition(uint32_t *host, const struct vm *vm,
    const struct model *m, struct err *err)
{
	uint32_t first = prefer_current_side(vm, host_of_disks(vm, m), m);
	struct err why = { 0 };

	if (vm->ncopies > 0 && !model_vm_stale(m, vm) &&
	    current_check(m, vm, vm->host, err) != 0)
		return NULL;
	for (uint32_t i = 0; i < model_nhosts(m); i++) {
		const struct host *h =
		    model_host(m, (first + i) % (uint32_t)model_nhosts(m));

		*host = h->id;
		if (h->cluster == vm->cluster && h->link == LINK_LIVE &&
		    def_of_vm(m, vm, h->id) != NULL &&
		    current_check(m, vm, h->id,
			why.kind == ERR_NONE ? &why : NULL) == 0)
			return def_of_vm(m, vm, h->id);
	}
	if (why.kind != ERR_NONE)
		err_set(err, why.kind, "%s", why.msg);
	else if (absent_definer(vm, m) != NULL)
		err_set(err, ERR_UNREACHABLE,
		    "cannot reach %s, and no other host has reported a "
		    "definition of %s; try again after its failover or its "
		    "return",
		    absent_definer(vm, m)->name, vm->name);
	else
		absent_refuse_undefined(err, m, vm);
	return NULL;
}

/* An outdated one may lack a disk, which a backup or a move would then miss. */
const struct def *
vmdisk_definition(uint32_t *host, const struct vm *vm, const struct model *m,
    struct err *err)
{
	const struct def *d = vmdisk_any_definition(host, vm, m, err);

	if (d != NULL && devreach_check_complete(m, vm, *host, err) != 0)
		return NULL;
	if (d == NULL || !defpending_lacks(m, vm, *host))
		return d;
	err_set(err, ERR_REFUSED,
	    "the definition of %s on %s lacks a change; first run: xendeck set "
	    "%s",
	    vm->name, model_host(m, *host)->name, vm->name);
	return NULL;
}

/* Whether no host that is away could run the VM on these disks, or has its
 * data. */
static bool
has_disks_to_itself(const struct vm *vm, const struct model *m)
{
	const char *shared = model_conf(m)->clusters[vm->cluster].shared_paths;
	uint32_t host, origin = devreach_origin(m, vm);
	const struct def *d = vmdisk_any_definition(&host, vm, m, NULL);
	size_t own = 0;

	if (d == NULL || (origin < model_nhosts(m) && origin != host))
		return false;
	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks;
	     o++) {
		const struct volume *v;

		if (!vmdisk_is_own(o))
			continue;
		v = vmdisk_volume(m, host, o, NULL);
		if (v == NULL || globs_match(shared, v->path) ||
		    pool_check_users(m, pool_of_volume(m, v), NULL) != 0)
			return false;
		own++;
	}
	return own > 0;
}

int
vmdisk_check_stopped(const struct vm *vm, const struct model *m,
    struct err *err)
{
	if (vm->ncopies > 0 ||
	    host_makes_again(model_host(m, vm->host), vm->name)) {
		err_set(err, ERR_REFUSED,
		    "%s is running on %s; shut it down first", vm->name,
		    model_host(m, vm->host)->name);
		return nextcommand_add(err, "stop", vm->name);
	}
	return has_disks_to_itself(vm, m) ?
	    0 :
	    pool_check_hosts(m, vm->cluster, err);
}

bool
vmdisk_is_seed(const struct obs_disk *d)
{
	return diskspec_is_seed(d);
}

bool
vmdisk_is_own(const struct obs_disk *d)
{
	return (d->target != NULL && !d->readonly) || vmdisk_is_seed(d);
}

bool
vmdisk_is_swap(const struct obs_disk *d)
{
	const char *slash = d->target != NULL ? strrchr(d->target, '/') : NULL;

	return d->target != NULL &&
	    globs_match("swap swap.* *[-_.]swap *[-_.]swap.* *.xendeck:*-lun-2",
		slash != NULL ? slash + 1 : d->target);
}

/* "a2" for xvda2, hda2 and sda2, which are one device to a guest. */
static const char *
after_bus(const char *vdev)
{
	if (fnmatch("xvd[a-z]*", vdev, 0) == 0)
		return vdev + 3;
	return fnmatch("[hs]d[a-z]*", vdev, 0) == 0 ? vdev + 2 : "";
}

char
vmdisk_letter(const char *vdev)
{
	return *after_bus(vdev);
}

/* What follows the bus in the kernel's root=/dev/...; else "". */
static void
named_root(char out[OBS_NAME_MAX], const struct def *d)
{
	static const char *const keys[] = { "cmdline", "extra" };
	struct arena a = { NULL };
	const char *root;
	struct xlcfg c;

	xlcfg_read(&c, &a, d->text, d->len);
	root = xlcfg_string(&c, "root");
	for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
		const char *line = xlcfg_string(&c, keys[i]);

		if (line != NULL && strstr(line, "root=") != NULL)
			root = strstr(line, "root=") + strlen("root=");
	}
	root = root != NULL && strncmp(root, "/dev/", 5) == 0 ?
	    after_bus(root + 5) :
	    "";
	snprintf(out, OBS_NAME_MAX, "%.*s", (int)strcspn(root, " "), root);
	arena_free(&a);
}

const struct obs_disk *
vmdisk_root(const struct def *d)
{
	const struct obs_disk *first = NULL;
	char named[OBS_NAME_MAX];

	named_root(named, d);
	for (const struct obs_disk *o = d->disks; o < d->disks + d->ndisks;
	     o++) {
		const char *device = after_bus(o->vdev);

		if (!vmdisk_is_own(o) || vmdisk_is_seed(o))
			continue;
		if (named[0] != '\0' &&
		    (strcmp(device, named) == 0 ||
			(device[0] == named[0] && device[1] == '\0')))
			return o;
		if (!vmdisk_is_swap(o) &&
		    (first == NULL || device[0] < vmdisk_letter(first->vdev)))
			first = o;
	}
	return first;
}

int
vmdisk_path(char out[DISK_PATH_MAX], const struct obs_disk *d, struct err *err)
{
	char path[DISK_PATH_MAX];

	if (!diskspec_path(path, d))
		return err_set(err, ERR_FAILED,
		    "disk %s has no path on the host", d->vdev);
	if (!lun_path(out, path))
		diskspec_canonical(out, path);
	return 0;
}

/* /dev/mapper/vg0-db_crypt need not be the LV db_crypt of vg0. */
int
vmdisk_device(char out[DISK_PATH_MAX], const struct model *m, uint32_t host,
    const struct obs_disk *d, struct err *err)
{
	if (vmdisk_path(out, d, err) != 0)
		return -1;
	if (strstr(d->target, "/mapper/") != NULL && !vmdisk_is_file(out) &&
	    pool_volume(m, host, out) == NULL)
		diskspec_path(out, d);
	return 0;
}

bool
vmdisk_is_file(const char *path)
{
	return pooldriver_of(path)->files;
}

const char *
vmdisk_format_by_name(const char *path)
{
	return vmdisk_is_file(path) && fnmatch("*.qcow2", path, 0) == 0 ?
	    "qcow2" :
	    "raw";
}

const char *
vmdisk_copy_format(const char *path, const char *format)
{
	return vmdisk_is_file(path) ? format : "raw";
}

void
vmdisk_put_target(struct buf *out, const struct pool *p, const char *path,
    const char *format)
{
	char device[DISK_PATH_MAX];

	if (pool_access(p) == POOL_MIRRORED)
		buf_printf(out, "script=block-drbd,%s,%s",
		    strrchr(path, '/') + 1, format);
	else
		buf_printf(out, "%s,%s",
		    lun_device(device, path) ? device : path,
		    strcmp(format, "vpc") == 0 ? "vhd" : format);
}

const char *
vmdisk_pool_advice(char out[VMDISK_ADVICE], const char *path)
{
	const char *dataset = str_after(path, "/dev/zvol/");
	const char *last = dataset != NULL ? strrchr(dataset, '/') : NULL;

	out[0] = '\0';
	if (last != NULL)
		snprintf(out, VMDISK_ADVICE,
		    ". Declare its ZFS pool in xendeck.conf: pools = ( { type "
		    "= \"zfs\"; location = \"%.*s\"; } );",
		    (int)(last - dataset), dataset);
	return out;
}

const struct volume *
vmdisk_volume(const struct model *m, uint32_t host, const struct obs_disk *d,
    struct err *err)
{
	char path[DISK_PATH_MAX], advice[VMDISK_ADVICE];
	const struct unlisted *u;
	const struct volume *v;

	if (vmdisk_device(path, m, host, d, err) != 0)
		return NULL;
	v = pool_volume(m, host, path);
	if (v != NULL && pool_of_volume(m, v) != NULL)
		return v;
	if ((u = inventory_unlisted(inventory_of(m), host, path)) != NULL)
		err_set(err, ERR_FAILED, "cannot use %s on %s: %s", path,
		    model_host(m, host)->name, u->why);
	else
		err_set(err, ERR_FAILED, "%s is in no storage pool of %s%s",
		    path, model_host(m, host)->name,
		    vmdisk_pool_advice(advice, path));
	return NULL;
}

static void
add_uses(struct vmdisk_uses *x, const struct model *m, const struct vm *vm,
    uint32_t host, const struct obs_disk *v, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		char path[DISK_PATH_MAX];
		struct diskid id;

		if (v[i].target == NULL)
			continue;
		diskid_of(&id, m, host, &v[i]);
		x->v = x_grow(x->v, x->n, &x->cap, sizeof *x->v);
		x->v[x->n++] = (struct vmdisk_use){ vm, host,
			arena_strdup(&x->mem,
			    lun_path(path, id.name) ? path : id.name),
			arena_strdup(&x->mem, id.real), v[i].format };
	}
}

/* The attached and defined disks of the VMs that may use the volume. Its own
 * host may define a VM with other disks than the rest do. */
static void
find_uses(struct vmdisk_uses *x, const struct model *m, const struct volume *v)
{
	struct mentions_vms vms = { .v = NULL };
	char device[DISK_PATH_MAX];

	*x = (struct vmdisk_uses){ .v = NULL };
	mentions_add_users(&vms, m, v->path);
	if (lun_device(device, v->path))
		mentions_add_users(&vms, m, device);
	for (size_t i = 0; i < vms.n; i++) {
		const struct vm *vm = vms.v[i];
		const struct def *d = def_of_vm(m, vm, MODEL_NONE);
		const struct def *here =
		    model_host(m, v->host)->cluster == vm->cluster ?
		    def_of_vm(m, vm, v->host) :
		    NULL;

		if (vm->ncopies > 0)
			add_uses(x, m, vm, vm->host, vm->detail.disks,
			    vm->detail.ndisks);
		if (d != NULL)
			add_uses(x, m, vm, vm->def_host, d->disks, d->ndisks);
		if (here != NULL && here != d)
			add_uses(x, m, vm, v->host, here->disks, here->ndisks);
	}
	x_free(vms.v);
}

static void
free_uses(struct vmdisk_uses *x)
{
	x_free(x->v);
	arena_free(&x->mem);
}

/* Hosts may have local groups of one name. */
static bool
has_namesake(const struct vmdisk_use *u, const struct model *m,
    const struct volume *v, const struct pool *p)
{
	return p != NULL && !pool_has_files(p) &&
	    pool_on(m, p, u->host) == NULL &&
	    pool_volume(m, u->host, v->path) != NULL &&
	    def_of_vm(m, u->vm, v->host) == NULL &&
	    vm_copy_on(u->vm, v->host) == NULL;
}

static bool
is_use_of(const struct vmdisk_use *u, const struct model *m,
    const struct volume *v, const struct pool *p)
{
	return (strcmp(u->name, v->path) == 0 ||
		   strcmp(u->real, v->path) == 0) &&
	    !has_namesake(u, m, v, p) &&
	    (diskid_shares_paths(model_conf(m), u->vm->cluster,
		 model_host(m, v->host)->cluster) ||
		(p != NULL && pool_on(m, p, u->host) != NULL));
}

const char *
vmdisk_format(const struct model *m, const struct volume *v)
{
	const char *format = fnmatch("*.vhd", v->path, 0) == 0 ?
	    "vpc" :
	    vmdisk_format_by_name(v->path);
	const struct pool *p = pool_of_volume(m, v);
	struct vmdisk_uses x;

	find_uses(&x, m, v);
	for (size_t i = 0; i < x.n; i++)
		if (x.v[i].format != NULL && is_use_of(&x.v[i], m, v, p))
			format = x.v[i].format;
	free_uses(&x);
	return format;
}

const struct vm *
vmdisk_user(const struct model *m, const struct volume *v, const struct vm *but)
{
	const struct pool *p = pool_of_volume(m, v);
	const struct vm *found = NULL;
	struct vmdisk_uses x;

	find_uses(&x, m, v);
	for (size_t i = 0; i < x.n; i++)
		if (x.v[i].vm != but && is_use_of(&x.v[i], m, v, p) &&
		    (found == NULL || x.v[i].vm->ncopies > 0))
			found = x.v[i].vm;
	free_uses(&x);
	return found;
}

int
vmdisk_refuse_taken(const struct model *m, const struct volume *v,
    struct err *err)
{
	const struct vm *user = vmdisk_user(m, v, NULL);
	const char *host = model_host(m, v->host)->name;

	if (user != NULL)
		return err_set(err, ERR_REFUSED,
		    "%s exists already on %s, as a disk of %s; first move that "
		    "VM to another pool or host",
		    v->path, host, user->name);
	if (unread_check(m, v->host, err) != 0)
		return err_prefix(err,
		    "%s exists already, and a stopped VM may use it", v->path);
	if (!model_has_fresh_defs(m, v->host))
		return err_set(err, ERR_UNREACHABLE,
		    "%s exists already, and a stopped VM may use it: %s has "
		    "not reported its definitions",
		    v->path, host);
	return err_set(err, ERR_REFUSED,
	    "%s exists already on %s, and no VM uses it. This sets it aside, "
	    "and keeps its data: xendeck volume delete %s --on %s",
	    v->path, host, v->path, host);
}

int
vmdisk_refuse_twin(const struct vm *other, const char *path, struct err *err)
{
	if (other->ncopies > 0)
		return err_set(err, ERR_REFUSED,
		    "%s uses %s too, and is running", other->name, path);
	return err_set(err, ERR_REFUSED,
	    "%s uses %s too. If it is only a spare definition, this removes it "
	    "and keeps that disk: xendeck delete %s",
	    other->name, path, other->name);
}
