/* Reads NOUN VERB, and gives the command line that it stands for. A line that a
 * released command takes keeps its meaning. */
#include "tui/call/grammar_read.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "tui/call/grammar_fit.h"
#include "tui/session/target.h"

/* The words that have not been read yet. */
struct rest {
	char *const *v;
	size_t n;
};

static struct rest
after(struct rest r, size_t n)
{
	return (struct rest){ r.v + n, r.n - n };
}

/* NULL at the end, and at an option. */
static const char *
next_word(struct rest r)
{
	return r.n > 0 && r.v[0][0] != '-' ? r.v[0] : NULL;
}

/* Takes a noun of one or two words; or returns NULL. */
static const struct noun *
take_noun(struct rest *r)
{
	char both[GRAMMAR_TEXT] = "";
	const struct noun *n;

	if (r->n == 0)
		return NULL;
	if (r->n > 1)
		snprintf(both, sizeof both, "%s %s", r->v[0], r->v[1]);
	if ((n = grammar_noun(both)) != NULL)
		*r = after(*r, 2);
	else if ((n = grammar_noun(r->v[0])) != NULL)
		*r = after(*r, 1);
	return n;
}

static bool
is_plural(const char *noun)
{
	return noun[strlen(noun) - 1] == 's';
}

/* --- Choosing among fits --- */

/* Frees the other one. */
static void
keep_better(struct fit *best, struct fit other)
{
	if (grammar_fit_is_better(&other, best)) {
		words_free(&best->line);
		*best = other;
	} else {
		words_free(&other.line);
	}
}

/* Tries the rows that have the noun and verb of this one, which may be NULL. */
static void
try_rows(struct fit *best, const struct fit_context *c,
    const struct phrase *first, struct rest r)
{
	for (const struct phrase *p = first; p != NULL && p->noun != NULL; p++)
		if (strcmp(p->noun, first->noun) == 0 &&
		    strcmp(p->verb, first->verb) == 0)
			keep_better(best, grammar_fit_phrase(c, p, r.v, r.n));
}

/* `show` lists if it has no name to show, or if the noun has only a list. */
static void
try_verb(struct fit *best, const struct fit_context *c, const struct noun *n,
    const char *verb, struct rest r)
{
	const struct phrase *p = grammar_phrase(n, verb);
	char both[GRAMMAR_TEXT];

	if (p != NULL && next_word(r) != NULL) {
		snprintf(both, sizeof both, "%s %s", p->verb, r.v[0]);
		try_rows(best, c, grammar_phrase(n, both), after(r, 1));
	}
	try_rows(best, c, p, r);
	if (grammar_is_same_verb(verb, "show") &&
	    (p == NULL || next_word(r) == NULL))
		try_rows(best, c, grammar_phrase(n, "list"), r);
}

static int
take_fit(struct grammar_reading *out, struct fit *f, struct err *err)
{
	out->line = f->line;
	out->phrase = f->phrase;
	f->line = (struct words){ 0 };
	if (f->err.kind == ERR_NONE)
		return 0;
	if (f->phrase == NULL)
		return err_set(err, ERR_USAGE, "%s", f->err.msg);
	return err_set(err, ERR_USAGE, "%s %s: %s", f->phrase->noun,
	    f->phrase->verb, f->err.msg);
}

/* --- A verb alone --- */

static int
read_verb(struct grammar_reading *out, const struct fit_context *c,
    struct rest r, struct err *err)
{
	struct fit best = grammar_fit_command(c, r.v, r.n);

	try_rows(&best, c, grammar_lone_phrase(r.v[0]), after(r, 1));
	/* `ls` is `list`, whose first operand may be "hosts". */
	if (best.phrase != NULL && strcmp(best.phrase->verb, "list") == 0) {
		words_remove(&best.line, 1);
		best.phrase = NULL;
	}
	return take_fit(out, &best, err);
}

/* --- A noun --- */

static int
no_such_verb(const struct noun *n, const char *verb, struct err *err)
{
	struct words verbs = { 0 };
	char meant[GRAMMAR_TEXT], hint[2 * GRAMMAR_TEXT];
	struct suggest s;

	grammar_verbs(&verbs, n);
	suggest_start(&s, verb);
	for (size_t i = 0; i < verbs.n; i++)
		suggest_offer(&s, verbs.v[i]);
	if (s.best != NULL)
		s.best = grammar_shown(meant, grammar_phrase(n, s.best));
	err_set(err, ERR_USAGE, "%s has no verb '%.100s'%s", n->name, verb,
	    suggest_text(&s, hint, sizeof hint));
	words_free(&verbs);
	return -1;
}

/* "backup web1" is "vm backup web1", if a VM has that name. */
static void
offer_vm_verb(struct grammar_reading *out, const struct fit_context *c,
    struct rest r)
{
	struct fit f = { .phrase = NULL };

	try_rows(&f, c, grammar_lone_phrase(out->noun->name), r);
	if (f.has_operands && f.strange == 0)
		out->rival = f.line;
	else
		words_free(&f.line);
}

/* Whether the first noun can be skipped, as in "vm disk add". */
static bool
has_inner_noun(const struct noun *outer, struct rest r)
{
	const char *word = next_word(r);
	const struct noun *inner = take_noun(&r);

	if (inner == NULL || !globs_match(inner->within, outer->name))
		return false;
	return grammar_phrase(outer, word) == NULL ||
	    (next_word(r) != NULL && grammar_phrase(inner, r.v[0]) != NULL);
}

/* Whether the word after the noun is an operand of the older reading. Where
 * that is a command of the noun's name, such as `snapshot`, only the names of
 * the VMs can tell, so the newer one may report a missing operand. */
static bool
older_wins(const struct fit *older, const struct fit *newer)
{
	if (newer->command == NULL)
		return older->has_operands ||
		    (older->command != NULL && older->phrase == NULL &&
			older->command->args[0] != '\0');
	if (!newer->has_operands && older->phrase == NULL &&
	    newer->err.kind == ERR_NONE)
		return older->has_operands && older->strange < newer->strange;
	return grammar_fit_is_better(older, newer);
}

/* older is the line as it was typed, and is freed. */
static int
read_noun_verb(struct grammar_reading *out, const struct fit_context *c,
    struct fit older, struct rest r, struct err *err)
{
	struct fit newer = { .phrase = NULL };
	int rc;

	try_verb(&newer, c, out->noun, r.v[0], after(r, 1));
	if (older_wins(&older, &newer)) {
		rc = take_fit(out, &older, err);
	} else if (newer.command == NULL) {
		rc = no_such_verb(out->noun, r.v[0], err);
		offer_vm_verb(out, c, r);
	} else {
		rc = take_fit(out, &newer, err);
		if (older.has_operands) {
			out->rival = older.line;
			older.line = (struct words){ 0 };
		}
	}
	words_free(&older.line);
	words_free(&newer.line);
	return rc;
}

static int
read_noun(struct grammar_reading *out, const struct fit_context *c,
    struct rest all, struct rest r, struct err *err)
{
	struct fit typed = grammar_fit_command(c, all.v, all.n);
	const char *verb = next_word(r);
	size_t used;

	snprintf(out->verb, sizeof out->verb, "%s", verb != NULL ? verb : "");
	verb_match_words(c->table, (const char *const *)all.v, all.n, &used);
	if (typed.command != NULL && used == 2) {
		try_rows(&typed, c, grammar_phrase(out->noun, all.v[1]),
		    after(all, 2));
		return take_fit(out, &typed, err);
	}
	if (out->noun->is_verb)
		try_rows(&typed, c, grammar_lone_phrase(all.v[0]), r);
	if (typed.command == NULL && (verb == NULL || is_plural(all.v[0])))
		try_rows(&typed, c, grammar_phrase(out->noun, "list"), r);
	if (verb == NULL)
		return take_fit(out, &typed, err);
	return read_noun_verb(out, c, typed, r, err);
}

/* --- The line --- */

/* The word that --all stands for in a command without that option: "" if it
 * takes all anyway, and NULL if there is none. */
static const char *
word_for_all(const struct fit_context *c, const struct fit *f)
{
	if (strcmp(f->command->name, "list") == 0)
		return f->is_bare ? "vms" : "";
	if (c->has_row || !f->is_bare)
		return NULL;
	if (strncmp(f->command->args, "VM...", 5) == 0)
		return "*";
	return f->has_operands ? "" : NULL;
}

static void
replace_all_option(struct words *line, const struct fit_context *c)
{
	struct fit f = grammar_fit_command(c, line->v, line->n);
	const char *word = NULL;

	if (f.command != NULL && f.strange > 0)
		word = word_for_all(c, &f);
	words_free(line);
	for (size_t i = 0; i < f.line.n; i++)
		if (word == NULL || !globs_match("--all -a", f.line.v[i]) ||
		    verb_find_option(f.command, f.line.v[i]) != NULL)
			words_append(line, f.line.v[i]);
		else if (word[0] != '\0')
			words_append(line, word);
	words_free(&f.line);
}

int
grammar_read(struct grammar_reading *out, const struct verb *const *table,
    const struct words *typed, bool has_row, struct err *err)
{
	const struct fit_context c = { table, has_row };
	struct rest all = { typed->v, typed->n }, r = all;
	int rc;

	*out = (struct grammar_reading){ .noun = take_noun(&r) };
	if (typed->n == 0)
		return 0;
	while (out->noun != NULL && !is_plural(all.v[0]) &&
	    has_inner_noun(out->noun, r)) {
		all = r;
		out->noun = take_noun(&r);
	}
	if (out->noun != NULL)
		rc = read_noun(out, &c, all, r, err);
	else
		rc = read_verb(out, &c, all, err);
	replace_all_option(&out->line, &c);
	return rc;
}

const struct verb *
grammar_read_command(const struct grammar_reading *r,
    const struct verb *const *table, size_t *used)
{
	return verb_match_words(table, (const char *const *)r->line.v,
	    r->line.n, used);
}

bool
grammar_read_is_name(const char *verb, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	char namesakes[128];

	for (size_t i = 0; i < conf->nchecks; i++)
		if (str_same(conf->checks[i].name, verb))
			return true;
	for (size_t i = 0; i < conf->ngroups; i++)
		if (str_same(conf->groups[i].name, verb))
			return true;
	return conf_find_host(conf, verb) != CONF_NO_HOST ||
	    target_count(m, verb, namesakes, sizeof namesakes) > 0;
}

void
grammar_read_yield(struct grammar_reading *r)
{
	words_free(&r->line);
	r->line = r->rival;
	r->rival = (struct words){ 0 };
	r->phrase = NULL;
}

void
grammar_read_free(struct grammar_reading *r)
{
	words_free(&r->line);
	words_free(&r->rival);
}
