/* Entries of vms and members of groups, held against the VMs of a model. */
#include "core/model/stray.h"

#include <stdio.h>

#include "core/base/globs.h"
#include "core/base/suggest.h"

struct search {
	const struct model *m;
	uint32_t cluster;
	char *out;
	size_t size, n;
};

/* Whether all hosts that could have it have said what they run and define. */
static bool
is_all_heard(const struct model *m, const char *about)
{
	FOR_EACH_HOST (h, m)
		if (conf_about(model_conf(m), about, h->cluster) &&
		    (h->health != HOST_LIVE || model_defs(m, h->id) == NULL))
			return false;
	return true;
}

static bool
is_there(const struct model *m, const char *name, const char *about)
{
	const struct uuid none = { { 0 } };

	for (uint32_t i = 0; i < model_conf(m)->nclusters; i++)
		if (conf_about(model_conf(m), about, i) &&
		    model_find_vm(m, i, &none, name) != NULL)
			return true;
	return false;
}

static void
look_for(struct search *s, const char *name, const char *about,
    const char *file, int line)
{
	struct suggest like;
	char hint[160];

	if (globs_is_pattern(name) || !conf_about(model_conf(s->m), about,
	    s->cluster) || is_there(s->m, name, about) ||
	    !is_all_heard(s->m, about) || s->n++ > 0)
		return;
	suggest_start(&like, name);
	for (size_t i = 0; i < model_nvms(s->m); i++)
		suggest_offer(&like, model_vm_at(s->m, i)->name);
	snprintf(s->out, s->size, "%s:%d: no host has the VM \"%.100s\" that this "
	    "rule is for%s", file != NULL ? file : "configuration", line, name,
	    suggest_text(&like, hint, sizeof hint));
}

size_t
stray_rules(char *out, size_t size, const struct model *m, uint32_t cluster)
{
	struct search s = { m, cluster, out, size, 0 };
	const struct conf *c = model_conf(m);
	char word[GLOBS_WORD];

	out[0] = '\0';
	for (size_t i = 0; i < c->nvms; i++)
		look_for(&s, c->vms[i].match, c->vms[i].cluster,
		    c->vms[i].file, c->vms[i].line);
	for (size_t i = 0; i < c->ngroups; i++) {
		const struct conf_group *g = &c->groups[i];
		const char *list = g->vms;

		while (globs_word(&list, word))
			look_for(&s, word, g->cluster, g->file, g->line);
	}
	return s.n;
}
