/* Goals between words and numbers. */
#include "core/planner/goal.h"

#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/suggest.h"
#include "core/base/words.h"
#include "core/model/absent.h"

enum { WORDS_MAX = 1 << 20 }; /* bytes of all names */

const struct goal_info goal_infos[REORG_GOALS] = {
	[REORG_DOWN] = { "down", GOAL_HOSTS, "start the VMs of failed hosts "
	    "elsewhere" },
	[REORG_EVACUATE] = { "evacuate", GOAL_HOSTS, "move all VMs off these "
	    "hosts" },
	[REORG_RETURN] = { "return", GOAL_HOSTS, "move VMs back to these home "
	    "hosts" },
	[REORG_BALANCE] = { "balance", GOAL_NOTHING, "spread the load evenly over the "
	    "hosts" },
	[REORG_START] = { "start-all", GOAL_NOTHING, "start all VMs that should run" },
	[REORG_PLACE] = { "place", GOAL_VM, "run this VM where it fits best" },
};

/* --- Words ------------------------------------------------------------------ */

const char *
goal_name(enum reorg_goal kind)
{
	return kind == REORG_RETURN ? "failback" : goal_infos[kind].word;
}

size_t
goal_find(const char *word)
{
	for (unsigned i = 0; i < REORG_GOALS; i++)
		if (strcmp(goal_infos[i].word, word) == 0 ||
		    strcmp(goal_name(i), word) == 0)
			return i;
	return REORG_GOALS;
}

static int
no_such_goal(const char *word, struct err *err)
{
	struct suggest s;
	char text[128];

	suggest_start(&s, word);
	for (unsigned i = 0; i < REORG_GOALS; i++)
		suggest_offer(&s, goal_name(i));
	return err_set(err, ERR_USAGE, "there is no goal '%.64s'%s", word,
	    suggest_text(&s, text, sizeof text));
}

static int
check_count(const struct goal *g, struct err *err)
{
	const struct goal_info *info = &goal_infos[g->kind];

	if (info->takes == GOAL_NOTHING && g->n > 0)
		return err_set(err, ERR_USAGE, "%s takes no names: unexpected "
		    "'%.64s'", info->word, g->names[0]);
	if (info->takes != GOAL_NOTHING && g->n == 0)
		return err_set(err, ERR_USAGE, "%s needs the name of a %s",
		    goal_name(g->kind), g->kind == REORG_PLACE ? "VM" : "host");
	if (g->kind == REORG_PLACE && g->n > 1)
		return err_set(err, ERR_USAGE, "place takes one VM");
	return 0;
}

bool
goal_has_name(const struct goal *g, const char *name)
{
	for (size_t i = 0; g != NULL && i < g->n; i++)
		if (strcmp(g->names[i], name) == 0)
			return true;
	return false;
}

int
goal_parse(struct goal *g, const char *const *words, size_t n,
    struct err *err)
{
	size_t kind;

	*g = (struct goal){ .names = NULL };
	if (n == 0)
		return err_set(err, ERR_USAGE, "missing goal");
	kind = goal_find(words[0]);
	if (kind == REORG_GOALS)
		return no_such_goal(words[0], err);
	g->kind = (enum reorg_goal)kind;
	g->names = x_calloc(n, sizeof *g->names);
	/* A host that is named twice is meant once. */
	for (size_t i = 1; i < n; i++)
		if (!goal_has_name(g, words[i]))
			g->names[g->n++] = x_strdup(words[i]);
	return check_count(g, err);
}

char *
goal_words(const struct goal *g)
{
	struct buf out = BUF_INIT(WORDS_MAX);

	if (g == NULL)
		return NULL;
	buf_puts(&out, goal_infos[g->kind].word);
	for (size_t i = 0; i < g->n; i++)
		buf_printf(&out, " %s", g->names[i]);
	return out.p;
}

/* No host has a blank in its name, but a VM may, and is the only one. */
struct goal *
goal_read(const char *words)
{
	char *copy = x_strdup(words), *next = copy;
	struct goal *g = x_calloc(1, sizeof *g);
	const char **v = NULL;
	size_t n = 0, cap = 0;

	while (next != NULL) {
		*X_APPEND(v, n, cap) = next;
		next = n == 2 && strcmp(v[0], goal_infos[REORG_PLACE].word) ==
		    0 ? NULL : strchr(next, ' ');
		if (next != NULL)
			*next++ = '\0';
	}
	if (goal_parse(g, v, n, NULL) != 0) {
		goal_drop(g);
		g = NULL;
	}
	x_free(v);
	x_free(copy);
	return g;
}

void
goal_names(char *out, size_t size, const struct goal *g)
{
	size_t n = 0;

	out[0] = '\0';
	for (size_t i = 0; i < g->n && n < size; i++)
		n += (size_t)snprintf(out + n, size - n, "%s%s",
		    words_between(i, g->n), g->names[i]);
}

static void
put_goal(char *out, size_t size, const char *word, const struct goal *g)
{
	size_t n = (size_t)snprintf(out, size, "%s%s", word,
	    g->n > 0 ? " " : "");

	if (n < size)
		goal_names(out + n, size - n, g);
}

void
goal_text(char *out, size_t size, const struct goal *g)
{
	put_goal(out, size, goal_infos[g->kind].word, g);
}

void
goal_title(char *out, size_t size, const struct goal *g)
{
	put_goal(out, size, g->kind == REORG_DOWN ? "fail over" :
	    g->kind == REORG_RETURN ? "fail back" : goal_infos[g->kind].word, g);
}

void
goal_entitle(struct plan *p, const struct goal *g, const struct reorg *r,
    const struct fleet *f, const struct reorg_want *want)
{
	char title[400], rest[400];
	bool stay = reorg_rest(rest, sizeof rest, r, f, want);

	goal_title(title, sizeof title, g);
	goal_drop(p->goal);
	p->goal = goal_copy(g);
	x_free(p->title);
	p->title = x_asprintf("%s%s%s", title, stay ? ", but " : "", rest);
	p->partly = reorg_cost_misses(&r->cost);
}

bool
goal_meets(const struct goal *a, const struct goal *b)
{
	if (a->kind != b->kind)
		return false;
	for (size_t i = 0; i < a->n; i++)
		if (goal_has_name(b, a->names[i]))
			return true;
	return a->n == 0;
}

/* --- What they mean ----------------------------------------------------------- */

static int
cluster_of_hosts(uint32_t *cluster, const struct goal *g,
    const struct model *m, struct err *err)
{
	const struct conf *conf = model_conf(m);
	char hint[128];

	for (size_t i = 0; i < g->n; i++) {
		uint32_t h = conf_find_host(conf, g->names[i]);

		if (h == CONF_NO_HOST)
			return err_set(err, ERR_USAGE, "there is no host "
			    "'%.64s'%s", g->names[i], conf_suggest_host(conf,
			    g->names[i], hint, sizeof hint));
		if (i > 0 && conf->hosts[h].cluster != *cluster)
			return err_set(err, ERR_USAGE, "%.64s and %.64s are in "
			    "different clusters", g->names[0], g->names[i]);
		*cluster = conf->hosts[h].cluster;
	}
	return 0;
}

static int
cluster_of_vm(uint32_t *cluster, const char *name, const struct model *m,
    struct err *err)
{
	bool found = false;

	FOR_EACH_VM (vm, m) {
		if (strcmp(vm->name, name) != 0 ||
		    (found && vm->cluster == *cluster))
			continue;
		if (found)
			return err_set(err, ERR_USAGE, "VM %.100s exists in "
			    "several clusters: choose one with --cluster",
			    name);
		found = true;
		*cluster = vm->cluster;
	}
	if (found)
		return 0;
	err_set(err, ERR_FAILED, "there is no VM %.100s", name);
	return absent_explain(err, m, MODEL_NONE, "a VM called '%.100s'", name);
}

static int
which_cluster(const struct conf *conf, struct err *err)
{
	char names[300] = "";
	size_t n = 0;

	for (size_t i = 0; i < conf->nclusters && n < sizeof names; i++)
		n += (size_t)snprintf(names + n, sizeof names - n, "%s%.64s",
		    words_between(i, conf->nclusters), conf->clusters[i].name);
	return err_set(err, ERR_USAGE, "choose a cluster with --cluster (%s)",
	    names);
}

static int
cluster_by_name(uint32_t *cluster, const char *name, const struct conf *conf,
    struct err *err)
{
	*cluster = conf_only_cluster(conf);
	if (name == NULL && *cluster != CONF_NO_CLUSTER)
		return 0;
	if (name == NULL)
		return which_cluster(conf, err);
	*cluster = conf_find_cluster(conf, name);
	return *cluster != CONF_NO_CLUSTER ? 0 :
	    err_set(err, ERR_USAGE, "there is no cluster '%.64s'", name);
}

int
goal_cluster(uint32_t *cluster, const struct goal *g, const char *name,
    const struct model *m, struct err *err)
{
	if (g->n > 0 && g->kind != REORG_PLACE)
		return cluster_of_hosts(cluster, g, m, err);
	if (g->kind == REORG_PLACE && name == NULL)
		return cluster_of_vm(cluster, g->names[0], m, err);
	return cluster_by_name(cluster, name, model_conf(m), err);
}

int
goal_aim(struct reorg_want *want, uint32_t **hosts, const struct goal *g,
    const struct fleet *f, struct err *err)
{
	*want = (struct reorg_want){ .goal = g->kind, .vm = FLEET_NONE };
	*hosts = NULL;
	if (g->kind == REORG_PLACE) {
		want->vm = fleet_find_vm(f, g->names[0]);
		return want->vm != FLEET_NONE ? 0 : err_set(err, ERR_FAILED,
		    "there is no VM %.100s that could be placed",
		    g->names[0]);
	}
	*hosts = x_calloc(g->n + 1, sizeof **hosts);
	want->hosts = *hosts;
	for (size_t i = 0; i < g->n; i++) {
		(*hosts)[want->nhosts] = fleet_find_host(f, g->names[i]);
		if ((*hosts)[want->nhosts++] == FLEET_NONE)
			return err_set(err, ERR_FAILED, "there is no host "
			    "%.64s in that cluster", g->names[i]);
	}
	return 0;
}

void
goal_expand_sites(struct goal *g, const struct conf *conf, const char *cluster)
{
	struct goal was = *g;

	if (g->kind == REORG_PLACE || g->n == 0)
		return;
	g->names = x_calloc(was.n + conf->nhosts, sizeof *g->names);
	g->n = 0;
	for (size_t i = 0; i < was.n; i++) {
		bool host = conf_find_host(conf, was.names[i]) != CONF_NO_HOST, site = false;

		for (uint32_t k = 0; !host && k < conf->nhosts; k++) {
			const struct conf_host *h = &conf->hosts[k];

			if (!conf_is_at(conf, k, was.names[i]) ||
			    !conf_about(conf, cluster, h->cluster))
				continue;
			site = true;
			if (!goal_has_name(g, h->name))
				g->names[g->n++] = x_strdup(h->name);
		}
		if (!site && !goal_has_name(g, was.names[i]))
			g->names[g->n++] = x_strdup(was.names[i]);
	}
	goal_free(&was);
}
