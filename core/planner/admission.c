/* Admission control by looking at both worlds: the cluster as it is, and as it would
 * be when all steps are done. Only steps that take memory or move it are looked at. */
#include "core/planner/admission.h"

#include <stdio.h>
#include <string.h>

#include "core/planner/fleet_devices.h"
#include "core/planner/fleet_model.h"
#include "core/planner/plannedvm.h"
#include "core/base/mem.h"
#include "core/planner/survive.h"
#include "core/base/words.h"

const char admission_word[] = "anyway";

static uint32_t
host_in(const struct fleet *f, uint32_t id)
{
	for (uint32_t i = 0; i < f->nhosts; i++)
		if (f->hosts[i].id == id)
			return i;
	return FLEET_NONE;
}

static bool
takes_part(enum request_op op)
{
	return op == REQ_START || op == REQ_RESTORE || op == REQ_MIGRATE ||
	    op == REQ_MEM_SET || op == REQ_SHUTDOWN || op == REQ_DESTROY ||
	    op == REQ_SAVE;
}

static void
apply(struct fleet *f, const struct request *r)
{
	uint32_t vm = r->name != NULL ? fleet_find_vm(f, r->name) :
	    FLEET_NONE;
	struct fleet_vm *v;

	if (vm == FLEET_NONE)
		return;
	v = &f->vms[vm];
	if (r->op == REQ_START || r->op == REQ_RESTORE) {
		v->at = host_in(f, r->host);
		v->mem_kb = v->start_kb;
		v->wanted = true;
	} else if (r->op == REQ_MIGRATE) {
		v->at = host_in(f, r->to);
	} else if (r->op == REQ_MEM_SET) {
		v->mem_kb = r->value;
		if (v->start_kb < v->mem_kb)
			v->start_kb = v->mem_kb;
	} else {
		v->at = FLEET_NONE;
	}
}

/* --- Hosts that are kept empty ------------------------------------------------- */

static bool
is_kept(const struct plan *p, const struct model *m, uint32_t host)
{
	return p->mark.set && p->mark.host == host ? p->mark.empty :
	    host_kept_empty(model_host(m, host));
}

/* The first step that brings a VM to one; NULL. */
static const struct request *
fills_empty(const struct plan *p, const struct model *m)
{
	for (size_t i = 0; i < p->n; i++) {
		const struct request *r = &p->steps[i].req;
		uint32_t to = r->op == REQ_MIGRATE ? r->to : r->op == REQ_START ||
		    r->op == REQ_RESTORE ? r->host : MODEL_NONE;

		if (to < model_nhosts(m) && is_kept(p, m, to))
			return r;
	}
	return NULL;
}

static const struct host *
target(const struct request *r, const struct model *m)
{
	return model_host(m, r->op == REQ_MIGRATE ? r->to : r->host);
}

/* --- Room for when hosts die ---------------------------------------------------- */

/* The cluster of the mark or of the first step that matters; a plan is about one. */
static uint32_t
cluster_of(const struct plan *p, const struct model *m)
{
	if (p->mark.set)
		return model_host(m, p->mark.host)->cluster;
	for (size_t i = 0; i < p->n; i++)
		if (takes_part(p->steps[i].req.op))
			return p->steps[i].req.cluster;
	return MODEL_NONE;
}

bool
admission_is_strict(const struct plan *p, const struct model *m)
{
	uint32_t cluster = cluster_of(p, m);

	return fills_empty(p, m) != NULL ||
	    (cluster < model_conf(m)->nclusters &&
	    model_conf(m)->clusters[cluster].tolerate_failures > 0);
}

static void
name_hosts(char *out, size_t size, const struct survival *s,
    const struct fleet *f)
{
	size_t n = 0;

	for (unsigned i = 0; i < f->failures && n < size; i++)
		n += (size_t)snprintf(out + n, size - n, "%s%.64s",
		    words_between(i, f->failures),
		    f->hosts[s->hosts[i]].name);
}

/* A host that is to be kept empty has room until then. */
static void
carry_out(struct fleet *f, const struct plan *p, const struct model *m)
{
	if (plannedvm_any(p, m)) {
		fleet_free(f);
		plannedvm_fleet(f, NULL, p, m, cluster_of(p, m));
		fleet_devices_foresee(f, m);
	}
	fleet_mark(f, &p->mark, m);
	for (size_t i = 0; i < p->n; i++)
		if (takes_part(p->steps[i].req.op))
			apply(f, &p->steps[i].req);
}

void
admission_look(struct admission *a, const struct plan *p, const struct model *m)
{
	struct survival now, then = { .verdict = SURVIVE_YES };
	char hosts[300];
	struct fleet f;

	*a = (struct admission){ .verdict = ADMISSION_FINE };
	fleet_with_plannedvms(&f, m, cluster_of(p, m), NULL, 0);
	fleet_devices_foresee(&f, m);
	survive_any(&now, &f, f.failures);
	if (now.verdict != SURVIVE_NO) {
		carry_out(&f, p, m);
		survive_any(&then, &f, f.failures);
	}
	if (then.verdict == SURVIVE_NO || (then.verdict == SURVIVE_UNKNOWN &&
	    now.verdict == SURVIVE_YES)) {
		a->verdict = ADMISSION_BREAKS;
		name_hosts(hosts, sizeof hosts, &then, &f);
		snprintf(a->why, sizeof a->why, "Warning: %.64s %s no longer "
		    "survive the loss of %.280s.",
		    model_conf(m)->clusters[cluster_of(p, m)].name,
		    then.verdict == SURVIVE_NO ? "will" : "may", hosts);
	}
	fleet_free(&f);
}

/* What only stops VMs makes room, and there is no need to look. */
static bool
takes_room(const struct plan *p)
{
	bool takes = p->mark.set && p->mark.empty;

	for (size_t i = 0; i < p->n; i++) {
		enum request_op op = p->steps[i].req.op;

		takes |= op == REQ_START || op == REQ_RESTORE ||
		    op == REQ_MIGRATE || op == REQ_MEM_SET;
	}
	return takes;
}

/* --- All of it --------------------------------------------------------------------- */

/* Whether any host's death is to be survived. */
static bool
wants_room(const struct conf *conf, uint32_t cluster)
{
	if (cluster >= conf->nclusters)
		return false;
	return conf_cluster_size(conf, cluster) > 1 &&
	    conf->clusters[cluster].tolerate_failures != 0;
}

void
admission_begin(struct admission *a, const struct plan *p, const struct model *m)
{
	const struct request *fills = fills_empty(p, m);
	const struct host *h;

	*a = (struct admission){ .verdict = ADMISSION_FINE };
	if (fills == NULL) {
		if (takes_room(p) && wants_room(model_conf(m), cluster_of(p, m)))
			a->verdict = ADMISSION_OPEN;
		return;
	}
	h = target(fills, m);
	a->verdict = ADMISSION_BREAKS;
	snprintf(a->why, sizeof a->why, "%.64s is in maintenance "
	    "(%.64s%s%.100s), and %.100s would be placed there.", h->name,
	    h->kept_by, h->kept_why != NULL ? ": " : "",
	    h->kept_why != NULL ? h->kept_why : "", fills->name);
}

void
admission_give_up(struct admission *a)
{
	a->verdict = ADMISSION_UNKNOWN;
	snprintf(a->why, sizeof a->why, "Could not determine whether all VMs "
	    "still fit elsewhere after this if a host fails.");
}

static const char without[] = ", without N+1";
static const char perhaps_without[] = ", perhaps without N+1";

void
admission_mark(struct plan *p, const struct admission *a, const struct model *m)
{
	const struct request *fills = fills_empty(p, m);
	char *title = p->title;

	if (a->verdict == ADMISSION_FINE || a->verdict == ADMISSION_OPEN)
		return;
	p->title = fills != NULL ? x_asprintf("%s, though %s is kept empty",
	    title != NULL ? title : "", target(fills, m)->name) :
	    x_asprintf("%s%s", title != NULL ? title : "",
	    a->verdict == ADMISSION_BREAKS ? without : perhaps_without);
	x_free(title);
}

const char *
admission_remark(const char *title)
{
	const char *s = strstr(title, without);

	if (s == NULL)
		s = strstr(title, perhaps_without);
	return s != NULL ? s : title + strlen(title);
}
