/* Groups of VMs: whether hard ones can be kept, and whether two of them want the
 * opposite. VMs are only known by the names that the configuration has; what a
 * pattern will fit one day is not judged, and neither is a VM of which it is not
 * known in which cluster it will be. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/words.h"
#include "core/validate/conf_rules.h"
#include "core/base/mem.h"
#include "core/config/reach.h"

#define SAY(k, g, ...) \
	conf_errors_add((k)->errs, (g)->file, (g)->line, __VA_ARGS__)

/* A VM that the configuration names. */
struct known {
	const char *name;
	uint32_t cluster;           /* CONF_ANY: not known */
	const struct conf_vm *rule; /* or NULL */
};

struct members {
	uint32_t *v; /* of known, by cluster, then name */
	size_t n;
};

struct work {
	const struct conf_rules *k;
	struct reach *all;  /* k's: by index in conf->hosts */
	struct known *known;
	struct globs names; /* of them */
	struct members *of; /* by group */
};

/* --- Which VMs there are ------------------------------------------------------------ */

static uint32_t
find_cluster(const struct conf_rules *k, const char *name)
{
	const struct conf_name *x = name != NULL ?
	    conf_names_find(k->clusters, name) : NULL;

	return x != NULL ? (uint32_t)x->index :
	    k->conf->nclusters == 1 ? 0 : CONF_ANY;
}

static uint32_t
host_cluster(const struct conf_rules *k, const char *host)
{
	const struct conf_name *x = host != NULL ?
	    conf_names_find(k->hosts, host) : NULL;

	return x != NULL ? k->conf->hosts[x->index].cluster : CONF_ANY;
}

/* The one of all hosts that it may run on, if it is one. */
static uint32_t
only_cluster(struct work *w, const struct conf_vm *v)
{
	const uint64_t *allowed = reach_of(w->all, v)->allowed;
	uint32_t found = CONF_ANY;

	for (size_t i = 0; allowed != NULL && i < w->all->n; i++) {
		uint32_t c = w->k->conf->hosts[i].cluster;

		if (!reach_has(allowed, i))
			continue;
		if (found != CONF_ANY && found != c)
			return CONF_ANY;
		found = c;
	}
	return found;
}

static void
add_known(struct work *w, const char *name, uint32_t cluster)
{
	const struct conf *c = w->k->conf;
	struct known *x = &w->known[w->names.n];

	if (*name == '\0' || globs_is_pattern(name))
		return;
	*x = (struct known){ name, cluster, conf_find_vm(c, cluster, name) };
	if (x->cluster == CONF_ANY && x->rule != NULL)
		x->cluster = host_cluster(w->k, x->rule->home);
	if (x->cluster == CONF_ANY && x->rule != NULL)
		x->cluster = only_cluster(w, x->rule);
	w->names.v[w->names.n] = (struct globs_name){ name,
		(uint32_t)w->names.n };
	w->names.n++;
}

/* Those that were added first are known best. */
static void
drop_doubles(struct work *w)
{
	size_t n = 0;

	globs_sort(&w->names);
	for (size_t i = 0; i < w->names.n; i++) {
		const struct globs_name *x = &w->names.v[i];
		uint32_t c = w->known[x->id].cluster;
		bool again = false;

		for (size_t b = n; b-- > 0 && !again &&
		    strcmp(w->names.v[b].name, x->name) == 0;)
			again = c == CONF_ANY ||
			    c == w->known[w->names.v[b].id].cluster;
		if (!again)
			w->names.v[n++] = *x;
	}
	w->names.n = n;
}

static void
collect(struct work *w)
{
	const struct conf *c = w->k->conf;
	size_t most = c->sim.nvms + c->nvms;
	char word[GLOBS_WORD];

	for (size_t i = 0; i < c->ngroups; i++)
		for (const char *s = c->groups[i].vms; globs_word(&s, word);)
			most++;
	w->known = x_calloc(most, sizeof *w->known);
	w->names.v = x_calloc(most, sizeof *w->names.v);
	for (size_t i = 0; i < c->sim.nvms; i++)
		add_known(w, c->sim.vms[i].name,
		    host_cluster(w->k, c->sim.vms[i].host));
	for (size_t i = 0; i < c->nvms; i++)
		add_known(w, c->vms[i].match,
		    find_cluster(w->k, c->vms[i].cluster));
	for (size_t i = 0; i < c->ngroups; i++)
		for (const char *s = c->groups[i].vms; globs_word(&s, word);)
			add_known(w, arena_strdup(&w->all->mem, word),
			    find_cluster(w->k, c->groups[i].cluster));
	drop_doubles(w);
}

/* --- Who is in a group ------------------------------------------------------------- */

static int
by_number(const void *x, const void *y)
{
	const uint64_t *a = x, *b = y;

	return *a < *b ? -1 : *a > *b;
}

static void
find_members(struct work *w, const struct conf_group *g, struct members *to)
{
	uint64_t *order = x_calloc(w->names.n, sizeof *order);
	bool *in = x_calloc(w->names.n, sizeof *in);
	const struct globs_name *x;
	const char *list = g->vms;
	struct globs_scan s;

	while (globs_begin_next(&s, &w->names, &list))
		while ((x = globs_next(&s)) != NULL) {
			size_t at = (size_t)(x - w->names.v);
			uint32_t c = w->known[x->id].cluster;

			if (in[at] || c == CONF_ANY ||
			    !conf_about(w->k->conf, g->cluster, c))
				continue;
			in[at] = true;
			order[to->n++] = (uint64_t)c << 32 | at;
		}
	if (to->n > 1)
		qsort(order, to->n, sizeof *order, by_number);
	to->v = x_calloc(to->n, sizeof *to->v);
	for (size_t i = 0; i < to->n; i++)
		to->v[i] = w->names.v[(uint32_t)order[i]].id;
	x_free(order);
	x_free(in);
}

static void
check_words(const struct conf_rules *k, const struct conf_group *g)
{
	const char *list = g->vms;
	char word[GLOBS_WORD], who[300];
	bool pattern = false;
	size_t n = 0;

	snprintf(who, sizeof who, "group \"%s\"", g->name);
	conf_names_refer(k->errs, k->clusters, g->cluster, g->file, g->line,
	    who);
	for (; globs_word(&list, word); n++) {
		pattern = pattern || globs_is_pattern(word);
		conf_check_vm_name(k, word, g->cluster, g->file, g->line, who);
	}
	if (n == 1 && !pattern)
		SAY(k, g, "%s has one VM: at least two are needed to be %s",
		    who,
		    g->keep == KEEP_APART ? "apart" : "together");
}

/* --- Whether it can be --------------------------------------------------------------- */

/* "web1 (FILE:LINE)", the place being that of its entry. */
static const char *
tell(char out[400], const struct known *x)
{
	if (x->rule != NULL)
		snprintf(out, 400, "\"%s\" (%s:%d)", x->name, x->rule->file,
		    x->rule->line);
	else
		snprintf(out, 400, "\"%s\"", x->name);
	return out;
}

static bool
may_run(struct work *w, const struct known *x, size_t host)
{
	return w->k->conf->hosts[host].cluster == x->cluster &&
	    reach_has(reach_of(w->all, x->rule)->allowed, host);
}

static bool
meet(struct work *w, const struct known *a, const struct known *b)
{
	for (size_t i = 0; i < w->all->n; i++)
		if (may_run(w, a, i) && may_run(w, b, i))
			return true;
	return false;
}

static const struct conf_name *
home_of(struct work *w, const struct known *x)
{
	return x->rule != NULL && x->rule->home != NULL ?
	    conf_names_find(w->k->hosts, x->rule->home) : NULL;
}

/* They would always be together away from home. */
static void
check_one_home(struct work *w, const struct conf_group *g, const uint32_t *v,
    size_t n)
{
	const struct conf_name *first = NULL, *home = NULL;
	char a[400], b[400];
	size_t at = 0, i;

	for (i = 0; i < n; i++) {
		home = home_of(w, &w->known[v[i]]);
		if (home == NULL)
			continue;
		if (first != NULL && home->index != first->index)
			break;
		first = home;
		at = i;
	}
	if (i < n)
		SAY(w->k, g, "group \"%s\" cannot be together: %s has its home "
		    "on \"%s\", and %s on \"%s\"", g->name,
		    tell(a, &w->known[v[at]]), first->name,
		    tell(b, &w->known[v[i]]), home->name);
}

static void
check_together(struct work *w, const struct conf_group *g, const uint32_t *v,
    size_t n)
{
	bool *common = x_calloc(w->all->n, sizeof *common);
	char a[400], b[400];
	size_t left = w->all->n, i, k = 0;

	memset(common, true, w->all->n);
	for (i = 0; i < n && left > 0; i++) {
		const struct known *x = &w->known[v[i]];

		if (i > 0 && reach_of(w->all, x->rule)->allowed == NULL)
			continue;
		left = 0;
		for (size_t h = 0; h < w->all->n; h++) {
			common[h] = common[h] && may_run(w, x, h);
			left += common[h];
		}
	}
	x_free(common);
	if (left > 0)
		check_one_home(w, g, v, n);
	if (left > 0 || n < 2 || i < 2)
		return;
	while (k + 2 < i && meet(w, &w->known[v[k]], &w->known[v[i - 1]]))
		k++;
	SAY(w->k, g, "group \"%s\" cannot be together: there is no host where "
	    "both %s and %s may run%s", g->name, tell(a, &w->known[v[k]]),
	    tell(b, &w->known[v[i - 1]]), meet(w, &w->known[v[k]],
	    &w->known[v[i - 1]]) ? " with the others" : "");
}

/* Looks for a host for each VM, moving others away to theirs (Kuhn). */
struct seating {
	struct work *w;
	const uint32_t *v;
	size_t *on;   /* by host: who has it, from 1; 0: nobody */
	bool *tried;
};

static bool
seat(struct seating *s, size_t i)
{
	for (size_t h = 0; h < s->w->all->n; h++) {
		if (s->tried[h] || !may_run(s->w, &s->w->known[s->v[i]], h))
			continue;
		s->tried[h] = true;
		if (s->on[h] == 0 || seat(s, s->on[h] - 1)) {
			s->on[h] = i + 1;
			return true;
		}
	}
	return false;
}

static void
check_seats(struct work *w, const struct conf_group *g, const uint32_t *v,
    size_t n)
{
	struct seating s = { w, v, x_calloc(w->all->n, sizeof *s.on),
		x_calloc(w->all->n, sizeof *s.tried) };
	char a[400], b[400];
	size_t i = 0, h = 0;

	while (i < n && seat(&s, i)) {
		memset(s.tried, false, w->all->n);
		i++;
	}
	while (i < n && h < w->all->n && !may_run(w, &w->known[v[i]], h))
		h++;
	if (i < n && h < w->all->n)
		SAY(w->k, g, "group \"%s\" cannot be apart: %s has no host of "
		    "its own, %s needs \"%s\"", g->name,
		    tell(a, &w->known[v[i]]), tell(b,
		    &w->known[v[s.on[h] - 1]]), w->k->conf->hosts[h].name);
	x_free(s.on);
	x_free(s.tried);
}

static bool
check_homes(struct work *w, const struct conf_group *g, const uint32_t *v,
    size_t n)
{
	const struct known **at = x_calloc(w->all->n, sizeof(void *));
	bool right = true;
	char a[400], b[400];

	for (size_t i = 0; i < n && right; i++) {
		const struct known *x = &w->known[v[i]];
		const struct conf_name *home = home_of(w, x);

		if (home == NULL)
			continue;
		right = at[home->index] == NULL;
		if (!right)
			SAY(w->k, g, "group \"%s\" cannot be apart: %s and %s "
			    "both have their home on \"%s\"", g->name,
			    tell(a, at[home->index]), tell(b, x), home->name);
		at[home->index] = x;
	}
	x_free(at);
	return right;
}

static void
check_apart(struct work *w, const struct conf_group *g, const uint32_t *v,
    size_t n)
{
	const struct conf *c = w->k->conf;
	const struct conf_cluster *cl = &c->clusters[w->known[v[0]].cluster];
	size_t hosts = 0;

	for (size_t i = 0; i < c->nhosts; i++)
		hosts += &c->clusters[c->hosts[i].cluster] == cl;
	if (n > hosts)
		SAY(w->k, g, "group \"%s\" cannot be apart: it has %zu VMs, and "
		    "cluster \"%s\" (%s:%d) has %zu host%s", g->name, n,
		    cl->name, cl->file, cl->line, hosts,
		    words_plural(hosts));
	else if (check_homes(w, g, v, n))
		check_seats(w, g, v, n);
}

/* Cluster by cluster. */
static void
check_possible(struct work *w, const struct conf_group *g,
    const struct members *m)
{
	for (size_t from = 0, to; from < m->n; from = to) {
		to = from + 1;
		while (to < m->n && w->known[m->v[to]].cluster ==
		    w->known[m->v[from]].cluster)
			to++;
		if (g->keep == KEEP_TOGETHER)
			check_together(w, g, &m->v[from], to - from);
		else
			check_apart(w, g, &m->v[from], to - from);
	}
}

/* --- Two that want the opposite ------------------------------------------------------- */

/* A hard one outranks a soft one, so these may differ. */
static void
check_opposite(struct work *w, size_t a, size_t b, const bool *in_a)
{
	const struct conf_group *g = &w->k->conf->groups[a];
	const struct conf_group *h = &w->k->conf->groups[b];
	const struct known *first = NULL;

	if (g->keep == h->keep || g->hard != h->hard)
		return;
	for (size_t i = 0; i < w->of[b].n; i++) {
		const struct known *x = &w->known[w->of[b].v[i]];

		if (!in_a[w->of[b].v[i]])
			continue;
		if (first != NULL && first->cluster == x->cluster) {
			SAY(w->k, h, "group \"%s\" keeps \"%s\" and \"%s\" %s, "
			    "and group \"%s\" (%s:%d) keeps them %s", h->name,
			    first->name, x->name, h->keep == KEEP_APART ?
			    "apart" : "together", g->name, g->file, g->line,
			    g->keep == KEEP_APART ? "apart" : "together");
			return;
		}
		first = x;
	}
}

static void
check_pairs(struct work *w, size_t most)
{
	bool *in = x_calloc(most, sizeof *in);

	for (size_t a = 0; a < w->k->conf->ngroups; a++) {
		for (size_t i = 0; i < w->of[a].n; i++)
			in[w->of[a].v[i]] = true;
		for (size_t b = a + 1; b < w->k->conf->ngroups; b++)
			check_opposite(w, a, b, in);
		for (size_t i = 0; i < w->of[a].n; i++)
			in[w->of[a].v[i]] = false;
	}
	x_free(in);
}

void
conf_check_groups(const struct conf_rules *k)
{
	const struct conf *c = k->conf;
	struct work w = { .k = k, .all = k->all };
	size_t most;

	if (c->ngroups == 0)
		return;
	collect(&w);
	most = 0;
	for (size_t i = 0; i < w.names.n; i++)
		most = w.names.v[i].id >= most ? w.names.v[i].id + 1 : most;
	w.of = x_calloc(c->ngroups, sizeof *w.of);
	for (size_t i = 0; i < c->ngroups; i++) {
		check_words(k, &c->groups[i]);
		find_members(&w, &c->groups[i], &w.of[i]);
		if (c->groups[i].hard)
			check_possible(&w, &c->groups[i], &w.of[i]);
	}
	check_pairs(&w, most);
	for (size_t i = 0; i < c->ngroups; i++)
		x_free(w.of[i].v);
	x_free(w.of);
	x_free(w.known);
	x_free(w.names.v);
}
