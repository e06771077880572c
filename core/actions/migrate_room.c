/* Whether a host's memory suffices for a VM that is to come: what it says is
 * free, less what earlier steps of the same plan take there. What they will set
 * free is not counted: nobody waits for it. */
#include <stdio.h>

#include "core/base/units.h"
#include "core/model/defdiff.h"
#include "core/actions/migrate_priv.h"
#include "core/model/room.h"

/* One that is shut down starts with all that its definition says, even where
 * its memory had been reduced. */
static int64_t
memory_kb(const struct def *d, const struct vm_copy *c, bool live)
{
	return !live && d != NULL && d->mem_kb > c->mem_kb ? d->mem_kb :
	    c->mem_kb;
}

/* 0: it takes nothing there, or nobody knows how much. */
static int64_t
step_kb(const struct model *m, const struct request *r, uint32_t host)
{
	bool live = r->op == REQ_MIGRATE;
	const struct vm *vm = r->name != NULL && (live ? r->to == host :
	    r->op == REQ_START && r->host == host) ?
	    model_find_vm(m, r->cluster, &r->uuid, r->name) : NULL;
	const struct vm_copy *c = vm != NULL ? vm_main(vm) : NULL;

	return c == NULL || c->mem_kb < 0 ? 0 : room_needed_kb(c->type,
	    memory_kb(def_of_vm(m, vm, c->host), c, live), c->maxmem_kb,
	    c->vcpus_max);
}

static int64_t
taken_kb(const struct passage *p)
{
	const struct plan *before = p->a->before;
	int64_t kb = 0;

	for (size_t i = 0; before != NULL && i < before->n; i++)
		kb += step_kb(p->m, &before->steps[i].req, p->to->id);
	return kb;
}

void
migrate_judge_memory(struct migrate_target *t, const struct passage *p)
{
	int64_t reserve = model_conf(p->m)->hosts[p->to->id].reserve_kb;
	int64_t taken = taken_kb(p), left, need;
	const struct def *d = migrate_def_on(p, p->to->id);
	char a[UNITS_TEXT], b[UNITS_TEXT], c[UNITS_TEXT];
	char reserved[80] = "", before[80] = "";

	if (!room_left_kb(&left, p->m, p->to) || p->copy->mem_kb < 0) {
		migrate_say(t, MIGRATE_WARNS, "memory", "Cannot verify that %s "
		    "has enough memory.", p->to->name);
		return;
	}
	need = room_needed_kb(p->copy->type, memory_kb(d != NULL ? d :
	    migrate_def_known(p), p->copy, p->live), p->copy->maxmem_kb,
	    p->copy->vcpus_max);
	t->score += (left - taken - need) / 1024;
	if (left - taken >= need || p->a->later)
		return;
	if (reserve > 0)
		snprintf(reserved, sizeof reserved, ", %s of it reserved",
		    units_memory(c, reserve));
	if (taken > 0)
		snprintf(before, sizeof before, ", %s of it for earlier "
		    "migrations", units_memory(c, taken));
	units_memory_pair(a, need, b, left + reserve > 0 ? left + reserve : 0);
	migrate_say(t, MIGRATE_BLOCKS, "memory", "%s needs %s, and %s has %s "
	    "free%s%s.", p->vm->name, a, p->to->name, b, reserved, before);
}
