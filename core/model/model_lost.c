/* The stand-ins of lost.h: VMs that have a replica or a backup, were not
 * deleted, and that no host defines or runs. Each keeps its id while it is
 * lost. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/backupstate.h"
#include "core/model/current.h"
#include "core/model/hostoff.h"
#include "core/model/lost.h"
#include "core/model/model_priv.h"
#include "core/model/unread.h"

#define FIRST_ID UINT32_C(0x80000000)

struct stand_in {
	struct vm vm;
	bool seen;
};

const struct vm *
lost_stand_in(const struct model *m, size_t i)
{
	return i < m->nlost ? &m->lost[i].vm : NULL;
}

bool
lost_is_stand_in(const struct vm *vm)
{
	return vm->id >= FIRST_ID;
}

const struct vm *
model_lost_vm(const struct model *m, uint32_t id)
{
	for (size_t i = 0; i < m->nlost; i++)
		if (m->lost[i].vm.id == id)
			return &m->lost[i].vm;
	return NULL;
}

void
model_free_lost(struct model *m)
{
	for (size_t i = 0; i < m->nlost; i++)
		x_free(m->lost[i].vm.name);
	x_free(m->lost);
	nameindex_free(&m->lost_by_name);
	x_free(m->ownerless_copies.v);
	x_free(m->ownerless_backups.v);
}

/* The host of that name, else a reachable one. MODEL_NONE if a host that cannot
 * be asked may have the VM. */
static uint32_t
place(const struct model *m, uint32_t cluster, const char *last)
{
	uint32_t host = MODEL_NONE;

	FOR_EACH_HOST (h, m) {
		bool may_have_it =
		    last[0] == '\0' || strcmp(h->name, last) == 0;
		bool fresh = may_have_it ? unread_is_none(m, h->id) :
					   model_has_fresh_defs(m, h->id);

		if (h->cluster != cluster || conf_is_server(m->conf, h->id))
			continue;
		if (!fresh && !hostoff_is(m, h))
			return MODEL_NONE;
		if (strcmp(h->name, last) == 0 || (fresh && host == MODEL_NONE))
			host = h->id;
	}
	return host;
}

static struct stand_in *
find(const struct model *m, uint32_t cluster, const char *name)
{
	const struct nameindex_ids named =
	    nameindex_find(&m->lost_by_name, name);

	for (size_t i = 0; i < named.n; i++)
		if (cluster == CONF_NO_CLUSTER ||
		    m->lost[named.v[i]].vm.cluster == cluster)
			return &m->lost[named.v[i]];
	return NULL;
}

const struct vm *
model_lost_named(const struct model *m, uint32_t cluster, const char *name)
{
	const struct stand_in *s = find(m, cluster, name);

	return s != NULL ? &s->vm : NULL;
}

static struct stand_in *
add(struct model *m, uint32_t cluster, const char *name, uint32_t host)
{
	struct stand_in *s = X_APPEND(m->lost, m->nlost, m->lost_cap);

	s->seen = false;
	s->vm = (struct vm){ .id = FIRST_ID + m->lost_ids++,
		.cluster = cluster,
		.name = x_strdup(name),
		.state = VM_DORMANT,
		.since = m->now,
		.host = host,
		.peer = MODEL_NONE,
		.seen_on = MODEL_NONE,
		.end.host = MODEL_NONE,
		.ran.host = MODEL_NONE,
		.home = MODEL_NONE,
		.def_mem_kb = OBS_UNKNOWN,
		.def_vcpus = OBS_UNKNOWN };
	obs_dom_init(&s->vm.detail);
	nameindex_add(&m->lost_by_name, name, m->nlost - 1);
	m->shape++;
	return s;
}

/* The last one takes its place. */
static void
drop(struct model *m, size_t i)
{
	const size_t last = --m->nlost;

	nameindex_remove(&m->lost_by_name, m->lost[last].vm.name, last);
	nameindex_add(&m->lost_by_name, m->lost[last].vm.name, i);
	nameindex_remove(&m->lost_by_name, m->lost[i].vm.name, i);
	x_free(m->lost[i].vm.name);
	m->lost[i] = m->lost[last];
	m->shape++;
}

/* One that is lost stays so while some host is away. */
static void
keep(struct model *m, uint32_t cluster, const char *name,
    const struct uuid *uuid, const char *last)
{
	struct stand_in *s = find(m, cluster, name);
	uint32_t host = s == NULL ? place(m, cluster, last) : MODEL_NONE;

	if (host != MODEL_NONE)
		s = add(m, cluster, name, host);
	if (s != NULL && !s->seen) {
		s->seen = true;
		s->vm.uuid = *uuid;
	}
}

static void
keep_replicated(struct model *m, const struct hostcopy *c)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = copyindex_subject(name, m, c);
	const struct hostcopy *top;

	if (lost_replica(m, &vm) != c)
		return;
	top = current_newest(m, &vm);
	if (top == NULL || top->r.role != COPYRECORD_GONE)
		keep(m, vm.cluster, name, &vm.uuid, c->r.source);
}

/* A rename or a deletion does not reach the notices of a former store. */
static bool
has_store(const struct model *m, const struct notice *n, const char *vm)
{
	const struct confstore_list all = confstore_all(m->conf);
	char name[NOTICE_KEY];

	for (size_t i = 0; i < all.n; i++)
		if (strcmp(backupstate_name(name, all.v[i], vm), n->name) == 0)
			return true;
	return false;
}

static const char *
vm_of_backup(const struct notice *n)
{
	const char *slash = strchr(n->name, '/');

	return slash != NULL ? slash + 1 : n->name;
}

/* The pruning of a deleted VM's backups writes a notice too. */
static void
keep_backed_up(struct model *m, const struct notice *n)
{
	const char *name = vm_of_backup(n);
	const struct notice *ran;

	if (n->until_ms <= m->wall_ms || strstr(name, "..") != NULL ||
	    !has_store(m, n, name) ||
	    lost_was_deleted(m, n->cluster, name, notice_at_ms(n)))
		return;
	ran = notice_find(m, NOTICE_RAN, n->cluster, name);
	keep(m, n->cluster, name, &(struct uuid){ { 0 } },
	    ran != NULL ? ran->text : "");
}

static bool
copy_has_owner(const struct model *m, const struct hostcopy *c)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm vm = copyindex_subject(name, m, c);

	return model_find_vm(m, vm.cluster, &vm.uuid, name) != NULL;
}

/* A move to another cluster leaves the notice behind. */
static bool
backup_has_owner(const struct model *m, const struct notice *n)
{
	for (uint32_t i = 0; i < m->conf->nclusters; i++)
		if (vmindex_by_name(&m->vms, i, vm_of_backup(n)) != NULL)
			return true;
	return false;
}

/* The lists depend only on the keys of three containers, each of which counts
 * its changes. Most observations change none. */
static void
list_ownerless(struct model *m)
{
	const struct notices *backups = &m->notices[NOTICE_BACKUP];
	const uint64_t changes =
	    m->vms.changes + m->copies.changes + backups->n;
	struct ownerless *c = &m->ownerless_copies, *b = &m->ownerless_backups;

	if (changes == m->ownerless_changes)
		return;
	m->ownerless_changes = changes;
	c->n = b->n = 0;
	for (size_t i = 0; i < m->copies.n; i++)
		if (!copy_has_owner(m, m->copies.v[i]))
			*X_APPEND(c->v, c->n, c->cap) = i;
	for (size_t i = 0; i < backups->n; i++)
		if (!backup_has_owner(m, model_notice_at(backups, i)))
			*X_APPEND(b->v, b->n, b->cap) = i;
}

/* If so, place() finds no host for any VM of the cluster. */
static bool
awaits_host(const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && !conf_is_server(m->conf, h->id) &&
		    !model_has_fresh_defs(m, h->id) && !hostoff_is(m, h))
			return true;
	return false;
}

static void
keep_all(struct model *m)
{
	bool may_have_lost = m->nlost > 0;

	for (uint32_t i = 0; !may_have_lost && i < m->conf->nclusters; i++)
		may_have_lost = !awaits_host(m, i);
	if (!may_have_lost)
		return;
	list_ownerless(m);
	for (size_t i = 0; i < m->ownerless_copies.n; i++)
		keep_replicated(m, m->copies.v[m->ownerless_copies.v[i]]);
	for (size_t i = 0; i < m->ownerless_backups.n; i++)
		keep_backed_up(m,
		    model_notice_at(&m->notices[NOTICE_BACKUP],
			m->ownerless_backups.v[i]));
}

bool
model_settle_lost(struct model *m)
{
	const uint64_t shape = m->shape;

	if (m->lost_generation == m->generation)
		return false;
	keep_all(m);
	for (size_t i = m->nlost; i-- > 0;) {
		if (!m->lost[i].seen)
			drop(m, i);
		m->lost[i].seen = false;
	}
	m->generation += m->shape != shape;
	m->lost_generation = m->generation;
	return m->shape != shape;
}
