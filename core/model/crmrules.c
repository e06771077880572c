/* Tells whether the operator's own Pacemaker has the present settings. */
#include "core/model/crmrules.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/hash.h"
#include "core/base/str.h"
#include "core/xen/hostsetup.h"

static void
add_text(uint64_t *sum, const char *text)
{
	if (text == NULL)
		text = "";
	*sum = hash_more(*sum, text, strlen(text) + 1);
}

static void
add_number(uint64_t *sum, int number)
{
	char text[16];

	snprintf(text, sizeof text, "%d", number);
	add_text(sum, text);
}

static void
add_host(uint64_t *sum, const struct conf_host *h)
{
	add_text(sum, h->name);
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		add_text(sum, f->agent);
		add_text(sum, f->options);
		add_text(sum, f->password_file);
		add_number(sum, f->level);
		add_number(sum, f->timeout_ms);
	}
}

static void
add_rule(uint64_t *sum, const struct conf_vm *rule)
{
	add_text(sum, rule->home);
	add_text(sum, rule->preferred_hosts);
	add_text(sum, rule->allowed_hosts);
	add_text(sum, rule->forbidden_hosts);
	add_number(sum, rule->priority);
	add_number(sum, rule->start_order);
	add_number(sum, rule->move);
}

const char *
crmrules_sum(char out[CRMRULES_SUM], const struct model *m, const struct vm *vm)
{
	const struct conf *conf = model_conf(m);
	uint64_t sum = HASH_START;

	FOR_EACH_HOST (h, m)
		if (h->cluster == vm->cluster)
			add_host(&sum, &conf->hosts[h->id]);
	if (vm->conf != NULL)
		add_rule(&sum, vm->conf);
	for (size_t i = 0; i < conf->ngroups; i++) {
		const struct conf_group *g = &conf->groups[i];

		if (!conf_about(conf, g->cluster, vm->cluster) ||
		    !globs_match(g->vms, vm->name))
			continue;
		add_text(&sum, g->vms);
		add_number(&sum, g->keep);
		add_number(&sum, g->hard);
	}
	snprintf(out, CRMRULES_SUM, "%016" PRIx64, sum);
	return out;
}

bool
crmrules_are_outdated(const struct model *m, uint32_t via, const struct vm *vm,
    const char *resource)
{
	static const char ours[] = "xd-";
	char sum[CRMRULES_SUM];

	return strncmp(resource, ours, sizeof ours - 1) == 0 &&
	    !str_same(hostsetup_get(model_setup(m, via), "crm-rules", resource),
		crmrules_sum(sum, m, vm));
}
