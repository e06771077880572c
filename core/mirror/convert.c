/* Plans the conversion of a VM's disks to DRBD mirrors, and back. A conversion
 * and its undo each take one restart. All that can fail or take long comes
 * before the shutdown. */
#include "core/mirror/convert.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/actions/autostart.h"
#include "core/actions/comeback.h"
#include "core/actions/connect.h"
#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/commands/unfinished.h"
#include "core/model/defdiff.h"
#include "core/model/devreach.h"
#include "core/model/mirror.h"
#include "core/model/pacemaker.h"
#include "core/model/room.h"
#include "core/pools/copies.h"
#include "core/pools/drbdlink.h"
#include "core/pools/marks.h"
#include "core/pools/mirrordrop.h"
#include "core/pools/mirrorhost.h"
#include "core/pools/sectorsize.h"
#include "core/pools/vmdisk.h"
#include "core/protect/drbdside.h"
#include "core/protect/remedy.h"
#include "core/protect/replicaduty.h"
#include "core/safety/safety.h"
#include "core/xen/defread.h"
#include "core/xen/xlcfg.h"
#include "core/xen/xlpatch.h"

/* DRBD's metadata takes 32 MiB per TiB, and LVM rounds up to an extent. */
enum { METADATA_SHARE = 32768, METADATA_KB = 4096 };

struct change {
	struct plan *p;
	const struct model *m;
	const struct vm *vm;
	uint32_t host, peer;
	const struct def *def;
	struct buf text; /* the new definition */
	struct buf args; /* of the task that switches */
	bool proves_off; /* the plan does, for each absent host */
	struct arena mem;
	struct err *err;
};

static const char *
name_of(const struct change *c, uint32_t host)
{
	return model_host(c->m, host)->name;
}

int
mirrorplan_check_settled(const struct vm *vm, const struct model *m,
    struct err *err)
{
	if (current_arrival(m, vm) != NULL)
		return remedy_refuse(err,
		    (struct remedy){ REMEDY_REPAIR, .vm = vm }, m,
		    "a change to the disks of %s is not finished; if no job is "
		    "running,",
		    vm->name);
	return unfinished_check_vm(m, vm->cluster, vm->name, err);
}

/* --- The definition --- */

static const char *
find_spec(struct change *c, const struct obs_disk *d)
{
	const struct xlcfg_setting *specs;
	struct obs_disk found;
	struct xlcfg cfg;

	xlcfg_read(&cfg, &c->mem, c->def->text, strlen(c->def->text));
	specs = xlcfg_find(&cfg, "disk");
	for (size_t i = 0; specs != NULL && i < specs->n; i++)
		if (diskspec_read(&found, &c->mem, specs->v[i]) &&
		    str_same(found.vdev, d->vdev))
			return specs->v[i];
	return "";
}

/* The flags that are about the guest's device stay. */
static int
retarget(struct change *c, const struct obs_disk *d, const char *lead,
    const char *target)
{
	char *rest = arena_strdup(&c->mem, find_spec(c, d));
	struct buf spec = BUF_INIT(BUF_UNLIMITED),
		   patch = BUF_INIT(BUF_UNLIMITED);
	int rc;

	buf_printf(&spec, "%s%s,raw,%s,%s", lead, target, d->vdev,
	    d->readonly ? "ro" : "rw");
	for (const char *word; (word = strtok_r(rest, ", ", &rest)) != NULL;)
		if (globs_match("cdrom *[=:]cdrom", word))
			buf_puts(&spec, ",cdrom");
		else if (globs_match("discard no-discard discard=* trusted "
				     "untrusted direct-io-safe",
			     word))
			buf_printf(&spec, ",%s", word);
	xlpatch_put(&patch, "disk", spec.p);
	rc = xlpatch_apply(&c->text, patch.p, c->err);
	buf_free(&spec);
	buf_free(&patch);
	return rc;
}

/* --- The restart --- */

static int
begin(struct change *c)
{
	const struct vm *vm = c->vm;

	buf_init(&c->text, DEFS_FILE_MAX);
	buf_init(&c->args, BUF_UNLIMITED);
	if (vm->ncopies > 0 && model_vm_stale(c->m, vm))
		return remedy_refuse(c->err,
		    remedy_for_stranded(c->m, model_host(c->m, vm->host)), c->m,
		    "%s last ran on %s, which is unreachable;", vm->name,
		    name_of(c, vm->host));
	if (pacemaker_check_unmanaged(c->m, vm->cluster, vm->name, c->err) !=
		0 ||
	    (c->def = vmdisk_definition(&c->host, vm, c->m, c->err)) == NULL)
		return -1;
	if (vm->ncopies > 0 &&
	    (c->host != vm->host || vm->detail.ndisks > c->def->ndisks))
		return err_set(c->err, ERR_REFUSED,
		    "%s has disks attached that no definition on %s has",
		    vm->name, name_of(c, vm->host));
	return buf_puts(&c->text, c->def->text);
}

static void
change_free(struct change *c)
{
	buf_free(&c->text);
	buf_free(&c->args);
	arena_free(&c->mem);
}

static void
begin_task(struct task *t, const struct change *c)
{
	task_init(t, c->p, model_conf(c->m), c->host);
	t->vm = c->vm->name;
	STEP_PUT(&t->args, .vm = c->vm->name, .source = name_of(c, c->host),
	    .cluster = t->conf->clusters[t->cluster].name,
	    .move.def_path = c->def->path, .move.def_text = c->text.p,
	    .move.def_old_text = c->def->text);
	copies_put_uuid(&t->args, c->m, c->vm);
	buf_puts(&t->args, c->args.p);
	task_recovery(t, TASK_THEN_SETTLE);
}

static struct request
request_for(const struct change *c, enum request_op op)
{
	struct request r;

	request_init(&r, op);
	r.host = c->host;
	r.cluster = c->vm->cluster;
	r.uuid = c->vm->uuid;
	r.name = x_strdup(c->vm->name);
	r.arg = x_strdup(c->def->path);
	if (op == REQ_START && c->proves_off)
		r.flags |= REQUEST_SWORN | REQUEST_DEAD;
	return r;
}

static int
add_shutdown(struct change *c)
{
	struct request check = request_for(c, REQ_DEF_CHECK);
	struct action stop;
	struct def next;

	check.body = x_strdup(c->text.p);
	plan_add(c->p, &check, "xl must accept it");
	if (autostart_check_copies(c->m, c->vm, c->err) != 0)
		return -1;
	autostart_replace_copies(c->p, c->m, c->vm, c->host, c->def->path);
	if (c->vm->ncopies == 0)
		return 0;
	def_read(&next, &c->mem, c->text.p, c->text.len);
	if (comeback_plan_as(c->p, c->m, c->vm, c->host, &next, c->err) != 0)
		return -1;
	if (!c->proves_off &&
	    safety_could_restart(c->m, c->vm, c->host, MODEL_NONE, c->err) != 0)
		return -1;
	action_init(&stop, ACTION_SHUTDOWN, c->vm->id);
	return action_plan(c->p, &stop, c->m, c->err);
}

/* It does not wait for the task's cleaning. */
static void
add_start(struct change *c)
{
	uint32_t first = (uint32_t)c->p->n, switched = first - 1;
	struct request r;
	struct def d;

	if (c->vm->ncopies == 0)
		return;
	while ((c->p->steps[switched].req.flags & REQUEST_RECOVERY) != 0)
		switched--;
	def_read(&d, &c->mem, c->text.p, c->text.len);
	r = request_for(c, REQ_START);
	r.value = room_needed_kb(d.type, d.mem_kb, d.maxmem_kb, d.vcpus_max);
	connect_for_start(c->p, &r, &d, c->m);
	plan_add(c->p, &r, NULL);
	plan_chain(c->p, first);
	plan_after(c->p, first, switched);
	plan_release(c->p, (uint32_t)c->p->n - 1, model_conf(c->m));
}

/* --- The conversion --- */

static int
refuse_outdated(const struct change *c, const struct host *h)
{
	return remedy_refuse(c->err, remedy_for_replica(c->m, c->vm, h), c->m,
	    "%s has outdated disks of %s;", h->name, c->vm->name);
}

static int
check_copies(const struct change *c)
{
	const char *vm = c->vm->name;

	FOR_EACH_HOST (h, c->m) {
		if (h->cluster != c->vm->cluster || h->id == c->host)
			continue;
		if (replicate_must_demote(c->m, c->vm, h->id))
			return refuse_outdated(c, h);
		if (h->id != c->peer && replicaduty_has_had(c->m, c->vm, h->id))
			return err_set(c->err, ERR_REFUSED,
			    "a mirror has no third copy; first run: xendeck "
			    "replica delete %s --on %s",
			    vm, h->name);
	}
	return 0;
}

static const struct pool *
find_pool(const struct model *m, uint32_t host, const char *path,
    const char *thin)
{
	const struct inventory *inv = inventory_of(m);

	for (const struct pool *p = inv->pools; p < inv->pools + inv->npools;
	     p++)
		if (p->host == host && strcmp(p->thin, thin) == 0 &&
		    str_begins(str_after(path, p->directory), "/"))
			return p;
	return NULL;
}

/* `out` gets "GROUP/POOL". In a pool that does not zero, the rest of a new
 * chunk would differ between the sides. */
static int
check_pool(char out[DISK_PATH_MAX], const struct change *c, uint32_t host,
    const char *path, const char *thin, int64_t kb)
{
	const struct pool *p = find_pool(c->m, host, path, thin);
	const struct pool *group = find_pool(c->m, host, path, "");
	char cure[POOL_CURE];

	if (p == NULL || p == group)
		return err_set(c->err, ERR_REFUSED,
		    "a mirror needs thin LVM, and %s on %s is in another kind "
		    "of pool; %s",
		    path, name_of(c, host),
		    host == c->host ? "see xendeck move --help" :
				      "choose one with --pool");
	snprintf(out, DISK_PATH_MAX, "%s/%s", str_base_name(p->directory),
	    thin);
	if (p->unzeroed)
		return err_set(c->err, ERR_REFUSED,
		    "a mirror needs pools that zero new blocks; run on %s: "
		    "lvchange -Zy %s",
		    name_of(c, host), out);
	if (marks_room_kb(p) <= 0)
		return err_set(c->err, ERR_REFUSED,
		    "pool %s on %s is over 90 %% full; %s", p->name,
		    name_of(c, host), pool_cure(cure, p));
	if (group != NULL && group->free_kb < kb / METADATA_SHARE + METADATA_KB)
		return err_set(c->err, ERR_REFUSED,
		    "volume group %s on %s has no space for DRBD's metadata; "
		    "add some with vgextend",
		    group->name, name_of(c, host));
	return 0;
}

static int
check_name(const struct change *c, const struct volume *v)
{
	char path[DISK_PATH_MAX];
	struct mirror_side s;

	snprintf(path, sizeof path, "/dev/drbd/by-res/%s", v->name);
	FOR_EACH_HOST (h, c->m)
		if (h->cluster == c->vm->cluster &&
		    (pool_volume(c->m, h->id, path) != NULL ||
			(mirror_side(&s, c->m, h->id, path) && !s.ours)))
			return err_set(c->err, ERR_REFUSED,
			    "%s has a DRBD resource %s already; rename the "
			    "volume %s",
			    h->name, v->name, v->path);
	return pool_check_name(v->name, c->err);
}

/* NULL and why. */
static const struct volume *
sole_volume(const struct change *c, const struct obs_disk *d)
{
	const struct volume *v = vmdisk_volume(c->m, c->host, d, c->err);

	if (v == NULL || vmdisk_user(c->m, v, c->vm) == NULL)
		return v;
	err_set(c->err, ERR_REFUSED, "another VM uses %s too", v->path);
	return NULL;
}

static int
convert_disk(struct change *c, const struct obs_disk *d)
{
	const struct volume *v = sole_volume(c, d);
	char pool[DISK_PATH_MAX];

	if (v == NULL ||
	    check_pool(pool, c, c->host, v->path, v->thin, v->kb) != 0 ||
	    check_name(c, v) != 0)
		return -1;
	if (!str_same(d->format, "raw") || d->script != NULL)
		return err_set(c->err, ERR_REFUSED,
		    "%s cannot be mirrored: it is not raw, or has a hotplug "
		    "script",
		    v->path);
	/* libxl leaves such a drive to QEMU, and then refuses any script. */
	if (c->def->type == VM_TYPE_HVM &&
	    diskspec_is_cd(&c->mem, find_spec(c, d)))
		return err_set(c->err, ERR_REFUSED,
		    "the seed CD of %s cannot be mirrored. Once the guest is "
		    "set up, stop it and run: xendeck set %s --remove-disk %s",
		    c->vm->name, c->vm->name, d->vdev);
	return retarget(c, d, "script=block-drbd,", v->name);
}

/* The round has chosen each copy's place, and the way there. */
static int
follow_round(struct change *c, const struct request *round)
{
	const struct stepargs a = stepcodec_read(&c->mem, round->body);
	char pool[DISK_PATH_MAX], twin_pool[DISK_PATH_MAX];

	/* It finds such disks even on a host that has lost its record. */
	if (taskstep_of(round)->id == TASKSTEP_DEMOTE)
		return refuse_outdated(c, model_host(c->m, c->peer));
	for (size_t i = 0; i < a.replica.disks.n; i++) {
		const struct replicated_disk *d = &a.replica.disks.v[i];
		const struct volume *v = pool_volume(c->m, c->host, d->path);

		if (check_pool(pool, c, c->host, v->path, v->thin, v->kb) !=
			0 ||
		    check_pool(twin_pool, c, c->peer, d->name, d->thin,
			v->kb) != 0 ||
		    sectorsize_check(c->m, pool_of_volume(c->m, v),
			find_pool(c->m, c->peer, d->name, d->thin),
			c->err) != 0)
			return -1;
		STEP_PUT(&c->args,
		    .mirror.disks = ONE_ITEM(switched_disk, v->path, v->id,
			pool, d->name, twin_pool, v->kb));
	}
	STEP_PUT(&c->args, .target = a.target, .replica.host = a.target,
	    .replica.zeroed = true,
	    .move.login = a.move.login[0] != '\0' ? a.move.login : NULL,
	    .mirror.twin_def =
		stepcodec_read(&c->mem, a.replica.record).move.def_path);
	return 0;
}

/* DRBD trusts that both sides are equal, so the second round compares them. The
 * third sends what the VM has written during that. */
static int
add_rounds(struct change *c, struct replicate r)
{
	size_t first = c->p->n;

	if (replicate_plan(c->p, &r, c->m, c->err) != 0 ||
	    follow_round(c, &c->p->steps[first].req) != 0)
		return -1;
	r.verify = true;
	if (replicate_plan(c->p, &r, c->m, c->err) != 0)
		return -1;
	r.verify = false;
	return c->vm->ncopies > 0 ? replicate_plan(c->p, &r, c->m, c->err) : 0;
}

static void
begin_set_up(struct task *t, const struct change *c)
{
	task_init(t, c->p, model_conf(c->m), c->host);
	STEP_PUT(&t->args, .vm = c->vm->name);
	mirrorhost_set_up(t, c->host);
	mirrorhost_set_up(t, c->peer);
}

/* The shutdown, the plan's last step, becomes one of the task. */
static void
add_switch(const struct change *c)
{
	struct task t;

	begin_task(&t, c);
	task_step(&t, TASK_PREPARE, TASKSTEP_MIRROR_PREPARE,
	    "create DRBD's metadata on both hosts, and test its port");
	if (c->vm->ncopies > 0) {
		struct request shutdown;

		request_copy(&shutdown, &c->p->steps[c->p->n - 1].req);
		plan_cut(c->p, c->p->n - 1);
		task_join(&t, &shutdown);
	}
	task_step(&t, TASK_SWITCH, TASKSTEP_MIRROR_SWITCH,
	    "send the last changes, and mirror %s to %s", c->vm->name,
	    name_of(c, c->peer));
	task_recovery(&t, TASK_THEN_CLEAN);
	task_add(c->p, &t, "mirror %s", c->vm->name);
}

static int
convert(struct change *c, const struct replicate *r)
{
	size_t first = c->p->n;
	struct task t;

	if (begin(c) != 0 || check_copies(c) != 0)
		return -1;
	for (size_t i = 0; i < c->def->ndisks; i++)
		if (vmdisk_is_own(&c->def->disks[i]) &&
		    convert_disk(c, &c->def->disks[i]) != 0)
			return -1;
	drbdlink_declare_mirror(&c->p->risks, c->vm, c->host, c->peer, c->m);
	begin_set_up(&t, c);
	task_add(c->p, &t, "mirror %s to %s", c->vm->name, name_of(c, c->peer));
	if (add_rounds(c, *r) != 0 || add_shutdown(c) != 0)
		return -1;
	add_switch(c);
	plan_chain(c->p, first);
	add_start(c);
	return 0;
}

int
mirrorplan_convert(struct plan *p, const struct replicate *r,
    const struct model *m, struct err *err)
{
	struct change c = { p, m, r->vm, .peer = r->to, .err = err };
	int rc = convert(&c, r);

	change_free(&c);
	return rc;
}

int
mirrorplan_upgrade(struct plan *p, const struct vm *vm, const struct model *m,
    struct err *err)
{
	char path[DISK_PATH_MAX];
	struct mirror now;
	struct task t;

	mirror_of(&now, m, vm);
	if (now.peer == MODEL_NONE ||
	    model_host(m, now.host)->health != HOST_LIVE ||
	    model_host(m, now.peer)->health != HOST_LIVE)
		return err_set(err, ERR_REFUSED,
		    "the mirror of %s can be changed only while both of its "
		    "hosts answer; see xendeck protection %s",
		    vm->name, vm->name);
	begin_set_up(&t,
	    &(struct change){ p, m, vm, now.host, .peer = now.peer });
	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		mirrorhost_upgrade(&t, path, now.host, now.peer);
	task_add(p, &t, "upgrade the mirror of %s", vm->name);
	return 0;
}

/* --- The undo --- */

/* A stopped VM may have its current side on either host. If it is not known to
 * have run on one, the first in the configuration keeps its disks. */
static int
find_keeper(struct change *c)
{
	struct mirror now;
	const struct def *other;
	uint32_t origin = devreach_origin(c->m, c->vm);
	int rc = drbdside_check(c->m, c->host, c->def, NULL, c->err);

	mirror_of(&now, c->m, c->vm);
	c->peer = now.host == c->host ? now.peer : now.host;
	if (rc == 0 &&
	    (c->host == origin || (c->peer != origin && c->host < c->peer)))
		return 0;
	if (c->vm->ncopies > 0 || c->peer == MODEL_NONE ||
	    model_host(c->m, c->peer)->health != HOST_LIVE ||
	    (other = def_of_vm(c->m, c->vm, c->peer)) == NULL ||
	    drbdside_check(c->m, c->peer, other, NULL, NULL) != 0)
		return rc;
	now.host = c->peer;
	c->peer = c->host;
	c->host = now.host;
	c->def = other;
	buf_clear(&c->text);
	return buf_puts(&c->text, other->text);
}

static int
end_disk(struct change *c, const struct obs_disk *d)
{
	char path[DISK_PATH_MAX];
	const struct volume *v, *taken;

	if (!diskspec_path(path, d) || !diskspec_is_drbd(path))
		return 0;
	if ((v = sole_volume(c, d)) == NULL)
		return -1;
	if (v->backing == NULL)
		return err_set(c->err, ERR_REFUSED,
		    "%s is in a declared DRBD pool; leave that with: xendeck "
		    "move %s --pool POOL",
		    v->path, c->vm->name);
	taken = pool_volume(c->m, c->host, mirrordrop_plain_path(path, v));
	if (taken != NULL)
		return vmdisk_refuse_taken(c->m, taken, c->err);
	STEP_PUT(&c->args,
	    .mirror.disks = ONE_ITEM(switched_disk, path, .kb = v->kb));
	return retarget(c, d, "", path);
}

/* If the other side's host is unknown, any absent one may have it. */
static int
put_other_side(struct change *c)
{
	if (c->peer != MODEL_NONE &&
	    model_host(c->m, c->peer)->health == HOST_LIVE) {
		const char *error = inventory_of(c->m)->host_error[c->peer];

		mirrordrop_put(&c->args, c->vm, c->def, c->peer, c->m);
		return error == NULL ? 0 :
				       err_set(c->err, ERR_UNREACHABLE,
					   "cannot list the storage of %s: %s",
					   name_of(c, c->peer), error);
	}
	copies_put_raise(&c->args, c->m, c->vm, c->host);
	FOR_EACH_HOST (h, c->m)
		if (h->cluster == c->vm->cluster && h->health != HOST_LIVE &&
		    (c->peer == MODEL_NONE || c->peer == h->id))
			STEP_PUT(&c->args, .peers = ONE_TEXT(h->name),
			    .copy.overrules = ONE_TEXT(h->name));
	return 0;
}

static int
end(struct change *c, const struct revive *how)
{
	size_t first = c->p->n;
	struct request start;
	struct task t;

	if (begin(c) != 0 || find_keeper(c) != 0)
		return -1;
	for (size_t i = 0; i < c->def->ndisks; i++)
		if (end_disk(c, &c->def->disks[i]) != 0)
			return -1;
	if (c->args.len == 0)
		return err_set(c->err, ERR_REFUSED, "%s is not mirrored on %s",
		    c->vm->name, name_of(c, c->host));
	if (c->p->title == NULL)
		c->p->title = x_asprintf("end the mirror of %s", c->vm->name);
	if (put_other_side(c) != 0 ||
	    revive_prove(c->p, how, c->vm->cluster, c->m, c->err) != 0)
		return -1;
	c->proves_off = c->p->n > first;
	if (add_shutdown(c) != 0)
		return -1;
	/* The side must be one that the VM could start from. */
	start = request_for(c, REQ_START);
	connect_for_start(c->p, &start, c->def, c->m);
	request_free(&start);
	begin_task(&t, c);
	STEP_PUT(&t.args, .mirror.ends = true);
	task_step(&t, TASK_SWITCH, TASKSTEP_MIRROR_END,
	    "make plain volumes of the disks of %s", c->vm->name);
	task_recovery(&t, TASK_THEN_CLEAN);
	task_add(c->p, &t, "end the mirror of %s", c->vm->name);
	plan_chain(c->p, first);
	add_start(c);
	return 0;
}

int
mirrorplan_end(struct plan *p, uint32_t *keeper, const struct vm *vm,
    const struct revive *how, const struct model *m, struct err *err)
{
	struct change c = { p, m, vm, .err = err };
	int rc = end(&c, how);

	*keeper = c.host;
	change_free(&c);
	return rc;
}
