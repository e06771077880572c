/* What one host says: its figures, and the domains that it has. Before it has said
 * anything, what it said to somebody else. */
#include <string.h>

#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/model/model_priv.h"

/* --- Its figures ---------------------------------------------------------- */

static void
take_facts(struct host *h, const struct obs *o)
{
	const struct obs_dom *d0 = obs_find(o, 0);

	arena_reset(&h->facts_mem);
	h->facts = obs_host_dup(&h->facts_mem, &o->host);
	if (d0 != NULL)
		h->dom0 = obs_dom_dup(&h->facts_mem, d0);
	else
		obs_dom_init(&h->dom0);
}

void
model_sum_host(struct host_node *node)
{
	struct host *h = &node->pub;

	h->doms_kb = 0;
	h->vcpus = 0;
	h->ncopies = (uint32_t)node->nseats;
	h->cpu_pm = h->dom0_cpu_pm;
	h->net_rx = h->net_tx = h->disk_rd = h->disk_wr = OBS_UNKNOWN;
	for (size_t i = 0; i < node->nseats; i++) {
		const struct vm *vm = &node->seats[i].vm->vm;

		for (size_t k = 0; k < vm->ncopies; k++) {
			const struct vm_copy *c = &vm->copies[k];

			if (c->host != h->id ||
			    c->domid != node->seats[i].domid)
				continue;
			if (c->role == COPY_INCOMING)
				h->received = h->last;
			if (c->mem_kb > 0)
				h->doms_kb += c->mem_kb;
			if (c->vcpus > 0)
				h->vcpus += (uint32_t)c->vcpus;
			if (c->cpu_pm >= 0)
				h->cpu_pm = (h->cpu_pm > 0 ? h->cpu_pm : 0) +
				    c->cpu_pm;
			h->net_rx = obs_sum(h->net_rx, c->net_rx);
			h->net_tx = obs_sum(h->net_tx, c->net_tx);
			h->disk_rd = obs_sum(h->disk_rd, c->disk_rd);
			h->disk_wr = obs_sum(h->disk_wr, c->disk_wr);
		}
	}
	/* The domains' counters are not read at one instant. */
	if (h->facts.cpus > 0 && h->cpu_pm / h->facts.cpus >= 1000)
		h->cpu_pm = 1000 * h->facts.cpus;
}

static void
push_history(struct host *h)
{
	history_push(&h->cpu, h->cpu_pm >= 0 && h->facts.cpus > 0 ?
	    h->cpu_pm / h->facts.cpus : OBS_UNKNOWN);
	history_push(&h->mem, h->facts.mem_kb >= 0 && h->facts.free_kb >= 0 ?
	    (h->facts.mem_kb - h->facts.free_kb) / 1024 : OBS_UNKNOWN);
	history_push(&h->net, obs_sum(h->net_rx, h->net_tx));
	history_push(&h->disk, obs_sum(h->disk_rd, h->disk_wr));
	moments_push(&h->when, h->last);
}

/* A silence is one column of a graph, which would look like a step. */
static void
push_gap(struct host *h)
{
	struct history *const all[] = { &h->cpu, &h->mem, &h->net, &h->disk };

	for (size_t i = 0; i < sizeof all / sizeof all[0]; i++)
		history_push(all[i], OBS_UNKNOWN);
	moments_push(&h->when, h->last);
}

/* --- An observation ------------------------------------------------------- */

void
model_apply_obs(struct model *m, struct host_node *node, const struct event *e)
{
	struct host *h = &node->pub;
	const struct obs *o = e->u.obs;
	struct mono at = e->at;
	bool first = !h->seen;
	bool rebooted = !first && h->facts.boot_id != NULL &&
	    o->host.boot_id != NULL &&
	    strcmp(h->facts.boot_id, o->host.boot_id) != 0;

	bool silent = !first &&
	    mono_diff_ms(at, h->last) > m->conf->stale_ms;
	char took[MODEL_TOOK];

	m->generation++;
	if (rebooted)
		model_logf(m, NOTE_WARNING, h->id, MODEL_NONE,
		    "%s: was rebooted", h->name);
	model_rate_host(h, o);
	take_facts(h, o);
	/* Figures prove that the link is up, whoever forgot to say so. */
	if (h->link != LINK_LIVE) {
		h->link = LINK_LIVE;
		h->since = at;
		h->retry = MONO_NEVER;
		x_replace(&h->reason, NULL);
		h->trouble = LINK_UNEXPLAINED;
	}
	if (first || h->recalled)
		h->first = m->now;
	h->seen = true;
	h->recalled = false;
	model_free_oaths(h);
	h->looked = e->looked;
	if (node->told_silent)
		model_logf(m, NOTE_INFO, h->id, MODEL_NONE,
		    "%s: reporting again after %s", h->name, model_took(took,
		    mono_diff_ms(at, h->last)));
	node->told_silent = false;
	h->last = at;
	h->last_wall_ms = m->wall_ms;
	h->clock_ms = o->wall_ms;
	model_date_copies(m, node);
	model_judge_host(m, h, silent); /* what waited on the way may be old */
	if (h->facts.whole)
		mono_lower(&h->sure_at, at);
	node->round++;
	node->rebooted = rebooted;
	if (silent)
		push_gap(h);
	model_apply_doms(m, node, o, silent);
	model_sum_host(node);
	model_take_load(m, node, o);
	/* xl makes nobody again while it receives another one. */
	if (h->facts.rebooting == NULL && h->received.ns == at.ns &&
	    mono_before(at, h->sure_at))
		h->sure_at = mono_add_ms(at, REBOOT_MS);
	push_history(h);
	if (first)
		model_logf(m, NOTE_INFO, h->id, MODEL_NONE, "%s: found %u VM%s",
		    h->name, h->ncopies, words_plural(h->ncopies));
}

/* --- Before it began ------------------------------------------------------ */

/* Whether the copy may be one end of a migration, and that domain the other. */
static bool
is_counterpart(const struct vm *vm, const struct vm_copy *c, const struct obs_dom *d)
{
	return uuid_cmp(&vm->uuid, &d->uuid) == 0 && ((c->flags & DOM_SHUTDOWN) != 0 ?
	    c->reason == REASON_SUSPEND : (c->flags & DOM_PAUSED) != 0 && !c->ran &&
	    c->cpu_ns <= 0);
}

static bool
runs_elsewhere(const struct model *m, uint32_t cluster,
    const struct obs_dom *d)
{
	const struct vm *vm = model_vm_alike(m, cluster, &d->uuid,
	    d->name != NULL ? d->name : "");

	for (size_t i = 0; vm != NULL && i < vm->ncopies; i++)
		if (m->hosts[vm->copies[i].host].pub.health == HOST_LIVE &&
		    !is_counterpart(vm, &vm->copies[i], d))
			return true;
	return false;
}

static void
leave_out(const struct model *m, uint32_t cluster, struct obs *o)
{
	size_t n = 0;

	for (size_t i = 0; i < o->ndoms; i++)
		if (!runs_elsewhere(m, cluster, &o->doms[i]))
			o->doms[n++] = o->doms[i];
	o->ndoms = n;
}

/* The definitions on the live hosts are newer than the report. */
static void
follow_renames(const struct model *m, uint32_t cluster, struct obs *o)
{
	for (struct obs_dom *d = o->doms; d < o->doms + o->ndoms; d++) {
		const struct vm *vm = model_find_vm(m, cluster, &d->uuid, "");
		size_t len;

		if (vm != NULL && vm->defined && d->name != NULL &&
		    copy_role_of(d->name, &len) == COPY_PLAIN)
			d->name = arena_strdup(&o->mem, vm->name);
	}
}

void
model_recall(struct model *m, uint32_t host, const struct last_word *w)
{
	struct host_node *node = &m->hosts[host];
	struct host *h = &node->pub;
	int64_t ago = m->wall_ms > w->wall_ms ? m->wall_ms - w->wall_ms : 0;
	char took[MODEL_TOOK];
	struct obs o;

	if (h->seen)
		return;
	obs_init(&o);
	obs_copy(&o, w->obs);
	take_facts(h, &o);
	h->seen = h->recalled = true;
	h->last = mono_add_ms(m->now, -ago);
	h->last_wall_ms = w->wall_ms;
	h->clock_ms = o.wall_ms;
	model_judge_host(m, h, false);
	leave_out(m, h->cluster, &o);
	follow_renames(m, h->cluster, &o);
	m->generation++;
	node->round++;
	model_apply_doms(m, node, &o, false);
	obs_free(&o);
	model_sum_host(node);
	model_recall_defs(m, host, w->defs, w->ndefs);
	model_logf(m, NOTE_INFO, h->id, MODEL_NONE, "%s: had %u VM%s when last "
	    "seen, %s ago", h->name, h->ncopies, words_plural(h->ncopies),
	    model_took(took, ago));
}

bool
model_host_live(const struct model *m, uint32_t host)
{
	return host < model_nhosts(m) &&
	    model_host(m, host)->health == HOST_LIVE;
}

bool
model_host_silent(const struct model *m, uint32_t host)
{
	return host < model_nhosts(m) &&
	    (model_host(m, host)->health == HOST_DOWN ||
		model_host(m, host)->health == HOST_STALE);
}
