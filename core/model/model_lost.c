/* The stand-ins of lost.h: VMs that have a replica or a backup, were not
 * deleted, and that no host defines or runs. Each keeps its id while it is
 * lost. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/backupstate.h"
#include "core/model/current.h"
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
		if (!fresh && !lost_host_is_off(m, h))
			return MODEL_NONE;
		if (strcmp(h->name, last) == 0 || (fresh && host == MODEL_NONE))
			host = h->id;
	}
	return host;
}

static struct stand_in *
find(struct model *m, uint32_t cluster, const char *name)
{
	for (size_t i = 0; i < m->nlost; i++)
		if (m->lost[i].vm.cluster == cluster &&
		    strcmp(m->lost[i].vm.name, name) == 0)
			return &m->lost[i];
	return NULL;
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
	m->shape++;
	return s;
}

/* One that is lost stays so while some host is away. */
static void
keep(struct model *m, uint32_t cluster, const char *name,
    const struct uuid *uuid, const char *last)
{
	struct stand_in *s = find(m, cluster, name);
	uint32_t host = place(m, cluster, last);

	if (s == NULL && host != MODEL_NONE)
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

	if (model_find_vm(m, vm.cluster, &vm.uuid, name) != NULL ||
	    lost_replica(m, &vm) != c)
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

/* A move to another cluster leaves the notice behind, and the pruning of a
 * deleted VM's backups writes one. */
static void
keep_backed_up(struct model *m, const struct notice *n)
{
	const char *slash = strchr(n->name, '/');
	const char *name = slash != NULL ? slash + 1 : n->name;
	const struct notice *ran;

	for (uint32_t i = 0; i < m->conf->nclusters; i++)
		if (vmindex_by_name(&m->vms, i, name) != NULL)
			return;
	if (strstr(name, "..") != NULL || !has_store(m, n, name) ||
	    lost_was_deleted(m, n->cluster, name, notice_at_ms(n)))
		return;
	ran = notice_find(m, NOTICE_RAN, n->cluster, name);
	keep(m, n->cluster, name, &(struct uuid){ { 0 } },
	    ran != NULL ? ran->text : "");
}

bool
model_settle_lost(struct model *m)
{
	const uint64_t shape = m->shape;
	const struct hostcopy *c;

	if (m->lost_generation == m->generation)
		return false;
	for (size_t at = 0; (c = copyindex_next(m, NULL, &at)) != NULL;)
		keep_replicated(m, c);
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_BACKUP, n)) != NULL;)
		keep_backed_up(m, n);
	for (size_t i = m->nlost; i-- > 0;) {
		if (!m->lost[i].seen) {
			x_free(m->lost[i].vm.name);
			m->lost[i] = m->lost[--m->nlost];
			m->shape++;
		}
		m->lost[i].seen = false;
	}
	m->generation += m->shape != shape;
	m->lost_generation = m->generation;
	return m->shape != shape;
}
