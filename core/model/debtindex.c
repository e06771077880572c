/* The model's debts. They are few, as each lasts only while a VM is off for a
 * job, so one unsorted array holds all copies. */
#include "core/model/debtindex.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/devreach.h"
#include "core/model/hostoff.h"
#include "core/model/model_priv.h"
#include "core/model/wanted.h"

enum {
	NOTE_MS = 30000, /* hosts report their facts every 10 s */
	PER_HOST = 1000,
};

/* --- Keeping --- */

static void
drop(struct model *m, size_t i)
{
	arena_free(&m->debts[i]->mem);
	x_free(m->debts[i]);
	m->debts[i] = m->debts[--m->ndebts];
}

static void
keep(struct model *m, const struct hostdebt *x)
{
	m->debts = x_grow(m->debts, m->ndebts, &m->debts_cap,
	    sizeof(struct hostdebt *));
	m->debts[m->ndebts++] = x_copyarray(x, 1, sizeof *x);
}

void
model_take_debts(struct model *m, const struct host_node *h)
{
	const char *text = h->defs->setup.text;

	for (size_t i = m->ndebts; i-- > 0;)
		if (m->debts[i]->holder == h->pub.id)
			drop(m, i);
	if (hostsetup_get(&h->defs->setup, "debt", NULL) == NULL)
		return;
	for (int n = 0; n < PER_HOST && *text != '\0'; n++) {
		struct hostdebt x = { h->pub.cluster, .holder = h->pub.id };

		if (debt_read(&x.d, &x.mem, &text) == 1)
			keep(m, &x);
		else
			arena_free(&x.mem);
	}
}

static bool
is_current(const struct model *m, const struct hostdebt *x)
{
	return x->holder == MODEL_NONE ? mono_before(m->now, x->until) :
					 model_has_fresh_defs(m, x->holder);
}

void
debtindex_note(struct model *m, const struct hostdebt *x)
{
	struct hostdebt own = { x->cluster, MODEL_NONE, x->is_ours,
		x->is_orphan, .until = mono_add_ms(m->now, NOTE_MS) };

	own.d = debt_copy(&x->d, &own.mem);
	if (own.is_ours)
		own.until = MONO_NEVER;
	for (size_t i = m->ndebts; i-- > 0;)
		if (m->debts[i]->holder == MODEL_NONE &&
		    (!is_current(m, m->debts[i]) ||
			strcmp(m->debts[i]->d.id, own.d.id) == 0))
			drop(m, i);
	keep(m, &own);
	m->generation++;
}

void
model_free_debts(struct model *m)
{
	while (m->ndebts > 0)
		drop(m, 0);
	x_free(m->debts);
}

/* --- Finding --- */

/* A witness that was cut off may have been taken with old news of the disks. */
static bool
outranks(const struct hostdebt *a, const struct hostdebt *b)
{
	if (a->d.changes != b->d.changes &&
	    (a->d.state != DEBT_HELD || b->d.state != DEBT_HELD) &&
	    a->d.state != DEBT_PAID && b->d.state != DEBT_PAID)
		return a->d.changes > b->d.changes;
	if (debt_version(&a->d) != debt_version(&b->d))
		return debt_version(&a->d) > debt_version(&b->d);
	return a->holder > b->holder;
}

const struct hostdebt *
debtindex_find(const struct model *m, const char *id)
{
	const struct hostdebt *best = NULL;

	for (size_t i = 0; i < m->ndebts; i++) {
		const struct hostdebt *x = m->debts[i];

		if (strcmp(x->d.id, id) == 0 && is_current(m, x) &&
		    (best == NULL || outranks(x, best)))
			best = x;
	}
	return best;
}

const struct hostdebt *
debtindex_on(const struct model *m, const char *id, uint32_t host)
{
	for (size_t i = 0; i < m->ndebts; i++) {
		const struct hostdebt *x = m->debts[i];

		if (x->holder == host && strcmp(x->d.id, id) == 0 &&
		    is_current(m, x))
			return x;
	}
	return NULL;
}

const struct hostdebt *
debtindex_next(const struct model *m, size_t *at)
{
	while (*at < m->ndebts) {
		const struct hostdebt *x = m->debts[(*at)++];

		if (debtindex_find(m, x->d.id) == x)
			return x;
	}
	return NULL;
}

const struct vm *
debtindex_vm(const struct model *m, const struct hostdebt *x)
{
	return model_vm_alike(m, x->cluster, &x->d.uuid, x->d.vm);
}

uint32_t
debtindex_host(const struct model *m, const struct hostdebt *x,
    const char *name)
{
	uint32_t host = conf_find_host(m->conf, name);

	return host != CONF_NO_HOST &&
		m->conf->hosts[host].cluster == x->cluster ?
	    host :
	    MODEL_NONE;
}

/* --- Whether its job is alive --- */

static bool
has_lost_machine(const struct model *m, const struct hostdebt *x)
{
	uint32_t host = debtindex_host(m, x, x->d.machine);
	const struct host *h;

	if (host == MODEL_NONE || x->d.machine_boot[0] == '\0')
		return false;
	h = model_host(m, host);
	if (h->health != HOST_LIVE)
		return hostoff_is(m, h);
	return h->facts.boot_id != NULL &&
	    strcmp(wanted_boot_id(h), x->d.machine_boot) != 0;
}

/* Each file is judged by the clock of its own host. */
static bool
has_expired(const struct model *m, const char *id)
{
	bool any = false;

	for (size_t i = 0; i < m->ndebts; i++) {
		const struct hostdebt *x = m->debts[i];
		const struct host *h;

		if (x->holder == MODEL_NONE || strcmp(x->d.id, id) != 0 ||
		    !is_current(m, x))
			continue;
		h = model_host(m, x->holder);
		if (llabs((h->clock_ms >= 0 ? h->clock_ms : h->last_wall_ms) -
			x->d.written_s * 1000) < DEBT_LEASE_MS)
			return false;
		any = true;
	}
	return any;
}

enum debt_state
debtindex_state(const struct model *m, const struct hostdebt *x)
{
	if (x->d.state != DEBT_HELD || x->is_ours)
		return x->d.state;
	return x->is_orphan || has_lost_machine(m, x) ||
		has_expired(m, x->d.id) ?
	    DEBT_DUE :
	    DEBT_HELD;
}

/* --- What follows for a VM --- */

/* The VM's next debt that is due or left. */
static const struct hostdebt *
next_open(const struct model *m, const struct vm *vm, size_t *at)
{
	while (*at < m->ndebts) {
		const struct hostdebt *x = m->debts[(*at)++];

		if (x->cluster == vm->cluster &&
		    strcmp(x->d.vm, vm->name) == 0 &&
		    debtindex_find(m, x->d.id) == x &&
		    (debtindex_state(m, x) == DEBT_DUE ||
			x->d.state == DEBT_LEFT))
			return x;
	}
	return NULL;
}

const struct hostdebt *
debtindex_open(const struct model *m, const struct vm *vm)
{
	const struct hostdebt *worst = NULL, *x;

	for (size_t at = 0; (x = next_open(m, vm, &at)) != NULL;)
		if (worst == NULL || x->d.disks > worst->d.disks ||
		    (x->d.disks == worst->d.disks &&
			x->d.made_s > worst->d.made_s))
			worst = x;
	return worst;
}

bool
debtindex_runs_mixed(const struct model *m, const struct hostdebt *x)
{
	const struct vm *vm = debtindex_vm(m, x);
	const uint32_t host = debtindex_host(m, x, x->d.host);

	return x->d.disks == DEBT_MIXED && x->d.state != DEBT_PAID &&
	    debtindex_state(m, x) != DEBT_HELD && vm != NULL &&
	    vm->ncopies > 0 && !model_vm_stale(m, vm) && host != MODEL_NONE &&
	    devreach_is_shared(m, vm, host, vm->host);
}

bool
debtindex_is_waived(const struct model *m, const struct hostdebt *x)
{
	const struct notice *stop =
	    notice_find(m, NOTICE_STOPPED, x->cluster, x->d.vm);

	return stop != NULL && strcmp(stop->text, NOTICE_BY_OPERATOR) == 0 &&
	    notice_at_ms(stop) > x->d.made_s * 1000;
}

/* A journal that knows of an evacuation also knows when its VMs return. */
bool
debtindex_wants(const struct model *m, const struct vm *vm)
{
	const struct hostdebt *x;

	for (size_t at = 0; (x = next_open(m, vm, &at)) != NULL;)
		if (x->d.owed != DEBT_NOTHING && !debtindex_is_waived(m, x) &&
		    !wanted_is_stopped_as(m, vm, NOTICE_PREEMPTED))
			return true;
	return false;
}

/* The VM's own host, unless only another one is unreachable: any such host
 * holds up a start, until its failover. */
static uint32_t
blamed_host(const struct model *m, const struct hostdebt *x)
{
	uint32_t own = debtindex_host(m, x, x->d.host);

	if (own == MODEL_NONE || x->d.disks == DEBT_MIXED ||
	    !model_host_live(m, own))
		return own;
	FOR_EACH_HOST (h, m)
		if (h->cluster == x->cluster && h->health != HOST_LIVE &&
		    !host_rests_empty(h))
			return h->id;
	return own;
}

void
debtindex_put_wanted(const struct model *m, const struct hostdebt *x,
    const struct notice_sink *to)
{
	char name[OBS_NAME_MAX + 1];
	const struct vm unknown = { .cluster = x->cluster,
		.uuid = x->d.uuid,
		.name = name,
		.state = VM_DORMANT };
	const struct vm *vm = debtindex_vm(m, x);
	const bool is_mixed = x->d.disks == DEBT_MIXED;
	struct wanted w = { is_mixed ? WANTED_TORN : WANTED_LOST,
		.uuid = x->d.uuid, .host = blamed_host(m, x),
		.since_ms = model_wall_ms(m) };
	struct wanted was;

	/* Without a journal, nothing else is known of a lost host's VM. */
	snprintf(name, sizeof name, "%s", x->d.vm);
	if (vm == NULL && w.host != MODEL_NONE && !model_host_live(m, w.host))
		vm = &unknown;
	if (vm == NULL || (vm->ncopies > 0 && !model_vm_stale(m, vm)) ||
	    x->d.owed != DEBT_START || w.host == MODEL_NONE ||
	    !debtindex_wants(m, vm))
		return;
	snprintf(w.boot_id, sizeof w.boot_id, "%s",
	    wanted_boot_id(model_host(m, w.host)));
	if (!wanted_find(&was, m, vm) || was.state != w.state)
		wanted_put(&w, m, x->cluster, x->d.vm, to);
	notice_keep(m,
	    (struct notice){ NOTICE_STOPPED, x->cluster, x->d.vm,
		is_mixed ? NOTICE_INTERRUPTED : NULL, 0 },
	    to);
}
