/* A disk has one writer, whatever the VMs are called and whichever cluster they
 * are in. The exception is a disk listed in the cluster's shared_disks. */
#include <fnmatch.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/model/diskid.h"
#include "core/pools/templatecache.h"
#include "core/safety/safety.h"
#include "core/safety/safety_priv.h"

static bool
is_declared_shared(const struct conf *conf, const struct diskid *id,
    const char *target)
{
	const char *list = conf->clusters[id->host->cluster].shared_disks;
	char word[GLOBS_WORD], pattern[DISK_PATH_MAX];

	while (globs_word(&list, word)) {
		diskspec_canonical(pattern, word);
		if (fnmatch(word, target, 0) == 0 ||
		    fnmatch(pattern, id->name, 0) == 0)
			return true;
	}
	return false;
}

/* False: the rule does not apply to this disk. */
static bool
identify(struct diskid *id, const struct model *m, uint32_t host,
    const struct obs_disk *d)
{
	if (d->readonly || d->target == NULL)
		return false;
	diskid_of(id, m, host, d);
	return !is_declared_shared(model_conf(m), id, d->target);
}

static bool
writes_to(const struct model *m, uint32_t host, const struct def *d,
    const struct diskid *disk, enum disk_match least)
{
	struct diskid id;

	for (size_t i = 0; i < d->ndisks; i++)
		if (identify(&id, m, host, &d->disks[i]) &&
		    diskid_match(model_conf(m), &id, disk) >= least)
			return true;
	return false;
}

/* A domain is listed before its devices are: then its definition counts. */
static struct def
disks_of(const struct model *m, const struct vm *vm)
{
	const struct def *d = NULL;

	if (vm->detail.ndisks == 0 && vm->ncopies > 0)
		d = defs_find(model_defs(m, vm->host), &vm->uuid, vm->name);
	if (d != NULL)
		return *d;
	return (struct def){ .disks = vm->detail.disks,
		.ndisks = vm->detail.ndisks };
}

/* What silent hosts showed last counts, unless they were sworn to be dead. */
static bool
has_domain(const struct model *m, const struct vm *vm, bool dead)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (!dead ||
		    model_host(m, vm->copies[i].host)->health == HOST_LIVE)
			return true;
	return false;
}

/* Those of a domain that is there, or was a moment ago. */
static struct def
disks_seen(const struct question *q)
{
	FOR_EACH_VM (vm, q->m)
		if (safety_is_meant(q, vm) && vm->detail.ndisks > 0)
			return disks_of(q->m, vm);
	return (struct def){ .ndisks = 0 };
}

static bool
may_return(const struct question *q, const struct vm *vm)
{
	const struct question its = { q->m, vm->cluster, &vm->uuid, vm->name,
		q->since, NULL, MODEL_NONE };
	struct err err;

	return safety_refuse_return(&its, &err) != 0;
}

static int
refuse(struct err *err, const char *target, const char *name, const char *other,
    const char *host)
{
	return err_set(err, ERR_REFUSED,
	    "%.160s, which %.64s writes to, is in use by %.64s on %.64s: two "
	    "writers destroy a disk; for a cluster file system, list it in "
	    "shared_disks",
	    target, name, other, host);
}

/* A host lists its domains first, then tries to read their details, then sends
 * its files. A domain that comes later has its definition to speak for it, or is
 * waited for. One that stays unreadable must not block all starts for good. */
static bool
awaits_details(const struct model *m, const struct vm *vm)
{
	enum { PATIENCE_MS = 5 * 60 * 1000 };
	const struct defs *defs = model_defs(m, vm->host);
	const struct vm_copy *c = vm_main(vm);

	if (vm->detail.type != VM_TYPE_UNKNOWN || vm->detail.ndisks > 0 ||
	    !has_domain(m, vm, true) ||
	    mono_diff_ms(model_now(m), c->first) > PATIENCE_MS)
		return false;
	return defs == NULL ||
	    (mono_before(model_host(m, c->host)->first, c->first) &&
		c->name != NULL && defs_find(defs, &vm->uuid, vm->name) == NULL);
}

/* Not even shared_disks makes a template's copy writable. */
static int
check_cache(const struct obs_disk *d, struct err *err)
{
	char path[DISK_PATH_MAX];

	if (d->readonly || d->target == NULL)
		return 0;
	diskspec_canonical(path, d->target);
	return templatecache_check_change(path, err);
}

static int
check_disk(const struct question *q, const struct request *r,
    const struct obs_disk *d, struct err *err)
{
	unsigned oath = r->flags & (REQUEST_SWORN | REQUEST_DEAD);
	/* The operator may know that an equal path is another disk there. */
	enum disk_match least =
	    oath == REQUEST_SWORN ? DISK_SAME : DISK_SAME_PATH;
	struct diskid id;

	if (check_cache(d, err) != 0)
		return -1;
	if (!identify(&id, q->m, r->host, d))
		return 0;
	FOR_EACH_VM (vm, q->m) {
		const char *host;
		struct def its;

		if (vm->ncopies == 0 && vm->detail.ndisks == 0)
			continue; /* it was never seen with a disk */
		if (vm->host == MODEL_NONE || safety_is_meant(q, vm) ||
		    (id.id[0] == '\0' &&
			!diskid_shares_paths(model_conf(q->m), vm->cluster,
			    q->cluster)))
			continue;
		host = model_host(q->m, vm->host)->name;
		if (oath != REQUEST_SWORN && vm->cluster == q->cluster &&
		    awaits_details(q->m, vm))
			return err_set(err, ERR_REFUSED,
			    "%.80s has not reported the disks of %.80s yet: "
			    "try again, or wait longer with --timeout 5m",
			    host, vm->name);
		its = disks_of(q->m, vm);
		if (!writes_to(q->m, vm->host, &its, &id, least))
			continue;
		if (has_domain(q->m, vm,
			oath != 0 && vm->cluster == q->cluster))
			return refuse(err, d->target, q->name, vm->name, host);
		if (vm->ncopies == 0 && may_return(q, vm))
			return err_set(err, ERR_REFUSED,
			    "%.200s, which %.80s writes to, was in use by "
			    "%.80s on %.80s a moment ago, and will be again if "
			    "that VM is rebooting: wait a few seconds",
			    d->target, q->name, vm->name, host);
	}
	return 0;
}

const struct def *
safety_definition(const struct model *m, const struct request *r)
{
	const struct defs *defs = model_defs(m, r->host);

	return r->op == REQ_START && r->arg != NULL ?
	    defs_at_path(defs, r->arg) :
	    defs_find(defs, &r->uuid, r->name);
}

int
safety_refuse_disks(const struct question *q, const struct request *r,
    struct err *err)
{
	const struct def *d = safety_definition(q->m, r);
	/* Without one it was renamed, or its definition is gone. */
	const struct def mine = d != NULL ? *d : disks_seen(q);

	for (size_t i = 0; i < mine.ndisks; i++)
		if (check_disk(q, r, &mine.disks[i], err) != 0)
			return -1;
	return 0;
}

/* Xen lets a guest have one disk twice, and each device then has its own cache. */
static int
check_twice(const struct question *q, const struct obs_disk *d, struct err *err)
{
	const struct vm *vm = model_find_vm(q->m, q->cluster, q->uuid, q->name);
	const struct def own = vm != NULL ? disks_of(q->m, vm) : disks_seen(q);
	struct diskid id, other;

	for (size_t i = 0; i < own.ndisks && identify(&id, q->m, q->on, d); i++)
		if (!safety_same_name(own.disks[i].vdev, d->vdev) &&
		    identify(&other, q->m, q->on, &own.disks[i]) &&
		    diskid_match(model_conf(q->m), &id, &other) >= DISK_SAME_PATH)
			return err_set(err, ERR_REFUSED,
			    "%.64s already has %.160s as a disk: two writers destroy it",
			    q->name, d->target);
	return 0;
}

int
safety_refuse_attach(const struct model *m, const struct request *r,
    struct err *err)
{
	const struct question q = { m, r->cluster, &r->uuid, r->name, MONO_ZERO,
		NULL, r->host };
	struct arena a = { NULL };
	struct obs_disk d;
	int rc = 0;

	if (r->arg != NULL && diskspec_read(&d, &a, r->arg))
		rc = check_twice(&q, &d, err) != 0 ? -1 : check_disk(&q, r, &d, err);
	arena_free(&a);
	return rc;
}

int
safety_check_pair(const struct model *m, const struct request *r,
    const struct request *other, struct err *err)
{
	const struct def *mine, *its;
	struct diskid id;

	if ((other->op != REQ_START && other->op != REQ_RESTORE) ||
	    safety_same_name(r->name, other->name))
		return 0;
	mine = safety_definition(m, r);
	its = safety_definition(m, other);
	for (size_t i = 0; mine != NULL && its != NULL && i < mine->ndisks; i++)
		if (identify(&id, m, r->host, &mine->disks[i]) &&
		    writes_to(m, other->host, its, &id, DISK_SAME_PATH))
			return refuse(err, mine->disks[i].target, r->name,
			    other->name, model_host(m, other->host)->name);
	return 0;
}
