/* The placement rules, for those that choose a host without the planner. */
#include "core/protect/placerule.h"

#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/model/mentions.h"

uint32_t
placerule_host_now(const struct model *m, const struct vm *vm)
{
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
    const struct vm *vm, uint32_t host, const struct placerule_future *future)
{
	const struct vm *here = NULL, *elsewhere = NULL;
	const struct mentions_vms named = members_of(g, m, vm->cluster);
	bool has_pattern = globs_is_pattern(g->vms);

	for (size_t i = 0; i < (has_pattern ? model_nvms(m) : named.n); i++) {
		const struct vm *other =
		    has_pattern ? model_vm_at(m, i) : named.v[i];
		uint32_t at;

		if (future == NULL && other->host != host &&
		    (g->keep == KEEP_APART || elsewhere != NULL))
			continue; /* it decides nothing, and matching is slow */
		if (other == vm || other->cluster != vm->cluster ||
		    !globs_match(g->vms, other->name))
			continue;
		at = future != NULL ? future->host_of(future->arg, m, other) :
				      placerule_host_now(m, other);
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
    const struct vm *vm, uint32_t host, const struct placerule_future *future,
    bool hard)
{
	const struct conf *conf = model_conf(m);
	const char *name = conf->hosts[host].name;

	for (const struct conf_group *g = NULL;
	     (g = conf_next_group(conf, vm->cluster, vm->name, g)) != NULL;) {
		bool apart = g->keep == KEEP_APART;
		const struct vm *other;

		if (g->hard != hard)
			continue;
		other = find_member(g, m, vm, host, future);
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
placerule_objects(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct placerule_future *future)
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
	return group_objects(why, size, m, vm, host, future, true);
}

bool
placerule_discourages(char *why, size_t size, const struct model *m,
    const struct vm *vm, uint32_t host, const struct placerule_future *future)
{
	return group_objects(why, size, m, vm, host, future, false);
}
