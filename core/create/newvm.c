/* Builds the plan for a VM that does not exist yet: its name, disks and
 * definition. create, clone and restore share it. */
#include "core/create/newvm.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/connect.h"
#include "core/actions/defplan.h"
#include "core/actions/needprobe.h"
#include "core/actions/nicfilter.h"
#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/commands/probe.h"
#include "core/config/confnet.h"
#include "core/ha/survivor.h"
#include "core/model/backupname.h"
#include "core/model/bridge.h"
#include "core/model/defdiff.h"
#include "core/model/defedit.h"
#include "core/model/hostbound.h"
#include "core/model/nicowner.h"
#include "core/model/notice.h"
#include "core/model/room.h"
#include "core/network/vlan.h"
#include "core/pools/bootcopy.h"
#include "core/pools/drbdlink.h"
#include "core/pools/lun.h"
#include "core/pools/marks.h"
#include "core/pools/precopy.h"
#include "core/pools/replicate.h"
#include "core/pools/snapaway.h"
#include "core/pools/vmdisk.h"
#include "core/safety/safety.h"
#include "core/storage/trash.h"
#include "core/xen/defread.h"
#include "core/xen/vifspec.h"
#include "core/xen/xlpatch.h"

int
newvm_check_address(const struct model *m, uint32_t cluster,
    const char *address, struct err *err)
{
	const struct vm *vm = nicowner_of(m, cluster, address);

	return vm == NULL ? 0 :
			    err_set(err, ERR_REFUSED, "%s is the address of %s",
				address, vm->name);
}

void
newvm_draw_mac(char out[NEWVM_MAC], struct prng *random, const struct model *m)
{
	do {
		uint32_t x = prng_below(random, 1 << 23);

		snprintf(out, NEWVM_MAC, "00:16:3e:%02x:%02x:%02x",
		    x >> 16 & 255, x >> 8 & 255, x & 255);
	} while (nicowner_of(m, CONF_NO_CLUSTER, out) != NULL);
}

static void
draw_identity(struct newvm *n)
{
	struct uuid u;

	prng_init(&n->random, n->seed);
	for (size_t i = 0; i < sizeof u.b; i++)
		u.b[i] = (uint8_t)prng_next(&n->random);
	/* cloud-init takes "ec2", in either byte order, for Amazon's cloud. */
	u.b[0] &= 0x7f;
	u.b[3] &= 0x7f;
	u.b[6] = (u.b[6] & 0x0f) | 0x40;
	u.b[8] = (u.b[8] & 0x3f) | 0x80;
	uuid_format(n->uuid, &u);
}

/* Enough of a VM for writing its definition. */
static struct vm
stand_in(char name[OBS_NAME_MAX + 1], const struct newvm *n,
    const struct model *m)
{
	snprintf(name, OBS_NAME_MAX + 1, "%s", n->name);
	return (struct vm){ .cluster = n->cluster,
		.name = name,
		.conf = conf_find_vm(model_conf(m), n->cluster, name) };
}

/* Fixed address i of all its NICs, without the prefix length. False after the
 * last. */
static bool
address_at(char out[NETSPEC_ADDRESS], const struct netspec *net, int i)
{
	for (int nic = 0; nic < net->nnics; i -= net->nics[nic++].naddresses)
		if (i < net->nics[nic].naddresses) {
			const char *address = net->nics[nic].addresses[i];

			snprintf(out, NETSPEC_ADDRESS, "%.*s",
			    (int)strcspn(address, "/"), address);
			return true;
		}
	return false;
}

int
newvm_begin(struct newvm *n, const struct plan *p, const struct model *m,
    struct err *err)
{
	const struct vm *vm = vmdisk_existing(m, n->cluster, n->name);
	struct buf *args = &n->task.args;
	char ip[NETSPEC_ADDRESS];

	buf_init(&n->text, BUF_UNLIMITED);
	buf_init(&n->told, BUF_UNLIMITED);
	if (pool_check_name(n->name, err) != 0 ||
	    (n->lost == NULL &&
		copyindex_check_name(m, n->cluster, n->name, err) != 0))
		return -1;
	if (vm != NULL && vm != n->moved && vm != n->lost) {
		err_set(err, ERR_REFUSED, "a VM called %s already exists",
		    n->name);
		return err_because(err, BECAUSE_MADE_BEFORE);
	}
	if (newvm_join(n, m, err) != 0)
		return -1;
	for (int i = 0; address_at(ip, &n->net, i); i++)
		if (newvm_check_address(m, n->cluster, ip, err) != 0)
			return -1;
	if (newvm_place(n, p, m, err) != 0)
		return -1;
	draw_identity(n);
	task_init(&n->task, p, model_conf(m), n->host);
	buf_init(&n->paths, BUF_UNLIMITED);
	buf_puts(&n->paths, "\n");
	n->task.vm = n->name;
	STEP_PUT(args, .name = n->name, .test.vm = n->for_test ? n->name : NULL,
	    .image.uuid = n->uuid, .image.key = n->key_file,
	    .image.user_data = n->user_data);
	return pool_permit(&n->task, m, n->pool, POOL_ADDS, err);
}

void
newvm_free(struct newvm *n)
{
	task_free(&n->task);
	buf_free(&n->paths);
	buf_free(&n->text);
	buf_free(&n->told);
}

int
newvm_check_limits(const struct newvm *n, struct err *err)
{
	char size[UNITS_TEXT];

	if (n->maxmem_kb > 0 && n->maxmem_kb < n->mem_kb)
		return err_set(err, ERR_USAGE,
		    "--max-memory: expected at least its memory, %s",
		    units_memory_exact(size, n->mem_kb));
	if (n->vcpus_max > 0 && n->vcpus_max < n->vcpus)
		return err_set(err, ERR_USAGE,
		    "--max-vcpus: expected at least its %d vCPUs", n->vcpus);
	return 0;
}

void
newvm_tell(struct newvm *n, const char *fmt, ...)
{
	char line[TASK_VALUE];

	FORMAT_ARGS(line, fmt);
	buf_printf(&n->told, "%s%s", n->told.len > 0 ? "\n" : "", line);
}

static int
check_macs(const struct newvm *n, const struct model *m, struct err *err)
{
	for (int i = 0; i < n->net.nnics; i++) {
		const char *mac = n->net.nics[i].mac;

		for (int other = 0; other < i; other++)
			if (strcmp(mac, n->net.nics[other].mac) == 0)
				return err_set(err, ERR_USAGE,
				    "--mac: two NICs would have %s", mac);
		if (newvm_check_address(m, n->cluster, mac, err) != 0)
			return err_prefix(err, "--mac");
	}
	return 0;
}

int
newvm_network(struct newvm *n, const struct model *m, struct err *err)
{
	char drawn[NETSPEC_NICS][NEWVM_MAC];
	const char *macs[NETSPEC_NICS];

	for (int i = 0; i < n->nnics; i++) {
		newvm_draw_mac(drawn[i], &n->random, m);
		macs[i] = n->nics[i].mac != NULL ? n->nics[i].mac : drawn[i];
	}
	if (netspec_set_nics(&n->net, macs, n->nnics, err) != 0 ||
	    check_macs(n, m, err) != 0)
		return -1;
	netspec_put(&n->task.args, &n->net);
	for (int i = 0; i < n->nnics; i++) {
		char text[TASK_VALUE];

		if (n->nics[i].network == NULL)
			continue;
		newvm_tell(n, "NIC %d has %s.", i + 1,
		    newvm_nic_text(text, n, i));
		if (newvm_nic_warning(n, i) != NULL)
			newvm_tell(n, "%s", newvm_nic_warning(n, i));
	}
	return 0;
}

/* Disks from two pools may have one name, or a lost disk's snapshots have it.
 */
int
newvm_path(char path[DISK_PATH_MAX], struct newvm *n, const char *name,
    const char *format, const struct model *m, struct err *err)
{
	char line[DISK_PATH_MAX + 2], other[OBS_NAME_MAX + 16];

	if (n->ndisks == OBS_DEVICES_MAX)
		return err_set(err, ERR_FAILED, "%s has too many disks",
		    n->name);
	if (pool_new_path(path, m, n->pool, name, format, err) != 0)
		return -1;
	snprintf(line, sizeof line, "\n%s\n", path);
	snprintf(other, sizeof other, "%s-disk%d", n->name, n->ndisks + 1);
	if ((strstr(n->paths.p, line) != NULL ||
		snapaway_check_orphans(m, n->pool->host, path, NULL) != 0) &&
	    pool_new_path(path, m, n->pool, other, format, err) != 0)
		return -1;
	if (snapaway_check_orphans(m, n->pool->host, path, err) != 0 ||
	    marks_check_path(m, n->pool->host, path,
		n->moved != NULL ? replicate_label(m, n->moved, n->pool->host) :
				   NULL,
		err) != 0)
		return -1;
	buf_printf(&n->paths, "%s\n", path);
	n->used[n->ndisks++] = n->pool;
	return 0;
}

int
newvm_disk(char path[DISK_PATH_MAX], struct newvm *n, const char *name,
    const char *format, struct new_volume v, const struct model *m,
    struct err *err)
{
	if (newvm_path(path, n, name, format, m, err) != 0)
		return -1;
	v.pool = n->pool;
	v.path = path;
	return volplan_make(&n->task, &v, m, err);
}

void
newvm_disk_name(char out[DISK_PATH_MAX], const struct newvm *n,
    const char *old_vm, const char *old_path, const char *vdev)
{
	const char *name = strrchr(old_path, '/') + 1;

	if (pool_access(n->pool) == POOL_SERVED &&
	    pooldriver_of(old_path)->access != POOL_SERVED)
		snprintf(out, DISK_PATH_MAX, "%s-%s", n->name,
		    lun_suffix((char[5]){ 0 }, name, n->ndisks));
	else if (strncmp(name, old_vm, strlen(old_vm)) == 0 &&
	    pool_check_name(name, NULL) == 0)
		snprintf(out, DISK_PATH_MAX, "%s%s", n->name,
		    name + strlen(old_vm));
	else
		snprintf(out, DISK_PATH_MAX, "%s-%s", n->name,
		    strstr(name, "-seed") != NULL ? "seed" : vdev);
}

/* Whether the host must have that before the plan runs, which itself brings
 * copies of boot files, an ISO and volumes. A network without a name may
 * forward in a way of its own. */
static bool
is_needed_first(const struct newvm *n, const struct hostneed *x)
{
	if (needs_is_disk(&x->need))
		return !n->brings_iso && !str_begins(x->need.path, "/dev/");
	if (x->need.kind == NEED_FORWARDING)
		return bridge_forwarded(x->m, n->host, x->nic) != NULL ||
		    (n->moved != NULL && n->moved->host != n->host);
	return x->need.kind != NEED_ACCEPTANCE &&
	    !bootcopy_is(model_conf(x->m), x->need.path);
}

/* The needs that no probe asks for. */
static int
check_unprobed(const struct newvm *n, const struct def *d,
    const struct model *m, struct err *err)
{
	struct hostneed x;

	FOR_EACH_NEED (&x, m, n->start ? d : NULL, n->host)
		if (needs_probe(&x.need) == NULL &&
		    hostneeds_judge(&x, n->host, err) == NEED_MISSING)
			return err_prefix(err, "cannot start %s", n->name);
	return 0;
}

/* Before the long copy: what the start will need. */
static void
add_checks(struct plan *p, const struct newvm *n, const struct def *d,
    const struct model *m)
{
	struct request r;
	struct hostneed need;
	struct buf lines = BUF_INIT(BUF_UNLIMITED);
	char file[DISK_PATH_MAX], ip[NETSPEC_ADDRESS];

	request_init(&r, REQ_DEF_CHECK);
	r.host = n->host;
	snprintf(file, sizeof file, "/%s.cfg", n->name);
	r.arg = conf_definition_path(model_conf(m), n->host, file);
	r.body = x_strdup(n->text.p);
	plan_add(p, &r, "before any disk is made");
	for (int i = 0; address_at(ip, &n->net, i); i++)
		probe_line(&lines, PROBE_UNUSED, ip, NULL);
	FOR_EACH_NEED (&need, m, n->start ? d : NULL, n->host)
		if (is_needed_first(n, &need))
			needprobe_ask(&lines, &need, n->host);
	request_init(&r, REQ_PROBE);
	r.host = n->host;
	r.arg = x_strdup(lines.p);
	if (r.arg != NULL)
		plan_add(p, &r, "check the address, bridge and boot files");
	buf_free(&lines);
}

/* A moved VM's old file is still there now, but is set aside before this step.
 */
static int
write_definition(struct plan *p, const struct newvm *n, const struct vm *vm,
    uint32_t host, const char *path, const struct model *m, struct err *err)
{
	const struct def *was =
	    n->moved != NULL && n->moved->cluster == n->cluster ?
	    def_of_vm(m, n->moved, host) :
	    NULL;
	char uuid[UUID_STR];

	if (defplan_write(p, m, vm, host, was != NULL ? was->path : path, was,
		n->text.p, err) != 0)
		return -1;
	x_replace(&p->steps[p->n - 1].req.arg2, "-");
	uuid_format(uuid, &vm->uuid);
	if (n->moved == NULL && (!n->restores || strcmp(uuid, n->uuid) == 0))
		p->steps[p->n - 1].req.flags |= REQUEST_NEW_VM;
	return 0;
}

/* Of the plan's last two steps, which check a definition and write it, keeps
 * the second. A restored file that this xl rejects can still be edited. */
static void
drop_check(struct plan *p)
{
	struct request write;

	request_copy(&write, &p->steps[p->n - 1].req);
	plan_cut(p, p->n - 2);
	plan_add(p, &write, NULL);
}

/* A renamed VM's file keeps its name. */
static bool
defines_another(const char *path, const struct def *own, uint32_t host,
    const struct model *m)
{
	const struct defs *all = model_defs(m, host);
	const struct def *d = all != NULL ? defs_at_path(all, path) : NULL;

	return d != NULL && d->name != NULL && own->name != NULL &&
	    strcmp(d->name, own->name) != 0 &&
	    memcmp(&d->uuid, &own->uuid, sizeof d->uuid) != 0;
}

/* A VM with a new UUID and new disks cannot run on a host that went before it
 * was made, so the journal's word on such hosts is enough. */
static bool
is_unknown_to_absent(const struct newvm *n, const struct def *d,
    const struct model *m)
{
	char uuid[UUID_STR];
	bool any = false;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != n->cluster || h->health == HOST_LIVE)
			continue;
		if (!notice_is_down(m, h))
			return false;
		any = true;
	}
	uuid_format(uuid, &d->uuid);
	return any && n->lost == NULL && strcmp(uuid, n->uuid) == 0;
}

/* On the chosen host, the start follows. */
static int
define_on(struct plan *p, const struct newvm *n, const struct def *d,
    uint32_t host, uint32_t after, const struct model *m, struct err *err)
{
	char name[OBS_NAME_MAX + 1];
	struct vm vm = stand_in(name, n, m);
	struct request r;
	struct buf path = BUF_INIT(DISK_PATH_MAX);
	struct err why;
	size_t written;
	int rc;

	vm.uuid = d->uuid;
	rc = defedit_path(&path, model_conf(m), host, name, err);
	for (int i = 2; rc == 0 && defines_another(path.p, d, host, m); i++) {
		char file[DISK_PATH_MAX];

		snprintf(file, sizeof file, "%s-%d", name, i);
		buf_clear(&path);
		rc = defedit_path(&path, model_conf(m), host, file, err);
	}
	if (rc == 0)
		rc = write_definition(p, n, &vm, host, path.p, m, err);
	buf_free(&path);
	if (rc != 0)
		return -1;
	if (n->restores)
		drop_check(p);
	plan_after(p, (uint32_t)p->n - (n->restores ? 1 : 2), after);
	if (host != n->host || !n->start)
		return 0;
	if (hostbound_check(m, d, host, &why) != 0)
		return err_set(err, ERR_REFUSED,
		    "cannot start %s: %s. Choose another host, or leave it "
		    "stopped",
		    n->name, why.msg);
	request_init(&r, REQ_START);
	r.host = host;
	r.cluster = n->cluster;
	r.uuid = d->uuid;
	r.name = x_strdup(name);
	r.arg = x_strdup(p->steps[p->n - 1].req.arg);
	r.value =
	    room_needed_kb(d->type, d->mem_kb, d->maxmem_kb, d->vcpus_max);
	written = p->n - 1;
	if (n->moved == NULL && survivor_can_prove(m, n->cluster)) {
		survivor_add_proofs(p, m, n->cluster);
		r.flags |= REQUEST_SWORN | REQUEST_DEAD;
	} else if (n->moved == NULL && is_unknown_to_absent(n, d, m)) {
		r.flags |= REQUEST_SWORN | REQUEST_DEAD;
	} else if (n->moved == NULL && safety_check_absent(m, &r, &why) != 0) {
		request_free(&r);
		return err_set(err, ERR_REFUSED,
		    "%s. Add --no-start, make sure that it runs nowhere, and "
		    "then start it with --confirm-down",
		    why.msg);
	}
	connect_for_start(p, &r, d, m);
	plan_add(p, &r, NULL);
	p->steps[p->n - 1].vcpus = d->vcpus;
	plan_chain(p, written);
	plan_release(p, (uint32_t)p->n - 1, model_conf(m));
	return 0;
}

/* The shutdown, the plan's last step, becomes one of the task. */
static void
copy_before_shutdown(struct plan *p, struct newvm *n)
{
	struct request shutdown;

	request_copy(&shutdown, &p->steps[p->n - 1].req);
	plan_cut(p, p->n - 1);
	precopy_add_steps(&n->task, n->moved->host,
	    "the disks while the VM runs", &shutdown);
	task_step(&n->task, TASK_MOVE, TASKSTEP_CATCH_UP,
	    "copy the last changes");
}

/* The old definitions go before the new ones come, so that only one set of
 * disks can ever be started. */
static int
add_copy(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err)
{
	struct action a;

	action_init(&a, ACTION_SHUTDOWN, n->moved->id);
	if (n->moved->ncopies > 0 &&
	    (safety_could_restart(m, n->moved, n->moved->host, MODEL_NONE,
		 err) != 0 ||
		action_plan(p, &a, m, err) != 0))
		return -1;
	if (n->warm)
		copy_before_shutdown(p, n);
	n->task.cluster = n->moved->cluster; /* there it must stay stopped */
	task_add(p, &n->task, "copy the disks of %s", n->name);
	return trash_moved_definitions(p, n->moved, m, err);
}

static bool
has_pools(const struct newvm *n, const struct model *m, uint32_t host)
{
	for (int i = 0; i < n->ndisks; i++)
		if (pool_on(m, n->used[i], host) == NULL)
			return false;
	return pool_on(m, n->pool, host) != NULL;
}

/* Otherwise the namesake of a renamed VM would change repositories when that VM
 * is deleted or lost. */
static int
pin_repository(struct newvm *n, const struct model *m, struct err *err)
{
	char name[OBS_NAME_MAX + 1], repository[BACKUPNAME_SIZE];
	const struct vm vm = stand_in(name, n, m);
	struct buf patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (strcmp(backupname_of(repository, m, &vm), name) == 0 ||
	    strstr(n->text.p, DEF_BACKUPS) != NULL)
		return 0;
	defedit_put_repository(&patch, name, repository);
	rc = xlpatch_apply(&n->text, patch.p, err);
	buf_free(&patch);
	return rc;
}

int
newvm_finish(struct plan *p, struct newvm *n, const struct model *m,
    struct err *err)
{
	struct arena a = { NULL };
	size_t first = p->n;
	uint32_t task;
	struct def d;
	int rc = 0;

	if (pin_repository(n, m, err) != 0)
		return -1;
	def_read(&d, &a, n->text.p, n->text.len);
	if (check_unprobed(n, &d, m, err) != 0) {
		arena_free(&a);
		return -1;
	}
	if (n->restores || n->moved != NULL)
		nicfilter_prepare_return(p, d.nics, d.nnics, m, n->host);
	else
		nicfilter_prepare_cluster(p, d.nics, d.nnics, m, n->host);
	vlan_prepare_cluster(p, d.nics, d.nnics, m, n->host);
	drbdlink_declare_nics(&p->risks, d.nics, d.nnics, n->cluster, m);
	if (!n->restores)
		add_checks(p, n, &d, m);
	if (n->moved != NULL)
		rc = add_copy(p, n, m, err);
	else
		task_add(p, &n->task, "create the disks of %s", n->name);
	task = (uint32_t)p->n - 1;
	plan_chain(p, first);
	if (rc == 0)
		rc = define_on(p, n, &d, n->host, task, m, err);
	for (uint32_t i = 0; rc == 0 && i < model_nhosts(m); i++)
		if (i != n->host && model_host(m, i)->cluster == n->cluster &&
		    has_pools(n, m, i))
			rc = define_on(p, n, &d, i, task, m, err);
	arena_free(&a);
	return rc;
}
