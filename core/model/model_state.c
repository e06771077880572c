/* What state a VM is in when its domains disagree: which of them speaks for it,
 * whether it is on its way from host to host, and whether it runs twice.
 *
 * Two live domains with one UUID are a conflict only when both hosts have said
 * so after each other; while one of them is silent, it may be one. */
#include <string.h>

#include "core/base/mem.h"
#include "core/model/model_priv.h"
#include "core/model/notice.h"

void
model_set_state(struct model *m, struct vm *vm, enum vm_state s)
{
	if (vm->state == s)
		return;
	m->ngone += (size_t)(s == VM_GONE);
	m->ngone -= (size_t)(vm->state == VM_GONE);
	m->shape++;
	m->generation++;
	vm->state = s;
	vm->since = m->now;
}

static const struct host *
host_of(const struct model *m, const struct vm_copy *c)
{
	return &m->hosts[c->host].pub;
}

/* Whether a is the better one to show. A total order, so that the choice does
 * not depend on who reported first. */
static bool
is_better(const struct model *m, const struct vm_copy *a,
    const struct vm_copy *b)
{
	bool la = host_of(m, a)->health == HOST_LIVE;
	bool lb = host_of(m, b)->health == HOST_LIVE;

	if (copy_is_alive(a) != copy_is_alive(b))
		return copy_is_alive(a);
	if (a->role != b->role)
		return a->role == COPY_PLAIN || b->role == COPY_INCOMING;
	if (la != lb)
		return la;
	return false; /* copies are sorted: the first one stays */
}

static size_t
choose_main(const struct model *m, const struct vm *vm)
{
	size_t best = 0;

	for (size_t i = 1; i < vm->ncopies; i++)
		if (is_better(m, &vm->copies[i], &vm->copies[best]))
			best = i;
	return best;
}

/* Whether host has spoken long enough after the moment to be believed. */
static bool
has_settled(const struct host *h, struct mono since)
{
	return mono_diff_ms(h->last, since) >= SETTLE_MS;
}

/* How two plain live copies of one UUID are to be taken. */
static enum vm_conflict
judge_pair(const struct model *m, const struct vm_copy *a,
    const struct vm_copy *b)
{
	const struct host *ha = host_of(m, a), *hb = host_of(m, b);

	if (ha->health != HOST_LIVE || hb->health != HOST_LIVE)
		return CONFLICT_MAYBE;
	if (has_settled(ha, b->named) && has_settled(hb, a->named))
		return CONFLICT_UUID;
	return CONFLICT_NONE;
}

/* Whether the copy may be writing to the VM's disks. One that is being received
 * is paused and one that was sent is suspended; by whatever name, a copy that
 * runs is one too many. */
static bool
is_contender(const struct vm_copy *c)
{
	return copy_is_alive(c) && !c->sworn &&
	    (c->role == COPY_PLAIN || (c->flags & DOM_PAUSED) == 0);
}

/* Of a crowd, which only a host that lies has, the first ones will do. */
enum { CONTENDERS_MAX = 32 };

static size_t
find_contenders(const struct vm *vm, const struct vm_copy *v[CONTENDERS_MAX])
{
	size_t n = 0;

	for (size_t i = 0; i < vm->ncopies && n < CONTENDERS_MAX; i++)
		if (is_contender(&vm->copies[i]))
			v[n++] = &vm->copies[i];
	return n;
}

/* The graver one. */
static enum vm_conflict
worse(enum vm_conflict a, enum vm_conflict b)
{
	static const int rank[] = { [CONFLICT_NONE] = 0, [CONFLICT_NAME] = 1,
		[CONFLICT_MAYBE] = 2, [CONFLICT_UUID] = 3 };

	return rank[b] > rank[a] ? b : a;
}

static enum vm_conflict
find_uuid_conflict(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *v[CONTENDERS_MAX];
	size_t n = find_contenders(vm, v);
	enum vm_conflict worst = CONFLICT_NONE;

	for (size_t i = 0; i < n; i++)
		for (size_t k = i + 1; k < n; k++)
			worst = worse(worst, judge_pair(m, v[i], v[k]));
	return worst;
}

/* The same of a VM that is two to the model, since each start gave it another
 * UUID. */
static enum vm_conflict
judge_twins(const struct model *m, const struct vm *a, const struct vm *b)
{
	const struct vm_copy *v[CONTENDERS_MAX], *w[CONTENDERS_MAX];
	size_t n = find_contenders(a, v), k = find_contenders(b, w);
	enum vm_conflict worst = CONFLICT_NONE;

	for (size_t i = 0; i < n; i++)
		for (size_t j = 0; j < k; j++)
			worst = worse(worst, judge_pair(m, v[i], w[j]));
	return worst;
}

static bool
has_live_copy(const struct vm *vm)
{
	for (size_t i = 0; i < vm->ncopies; i++)
		if (copy_is_alive(&vm->copies[i]) && !vm->copies[i].sworn)
			return true;
	return false;
}

struct vm_node *
model_namesake(const struct model *m, const struct vm *vm, struct vm_node *w)
{
	if (strcmp(vm->name, MODEL_NO_NAME) == 0)
		return NULL;
	w = w != NULL ? vmindex_next_by_name(w) :
	    vmindex_by_name(&m->vms, vm->cluster, vm->name);
	while (w != NULL && (&w->vm == vm || !has_live_copy(&w->vm)))
		w = vmindex_next_by_name(w);
	return w;
}

/* A host may say that it has thousands by one name. */
enum { TWINS_MAX = 4 };

static enum vm_conflict
find_name_conflict(const struct model *m, const struct vm_node *v)
{
	struct vm_node *w = has_live_copy(&v->vm) ?
	    model_namesake(m, &v->vm, NULL) : NULL;
	enum vm_conflict worst = CONFLICT_NONE;

	if (w != NULL && !v->vm.new_uuid && v->vm.conflict != CONFLICT_UUID)
		return CONFLICT_NAME;
	for (int i = 0; w != NULL && i < TWINS_MAX; i++) {
		worst = worse(worst, model_are_twins(&v->vm, &w->vm) ?
		    judge_twins(m, &v->vm, &w->vm) : CONFLICT_NAME);
		w = model_namesake(m, &v->vm, w);
	}
	return worst;
}

/* The proof behind another process's failover comes through the journal, and so
 * may come seconds after the new domain. Only the log waits for it. */
static void
log_conflict(struct model *m, struct vm_node *v)
{
	enum { JOURNAL_MS = 5000 };

	if (v->logged == v->vm.conflict || (v->vm.conflict == CONFLICT_MAYBE &&
	    notice_is_followed(m) &&
	    mono_diff_ms(m->now, v->vm.conflict_since) < JOURNAL_MS))
		return;
	v->logged = v->vm.conflict;
	model_log_conflict(m, &v->vm);
}

static void
set_conflict(struct model *m, struct vm_node *v)
{
	enum vm_conflict was = v->vm.conflict;
	enum vm_conflict c = worse(find_uuid_conflict(m, &v->vm),
	    find_name_conflict(m, v));

	m->conflicts[was]--;
	m->conflicts[c]++;
	v->vm.conflict = c;
	if (was == CONFLICT_NONE && c != was)
		v->vm.conflict_since = m->now;
	log_conflict(m, v);
}

/* What this one's host has said may settle it for the others. */
static void
judge_twins_of(struct model *m, const struct vm_node *v)
{
	struct vm_node *w = v->vm.new_uuid ? model_namesake(m, &v->vm, NULL) :
	    NULL;

	for (int i = 0; w != NULL && i < TWINS_MAX; i++) {
		set_conflict(m, w);
		w = model_namesake(m, &v->vm, w);
	}
}

static void
judge_namesakes(struct model *m, const struct vm_node *v, const char *name)
{
	struct vm_node *w = vmindex_by_name(&m->vms, v->vm.cluster, name);

	for (; w != NULL; w = vmindex_next_by_name(w))
		if (w != v)
			set_conflict(m, w);
}

/* The old name's namesakes may be in conflict no more; the new one's have yet
 * to learn of it. */
static void
rename_vm(struct model *m, struct vm_node *v, const char *name)
{
	char *was = x_strdup(v->vm.name);

	vmindex_set_name(&m->vms, v, name);
	model_configure(m, &v->vm);
	m->stale_defs[v->vm.cluster] = true;
	m->shape++;
	judge_namesakes(m, v, was);
	v->counts = false;
	x_free(was);
}

void
model_name_stopped(struct model *m, struct vm_node *v, const char *name)
{
	if (v->vm.ncopies == 0 && strcmp(v->vm.name, name) != 0)
		rename_vm(m, v, name);
}

void
model_name_if_unnamed(struct model *m, struct vm_node *v, const char *name)
{
	if (strcmp(v->vm.name, MODEL_NO_NAME) != 0)
		return;
	rename_vm(m, v, name);
	model_resolve(m, v);
}

/* The main copy's name, or else whatever another copy is called. A domain that
 * is being made or torn down has none; then the VM keeps the one it had. */
static void
take_name(struct model *m, struct vm_node *v)
{
	struct vm *vm = &v->vm;
	const char *name = vm->copies[vm->main].name;

	for (size_t i = 0; name == NULL && i < vm->ncopies; i++)
		name = vm->copies[i].name;
	if (name == NULL || strcmp(vm->name, name) == 0)
		return;
	if (strcmp(vm->name, MODEL_NO_NAME) != 0)
		model_logf(m, NOTE_INFO, vm->host, vm->id,
		    "%s: was renamed to %s", vm->name, name);
	rename_vm(m, v, name);
}

/* In a migration: the copy on the other side, or NULL. */
static const struct vm_copy *
find_partner(const struct vm *vm)
{
	const struct vm_copy *main = &vm->copies[vm->main];

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (c != main && c->role != main->role &&
		    (c->flags & DOM_DYING) == 0)
			return c;
	}
	return NULL;
}

/* Two plain copies that have not both been seen since the other came: the last
 * moment of a migration, as long as nobody knows better. */
static const struct vm_copy *
find_unsettled(const struct model *m, const struct vm *vm)
{
	const struct vm_copy *main = &vm->copies[vm->main];

	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (c != main && copy_is_alive(c) && copy_is_alive(main) &&
		    c->role == COPY_PLAIN && main->role == COPY_PLAIN &&
		    judge_pair(m, main, c) == CONFLICT_NONE)
			return c;
	}
	return NULL;
}

/* Without a suffix to tell, as while the receiver has no name yet, the sender
 * is the copy that has run, or else the older one. */
static bool
sends_rather_than(const struct vm_copy *c, const struct vm_copy *other)
{
	if (c->role != other->role)
		return c->role == COPY_MIGRATEDAWAY;
	if (c->ran != other->ran)
		return c->ran;
	return mono_diff_ms(other->first, c->first) > 0;
}

void
vm_route(const struct vm *vm, uint32_t *from, uint32_t *to)
{
	const struct vm_copy *sender = NULL;

	*to = MODEL_NONE;
	for (size_t i = 0; i < vm->ncopies; i++) {
		const struct vm_copy *c = &vm->copies[i];

		if (c->role == COPY_INCOMING)
			*to = c->host;
		else if (sender == NULL || sends_rather_than(c, sender))
			sender = c;
	}
	*from = sender != NULL ? sender->host : MODEL_NONE;
	/* Only the sent copy has its suffix left: the plain one arrived. */
	for (size_t i = 0; i < vm->ncopies && *to == MODEL_NONE; i++)
		if (vm->copies[i].role == COPY_PLAIN &&
		    vm->copies[i].host != *from)
			*to = vm->copies[i].host;
	if (*to == MODEL_NONE && vm->peer != *from)
		*to = vm->peer;
	if (*from == MODEL_NONE && vm->peer != *to)
		*from = vm->peer;
}

static enum vm_state
state_of(const struct vm_copy *c)
{
	if ((c->flags & DOM_DYING) != 0)
		return VM_DYING;
	if (c->stuck)
		return VM_CRASHED;
	if ((c->flags & DOM_SHUTDOWN) != 0)
		return c->reason == REASON_CRASH ||
		    c->reason == REASON_WATCHDOG ? VM_CRASHED : VM_SHUTDOWN;
	return (c->flags & DOM_PAUSED) != 0 ? VM_PAUSED : VM_RUNNING;
}

static enum vm_state
work_out_state(struct model *m, struct vm *vm)
{
	const struct vm_copy *partner;

	vm->peer = MODEL_NONE;
	if (vm->ncopies == 0) {
		if (vm->state == VM_DORMANT || vm->state == VM_GONE)
			return vm->state;
		vm->gone_since = m->now;
		return VM_GONE;
	}
	vm->main = choose_main(m, vm);
	vm->host = vm->copies[vm->main].host;
	partner = find_partner(vm);
	if (partner == NULL)
		partner = find_unsettled(m, vm);
	if (partner != NULL)
		vm->peer = partner->host;
	else if (vm->copies[vm->main].role == COPY_PLAIN)
		return state_of(&vm->copies[vm->main]);
	/* Else only one end of a migration is seen: the other host was asked
	 * a moment ago, or cannot be. */
	return VM_MIGRATING;
}

static void
count_astray(struct model *m, struct vm_node *v)
{
	if (v->missed_by != NULL)
		v->missed_by->nastray--;
	v->missed_by = NULL;
	if (v->vm.ncopies == 0 || v->vm.home == MODEL_NONE ||
	    v->vm.home == v->vm.host)
		return;
	v->missed_by = &m->hosts[v->vm.home].pub;
	v->missed_by->nastray++;
}

void
model_resolve(struct model *m, struct vm_node *v)
{
	struct vm *vm = &v->vm;
	enum vm_state was = vm->state;
	struct mono since = vm->since;
	uint32_t was_on = vm->host;

	model_set_state(m, vm, work_out_state(m, vm));
	if (vm->state != was)
		model_log_state(m, vm, was, since);
	if (vm->host != was_on) {
		m->shape++;
		m->generation++;
	}
	if (vm->ncopies != 0)
		take_name(m, v);
	count_astray(m, v);
	set_conflict(m, v);
	if (has_live_copy(vm) != v->counts) {
		v->counts = !v->counts;
		judge_namesakes(m, v, vm->name);
	} else {
		judge_twins_of(m, v);
	}
}

void
model_resolve_host(struct model *m, struct host_node *h)
{
	for (size_t i = 0; i < h->nseats; i++)
		model_resolve(m, h->seats[i].vm);
}

const char *
vm_state_name(enum vm_state s)
{
	static const char *const names[] = {
		[VM_RUNNING] = "running",
		[VM_PAUSED] = "paused",
		[VM_SHUTDOWN] = "shutdown",
		[VM_CRASHED] = "crashed",
		[VM_DYING] = "dying",
		[VM_MIGRATING] = "migrating",
		[VM_GONE] = "gone",
		[VM_DORMANT] = "dormant",
	};

	return names[s];
}

const char *
vm_type_name(enum vm_type t)
{
	static const char *const names[] = {
		[VM_TYPE_UNKNOWN] = "?",
		[VM_TYPE_PV] = "PV",
		[VM_TYPE_PVH] = "PVH",
		[VM_TYPE_HVM] = "HVM",
	};

	return names[t];
}

const struct vm_copy *
vm_copy_on(const struct vm *vm, uint32_t host)
{
	const struct vm_copy *found = NULL;

	if (vm->main < vm->ncopies && vm->copies[vm->main].host == host)
		return &vm->copies[vm->main];
	for (size_t i = 0; i < vm->ncopies; i++)
		if (vm->copies[i].host == host &&
		    (found == NULL || vm->copies[i].role == COPY_PLAIN))
			found = &vm->copies[i];
	return found;
}
