/* Plans the repair of a mirror that has lost a side or its connection. Only a
 * host without the resource, or without its LV, gets an empty side. For all
 * other sides, DRBD decides which is newer, and a split brain is left to the
 * operator. */
#include "core/mirror/heal.h"

#include <stdio.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/model/defdiff.h"
#include "core/pools/diskmove.h"
#include "core/pools/marks.h"
#include "core/pools/mirrorhost.h"
#include "core/pools/sectorsize.h"
#include "core/protect/drbdside.h"
#include "core/safety/safety.h"

struct healing {
	const struct model *m;
	const struct vm *vm;
	const struct def *def;
	uint32_t host, peer; /* the host defines it; the peer may be unknown */
	struct task task;
	bool set_up;       /* the task has that step */
	int64_t filled_kb; /* by its steps so far */
};

static const char *
name_of(const struct healing *h, uint32_t host)
{
	return model_host(h->m, host)->name;
}

static uint32_t
other_than(const struct healing *h, uint32_t host)
{
	return host == h->host ? h->peer : h->host;
}

static bool
has_reported(const struct model *m, uint32_t host)
{
	return host != MODEL_NONE && model_host(m, host)->health == HOST_LIVE &&
	    model_has_fresh_defs(m, host);
}

static bool
defines(const struct healing *h, uint32_t host)
{
	return def_of_vm(h->m, h->vm, host) != NULL;
}

/* --- What it lacks --- */

/* False if the VM must be left alone. */
static bool
begin(struct healing *h, const struct vm *vm, const struct model *m)
{
	struct mirror mirror;

	mirror_of(&mirror, m, vm);
	*h = (struct healing){ .m = m,
		.vm = vm,
		.def = mirror_def(m, vm),
		.host = mirror.host,
		.peer = mirror.peer };
	if (mirror.state == MIRROR_NONE || mirror.state == MIRROR_SPLIT ||
	    vm->ncopies > 1 || !has_reported(m, h->host))
		return false;
	if (h->peer != MODEL_NONE && !defines(h, h->host)) {
		h->host = mirror.peer;
		h->peer = mirror.host;
	}
	if (h->peer != MODEL_NONE)
		return has_reported(m, mirror.peer);
	FOR_EACH_HOST (other, m)
		if (other->cluster == vm->cluster &&
		    !has_reported(m, other->id))
			return false;
	return true;
}

static bool
is_stuck(const struct healing *h, uint32_t host, const char *path)
{
	struct mirror_side s;

	return host == MODEL_NONE || !mirror_side(&s, h->m, host, path) ||
	    s.link == MIRROR_STANDALONE || s.disk == MIRROR_DISKLESS;
}

/* If neither side is up, the step finds out. */
static bool
is_foreign(const struct healing *h, const char *path)
{
	struct mirror_side s;

	return (mirror_side(&s, h->m, h->host, path) ||
		   mirror_peer_side(&s, h->m, h->host, path)) &&
	    !s.ours;
}

bool
mirrorheal_is_needed(const struct vm *vm, const struct model *m)
{
	char path[DISK_PATH_MAX];
	struct healing h;

	if (!begin(&h, vm, m))
		return false;
	for (size_t at = 0; mirror_next_disk(path, h.def, &at);)
		if (!is_foreign(&h, path) &&
		    (is_stuck(&h, h.host, path) || is_stuck(&h, h.peer, path) ||
			!defines(&h, h.peer)))
			return true;
	return false;
}

/* --- A new side --- */

/* The thin pool with most space on that host; for MODEL_NONE, on any other. */
static const struct pool *
roomiest(const struct healing *h, uint32_t host, bool only_encrypted)
{
	const struct inventory *inv = inventory_of(h->m);
	const struct pool *best = NULL;

	for (size_t i = 0; i < inv->npools; i++) {
		const struct pool *p = &inv->pools[i];

		if ((host != MODEL_NONE ? p->host == host :
					  p->host != h->host) &&
		    model_host(h->m, p->host)->cluster == h->vm->cluster &&
		    p->thin[0] != '\0' && marks_suit(h->m, p) && !p->unzeroed &&
		    (p->encrypted || !only_encrypted) &&
		    (best == NULL || p->free_kb > best->free_kb))
			best = p;
	}
	return best;
}

/* The pool for the other side of that volume, which may be NULL. */
static const struct pool *
best_pool(const struct healing *h, uint32_t host, const struct volume *v)
{
	const struct pool *below = v != NULL ? pool_below(h->m, v) : NULL;
	const struct pool *p =
	    roomiest(h, host, below != NULL && below->encrypted);

	return p != NULL ? p : roomiest(h, host, false);
}

/* Among more than two hosts, if none reports a side. */
static uint32_t
choose_peer(const struct healing *h)
{
	const struct pool *p = NULL;
	char path[DISK_PATH_MAX];
	size_t first = 0;

	if (mirror_next_disk(path, h->def, &first))
		p = best_pool(h, MODEL_NONE, pool_volume(h->m, h->host, path));

	for (size_t at = 0; mirror_next_disk(path, h->def, &at);)
		FOR_EACH_HOST (other, h->m)
			if (other->id != h->host &&
			    other->cluster == h->vm->cluster &&
			    pool_volume(h->m, other->id, path) != NULL)
				return other->id;
	return p != NULL ? p->host : MODEL_NONE;
}

static int
check_room(const struct healing *h, const struct pool *p, int64_t kb,
    struct err *err)
{
	char cure[POOL_CURE];

	if (marks_room_kb(p) > kb && !pool_lacks_metadata(p))
		return 0;
	return err_set(err, ERR_REFUSED, "pool %s on %s is too full; %s",
	    p->name, name_of(h, p->host), pool_cure(cure, p));
}

static bool
is_group_encrypted(const struct healing *h, uint32_t host, const char *group)
{
	const struct inventory *inv = inventory_of(h->m);

	for (size_t i = 0; i < inv->npools; i++)
		if (inv->pools[i].host == host && inv->pools[i].encrypted &&
		    str_same(str_base_name(inv->pools[i].directory), group))
			return true;
	return false;
}

static void
risk_plaintext(struct healing *h, const struct volume *v, const char *pool,
    uint32_t to)
{
	risks_add(&h->task.risks, RISK_PLAINTEXT,
	    "%s would lose its encryption in the pool %s on %s", v->name, pool,
	    name_of(h, to));
}

/* "GROUP/THIN-POOL", or the group of a declared DRBD pool. */
static int
place(char out[DISK_PATH_MAX], struct healing *h, const struct volume *v,
    uint32_t to, struct err *err)
{
	const struct pool *p = pool_of_volume(h->m, v);
	const struct pool *below = pool_below(h->m, v);

	if (p != NULL && p->declared != NULL) {
		snprintf(out, DISK_PATH_MAX, "%s", p->declared->location);
		if (is_group_encrypted(h, v->host, out) &&
		    !is_group_encrypted(h, to, out))
			risk_plaintext(h, v, out, to);
		return 0;
	}
	if ((p = best_pool(h, to, v)) == NULL)
		return err_set(err, ERR_REFUSED,
		    "%s has no thin pool that zeroes its chunks. On a new "
		    "disk, "
		    "create one with: xendeck host add %s --pool GROUP --disk "
		    "DEVICE",
		    name_of(h, to), name_of(h, to));
	if (below != NULL && sectorsize_check(h->m, below, p, err) != 0)
		return -1;
	if (below != NULL && below->encrypted && !p->encrypted)
		risk_plaintext(h, v, p->name, to);
	snprintf(out, DISK_PATH_MAX, "%s/%s", str_base_name(p->directory),
	    p->thin);
	h->filled_kb += v->used_kb;
	return check_room(h, p, h->filled_kb, err);
}

static int
add_fill(struct healing *h, const char *path, uint32_t from, uint32_t to,
    struct err *err)
{
	const struct volume *v = pool_volume(h->m, from, path);
	char pool[DISK_PATH_MAX];
	struct task_step *s;

	if (v == NULL)
		return err_set(err, ERR_REFUSED,
		    "no host lists its disk %s; see xendeck volume list", path);
	if (h->vm->cluster != conf_ha_cluster(model_conf(h->m)))
		return err_set(err, ERR_REFUSED,
		    "a new side needs HA; run: xendeck ha enable");
	if (drbdside_check(h->m, from, h->def, NULL, err) != 0 ||
	    place(pool, h, v, to, err) != 0)
		return -1;
	if (!h->set_up) {
		mirrorhost_set_up(&h->task, from);
		mirrorhost_set_up(&h->task, to);
		h->set_up = true;
	}
	s = task_step(&h->task, TASK_FINISH, TASKSTEP_MIRROR_FILL,
	    "create an empty side of %s in %s, and fill it from %s", v->name,
	    pool, name_of(h, from));
	s->host = to;
	STEP_PUT(&s->args, .path = path, .source = name_of(h, from),
	    .volume.pool = pool);
	return 0;
}

static int
add_definition(struct healing *h, struct err *err)
{
	const struct defs *defs = model_defs(h->m, h->peer);
	char *path =
	    conf_definition_path(model_conf(h->m), h->peer, h->def->path);
	struct task_step *s = task_step(&h->task, TASK_FINISH,
	    TASKSTEP_MIRROR_DEFINE, "write %s, and copy its boot files", path);
	int rc = 0;

	s->host = h->peer;
	STEP_PUT(&s->args, .source = name_of(h, h->host),
	    .target = name_of(h, h->peer));
	diskmove_put_definition(&s->args, NULL, NULL, h->def->text, path);
	for (size_t i = 0; defs != NULL && i < defs->n; i++)
		if (strcmp(defs->v[i]->path, path) == 0)
			rc = err_set(err, ERR_REFUSED,
			    "%s on %s defines another VM; rename that file",
			    path, name_of(h, h->peer));
	x_free(path);
	return rc;
}

/* --- A side that exists --- */

/* The step waits for a connection, unless `awaited` is MODEL_NONE. */
static int
add_return(struct healing *h, const char *path, uint32_t host, uint32_t awaited,
    struct err *err)
{
	const struct volume *v = pool_volume(h->m, host, path);
	const struct pool *below = v != NULL ? pool_below(h->m, v) : NULL;
	struct mirror_side side;
	struct task_step *s;

	if (!is_stuck(h, host, path))
		return 0;
	if (below != NULL && mirror_side(&side, h->m, host, path) &&
	    side.disk == MIRROR_DISKLESS && check_room(h, below, 0, err) != 0)
		return -1;
	s = task_step(&h->task, TASK_FINISH, TASKSTEP_MIRROR_RETURN,
	    "attach and connect its side of %s", str_base_name(path));
	s->host = host;
	STEP_PUT(&s->args, .path = path,
	    .source = name_of(h, other_than(h, host)));
	if (awaited != MODEL_NONE)
		STEP_PUT(&s->args, .peer = name_of(h, awaited));
	return 0;
}

/* The definition comes last, so without it a fill may have broken off. */
static bool
is_empty(const struct healing *h, uint32_t host, const char *path)
{
	struct mirror_side s;

	if (!mirror_side(&s, h->m, host, path))
		return pool_volume(h->m, host, path) == NULL ||
		    !defines(h, host);
	if (s.disk == MIRROR_DISKLESS)
		return pool_volume(h->m, host, path) == NULL &&
		    pool_volume(h->m, other_than(h, host), path) != NULL;
	return !defines(h, host) && s.link != MIRROR_CONNECTED &&
	    s.disk == MIRROR_INCONSISTENT;
}

static int
add_disk(struct healing *h, const char *path, struct err *err)
{
	uint32_t last = is_empty(h, h->host, path) ? h->host : h->peer;
	uint32_t first = other_than(h, last);
	bool fills = is_empty(h, last, path);

	if (add_return(h, path, first,
		fills || is_stuck(h, last, path) ? MODEL_NONE : last, err) != 0)
		return -1;
	return fills ? add_fill(h, path, first, last, err) :
		       add_return(h, path, last, first, err);
}

static int
check_listed(const struct healing *h, struct err *err)
{
	const struct inventory *inv = inventory_of(h->m);

	FOR_EACH_HOST (host, h->m)
		if (host->cluster == h->vm->cluster &&
		    (h->peer == MODEL_NONE || host->id == h->host ||
			host->id == h->peer) &&
		    (!inv->known || inv->host_error[host->id] != NULL))
			return err_set(err, ERR_UNREACHABLE,
			    "cannot list the storage of %s", host->name);
	return 0;
}

int
mirrorheal_plan(struct plan *p, const struct vm *vm, const struct model *m,
    struct err *err)
{
	char path[DISK_PATH_MAX];
	struct healing h;
	int rc = 0;

	begin(&h, vm, m);
	if (safety_writable(model_conf(m), vm->cluster, err) != 0 ||
	    check_listed(&h, err) != 0)
		return -1;
	if (h.peer == MODEL_NONE && (h.peer = choose_peer(&h)) == MODEL_NONE)
		return err_set(err, ERR_REFUSED,
		    "no other host has a thin pool; see xendeck host add");
	task_init(&h.task, p, model_conf(m), h.host);
	STEP_PUT(&h.task.args, .vm = vm->name);
	for (size_t at = 0; rc == 0 && mirror_next_disk(path, h.def, &at);)
		if (!is_foreign(&h, path))
			rc = add_disk(&h, path, err);
	if (rc == 0 && !defines(&h, h.peer))
		rc = add_definition(&h, err);
	if (rc == 0)
		task_add(p, &h.task, "repair the mirror of %s", vm->name);
	else
		task_free(&h.task);
	return rc;
}

/* --- A resync --- */

static bool
add_watch(struct healing *h, const char *path, uint32_t host)
{
	struct mirror_side side;
	struct task_step *s;

	if (!mirror_side(&side, h->m, host, path) || !side.ours ||
	    side.disk != MIRROR_UP_TO_DATE || side.resync_percent < 0)
		return false;
	s = task_step(&h->task, TASK_FINISH, TASKSTEP_MIRROR_RETURN,
	    "reconnect %s if its resync has stalled", side.name);
	s->host = host;
	STEP_PUT(&s->args, .path = path, .part = "resync",
	    .peer = name_of(h, other_than(h, host)));
	return true;
}

int
mirrorheal_plan_resync(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct healing h;
	bool found = false;

	if (safety_writable(model_conf(m), vm->cluster, err) != 0)
		return -1;
	if (!begin(&h, vm, m) || h.peer == MODEL_NONE)
		return err_set(err, ERR_REFUSED,
		    "a side of its mirror is unknown");
	task_init(&h.task, p, model_conf(m), h.host);
	STEP_PUT(&h.task.args, .vm = vm->name);
	for (size_t at = 0; mirror_next_disk(path, h.def, &at);)
		found |=
		    add_watch(&h, path, h.host) || add_watch(&h, path, h.peer);
	if (!found) {
		task_free(&h.task);
		return err_set(err, ERR_REFUSED,
		    "none of xendeck's resources has a resync");
	}
	task_add(p, &h.task, "check the resync of %s", vm->name);
	return 0;
}

/* --- The comparison --- */

int
mirrorheal_plan_verify(struct plan *p, const struct vm *vm,
    const struct model *m, struct err *err)
{
	char path[DISK_PATH_MAX];
	struct mirror mirror;
	struct task t;

	if (mirror_of(&mirror, m, vm) > MIRROR_PARTIAL)
		return err_set(err, ERR_REFUSED, "%s", mirror.why);
	if (!mirror.ours || !mirror.fenced)
		return err_set(err, ERR_REFUSED,
		    "xendeck compares only its own fenced resources; see "
		    "xendeck protection");
	if (safety_writable(model_conf(m), vm->cluster, err) != 0)
		return -1;
	task_init(&t, p, model_conf(m), mirror.host);
	STEP_PUT(&t.args, .vm = vm->name,
	    .peer = model_host(m, mirror.peer)->name);
	for (size_t at = 0; mirror_next_disk(path, mirror_def(m, vm), &at);)
		STEP_PUT(&t.args, .disks = ONE_TEXT(path));
	task_step(&t, TASK_FINISH, TASKSTEP_MIRROR_VERIFY,
	    "compare the disks of %s with those on %s", vm->name,
	    model_host(m, mirror.peer)->name);
	task_add(p, &t, "compare the mirror of %s", vm->name);
	return 0;
}
