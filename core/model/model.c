/* The model: one struct per host and per VM, changed by events only. Hosts are
 * handled here; VMs in model_vm.c, definitions in model_defs.c.
 *
 * A host that is not heard from keeps its last observation: its VMs stay where
 * they were last seen, marked as old. Silence never makes a VM disappear. */
#include "core/model/model.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/model/model_priv.h"

struct model *
model_new(const struct conf *conf)
{
	struct model *m = x_calloc(1, sizeof *m);

	m->conf = conf;
	m->nhosts = conf->nhosts;
	m->hosts = x_calloc(m->nhosts, sizeof *m->hosts);
	m->stale_defs = x_calloc(conf->nclusters, sizeof *m->stale_defs);
	for (uint32_t i = 0; i < m->nhosts; i++) {
		struct host *h = &m->hosts[i].pub;
		struct obs none;

		obs_init(&none);
		h->id = i;
		h->cluster = conf->hosts[i].cluster;
		h->name = conf->hosts[i].name;
		h->facts = none.host;
		obs_dom_init(&h->dom0);
		h->retry = MONO_NEVER;
		h->trouble_since = MONO_NEVER;
		h->cpu_pm = h->dom0_cpu_pm = OBS_UNKNOWN;
		h->net_rx = h->net_tx = h->disk_rd = h->disk_wr = OBS_UNKNOWN;
		h->clock_ms = OBS_UNKNOWN;
	}
	return m;
}

void
model_free(struct model *m)
{
	if (m == NULL)
		return;
	for (size_t i = 0; i < m->nhosts; i++) {
		struct host *h = &m->hosts[i].pub;

		x_free(h->reason);
		x_free(h->transport);
		x_free(h->observer);
		x_free(h->note);
		model_free_oaths(h);
		x_free(h->kept_by);
		x_free(h->kept_why);
		arena_free(&h->facts_mem);
		for (size_t k = 0; k < ASK_COUNT; k++) {
			x_free(h->answer[k].text);
			x_free(h->answer[k].error);
		}
		x_free(m->hosts[i].told);
		x_free(m->hosts[i].seats);
		model_free_load(&m->hosts[i]);
		x_free(m->hosts[i].copies.v);
		defs_unref(m->hosts[i].defs);
	}
	x_free(m->hosts);
	x_free(m->stale_defs);
	vmindex_free(&m->vms);
	model_free_away(m);
	model_free_notices(m);
	model_free_copies(m);
	model_free_debts(m);
	model_free_lost(m);
	model_free_services(m);
	model_free_mentions(m);
	inventory_free(&m->inventory);
	x_free(m);
}

static enum host_health
judge(const struct model *m, const struct host *h)
{
	switch (h->link) {
	case LINK_IDLE:
	case LINK_CONNECTING:
		/* What the last try told holds until a link is there. */
		if (h->health == HOST_DOWN || h->health == HOST_REFUSED)
			return h->health;
		return h->seen ? HOST_STALE : HOST_WAITING;
	case LINK_DOWN:
		return HOST_DOWN;
	case LINK_REFUSED:
		return HOST_REFUSED;
	case LINK_LIVE:
		break;
	}
	if (!h->seen)
		return HOST_WAITING;
	return mono_diff_ms(m->now, h->last) > m->conf->stale_ms ? HOST_STALE :
	    HOST_LIVE;
}

static bool is_silent(const struct host *h);

void
model_judge_host(const struct model *m, struct host *h, bool broken)
{
	bool was_live = h->health == HOST_LIVE && !broken;

	h->health = judge(m, h);
	if (h->health == HOST_LIVE && !was_live)
		h->sure_at = mono_add_ms(m->now, REBOOT_MS);
	if (h->health == HOST_LIVE)
		h->trouble_since = MONO_NEVER;
	else if (h->trouble_since.ns == MONO_NEVER.ns && is_silent(h))
		h->trouble_since = m->now;
}

/* Returns whether the health changed. */
static bool
review(struct model *m, struct host_node *h)
{
	enum host_health was = h->pub.health;

	model_judge_host(m, &h->pub, false);
	if (h->pub.health == was)
		return false;
	m->generation++;
	if (h->pub.health == HOST_STALE && was == HOST_LIVE) {
		h->told_silent = true;
		model_logf(m, NOTE_WARNING, h->pub.id, MODEL_NONE,
		    "%s: no metrics for %lld s", h->pub.name,
		    (long long)mono_diff_ms(m->now, h->pub.last) / 1000)
		    ->of_link = true;
	}
	model_resolve_host(m, h);
	return true;
}

/* A failure is told once, however often it is tried again: hosts that are dead
 * for days must not push everything else out of the log. */
static void
log_link(struct model *m, struct host_node *node, const struct event_link *l)
{
	const struct host *h = &node->pub;
	const char *reason = l->reason != NULL ? l->reason : "link lost";
	bool after = h->trouble_since.ns != MONO_NEVER.ns;
	char took[MODEL_TOOK];

	switch (l->state) {
	case LINK_LIVE:
		model_logf(m, NOTE_INFO, h->id, MODEL_NONE,
		    "%s: connected (%s over %s)%s%s", h->name,
		    l->observer != NULL ? l->observer : "?",
		    l->transport != NULL ? l->transport : "?",
		    after ? " after " : "", after ? model_took(took,
		    mono_diff_ms(m->now, h->trouble_since)) : "");
		x_replace(&node->told, NULL);
		node->told_silent = false;
		break;
	case LINK_DOWN:
	case LINK_REFUSED:
		if (x_replace(&node->told, reason))
			model_logf(m, l->state == LINK_REFUSED ? NOTE_ALARM :
			    NOTE_WARNING, h->id, MODEL_NONE, "%s: %s", h->name,
			    reason)->of_link = true;
		break;
	case LINK_IDLE:
	case LINK_CONNECTING:
		break;
	}
}

static void
apply_link(struct model *m, struct host_node *node,
    const struct event_link *l, struct mono at)
{
	struct host *h = &node->pub;
	enum link_state was = h->link;

	/* While it is tried again, the reason of the last failure stays: it
	 * is what the operator wants to read. */
	if (l->state != LINK_CONNECTING || l->reason != NULL) {
		x_replace(&h->reason, l->reason);
		h->trouble = l->trouble;
	}
	if (l->state == LINK_LIVE || l->transport != NULL)
		x_replace(&h->transport, l->transport);
	if (l->state == LINK_LIVE || l->observer != NULL)
		x_replace(&h->observer, l->observer);
	x_replace(&h->note, l->note);
	h->retry = l->retry;
	m->generation++;
	if (was != l->state) {
		h->link = l->state;
		h->since = at;
	}
	if (l->state != LINK_LIVE)
		node->defs_are_fresh = false;
	/* LIVE again with another note is no news. */
	if (was != LINK_LIVE || l->state != LINK_LIVE)
		log_link(m, node, l);
	review(m, node);
}

static void
apply_answer(struct model *m, struct host *h, const struct event_answer *a,
    struct mono at)
{
	struct host_answer *to = &h->answer[a->what];

	if (a->text != NULL) {
		x_replace(&to->text, a->text);
		to->wall_ms = m->wall_ms;
	}
	x_replace(&to->error, a->error);
	to->at = at;
	m->generation++;
}

/* --- What happens --------------------------------------------------------- */

void
model_apply(struct model *m, const struct event *e)
{
	struct host_node *h =
	    e->host < m->nhosts ? &m->hosts[e->host] : NULL;

	if (m->now.ns < e->at.ns)
		m->now = e->at;
	m->wall_ms = e->wall_ms;
	switch (e->type) {
	case EVENT_LINK:
		if (h != NULL)
			apply_link(m, h, &e->u.link, e->at);
		break;
	case EVENT_OBS:
		if (h != NULL)
			model_apply_obs(m, h, e);
		model_settle_oaths(m);
		break;
	case EVENT_NOTE:
		model_logf(m, e->u.note.level,
		    h != NULL ? h->pub.id : MODEL_NONE, MODEL_NONE, "%s%s%s",
		    h != NULL ? h->pub.name : "", h != NULL ? ": " : "",
		    e->u.note.text);
		break;
	case EVENT_ANSWER:
		if (h != NULL)
			apply_answer(m, &h->pub, &e->u.answer, e->at);
		break;
	case EVENT_DEFS:
		if (h != NULL)
			model_apply_defs(m, h, e->u.defs);
		break;
	case EVENT_MAINTENANCE:
		if (h != NULL)
			model_keep_empty(m, &h->pub, &e->u.maintenance);
		break;
	case EVENT_OATH:
		if (h == NULL)
			break;
		review(m, h); /* nobody may have since it fell silent */
		model_swear(m, e->host, e->u.sworn, e->wall_ms);
		break;
	}
}

bool
model_tick(struct model *m, struct mono now, int64_t wall_ms,
    struct mono *next)
{
	bool changed = false;

	if (m->now.ns < now.ns)
		m->now = now;
	m->wall_ms = wall_ms;
	for (size_t i = 0; i < m->nhosts; i++) {
		const struct host *h = &m->hosts[i].pub;

		changed |= review(m, &m->hosts[i]);
		if (h->health == HOST_LIVE)
			mono_lower(next,
			    mono_add_ms(h->last, m->conf->stale_ms + 1));
	}
	changed |= model_settle_defs(m);
	model_settle_stranded(m);
	model_settle_off(m);
	changed |= model_expire(m, next);
	changed |= model_settle_crashes(m);
	return model_settle_lost(m) || changed;
}

struct mono
model_now(const struct model *m)
{
	return m->now;
}

int64_t
model_wall_ms(const struct model *m)
{
	return m->wall_ms;
}

const struct conf *
model_conf(const struct model *m)
{
	return m->conf;
}

size_t
model_nhosts(const struct model *m)
{
	return m->nhosts;
}

const struct host *
model_host(const struct model *m, uint32_t id)
{
	return &m->hosts[id].pub;
}

size_t
model_nvms(const struct model *m)
{
	return m->vms.n;
}

const struct vm *
model_vm_at(const struct model *m, size_t i)
{
	return &m->vms.all[i]->vm;
}

const struct vm *
model_vm(const struct model *m, uint32_t id)
{
	const struct vm_node *v = vmindex_by_id(&m->vms, id);

	return v != NULL ? &v->vm : model_lost_vm(m, id);
}

void
model_reconfigure(struct model *m)
{
	for (size_t i = 0; i < model_nvms(m); i++)
		model_configure(m, &m->vms.all[i]->vm);
	m->generation++;
	m->shape++;
}

void
model_set_refuge(struct model *m, uint32_t vm, struct vm_refuge refuge)
{
	struct vm_node *v = vmindex_by_id(&m->vms, vm);

	if (v != NULL)
		v->vm.refuge = refuge;
}

/* A definition without a UUID stands for every UUID that its domains have had. */
static const struct vm_node *
defined_without_uuid(const struct model *m, uint32_t cluster, const char *name)
{
	const struct vm_node *v = vmindex_by_name(&m->vms, cluster, name);

	while (v != NULL && !(v->vm.defined && v->vm.new_uuid))
		v = vmindex_next_by_name(v);
	return v;
}

const struct vm *
model_vm_alike(const struct model *m, uint32_t cluster,
    const struct uuid *uuid, const char *name)
{
	const struct vm_node *v = vmindex_by_uuid(&m->vms, cluster, uuid);
	const struct vm_node *w = vmindex_by_name(&m->vms, cluster, name);

	if (v != NULL && v->vm.ncopies > 0)
		return &v->vm;
	while (w != NULL && w->vm.ncopies == 0)
		w = vmindex_next_by_name(w);
	if (w != NULL)
		v = w;
	if (v == NULL && !uuid_is_nil(uuid))
		v = defined_without_uuid(m, cluster, name);
	return v != NULL ? &v->vm : NULL;
}

const struct vm *
model_find_vm(const struct model *m, uint32_t cluster, const struct uuid *uuid,
    const char *name)
{
	const struct vm_node *v = vmindex_by_uuid(&m->vms, cluster, uuid);

	if (v == NULL)
		v = vmindex_by_name(&m->vms, cluster, name);
	return v != NULL ? &v->vm : NULL;
}

const struct vm *
model_vm_named(const struct model *m, const struct vm *vm,
    const struct vm *after)
{
	const struct vm_node *v = after == NULL ?
	    vmindex_by_name(&m->vms, vm->cluster, vm->name) :
	    vmindex_next_by_name((const struct vm_node *)after);

	return v != NULL ? &v->vm : NULL;
}

const struct vm_copy *
vm_main(const struct vm *vm)
{
	return vm->ncopies != 0 ? &vm->copies[vm->main] : NULL;
}

int64_t
model_uptime_s(const struct model *m, const struct vm_copy *c,
    struct mono now)
{
	const struct host *h = &m->hosts[c->host].pub;
	int64_t clock = h->clock_ms >= 0 ? h->clock_ms : h->last_wall_ms;
	int64_t s;

	if (c->start_s < 0)
		return OBS_UNKNOWN;
	if (h->health == HOST_LIVE && now.ns > h->last.ns)
		clock += mono_diff_ms(now, h->last);
	s = clock / 1000 - c->start_s;
	return s > 0 ? s : 0;
}

bool
model_vm_stale(const struct model *m, const struct vm *vm)
{
	return vm->host != MODEL_NONE &&
	    m->hosts[vm->host].pub.health != HOST_LIVE;
}

uint64_t
model_generation(const struct model *m)
{
	return m->generation;
}

uint64_t
model_shape(const struct model *m)
{
	return m->shape;
}

size_t
model_nconflicts(const struct model *m, enum vm_conflict c)
{
	return m->conflicts[c];
}

/* s: names, each with a '/' after it; or NULL. */
static bool
is_listed(const char *s, const char *name)
{
	size_t n = name != NULL ? strlen(name) : 0;

	while (s != NULL && n > 0 && *s != '\0') {
		size_t len = strcspn(s, "/");

		if (len == n && memcmp(s, name, n) == 0)
			return true;
		s += len + (s[len] != '\0');
	}
	return false;
}

bool
host_makes_again(const struct host *h, const char *name)
{
	return is_listed(h->facts.rebooting, name);
}

bool
host_lacks_monitor(const struct host *h, const char *name)
{
	return is_listed(h->facts.unmonitored, name);
}

int
host_xen_release(const struct host *h)
{
	int major, minor;

	return h->facts.xen_version != NULL && sscanf(h->facts.xen_version,
	    "%2d.%2d", &major, &minor) == 2 ? major * 100 + minor : 0;
}

bool
host_lacks_shadow(const struct host *h)
{
	int release = host_xen_release(h);

	return h->facts.virt_caps != NULL && !host_has_cap(h, "shadow") &&
	    (release == 0 || release >= 413);
}

bool
host_has_cap(const struct host *h, const char *cap)
{
	const char *s = h->facts.virt_caps;
	size_t n = strlen(cap);

	for (; s != NULL && *s != '\0'; s += strspn(s, " ")) {
		size_t len = strcspn(s, " ");

		if (len == n && memcmp(s, cap, n) == 0)
			return true;
		s += len;
	}
	return false;
}

static bool
is_silent(const struct host *h)
{
	switch (h->health) {
	case HOST_LIVE:
	case HOST_WAITING:
		break;
	case HOST_STALE:
	case HOST_DOWN:
	case HOST_REFUSED:
		return true;
	}
	return false;
}

bool
host_troubled(const struct host *h)
{
	return is_silent(h) && !host_rests(h);
}

bool
vm_troubled(const struct vm *vm)
{
	return vm->conflict != CONFLICT_NONE || vm_has_crashed(vm);
}

const char *
host_health_name(enum host_health h)
{
	static const char *const names[] = {
		[HOST_WAITING] = "waiting",
		[HOST_LIVE] = "live",
		[HOST_STALE] = "stale",
		[HOST_DOWN] = "down",
		[HOST_REFUSED] = "refused",
	};

	return names[h];
}
