/* Finds a VM's entries in the configuration. It tries those that have the VM's
 * name, those with a pattern, and those that were added after conf_index. */
#include "core/config/conf.h"

#include <string.h>

#include "core/base/globs.h"

#define ANY_PATTERN "*"

static void
add_word(struct conf_index *x, const char *word)
{
	bool is_name = word != NULL && !globs_is_pattern(word);

	nameindex_add(&x->entries, is_name ? word : ANY_PATTERN, x->n);
}

static struct conf_index *
emptied(struct conf_index *x)
{
	nameindex_free(&x->entries);
	x->n = 0;
	return x;
}

void
conf_index(struct conf *c)
{
	char word[GLOBS_WORD];
	struct conf_index *x;

	for (x = emptied(&c->vms_index); x->n < c->nvms; x->n++)
		add_word(x, c->vms[x->n].match);
	for (x = emptied(&c->backups_index); x->n < c->nbackups; x->n++)
		add_word(x, c->backups[x->n].match);
	for (x = emptied(&c->replicas_index); x->n < c->nreplicas; x->n++)
		add_word(x, c->replicas[x->n].match);
	for (x = emptied(&c->groups_index); x->n < c->ngroups; x->n++)
		for (const char *s = c->groups[x->n].vms; globs_word(&s, word);)
			add_word(x, word);
}

size_t
conf_index_next(const struct conf_index *x, const char *name, size_t from)
{
	size_t named = nameindex_next(&x->entries, name, from);
	size_t pattern = nameindex_next(&x->entries, ANY_PATTERN, from);

	if (named != NAMEINDEX_END || pattern != NAMEINDEX_END)
		return named < pattern ? named : pattern;
	return from > x->n ? from : x->n;
}

const struct conf_vm *
conf_find_vm(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0;
	     (i = conf_index_next(&c->vms_index, name, i)) < c->nvms; i++)
		if (conf_about(c, c->vms[i].cluster, cluster) &&
		    globs_fits(c->vms[i].match, name))
			return &c->vms[i];
	return NULL;
}

const struct conf_backup *
conf_find_backup(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0;
	     (i = conf_index_next(&c->backups_index, name, i)) < c->nbackups;
	     i++)
		if (conf_about(c, c->backups[i].cluster, cluster) &&
		    globs_fits(c->backups[i].match, name))
			return &c->backups[i];
	return NULL;
}

const struct conf_replica *
conf_match_replica(const struct conf *c, uint32_t cluster, const char *name)
{
	for (size_t i = 0;
	     (i = conf_index_next(&c->replicas_index, name, i)) < c->nreplicas;
	     i++)
		if (conf_about(c, c->replicas[i].cluster, cluster) &&
		    globs_fits(c->replicas[i].match, name))
			return &c->replicas[i];
	return NULL;
}

bool
conf_is_exemption(const struct conf *c, const struct conf_replica *r)
{
	return r->to != NULL && strcmp(r->to, CONF_NO_REPLICA) == 0 &&
	    conf_find_host(c, r->to) == CONF_NO_HOST;
}

const struct conf_replica *
conf_find_replica(const struct conf *c, uint32_t cluster, const char *name)
{
	const struct conf_replica *r = conf_match_replica(c, cluster, name);

	return r != NULL && !conf_is_exemption(c, r) ? r : NULL;
}

const struct conf_group *
conf_next_group(const struct conf *c, uint32_t cluster, const char *name,
    const struct conf_group *after)
{
	size_t i = after != NULL ? (size_t)(after - c->groups) + 1 : 0;

	for (; (i = conf_index_next(&c->groups_index, name, i)) < c->ngroups;
	     i++)
		if (conf_about(c, c->groups[i].cluster, cluster) &&
		    globs_match(c->groups[i].vms, name))
			return &c->groups[i];
	return NULL;
}
