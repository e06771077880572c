/* Lists the earlier states of a VM whose disks are set aside. The hosts'
 * volumes are the only record: core/model/asidename.h has their names. A volume
 * belongs to the VM whose definition was set aside with it, or else to the one
 * whose disk it lies beside. So a rename changes nothing. */
#include "core/storage/aside.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/natural.h"
#include "core/base/str.h"
#include "core/base/utc.h"
#include "core/model/copyindex.h"
#include "core/model/defdiff.h"
#include "core/pools/asidelabel.h"
#include "core/pools/vmdisk.h"

struct search {
	struct aside_list *list;
	const struct vm *vm;
	const struct model *m;
	const struct def *def;
	uint32_t home; /* the host of its disks */
};

const char *
aside_cause_name(enum aside_cause cause)
{
	static const char *const names[ASIDE_CAUSES] = {
		[ASIDE_RESTORE] = "restore",
		[ASIDE_ROLLBACK] = "rollback",
		[ASIDE_REWIND] = "rewind",
		[ASIDE_FAILOVER] = "failover",
		[ASIDE_DIFFERENCE] = "comparison",
		[ASIDE_DELETE] = "deletion",
		[ASIDE_REPLICA] = "replica",
		[ASIDE_MOVE] = "move",
	};

	return names[cause];
}

static const struct vm *
user_beside(const struct volume *v, const struct asidename *n,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	const struct volume *disk =
	    pool_disk_at(m, v->host, inventory_path_as(path, v, n->disk));

	return disk != NULL ? vmdisk_user(m, disk, NULL) : NULL;
}

/* Whether the VM has that path on the host, or would after a failover. */
static bool
has_path(const struct search *s, uint32_t host, const char *path)
{
	const struct hostcopy *c = copyindex_on(s->m, s->vm, host);
	const struct def *d = def_of_vm(s->m, s->vm, host);
	char own[DISK_PATH_MAX];

	for (size_t i = 0; d != NULL && i < d->ndisks; i++)
		if (vmdisk_path(own, &d->disks[i], NULL) == 0 &&
		    strcmp(own, path) == 0)
			return true;
	return c != NULL && copyrecord_has(&c->r.disks, path);
}

/* Whether the label is that of a deleted VM which had such a disk. */
static bool
is_of_deleted(const struct volume *v, const struct asidename *n,
    const struct model *m)
{
	char label[DISK_PATH_MAX];
	struct asidename other;

	FOR_EACH_KIN (o, inventory_of(m), MODEL_NONE, n->disk) {
		if (!str_begins(o->name, "deleted.") ||
		    model_host(m, o->host)->cluster !=
			model_host(m, v->host)->cluster)
			continue;
		pool_aside_label(label, o);
		if (asidename_read(&other, o->name) &&
		    asidename_is_deleted(&other))
			label[other.vm_length] = '\0';
		if (asidename_is_for(n, label))
			return true;
	}
	return false;
}

static bool
is_own(const struct search *s, const struct volume *v,
    const struct asidename *n)
{
	const bool has_its_name = asidename_is_for(n, s->vm->name);
	const struct vm *user = user_beside(v, n, s->m);
	char path[DISK_PATH_MAX];
	bool is_in_place = user == s->vm ||
	    has_path(s, v->host, inventory_path_as(path, v, n->disk));

	if (has_its_name)
		return is_in_place || user == NULL;
	return is_in_place && !is_of_deleted(v, n, s->m);
}

/* Whether another host's entry stands for this shared volume. */
static bool
is_repeated(const struct search *s, const struct volume *v)
{
	const struct pool *p = pool_of_volume(s->m, v);

	if (v->host == s->home || p == NULL)
		return false;
	if (pool_on(s->m, p, s->home) != NULL &&
	    pool_volume(s->m, s->home, v->path) != NULL)
		return true;
	return !pool_is_first(s->m, p) &&
	    (!pool_is_mirror(p) || pool_other_side(s->m, v) != NULL);
}

static bool
has_vdev(const struct aside_point *p, const char *vdev)
{
	for (size_t i = 0; i < p->ndisks; i++)
		if (strcmp(p->disks[i].vdev, vdev) == 0)
			return true;
	return false;
}

static struct aside_point *
point_for(const struct search *s, const struct asidename *n, const char *vdev)
{
	struct aside_list *l = s->list;
	struct aside_point *p;

	for (size_t i = 0; i < l->n; i++)
		if (strcmp(l->v[i].name, n->label) == 0 &&
		    strcmp(l->v[i].time, n->time) == 0 &&
		    !has_vdev(&l->v[i], vdev))
			return &l->v[i];
	p = X_APPEND(l->v, l->n, l->cap);
	*p = (struct aside_point){ .name = arena_strdup(&l->mem, n->label),
		.time = arena_strdup(&l->mem, n->time),
		.cause = n->cause,
		.ms = utc_parse_ms(n->time),
		.host = s->home,
		.disks =
		    arena_array(&l->mem, s->def->ndisks, sizeof *p->disks) };
	return p;
}

/* Whether the journal only remembers the volume, and a host that is listed has
 * shown it too. */
static bool
is_listed_elsewhere(const struct search *s, const struct volume *v)
{
	FOR_EACH_KIN (o, inventory_of(s->m), MODEL_NONE, v->name)
		if (strcmp(o->path, v->path) == 0 &&
		    pool_of_volume(s->m, o) != NULL &&
		    pool_of_volume(s->m, o)->id[0] != '\0' &&
		    (pool_of_volume(s->m, o)->kind->driver->access ==
			    POOL_MIRRORED ||
			strcmp(o->id, v->id) == 0))
			return true;
	return false;
}

/* The VM's definitions that are set aside: the next one, or the first. */
static const struct former *
next_former(const struct search *s, const struct former *f)
{
	char uuid[UUID_STR];

	uuid_format(uuid, &s->def->uuid);
	do
		f = former_next(s->m, s->vm->cluster,
		    uuid_is_nil(&s->def->uuid) ? s->def->name : uuid, f);
	while (f != NULL && !former_is_of(f, s->def));
	return f;
}

static bool
has_entry(const struct aside_list *l, const struct volume *v)
{
	for (size_t i = 0; i < l->n; i++)
		for (size_t k = 0; k < l->v[i].ndisks; k++)
			if (l->v[i].disks[k].volume == v)
				return true;
	return false;
}

/* The disk d, now or in a former definition, has a volume called `disk`. */
static void
consider(const struct search *s, const struct volume *v, bool is_remembered,
    const struct obs_disk *d, const char *disk)
{
	const struct obs_disk *was = NULL;
	const struct former *f;
	struct aside_point *p;
	struct asidename n;

	if (!former_read_name(&n, s->m, v) || strcmp(n.disk, disk) != 0 ||
	    model_host(s->m, v->host)->cluster != s->vm->cluster ||
	    (is_remembered ? is_listed_elsewhere(s, v) : is_repeated(s, v)) ||
	    has_entry(s->list, v))
		return;
	if ((f = former_with_label(s->m, v->host, n.label)) != NULL)
		was = former_disk(f, disk);
	if (was != NULL ?
		!former_is_of(f, s->def) || !str_same(was->vdev, d->vdev) :
		!is_own(s, v, &n))
		return;
	p = point_for(s, &n, d->vdev);
	p->disks[p->ndisks++] =
	    (struct aside_disk){ d->vdev, v, was != NULL ? was->format : NULL };
	p->is_remembered |= is_remembered;
	if (v->host != s->home)
		p->host = v->host;
}

static void
add_states(const struct search *s, const struct obs_disk *d)
{
	const struct inventory *inv = inventory_of(s->m);
	char path[DISK_PATH_MAX];
	const char *name;

	if (!vmdisk_is_own(d) || vmdisk_path(path, d, NULL) != 0)
		return;
	name = str_base_name(path);
	FOR_EACH_KIN (v, inv, MODEL_NONE, name)
		consider(s, v, false, d, name);
	for (size_t i = 0; i < inv->nremembered; i++)
		consider(s, &inv->remembered[i], true, d, name);
}

/* A restore or a move may have given the disk's volume another name. */
static void
add_disk(const struct search *s, const struct obs_disk *d)
{
	if (!vmdisk_is_own(d) || d->vdev == NULL)
		return;
	add_states(s, d);
	for (const struct former *f = NULL; (f = next_former(s, f)) != NULL;)
		for (size_t i = 0; i < f->def.ndisks; i++)
			if (str_same(f->def.disks[i].vdev, d->vdev))
				add_states(s, &f->def.disks[i]);
}

/* The journal has the time of the VM's last restore, rollback, failover and
 * deletion. A name without a time gets that, if it is the only one of its
 * cause.
 */
static void
ask_journal(const struct search *s, struct aside_point *p)
{
	const struct notice *n = s->list->rewound;
	const struct notice *deleted =
	    notice_find(s->m, NOTICE_DELETED, s->vm->cluster, s->vm->name);

	if (p->ms >= 0)
		return;
	for (size_t i = 0; i < s->list->n; i++)
		if (&s->list->v[i] != p && s->list->v[i].cause == p->cause)
			return;
	if (p->cause == ASIDE_FAILOVER)
		p->ms = asidelabel_failover_ms(s->vm, s->m);
	else if (p->cause == ASIDE_DELETE && deleted != NULL)
		p->ms = notice_at_ms(deleted);
	else if (n != NULL && strcmp(n->text, aside_cause_name(p->cause)) == 0)
		p->ms = notice_at_ms(n);
}

/* The journal may know when the job has set the disks aside. The order stays
 * that of the names, which no step of the clock can change. */
static void
find_end(const struct search *s, struct aside_point *p)
{
	const struct notice *n;

	/* A VM is stopped before it is deleted, and a round has its own time.
	 */
	if (p->cause == ASIDE_DELETE || p->cause == ASIDE_REPLICA) {
		p->is_exact = true;
		return;
	}
	n = notice_find(s->m, NOTICE_SNAPSHOT, s->vm->cluster,
	    p->disks[0].volume->name);
	p->is_exact = n != NULL;
	if (n != NULL && notice_at_ms(n) > p->ms)
		p->ms = notice_at_ms(n);
}

static int
by_time(const void *x, const void *y)
{
	const struct aside_point *a = x, *b = y;
	int order = (a->ms > b->ms) - (a->ms < b->ms);

	if (order == 0)
		order = natural_compare(a->name, b->name);
	return order != 0 ? order : (a->host > b->host) - (a->host < b->host);
}

void
aside_list_order(struct aside_list *l, uint32_t cluster, const char *name,
    const struct model *m)
{
	const struct vm vm = { .cluster = cluster,
		.name = arena_strdup(&l->mem, name) };
	const struct search s = { l, &vm, .m = m };

	for (size_t i = 0; i < l->n; i++)
		ask_journal(&s, &l->v[i]);
	if (l->n > 1)
		qsort(l->v, l->n, sizeof *l->v, by_time);
	for (size_t i = 0; i < l->n; i++)
		find_end(&s, &l->v[i]);
}

void
aside_list(struct aside_list *l, const struct vm *vm, const struct model *m)
{
	struct search s = { l, vm, m, .home = MODEL_NONE };

	*l = (struct aside_list){ .rewound = notice_find(m, NOTICE_REWOUND,
				      vm->cluster, vm->name) };
	s.def = vmdisk_any_definition(&s.home, vm, m, NULL);
	if (s.def == NULL && vm->def_host < model_nhosts(m))
		s.def = def_of_vm(m, vm, s.home = vm->def_host);
	for (size_t i = 0; s.def != NULL && i < s.def->ndisks; i++)
		add_disk(&s, &s.def->disks[i]);
	aside_list_order(l, vm->cluster, vm->name, m);
}

void
aside_list_free(struct aside_list *l)
{
	arena_free(&l->mem);
	x_free(l->v);
	*l = (struct aside_list){ .v = NULL };
}

/* Whether a restore or rollback has followed the point. A return to a point
 * always keeps the disks, so one that has left none has failed, and may be
 * repeated. */
static bool
is_outdated(const struct aside_point *p, const struct notice *rewound)
{
	return p->ms >= 0 && rewound != NULL && notice_at_ms(rewound) > p->ms &&
	    strcmp(rewound->text, aside_cause_name(ASIDE_REWIND)) != 0;
}

const struct aside_point *
aside_last(const struct aside_list *l, const struct vm *vm, struct err *err)
{
	const struct aside_point *last = NULL;
	size_t n = 0;

	for (size_t i = 0; i < l->n; i++) {
		if (l->v[i].cause == ASIDE_FAILOVER ||
		    l->v[i].cause == ASIDE_DIFFERENCE ||
		    l->v[i].cause == ASIDE_REPLICA ||
		    l->v[i].cause == ASIDE_MOVE)
			continue;
		n++;
		/* A name with a time is from a later release than any other. */
		if (last == NULL || last->time[0] == '\0' ||
		    l->v[i].time[0] != '\0')
			last = &l->v[i];
	}
	if (last == NULL) {
		err_set(err, ERR_FAILED,
		    "%s has no disks that a restore, rollback or rewind has "
		    "set aside; to see its points, run: xendeck rewind %s",
		    vm->name, vm->name);
		err_because(err, BECAUSE_ABSENT);
	} else if (last->ms < 0 && n > 1) {
		err_set(err, ERR_REFUSED,
		    "cannot tell which of the %zu earlier states of %s is the "
		    "last; choose one with --to, from: xendeck rewind %s",
		    n, vm->name, vm->name);
		return NULL;
	} else if (is_outdated(last, l->rewound)) {
		err_set(err, ERR_FAILED,
		    "the last %s of %s has left no disks to return to; for the "
		    "older state %s, run: xendeck rewind %s --to %s",
		    l->rewound->text, vm->name, last->name, vm->name,
		    last->name);
		return NULL;
	}
	return last;
}

static bool
has_volume(const struct vm *vm, const struct volume *v, const struct model *m)
{
	struct aside_list l;
	bool found = false;

	aside_list(&l, vm, m);
	for (size_t i = 0; i < l.n; i++)
		for (size_t k = 0; k < l.v[i].ndisks; k++)
			found |=
			    strcmp(l.v[i].disks[k].volume->path, v->path) == 0;
	aside_list_free(&l);
	return found;
}

/* The VM whose replica on the volume's host would get its former path. */
static const struct vm *
replicated_beside(const struct volume *v, const struct asidename *n,
    const struct model *m)
{
	char path[DISK_PATH_MAX];
	const struct hostcopy *c;

	inventory_path_as(path, v, n->disk);
	for (size_t at = 0; (c = copyindex_next_on(m, v->host, &at)) != NULL;)
		if (copyrecord_has(&c->r.disks, path))
			return copyindex_owner(m, c);
	return NULL;
}

const struct vm *
aside_owner(const struct volume *v, const struct model *m)
{
	char name[ASIDENAME_LABEL];
	struct asidename n;
	const struct former *f;
	const struct vm *vm;

	if (!former_read_name(&n, m, v))
		return NULL;
	if ((f = former_with_label(m, v->host, n.label)) != NULL &&
	    (vm = model_find_vm(m, model_host(m, v->host)->cluster,
		 &f->def.uuid, f->def.name)) != NULL &&
	    has_volume(vm, v, m))
		return vm;
	snprintf(name, sizeof name, "%.*s", (int)n.vm_length, n.label);
	if ((vm = user_beside(v, &n, m)) == NULL &&
	    (vm = replicated_beside(v, &n, m)) == NULL)
		vm = vmdisk_existing(m, model_host(m, v->host)->cluster, name);
	return vm != NULL && has_volume(vm, v, m) ? vm : NULL;
}
