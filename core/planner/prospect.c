/* All clusters of a model, one after the other, as planners see them. */
#include "core/planner/prospect.h"

#include <stdio.h>

#include "core/planner/fleet_devices.h"
#include "core/planner/fleet_model.h"
#include "core/base/mem.h"
#include "core/base/words.h"
#include "core/protect/verdict.h"

void
prospects_init(struct prospects *p, const struct conf *conf)
{
	*p = (struct prospects){
		.hosts = x_calloc(conf->nhosts + 1, sizeof *p->hosts),
		.clusters = x_calloc(conf->nclusters + 1, sizeof *p->clusters),
		.nhosts = conf->nhosts,
		.nclusters = conf->nclusters,
	};
}

void
prospects_free(struct prospects *p)
{
	x_free(p->hosts);
	x_free(p->clusters);
	x_free(p->vms);
	*p = (struct prospects){ .hosts = NULL };
}

static enum refuge_obstacle
obstacle_of(enum left_why why)
{
	return why == LEFT_HOSTS ? REFUGE_HOSTS : why == LEFT_GROUP ? REFUGE_GROUP :
	    why == LEFT_VCPUS ? REFUGE_VCPUS : REFUGE_MEMORY;
}

/* A rough look that finds no room proves nothing. Nor does one at a VM whose
 * disks no other host has yet. Counts the VMs that routine work excuses. */
static void
add_refuges(struct prospects *p, uint32_t *excused, const struct fleet *f,
    const struct outlook *v, const struct outlook_vm *to, const struct model *m)
{
	for (size_t i = 0; i < f->nvms; i++) {
		const struct vm *vm = model_vm(m, f->vms[i].id);
		uint32_t at = f->vms[i].at;
		bool fits = to[i].to != FLEET_NONE, early = false;

		if (at == FLEET_NONE)
			continue;
		if (!fits) {
			enum gap_kind kind = verdict_excuse(m, vm);

			excused[at] += kind != GAP_NONE;
			early = kind != GAP_NONE && kind != GAP_NO_MEMORY &&
			    kind != GAP_PINNED;
		}
		p->vms = x_grow(p->vms, p->nvms, &p->vms_cap, sizeof *p->vms);
		p->vms[p->nvms++] = (struct prospect_vm){ f->vms[i].id,
			{ fits || (!early && !v[at].rough &&
			f->hosts[at].use != FLEET_DOWN),
			f->hosts[at].id, fits ? f->hosts[to[i].to].id : MODEL_NONE,
			obstacle_of(to[i].why) } };
	}
}

static bool
is_excused(const struct outlook *v, const uint32_t *excused, size_t nhosts)
{
	bool any = false;

	for (size_t i = 0; i < nhosts; i++) {
		if (excused[i] < v[i].lost + v[i].wait)
			return false;
		any |= excused[i] > 0;
	}
	return any;
}

/* A host that is still to give its first answers would count as one without
 * memory or disks. */
static bool
is_connecting(const struct model *m, uint32_t cluster)
{
	bool reported = false, awaited = false;

	FOR_EACH_HOST (h, m) {
		if (h->cluster != cluster)
			continue;
		if (h->health == HOST_WAITING)
			return true;
		if (model_setup(m, h->id)->text != NULL)
			reported = true;
		else if (h->health == HOST_LIVE && model_defs(m, h->id) == NULL)
			awaited = true;
	}
	return reported && awaited;
}

static void
look_at(struct prospects *p, const struct model *m, uint32_t cluster,
    const struct supposed *s, bool quick)
{
	struct prospect_cluster *c = &p->clusters[cluster];
	struct outlook *v;
	struct fleet f;
	struct outlook_vm *to;
	uint32_t worst, *excused;
	bool early = is_connecting(m, cluster);

	fleet_with_plannedvms(&f, m, cluster, NULL, 0);
	fleet_devices_foresee(&f, m);
	supposed_apply(s, &f, cluster, NULL);
	v = x_calloc(f.nhosts + 1, sizeof *v);
	to = x_calloc(f.nvms + 1, sizeof *to);
	excused = x_calloc(f.nhosts + 1, sizeof *excused);
	worst = outlook_each_to(&f, v, to, quick);
	if (s->n == 0)
		add_refuges(p, excused, &f, v, to, m);
	x_free(to);
	for (size_t i = 0; i < f.nhosts; i++) {
		if (v[i].first != FLEET_NONE)
			v[i].first = f.vms[v[i].first].id;
		if (f.hosts[i].id < p->nhosts)
			p->hosts[f.hosts[i].id] = (struct prospect){
				f.hosts[i].use != FLEET_DOWN &&
				(!early || v[i].lost == 0) &&
				model_host(m, f.hosts[i].id)->seen, v[i],
				is_excused(&v[i], &excused[i], 1) };
	}
	*c = (struct prospect_cluster){ .known = !early,
		.failures = f.failures, .passing = is_excused(v, excused, f.nhosts),
		.worst = worst != FLEET_NONE ? f.hosts[worst].id : MODEL_NONE };
	survive_any(&c->can, &f, c->failures);
	/* The VMs of a host that has not answered yet would need room too. */
	for (size_t i = 0; c->can.verdict == SURVIVE_YES && i < f.nhosts; i++)
		if (f.hosts[i].id < p->nhosts &&
		    !model_host(m, f.hosts[i].id)->seen)
			c->known = false;
	for (unsigned i = 0; c->can.verdict != SURVIVE_YES && i < c->failures;
	    i++)
		c->can.hosts[i] = f.hosts[c->can.hosts[i]].id;
	x_free(excused);
	x_free(v);
	fleet_free(&f);
}

void
prospects_look(struct prospects *p, const struct model *m,
    const struct supposed *s, bool quick)
{
	p->nvms = 0;
	for (uint32_t i = 0; i < p->nclusters; i++)
		look_at(p, m, i, s, quick);
}

void
prospects_note(const struct prospects *p, struct model *m)
{
	for (size_t i = 0; i < p->nvms; i++)
		model_set_refuge(m, p->vms[i].id, p->vms[i].refuge);
}

void
prospects_note_now(struct model *m)
{
	struct prospects p;

	prospects_init(&p, model_conf(m));
	prospects_look(&p, m, &(struct supposed){ .n = 0 }, false);
	prospects_note(&p, m);
	prospects_free(&p);
}

/* --- In words ---------------------------------------------------------------- */

static size_t
add(char *out, size_t size, size_t n, uint32_t count, const char *one,
    const char *many)
{
	if (count == 0 || n >= size)
		return n;
	return n + (size_t)snprintf(out + n, size - n, "%s%u %s%s",
	    n > 0 ? ", " : "", count, n > 0 ? "" : count == 1 ? "VM " :
	    "VMs ", count == 1 ? one : many);
}

void
prospect_word(char out[PROSPECT_WORD], const struct prospect *p)
{
	const struct outlook *o = &p->out;

	if (o->lost > 0)
		snprintf(out, PROSPECT_WORD, "%u%s down", o->lost,
		    o->rough ? "?" : "");
	else if (o->wait > 0)
		snprintf(out, PROSPECT_WORD, "%u wait", o->wait);
	else
		snprintf(out, PROSPECT_WORD, "ok");
}

void
prospect_text(char *out, size_t size, const struct prospect *p,
    const struct model *m)
{
	const struct outlook *o = &p->out;
	const struct vm *first = model_vm(m, o->first);
	size_t n = 0;

	out[0] = '\0';
	if (!p->known)
		return;
	n = add(out, size, n, o->restart, "restarts elsewhere",
	    "restart elsewhere");
	n = add(out, size, n, o->wait, "waits for capacity",
	    "wait for capacity");
	n = add(out, size, n, o->lost, o->rough ? "may stay down" :
	    "stays down", o->rough ? "may stay down" : "stay down");
	if (n == 0)
		n = (size_t)snprintf(out, size, "no VM runs there");
	if (o->lost > 0 && first != NULL && n < size)
		n += (size_t)snprintf(out + n, size - n, ", starting with "
		    "%.100s", first->name);
	if (o->stopped > 0 && n < size)
		n += (size_t)snprintf(out + n, size - n, "; %u less important "
		    "VM%s stopped for them", o->stopped, o->stopped == 1 ?
		    " is" : "s are");
	if (n < size)
		snprintf(out + n, size - n, ".");
}

bool
prospect_cluster_warns(const struct prospect_cluster *p)
{
	return p->known && p->failures > 0 && !p->passing &&
	    p->can.verdict != SURVIVE_YES;
}

void
prospect_cluster_word(char *out, size_t size,
    const struct prospect_cluster *p)
{
	out[0] = '\0';
	if (p->known && p->failures > 0)
		snprintf(out, size, p->can.verdict == SURVIVE_YES ? "N+%u" :
		    p->can.verdict == SURVIVE_NO ? "no N+%u" : "N+%u?",
		    p->failures);
}

void
prospect_cluster_text(char *out, size_t size,
    const struct prospect_cluster *p, const struct model *m)
{
	char hosts[300] = "";
	size_t n = 0;

	out[0] = '\0';
	if (!p->known || p->failures == 0)
		return;
	if (p->can.verdict == SURVIVE_YES) {
		survive_text(out, size, &p->can, p->failures);
		return;
	}
	for (unsigned i = 0; i < p->failures && n < sizeof hosts; i++)
		n += (size_t)snprintf(hosts + n, sizeof hosts - n, "%s%.64s",
		    words_between(i, p->failures),
		    p->can.hosts[i] < model_nhosts(m) ?
		    model_host(m, p->can.hosts[i])->name : "another");
	snprintf(out, size, "If %s %s now, %s VMs fit elsewhere.", hosts,
	    p->failures == 1 ? "fails" : "fail", p->can.verdict == SURVIVE_NO ?
	    "not all" : "perhaps not all");
}
