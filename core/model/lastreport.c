/* Recalls a stored report, and judges whether it is complete. */
#include "core/model/lastreport.h"

#include "core/base/arena.h"
#include "core/model/hostoff.h"
#include "core/model/model_priv.h"
#include "core/model/notice.h"

static bool
is_only_absent_host(const struct model *m, const struct host *absent)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == absent->cluster && h != absent &&
		    h->health != HOST_LIVE)
			return false;
	return true;
}

/* Whether the domain was on its way in or out, or still being built. `length`
 * gets that of the VM's name. */
static bool
is_in_transit(size_t *length, const struct obs_dom *d)
{
	if (d->name == NULL || d->domid == 0)
		return false;
	return copy_role_of(d->name, length) != COPY_PLAIN ||
	    ((d->flags & DOM_SHUTDOWN) != 0 && d->reason == REASON_SUSPEND) ||
	    ((d->flags & DOM_PAUSED) != 0 && d->cpu_ns == 0);
}

/* A migration takes seconds, so one in a report has ended long since. If no
 * other host has a domain of the VM, it has ended with the VM on this one. Only
 * a source that has handed its VM over no longer counts. */
static void
end_transits(struct obs *o, const struct model *m, uint32_t cluster)
{
	size_t n = 0, length;

	for (size_t i = 0; i < o->ndoms; i++) {
		struct obs_dom d = o->doms[i];

		if (is_in_transit(&length, &d)) {
			const char *name =
			    arena_strndup(&o->mem, d.name, length);
			const struct vm *vm =
			    model_vm_alike(m, cluster, &d.uuid, name);

			if (vm == NULL || vm->ncopies == 0) {
				if (copy_role_of(d.name, &length) ==
				    COPY_MIGRATEDAWAY)
					continue;
				d.name = name;
				d.flags = DOM_BLOCKED;
				d.reason = REASON_NONE;
			}
		}
		o->doms[n++] = d;
	}
	o->ndoms = n;
}

void
lastreport_recall(struct model *m, uint32_t host, const struct lastreport *r)
{
	const struct host *h = model_host(m, host);
	struct last_word word = r->word;
	struct obs o;

	if (h->seen)
		return;
	m->hosts[host].has_final_report = r->is_final;
	obs_init(&o);
	obs_copy(&o, word.obs);
	if (!r->is_final && is_only_absent_host(m, h))
		end_transits(&o, m, h->cluster);
	word.obs = &o;
	model_recall(m, host, &word);
	obs_free(&o);
}

/* Whether the journal is that of a guard which Pacemaker keeps running. One
 * that dies with its host cannot mark its last report. The sandbox acts so. */
static bool
is_always_watched(const struct model *m, uint32_t cluster)
{
	const struct conf *conf = model_conf(m);

	return (conf->sim.sandbox ||
		   (conf_ha_cluster(conf) == cluster &&
		       conf_self(conf) != CONF_NO_HOST)) &&
	    notice_find(m, NOTICE_GUARD_FILE, cluster, "") != NULL;
}

bool
lastreport_is_complete(const struct model *m, const struct host *h)
{
	return h->seen &&
	    (!h->recalled || m->hosts[h->id].has_final_report ||
		is_always_watched(m, h->cluster));
}

static bool
has_live_host(const struct model *m, uint32_t cluster)
{
	FOR_EACH_HOST (h, m)
		if (h->cluster == cluster && h->health == HOST_LIVE)
			return true;
	return false;
}

bool
lastreport_is_final(const struct model *m, const struct host *h)
{
	if (!h->seen || h->recalled)
		return false;
	return hostoff_is(m, h) ||
	    (h->health == HOST_DOWN && has_live_host(m, h->cluster));
}
