/* Finds the place of a key in a configuration's text, and changes it there. */
#include "core/config/confedit.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/config/confinherit.h"

/* In place of a token's index. */
#define ABSENT SIZE_MAX

struct edit {
	struct confdoc *d;
	struct confkey key;
	bool creates; /* what is absent */
	struct err err;
};

void
confedit_add(struct buf *changes, const char *key, const char *setting,
    const char *value)
{
	buf_printf(changes, "%s%s%s%s%s\n", key, setting != NULL ? "." : "",
	    setting != NULL ? setting : "", value != NULL ? "\t" : "",
	    value != NULL ? value : "");
}

bool
confedit_touches(const char *changes, const char *settings)
{
	char *lines = x_strdup(changes), *rest = lines, *line;
	bool found = false;
	struct confkey k;

	while (!found && (line = strtok_r(rest, "\n", &rest)) != NULL) {
		line[strcspn(line, "\t")] = '\0';
		found = confkey_parse(&k, line, NULL) == 0 &&
		    k.setting != NULL &&
		    fnmatch(settings, k.setting->name, 0) == 0;
	}
	x_free(lines);
	return found;
}

/* --- Finding an entry. Each returns its opening bracket, or ABSENT. --- */

static bool
has_string(const struct confdoc *d, size_t group, const char *setting,
    const char *value)
{
	char text[CONFKEY_NAME];

	confdoc_string(text, sizeof text, d, group, setting);
	return strcmp(text, value) == 0;
}

static size_t
find_section(const struct confdoc *d, size_t group, enum conf_section_id id)
{
	size_t item = group != ABSENT ?
	    confdoc_member(d, group, conf_sections[id].key) :
	    0;

	if (item == 0 || d->v[confdoc_value(d, item)].close == 0)
		return ABSENT;
	return confdoc_value(d, item);
}

static size_t
reach_section(struct edit *e, size_t group, enum conf_section_id id)
{
	const char *gap = group == 0 ? "\n" : " ";
	char *text;

	if (group != ABSENT && e->creates &&
	    find_section(e->d, group, id) == ABSENT) {
		text = x_asprintf(conf_sections[id].form == FORM_LIST ?
			"%s = (%s);" :
			"%s = {%s};",
		    conf_sections[id].key, gap);
		if (confdoc_insert(e->d, group, 0, text, &e->err) != 0)
			group = ABSENT;
		x_free(text);
	}
	return find_section(e->d, group, id);
}

/* The list's entry after that one, or for 0 its first. */
static size_t
next_entry(const struct confdoc *d, size_t list, size_t entry)
{
	if (list == ABSENT)
		return ABSENT;
	entry =
	    entry == 0 ? confdoc_first(d, list) : confdoc_next(d, list, entry);
	return entry != 0 && d->v[entry].kind == '{' ? entry : ABSENT;
}

static size_t
find_named(const struct confdoc *d, size_t list, const char *name)
{
	size_t entry = next_entry(d, list, 0);

	while (entry != ABSENT && !has_string(d, entry, "name", name))
		entry = next_entry(d, list, entry);
	return entry;
}

static void
put_string_setting(struct buf *out, const char *setting, const char *value)
{
	buf_printf(out, " %s = ", setting);
	conf_print_string(out, value);
	buf_puts(out, ";");
}

/* A rule for all VMs can have a parent only if it is limited to a cluster. */
static bool
begins_as_heir(const struct confkey *k, size_t wider)
{
	return conf_find_setting(k->kind->section, CONFINHERIT) != NULL &&
	    (wider != 0 || strcmp(k->name, "*") != 0);
}

/* At the list's end, or before the rule `wider`. */
static size_t
create_entry(struct edit *e, size_t list, size_t wider)
{
	const struct confkey *k = &e->key;
	size_t at;
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (!e->creates || list == ABSENT)
		return ABSENT;
	at = wider != 0 ? wider : e->d->v[list].close;
	buf_puts(&text, "{");
	if (k->kind->named_by != NULL)
		put_string_setting(&text, k->kind->named_by, k->name);
	if (k->cluster[0] != '\0' && k->kind->section != CONF_HOST)
		put_string_setting(&text, "cluster", k->cluster);
	if (begins_as_heir(k, wider))
		buf_puts(&text, " " CONFINHERIT " = true;");
	buf_puts(&text, " }");
	rc = confdoc_insert(e->d, list, wider, text.p, &e->err);
	buf_free(&text);
	if (rc != 0 || at + 1 >= e->d->n)
		return ABSENT;
	at += e->d->v[at].kind == ',';
	return e->d->v[at].kind == '{' ? at : ABSENT;
}

static size_t
refuse_hidden(struct edit *e, size_t by)
{
	char own[CONFKEY_TEXT], first[CONFKEY_TEXT];
	struct confkey k = e->key;

	k.setting = NULL;
	confkey_text(own, &k);
	confdoc_string(k.name, sizeof k.name, e->d, by, "match");
	confdoc_string(k.cluster, sizeof k.cluster, e->d, by, "cluster");
	err_set(&e->err, ERR_FAILED,
	    "the rule %.150s comes first, and hides %.150s; %s",
	    confkey_text(first, &k), own,
	    k.cluster[0] != '\0' && e->key.cluster[0] == '\0' ?
		"put the cluster into the key" :
		"remove the hidden one with config unset");
	return ABSENT;
}

/* A rule must come before any wider one. */
static size_t
reach_rule(struct edit *e, size_t list)
{
	const struct confkey *k = &e->key;
	char match[CONFKEY_NAME];
	size_t wider = 0, of_cluster = 0;

	for (size_t rule = 0;
	     (rule = next_entry(e->d, list, rule)) != ABSENT;) {
		bool same_cluster =
		    has_string(e->d, rule, "cluster", k->cluster);

		confdoc_string(match, sizeof match, e->d, rule, "match");
		if (same_cluster && strcmp(match, k->name) == 0)
			return wider != 0 && e->creates ?
			    refuse_hidden(e, wider) :
			    rule;
		if (wider != 0 || !globs_covers(match, k->name))
			continue;
		if (same_cluster || has_string(e->d, rule, "cluster", ""))
			wider = rule;
		else if (k->cluster[0] == '\0' && of_cluster == 0)
			of_cluster = rule;
	}
	if (of_cluster != 0 && e->creates)
		return refuse_hidden(e, of_cluster);
	return create_entry(e, list, wider);
}

static size_t
reach_numbered(struct edit *e, size_t list)
{
	size_t n = 0;

	for (size_t entry = 0;
	     (entry = next_entry(e->d, list, entry)) != ABSENT;)
		if (++n == e->key.number)
			return entry;
	return n + 1 == e->key.number ? create_entry(e, list, 0) : ABSENT;
}

static size_t
find_host(const struct edit *e)
{
	size_t clusters = find_section(e->d, 0, CONF_CLUSTER), host = ABSENT;

	for (size_t c = 0;
	     host == ABSENT && (c = next_entry(e->d, clusters, c)) != ABSENT;)
		if (e->key.cluster[0] == '\0' ||
		    has_string(e->d, c, "name", e->key.cluster))
			host = find_named(e->d,
			    find_section(e->d, c, CONF_HOST), e->key.name);
	return host;
}

/* A new host needs its cluster in the key, so that a typing error makes none.
 */
static size_t
reach_host(struct edit *e)
{
	size_t host = find_host(e), cluster;

	if (host != ABSENT || !e->creates)
		return host;
	cluster = find_named(e->d, find_section(e->d, 0, CONF_CLUSTER),
	    e->key.cluster);
	if (e->key.cluster[0] == '\0')
		err_set(&e->err, ERR_USAGE,
		    "there is no host '%.64s'; for a new one, write "
		    "host.CLUSTER/%.64s",
		    e->key.name, e->key.name);
	else if (cluster == ABSENT)
		err_set(&e->err, ERR_USAGE, "there is no cluster '%.64s'",
		    e->key.cluster);
	return create_entry(e, reach_section(e, cluster, CONF_HOST), 0);
}

static size_t
reach_entry(struct edit *e)
{
	const struct confkind *kind = e->key.kind;
	size_t list, entry;

	if (kind->section == CONF_TOP)
		return 0;
	if (kind->section == CONF_HOST)
		return reach_host(e);
	list = reach_section(e, kind->section == CONF_FENCE ? find_host(e) : 0,
	    kind->section);
	if (conf_sections[kind->section].form != FORM_LIST)
		return list;
	if (kind->named_by == NULL)
		return reach_numbered(e, list);
	if (kind->in_cluster)
		return reach_rule(e, list);
	entry = find_named(e->d, list, e->key.name);
	return entry != ABSENT ? entry : create_entry(e, list, 0);
}

/* --- Changing it --- */

static bool
is_number(const char *text)
{
	size_t sign = text[0] == '-',
	       digits = strspn(text + sign, "0123456789");

	return digits > 0 && digits < 10 && text[sign + digits] == '\0';
}

/* Commas separate words too, except in a path, a KEY=VALUE or a [set]. */
static void
put_words(struct buf *out, const char *value)
{
	char *text = x_strdup(value);
	bool is_path = false, is_value = false, in_set = false;

	for (char *c = text; *c != '\0'; c++) {
		bool ends = c[1] == ' ' || c[1] == '/' || c[1] == '\0';

		is_path |= *c == '/' && (c == text || c[-1] == ' ');
		is_value |= *c == '=';
		in_set = *c == '[' || (in_set && *c != ']');
		if (*c == ',' && !is_value && !in_set && (!is_path || ends))
			*c = ' ';
		if (*c == ' ')
			is_path = is_value = in_set = false;
	}
	conf_print_words(out, text);
	x_free(text);
}

/* Whatever is not plainly of its type is a string, for the reader to judge. */
static void
put_value(struct buf *out, const struct conf_setting *s, const char *value)
{
	if (s->type == CONF_INT && is_number(value))
		buf_printf(out, "%ld", strtol(value, NULL, 10));
	else if (s->type == CONF_BOOL &&
	    (strcasecmp(value, "true") == 0 || strcasecmp(value, "yes") == 0))
		buf_puts(out, "true");
	else if (s->type == CONF_BOOL &&
	    (strcasecmp(value, "false") == 0 || strcasecmp(value, "no") == 0))
		buf_puts(out, "false");
	else if (s->type == CONF_LIST)
		put_words(out, value);
	else
		conf_print_string(out, value);
}

static int
set(struct edit *e, size_t entry, const char *value)
{
	size_t item = confdoc_member(e->d, entry, e->key.setting->name);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	int rc;

	if (item != 0) {
		put_value(&text, e->key.setting, value);
		rc = confdoc_replace_value(e->d, item, text.p, &e->err);
	} else {
		buf_printf(&text, "%s = ", e->key.setting->name);
		put_value(&text, e->key.setting, value);
		buf_puts(&text, ";");
		/* A cluster's own settings read better before its hosts. */
		item = e->key.kind->section == CONF_CLUSTER ?
		    confdoc_member(e->d, entry, "hosts") :
		    0;
		rc = confdoc_insert(e->d, entry, item, text.p, &e->err);
	}
	buf_free(&text);
	return rc;
}

static int
unset(struct edit *e, size_t entry)
{
	const struct conf_section *section =
	    &conf_sections[e->key.kind->section];
	size_t item = entry;

	if (e->key.setting != NULL)
		item = confdoc_member(e->d, entry, e->key.setting->name);
	else if (section->form != FORM_LIST)
		item = confdoc_member(e->d, 0, section->key);
	return item != 0 ? confdoc_remove(e->d, item, &e->err) : 0;
}

static bool
is_heir(const struct confdoc *d, size_t rule)
{
	size_t item = confdoc_member(d, rule, CONFINHERIT);
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	bool is;

	if (item != 0)
		confdoc_put_member(&text, d, item);
	is = item != 0 &&
	    globs_match("*[Tt][Rr][Uu][Ee]* *[Yy][Ee][Ss]* *[Oo][Nn]*", text.p);
	buf_free(&text);
	return is;
}

/* An empty value means the default, which only an heir has to spell out. */
static bool
is_implied(const struct edit *e, size_t entry, const char *value)
{
	return value[0] == '\0' &&
	    confinherit_applies(e->key.kind->section, e->key.setting) &&
	    !is_heir(e->d, entry);
}

/* It cuts the line. */
static int
apply_line(struct edit *e, char *line)
{
	char *value = strchr(line, '\t'), text[CONFKEY_TEXT];
	size_t entry;

	if (value != NULL)
		*value++ = '\0';
	e->creates = value != NULL;
	if (confkey_parse(&e->key, line, &e->err) != 0 ||
	    (value != NULL && confkey_check_setting(&e->key, &e->err) != 0))
		return -1;
	if ((entry = reach_entry(e)) != ABSENT)
		return value == NULL || is_implied(e, entry, value) ?
		    unset(e, entry) :
		    set(e, entry, value);
	if (e->err.kind != ERR_NONE)
		return -1;
	if (value == NULL &&
	    conf_sections[e->key.kind->section].form != FORM_LIST)
		return 0;
	e->key.setting = NULL;
	err_set(&e->err, ERR_FAILED,
	    "the configuration has no %.300s; see: xendeck config get",
	    confkey_text(text, &e->key));
	return err_because(&e->err, BECAUSE_ABSENT);
}

/* --- Many rules at once, as each scan takes as long as the file --- */

/* The entries of all lists by their match, and those with a pattern by "*". */
static struct nameindex
index_rules(const struct confdoc *d)
{
	struct nameindex rules = { .buckets = NULL };
	char match[CONFKEY_NAME];

	for (size_t i = confdoc_first(d, 0); i != 0; i = confdoc_next(d, 0, i))
		for (size_t rule = 0; (rule = next_entry(d, confdoc_value(d, i),
					   rule)) != ABSENT;) {
			confdoc_string(match, sizeof match, d, rule, "match");
			nameindex_add(&rules,
			    globs_is_pattern(match) ? "*" : match, rule);
		}
	return rules;
}

/* The VM's own rule, if the line sets a value in it, and no other rule comes
 * first; else ABSENT. */
static size_t
find_own_rule(const struct confdoc *d, const struct nameindex *rules,
    const char *line, struct confkey *k)
{
	char *key = x_strndup(line, strcspn(line, "\t")), match[CONFKEY_NAME];
	struct err ignored;
	bool sets = strlen(line) > strlen(key) + 1 &&
	    confkey_parse(k, key, &ignored) == 0 &&
	    confkey_check_setting(k, &ignored) == 0;
	size_t list, rule;

	x_free(key);
	if (!sets || globs_is_pattern(k->name) ||
	    !str_same(k->kind->named_by, "match") ||
	    globs_match("match cluster", k->setting->name) ||
	    (list = find_section(d, 0, k->kind->section)) == ABSENT)
		return ABSENT;
	rule = nameindex_next(rules, k->name, list);
	if (rule > d->v[list].close ||
	    !has_string(d, rule, "cluster", k->cluster))
		return ABSENT;
	for (size_t i = list; (i = nameindex_next(rules, "*", i + 1)) < rule;) {
		confdoc_string(match, sizeof match, d, i, "match");
		if (globs_covers(match, k->name))
			return ABSENT;
	}
	return rule;
}

/* Of the lines at the front that find_own_rule accepts, applies the first one
 * for each rule, and makes it NULL. */
static int
apply_many(struct edit *e, char **lines, size_t n)
{
	struct nameindex rules = index_rules(e->d);
	char **of_rule = x_calloc(e->d->n, sizeof *of_rule);
	size_t rule;
	int rc = 0;

	for (size_t i = 0; i < n; i++) {
		if (lines[i] == NULL)
			continue;
		if ((rule = find_own_rule(e->d, &rules, lines[i], &e->key)) ==
		    ABSENT)
			break;
		if (of_rule[rule] == NULL) {
			of_rule[rule] = lines[i];
			lines[i] = NULL;
		}
	}
	e->d->keeps_tokens = true;
	for (rule = e->d->n; rc == 0 && rule-- > 0;)
		if (of_rule[rule] != NULL) {
			char *value = strchr(of_rule[rule], '\t');

			*value++ = '\0';
			confkey_parse(&e->key, of_rule[rule], &e->err);
			rc = set(e, rule, value);
		}
	e->d->keeps_tokens = false;
	nameindex_free(&rules);
	x_free(of_rule);
	return rc == 0 && lines[0] == NULL ? confdoc_scan(e->d, &e->err) : rc;
}

int
confedit_apply(struct confdoc *d, const char *changes, struct err *err)
{
	struct edit e = { .d = d };
	char *text = x_strdup(changes), *rest = text, *line, **lines = NULL;
	size_t n = 0, cap = 0;
	int rc = confdoc_scan(d, &e.err);

	while ((line = strtok_r(rest, "\n", &rest)) != NULL)
		*X_APPEND(lines, n, cap) = line;
	for (size_t i = 0; rc == 0 && i < n; i++) {
		if (lines[i] != NULL && i + 1 < n)
			rc = apply_many(&e, lines + i, n - i);
		if (lines[i] != NULL && rc == 0)
			rc = apply_line(&e, lines[i]);
	}
	x_free(lines);
	x_free(text);
	if (rc != 0)
		*err = e.err;
	return rc;
}

/* --- The difference --- */

struct lines {
	const char **v; /* each ends with a newline or the text */
	size_t n, cap;
};

static struct lines
lines_of(const char *text)
{
	struct lines l = { .v = NULL };

	for (size_t n; *text != '\0'; text += n + (text[n] == '\n')) {
		n = strcspn(text, "\n");
		*X_APPEND(l.v, l.n, l.cap) = text;
	}
	return l;
}

/* The ends of both count as equal lines. */
static bool
are_equal(const struct lines *a, size_t i, const struct lines *b, size_t k)
{
	if (i >= a->n || k >= b->n)
		return i == a->n && k == b->n;
	return strncmp(a->v[i], b->v[k], strcspn(a->v[i], "\n") + 1) == 0;
}

static void
put_lines(struct buf *out, char sign, const struct lines *l, size_t from,
    size_t count)
{
	for (size_t i = from; i < from + count && i < l->n; i++) {
		const char *line = l->v[i] + strspn(l->v[i], " \t");

		buf_printf(out, "%c %.*s\n", sign, (int)strcspn(line, "\r\n"),
		    line);
	}
}

/* After a difference, the nearest pair of equal lines ends it. */
void
confedit_put_file_difference(struct buf *out, const struct confdoc_file *f,
    const struct confdoc_file *shown)
{
	struct lines a = lines_of(f->before), b = lines_of(f->text);
	struct lines shown_a = lines_of(shown->before);
	struct lines shown_b = lines_of(shown->text);

	for (size_t i = 0, k = 0; i <= a.n; i++, k++) {
		size_t gone = 0, both = 0;

		while (!are_equal(&a, i + gone, &b, k + both - gone))
			if (gone++ == both) {
				gone = 0;
				both++;
			}
		if (both > 0)
			buf_printf(out, "%s, line %zu:\n", f->path, i + 1);
		put_lines(out, '-', &shown_a, i, gone);
		put_lines(out, '+', &shown_b, k, both - gone);
		i += gone;
		k += both - gone;
	}
	x_free(a.v);
	x_free(b.v);
	x_free(shown_a.v);
	x_free(shown_b.v);
}

void
confedit_put_difference(struct buf *out, const struct confdoc *d)
{
	for (size_t i = 0; i < d->nfiles; i++)
		confedit_put_file_difference(out, &d->files[i], &d->files[i]);
}
