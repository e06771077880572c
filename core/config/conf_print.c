/* Prints a configuration back in the form it is read in. That what is printed
 * reads back to the same is how the reader and this file check each other. */
#include "core/config/conf_print.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/config/conf_schema.h"
#include "core/config/confinherit.h"
#include "core/base/units.h"

static void
put_indent(struct buf *out, int depth)
{
	while (depth-- > 0)
		buf_puts(out, "\t");
}

void
conf_print_string(struct buf *out, const char *s)
{
	quote_double(out, s, strlen(s));
}

/* "a b" as [ "a", "b" ]. */
void
conf_print_words(struct buf *out, const char *s)
{
	const char *between = " ";

	buf_puts(out, "[");
	for (s += strspn(s, " "); *s != '\0'; s += strspn(s, " ")) {
		size_t n = strcspn(s, " ");

		buf_puts(out, between);
		quote_double(out, s, n);
		between = ", ";
		s += n;
	}
	buf_puts(out, " ]");
}

bool
conf_print_is_default(const struct conf_setting *s, const void *at)
{
	const char *text;

	if (!conf_is_text(s))
		return conf_get(s, at) == s->def;
	text = conf_get_text(s, at);
	return text == s->text ||
	    (text != NULL && s->text != NULL && strcmp(text, s->text) == 0);
}

static void
put_value(struct buf *out, const struct conf_setting *s, const void *at)
{
	switch (s->type) {
	case CONF_BOOL:
		buf_puts(out, conf_get(s, at) != 0 ? "true" : "false");
		break;
	case CONF_INT:
		buf_printf(out, "%" PRId64, conf_get(s, at));
		break;
	case CONF_MS:
		buf_puts(out, "\"");
		units_put_ms(out, conf_get(s, at));
		buf_puts(out, "\"");
		break;
	case CONF_KB:
		buf_puts(out, "\"");
		units_put_kb(out, conf_get(s, at));
		buf_puts(out, "\"");
		break;
	case CONF_WORD:
		conf_print_string(out, conf_word_of(s->words, conf_get(s, at)));
		break;
	case CONF_LIST:
		conf_print_words(out, conf_get_text(s, at));
		break;
	case CONF_TEXT:
	case CONF_NAME:
	case CONF_PATH:
		conf_print_string(out, conf_get_text(s, at));
		break;
	}
}

/* A default outside the range stands for none. */
const char *
conf_print_value(char out[CONF_PRINT_VALUE], const struct conf_setting *s,
    const void *at)
{
	const char *text = NULL;
	struct buf value = BUF_INIT(CONF_PRINT_VALUE);

	if (conf_is_text(s)) {
		text = conf_get_text(s, at);
	} else if (s->type == CONF_WORD) {
		text = conf_word_of(s->words, conf_get(s, at));
	} else if (conf_get(s, at) >= s->min) {
		put_value(&value, s, at);
		text = value.p + (value.p[0] == '"');
		value.p[1 + strcspn(value.p + 1, "\"")] = '\0';
	}
	snprintf(out, CONF_PRINT_VALUE, "%s", text != NULL ? text : "");
	buf_free(&value);
	return out;
}

bool
conf_print_is_own(enum conf_section_id id, const struct conf_setting *s,
    const void *at)
{
	if (confinherit_applies(id, s) && confinherit_is_heir(id, at))
		return !confinherit_takes(id, at, s);
	return !conf_print_is_default(s, at);
}

static bool
has_value(const struct conf_setting *s, const void *at)
{
	if (conf_is_text(s))
		return conf_get_text(s, at) != NULL;
	return s->type != CONF_INT || conf_get(s, at) >= s->min;
}

static bool
is_printed(enum conf_section_id id, const struct conf_setting *s, const void *at,
    bool in_full)
{
	if (confinherit_is_heir(id, at) && confinherit_applies(id, s))
		return conf_print_is_own(id, s, at);
	if (conf_is_text(s) && conf_get_text(s, at) == NULL)
		return false;
	return s->required || in_full || !conf_print_is_default(s, at);
}

/* One setting to a line (depth >= 0), or all on the present one. */
static void
put_settings(struct buf *out, enum conf_section_id id, const void *at,
    int depth, bool in_full)
{
	const struct conf_setting *s = conf_sections[id].settings;
	const char *between = "";

	for (; s->name != NULL; s++) {
		if (!is_printed(id, s, at, in_full))
			continue;
		put_indent(out, depth);
		buf_printf(out, "%s%s = ", between, s->name);
		if (confinherit_is_heir(id, at) && !has_value(s, at))
			conf_print_string(out, "");
		else
			put_value(out, s, at);
		buf_puts(out, depth >= 0 ? ";\n" : ";");
		between = depth >= 0 ? "" : " ";
	}
}

static void
put_fences(struct buf *out, const struct conf_host *h)
{
	for (size_t i = 0; i < h->nfences; i++) {
		buf_puts(out, i == 0 ? " fence = ( { " : ", { ");
		put_settings(out, CONF_FENCE, &h->fences[i], -1, false);
		buf_puts(out, i + 1 == h->nfences ? " } );" : " }");
	}
}

/* A list of groups, each on a line of its own. */
static void
put_list(struct buf *out, enum conf_section_id id, const void *v, size_t n,
    size_t size, int depth)
{
	const char *at = v;

	if (n == 0)
		return;
	put_indent(out, depth);
	buf_printf(out, "%s = (\n", conf_sections[id].key);
	for (size_t i = 0; i < n; i++) {
		put_indent(out, depth + 1);
		buf_puts(out, "{ ");
		put_settings(out, id, at + i * size, -1, false);
		if (id == CONF_HOST)
			put_fences(out, (const struct conf_host *)v + i);
		buf_puts(out, i + 1 < n ? " },\n" : " }\n");
	}
	put_indent(out, depth);
	buf_puts(out, ");\n");
}

/* Names of the operator's choice. */
static void
put_keys(struct buf *out, const struct conf *c)
{
	if (c->nkeys == 0)
		return;
	buf_printf(out, "%s = {\n", conf_sections[CONF_KEYS].key);
	for (size_t i = 0; i < c->nkeys; i++) {
		buf_printf(out, "\t%s = ", c->keys[i].action);
		conf_print_string(out, c->keys[i].keys);
		buf_puts(out, ";\n");
	}
	buf_puts(out, "};\n");
}

static void
put_clusters(struct buf *out, const struct conf *c)
{
	size_t first = 0;

	if (c->nclusters == 0)
		return;
	buf_puts(out, "clusters = (\n");
	for (size_t i = 0; i < c->nclusters; i++) {
		size_t end = first;

		while (end < c->nhosts && c->hosts[end].cluster == i)
			end++;
		buf_puts(out, "\t{\n");
		put_settings(out, CONF_CLUSTER, &c->clusters[i], 2, false);
		put_list(out, CONF_HOST, c->hosts != NULL ?
		    &c->hosts[first] : NULL, end - first, sizeof *c->hosts, 2);
		buf_puts(out, i + 1 < c->nclusters ? "\t},\n" : "\t}\n");
		first = end;
	}
	buf_puts(out, ");\n");
}

static void
put_group(struct buf *out, enum conf_section_id id, const struct conf *c)
{
	struct conf fresh;

	conf_init(&fresh);
	if (conf_section_equal(id, c, &fresh))
		return;
	buf_printf(out, "%s = {\n", conf_sections[id].key);
	put_settings(out, id, c, 1, false);
	buf_puts(out, "};\n");
}

static void
put_themes(struct buf *out, const struct conf *c)
{
	if (c->nthemes == 0)
		return;
	buf_puts(out, "themes = (\n");
	for (size_t i = 0; i < c->nthemes; i++) {
		const struct conf_theme *t = &c->themes[i];

		buf_puts(out, "\t{\n");
		put_settings(out, CONF_THEME, t, 2, false);
		put_list(out, CONF_STYLE, t->styles, t->nstyles,
		    sizeof *t->styles, 2);
		buf_puts(out, i + 1 < c->nthemes ? "\t},\n" : "\t}\n");
	}
	buf_puts(out, ");\n");
}

static void
put_sim(struct buf *out, const struct conf *c)
{
	const struct conf_sim *sim = &c->sim;
	struct conf fresh;

	conf_init(&fresh);
	if (sim->nhosts == 0 && sim->nvms == 0 && sim->nfaults == 0 &&
	    conf_section_equal(CONF_SIM, c, &fresh))
		return;
	buf_puts(out, "simulator = {\n");
	put_settings(out, CONF_SIM, c, 1, true);
	put_list(out, CONF_SIM_HOST, sim->hosts, sim->nhosts,
	    sizeof *sim->hosts, 1);
	put_list(out, CONF_SIM_VM, sim->vms, sim->nvms, sizeof *sim->vms, 1);
	put_list(out, CONF_SIM_FAULT, sim->faults, sim->nfaults,
	    sizeof *sim->faults, 1);
	buf_puts(out, "};\n");
}

char *
conf_print_text(const struct conf *c)
{
	struct buf whole;

	buf_init(&whole, SIZE_MAX / 4);
	put_settings(&whole, CONF_TOP, c, 0, true);
	put_clusters(&whole, c);
	put_list(&whole, CONF_VM, c->vms, c->nvms, sizeof *c->vms, 0);
	put_list(&whole, CONF_GROUP, c->groups, c->ngroups,
	    sizeof *c->groups, 0);
	put_list(&whole, CONF_FILTER, c->filters, c->nfilters,
	    sizeof *c->filters, 0);
	put_list(&whole, CONF_COMMAND, c->commands, c->ncommands,
	    sizeof *c->commands, 0);
	put_group(&whole, CONF_STORAGE, c);
	put_list(&whole, CONF_POOL, c->pools, c->npools, sizeof *c->pools, 0);
	put_list(&whole, CONF_STORE, c->stores, c->nstores, sizeof *c->stores, 0);
	put_list(&whole, CONF_NETWORK, c->networks, c->nnetworks,
	    sizeof *c->networks, 0);
	put_list(&whole, CONF_BACKUP, c->backups, c->nbackups,
	    sizeof *c->backups, 0);
	put_list(&whole, CONF_REPLICA, c->replicas, c->nreplicas,
	    sizeof *c->replicas, 0);
	put_list(&whole, CONF_CHECK, c->checks, c->nchecks, sizeof *c->checks, 0);
	put_list(&whole, CONF_REACTION, c->reactions, c->nreactions,
	    sizeof *c->reactions, 0);
	put_group(&whole, CONF_ALARMS, c);
	put_keys(&whole, c);
	put_themes(&whole, c);
	put_sim(&whole, c);
	return whole.p;
}

/* Half a configuration would be a wrong one. */
int
conf_print(const struct conf *c, struct buf *out)
{
	char *whole = conf_print_text(c);
	int rc = buf_puts(out, whole);

	x_free(whole);
	return rc;
}

static bool
lists_equal(enum conf_section_id id, const void *a, size_t na, const void *b,
    size_t nb, size_t size)
{
	const char *x = a, *y = b;

	if (na != nb)
		return false;
	for (size_t i = 0; i < na; i++)
		if (!conf_section_equal(id, x + i * size, y + i * size))
			return false;
	return true;
}

static bool
themes_equal(const struct conf *a, const struct conf *b)
{
	if (!lists_equal(CONF_THEME, a->themes, a->nthemes, b->themes,
	    b->nthemes, sizeof *a->themes))
		return false;
	for (size_t i = 0; i < a->nthemes; i++)
		if (!lists_equal(CONF_STYLE, a->themes[i].styles,
		    a->themes[i].nstyles, b->themes[i].styles,
		    b->themes[i].nstyles, sizeof *a->themes[i].styles))
			return false;
	return true;
}

bool
conf_equal(const struct conf *a, const struct conf *b)
{
	for (size_t i = 0; i < a->nhosts && i < b->nhosts; i++)
		if (a->hosts[i].cluster != b->hosts[i].cluster ||
		    !lists_equal(CONF_FENCE, a->hosts[i].fences,
		    a->hosts[i].nfences, b->hosts[i].fences, b->hosts[i].nfences,
		    sizeof(struct conf_fence)))
			return false;
	return conf_section_equal(CONF_TOP, a, b) &&
	    conf_section_equal(CONF_SIM, a, b) &&
	    conf_section_equal(CONF_ALARMS, a, b) &&
	    lists_equal(CONF_CLUSTER, a->clusters, a->nclusters, b->clusters,
	    b->nclusters, sizeof *a->clusters) &&
	    lists_equal(CONF_HOST, a->hosts, a->nhosts, b->hosts, b->nhosts,
	    sizeof *a->hosts) &&
	    lists_equal(CONF_VM, a->vms, a->nvms, b->vms, b->nvms,
	    sizeof *a->vms) &&
	    lists_equal(CONF_GROUP, a->groups, a->ngroups, b->groups,
	    b->ngroups, sizeof *a->groups) &&
	    lists_equal(CONF_FILTER, a->filters, a->nfilters, b->filters,
	    b->nfilters, sizeof *a->filters) &&
	    lists_equal(CONF_COMMAND, a->commands, a->ncommands, b->commands,
	    b->ncommands, sizeof *a->commands) &&
	    lists_equal(CONF_KEYS, a->keys, a->nkeys, b->keys, b->nkeys,
	    sizeof *a->keys) &&
	    themes_equal(a, b) &&
	    conf_section_equal(CONF_STORAGE, a, b) &&
	    lists_equal(CONF_POOL, a->pools, a->npools, b->pools, b->npools,
	    sizeof *a->pools) &&
	    lists_equal(CONF_STORE, a->stores, a->nstores, b->stores, b->nstores,
	    sizeof *a->stores) &&
	    lists_equal(CONF_NETWORK, a->networks, a->nnetworks, b->networks,
	    b->nnetworks, sizeof *a->networks) &&
	    lists_equal(CONF_BACKUP, a->backups, a->nbackups, b->backups,
	    b->nbackups, sizeof *a->backups) &&
	    lists_equal(CONF_REPLICA, a->replicas, a->nreplicas, b->replicas,
	    b->nreplicas, sizeof *a->replicas) &&
	    lists_equal(CONF_CHECK, a->checks, a->nchecks, b->checks, b->nchecks,
	    sizeof *a->checks) &&
	    lists_equal(CONF_REACTION, a->reactions, a->nreactions, b->reactions,
	    b->nreactions, sizeof *a->reactions) &&
	    lists_equal(CONF_SIM_HOST, a->sim.hosts, a->sim.nhosts,
	    b->sim.hosts, b->sim.nhosts, sizeof *a->sim.hosts) &&
	    lists_equal(CONF_SIM_VM, a->sim.vms, a->sim.nvms, b->sim.vms,
	    b->sim.nvms, sizeof *a->sim.vms) &&
	    lists_equal(CONF_SIM_FAULT, a->sim.faults, a->sim.nfaults,
	    b->sim.faults, b->sim.nfaults, sizeof *a->sim.faults);
}

void
conf_print_vm(const struct conf_vm *v, struct buf *out)
{
	struct conf_vm whole = *v;

	whole.heir.inherit = false;
	put_settings(out, CONF_VM, &whole, -1, false);
}
