/* The placement rules, for actions that choose a host without the planner.
 */
#include "core/actions/placement.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/model/mentions.h"

/* MODEL_NONE: it runs on no reachable host. */
static uint32_t
host_after(const struct plan *p, const struct model *m, const struct vm *vm)
{
	for (size_t i = p != NULL ? p->n : 0; i-- > 0;) {
		const struct request *r = &p->steps[i].req;

		if ((r->op == REQ_START || r->op == REQ_MIGRATE) &&
		    r->cluster == vm->cluster && strcmp(r->name, vm->name) == 0)
			return r->op == REQ_START ? r->host : r->to;
	}
	return vm_runs(vm) && !model_vm_stale(m, vm) ? vm->host : MODEL_NONE;
}

/* The VMs that the group has by their names. */
static struct mentions_vms
members_of(const struct conf_group *g, const struct model *m, uint32_t cluster)
{
	struct mentions_vms vms = { .v = NULL };
	char name[GLOBS_WORD];

	for (const char *s = g->vms; globs_word(&s, name);)
		mentions_add_named(&vms, m, cluster, name);
	return vms;
}

/* The member because of which the group objects; or NULL. */
static const struct vm *
find_member(const struct conf_group *g, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before)
{
	const struct vm *here = NULL, *elsewhere = NULL;
	const struct mentions_vms named = members_of(g, m, vm->cluster);
	bool has_pattern = globs_is_pattern(g->vms);

	for (size_t i = 0; i < (has_pattern ? model_nvms(m) : named.n); i++) {
		const struct vm *other =
		    has_pattern ? model_vm_at(m, i) : named.v[i];
		uint32_t at;

		if (before == NULL && other->host != host &&
		    (g->keep == KEEP_APART || elsewhere != NULL))
			continue; /* it decides nothing, and matching is slow */
		if (other == vm || other->cluster != vm->cluster ||
		    !globs_match(g->vms, other->name))
			continue;
		at = host_after(before, m, other);
		if (at == host)
			here = other;
		else if (at != MODEL_NONE)
			elsewhere = other;
	}
	x_free(named.v);
	if (g->keep == KEEP_APART)
		return here;
	return here == NULL ? elsewhere : NULL;
}

static bool
group_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before, bool hard)
{
	const struct conf *conf = model_conf(m);
	const char *name = conf->hosts[host].name;

	for (const struct conf_group *g = NULL;
	     (g = conf_next_group(conf, vm->cluster, vm->name, g)) != NULL;) {
		bool apart = g->keep == KEEP_APART;
		const struct vm *other;

		if (g->hard != hard)
			continue;
		other = find_member(g, m, vm, host, before);
		if (other == NULL)
			continue;
		snprintf(why, size,
		    "Group \"%s\" keeps %s %s %s, which %s on %s.", g->name,
		    vm->name, apart ? "apart from" : "with", other->name,
		    apart ? "runs" : "does not run", name);
		return true;
	}
	return false;
}

bool
placement_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before)
{
	const struct conf *conf = model_conf(m);
	const char *name = conf->hosts[host].name;
	const struct conf_vm *c = vm->conf;

	if (c != NULL && globs_match(c->forbidden_hosts, name)) {
		snprintf(why, size, "%s is in the forbidden_hosts of %s.", name,
		    vm->name);
		return true;
	}
	if (c != NULL && c->allowed_hosts != NULL &&
	    !globs_match(c->allowed_hosts, name)) {
		snprintf(why, size, "%s is not in the allowed_hosts of %s.",
		    name, vm->name);
		return true;
	}
	return group_objects(why, size, m, vm, host, before, true);
}

bool
placement_discourages(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct plan *before)
{
	return group_objects(why, size, m, vm, host, before, false);
}
