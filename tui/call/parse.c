/* Finds the command that a line begins with. The word after a noun is its verb
 * whenever it can be. */
#include "tui/call/parse.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/suggest.h"

struct reader {
	const struct noun *const *nouns;
	char *const *words;
	size_t n;
};

/* NULL at the end, and at an option. */
static const char *
word_at(const struct reader *r, size_t i)
{
	return i < r->n && r->words[i][0] != '-' ? r->words[i] : NULL;
}

static bool
is_plural(const char *word)
{
	return word[strlen(word) - 1] == 's';
}

/* Takes a noun of one or two words at *at; or returns NULL. */
static const struct noun *
take_noun(const struct reader *r, size_t *at)
{
	const struct noun *n = NULL;
	char both[NOUN_TEXT];

	if (word_at(r, *at) == NULL)
		return NULL;
	if (word_at(r, *at + 1) != NULL) {
		snprintf(both, sizeof both, "%s %s", r->words[*at],
		    r->words[*at + 1]);
		n = noun_called(r->nouns, both);
	}
	if (n != NULL)
		*at += 2;
	else if ((n = noun_called(r->nouns, r->words[*at])) != NULL)
		*at += 1;
	return n;
}

/* `show` lists, if the noun has only a list. */
static const struct verb *
verb_at(const struct reader *r, const struct noun *n, size_t at)
{
	const char *word = word_at(r, at);
	const struct verb *v =
	    word != NULL ? noun_verb(r->nouns, n, word) : NULL;

	if (v == NULL && word != NULL &&
	    globs_match("show info get status", word))
		return noun_verb(r->nouns, n, "list");
	return v;
}

/* Skips the first noun of "vm disk add", but not that of "vm snapshot web1". */
static const struct noun *
take_last_noun(const struct reader *r, size_t *at)
{
	const struct noun *outer = take_noun(r, at), *inner;

	for (size_t next = *at;
	     outer != NULL && !is_plural(r->words[*at - 1]) &&
	     (inner = take_noun(r, &next)) != NULL;
	     outer = inner, *at = next)
		if (!globs_match(inner->within, outer->name) ||
		    (verb_at(r, outer, *at) != NULL &&
			verb_at(r, inner, next) == NULL))
			break;
	return outer;
}

/* The command that is called as v is, and then that word; else v. */
static const struct verb *
variant(const struct reader *r, const struct verb *v, const char *word)
{
	char name[2 * NOUN_TEXT];
	const struct verb *other;

	snprintf(name, sizeof name, "%s %.*s", v->name, (int)strcspn(word, "="),
	    word);
	other = noun_command(r->nouns, name);
	return other != NULL ? other : v;
}

/* One variant may lead to the next: migrate --pool P --cold. */
static const struct verb *
last_variant(const struct reader *r, const struct verb *v, size_t first)
{
	const struct verb_operands o = verb_operands(v);

	for (size_t i = first; i < r->n && strcmp(r->words[i], "--") != 0; i++)
		if (r->words[i][0] == '-' && variant(r, v, r->words[i]) != v)
			return last_variant(r, variant(r, v, r->words[i]),
			    first);
	if (!o.many &&
	    verb_count_operands(v, r->words + first, r->n - first) > o.n)
		return variant(r, v, "NAME");
	return v;
}

struct parse_head
parse_find(const struct noun *const *nouns, char *const *words, size_t n)
{
	const struct reader r = { nouns, words, n };
	struct parse_head h = { .verb = NULL };
	const char *last;

	if (word_at(&r, 0) == NULL)
		return h;
	if ((h.noun = take_last_noun(&r, &h.used)) == NULL) {
		h.verb = noun_lone_verb(nouns, words[0]);
		h.used = h.has_verb = h.verb != NULL;
	} else if ((h.verb = verb_at(&r, h.noun, h.used)) != NULL) {
		h.used++;
		h.has_verb = true;
	} else {
		last = words[h.used - 1];
		h.verb = noun_command(nouns, last);
		h.has_verb = h.verb != NULL && strcmp(h.verb->name, last) == 0;
		if (h.verb == NULL &&
		    (word_at(&r, h.used) == NULL || is_plural(last)))
			h.verb = noun_verb(nouns, h.noun, "list");
	}
	if (h.verb != NULL && !h.verb->raw)
		h.verb = last_variant(&r, h.verb, h.used);
	return h;
}

static const struct verb *
consoles_own(const struct noun *const *nouns, const char *word)
{
	FOR_EACH_VERB (v, nouns)
		if (!verb_in_shell(v) && strcmp(v->name, word) == 0)
			return v;
	return NULL;
}

struct parse_head
parse_find_in(const struct noun *const *nouns, const char *text,
    const char **rest)
{
	struct parse_head h = { .used = 1, .has_verb = true };
	struct words words = { 0 };
	char word[GLOBS_WORD];

	for (const char *s = text; globs_word(&s, word);)
		words_append(&words, word);
	if (words.n == 0 || (h.verb = consoles_own(nouns, words.v[0])) == NULL)
		h = parse_find(nouns, words.v, words.n);
	h.is_exact = h.verb != NULL && strcmp(h.verb->name, words.v[0]) == 0;
	words_free(&words);
	for (size_t i = 0; i < h.used; i++)
		globs_word(&text, word);
	*rest = text + strspn(text, " ");
	return h;
}

int
parse_refuse(const struct noun *const *nouns, const struct parse_head *head,
    char *const *words, struct err *err)
{
	const char *word = words[head->used];
	struct suggest s = { .best = NULL };
	char meant[2 * NOUN_TEXT], hint[3 * NOUN_TEXT];
	struct words verbs = { 0 };

	if (head->noun == NULL) {
		s.best = noun_nearest(nouns, word);
		return err_set(err, ERR_USAGE, "unknown command '%.100s'%s",
		    word, suggest_text(&s, hint, sizeof hint));
	}
	if (word == NULL || word[0] == '-')
		return err_set(err, ERR_USAGE, "%s needs a verb",
		    head->noun->name);
	noun_verbs(&verbs, nouns, head->noun);
	suggest_start(&s, word);
	for (size_t i = 0; i < verbs.n; i++)
		suggest_offer(&s, verbs.v[i]);
	if (s.best != NULL) {
		snprintf(meant, sizeof meant, "%s %s", head->noun->name,
		    s.best);
		s.best = meant;
	}
	words_free(&verbs);
	return err_set(err, ERR_USAGE, "%s has no verb '%.100s'%s",
	    head->noun->name, word, suggest_text(&s, hint, sizeof hint));
}

int
parse_line(struct verb_call *call, const struct noun *const *nouns,
    const struct words *words, struct err *err)
{
	const struct parse_head head = parse_find(nouns, words->v, words->n);

	*call = (struct verb_call){ .verb = NULL };
	if (words->n == 0)
		return err_set(err, ERR_USAGE, "missing command");
	if (head.verb == NULL)
		return parse_refuse(nouns, &head, words->v, err);
	return verb_call_read(call, head.verb, (int)(words->n - head.used),
	    words->v + head.used, err);
}
