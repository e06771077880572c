/* Looks words up in the grammar's tables, and spells their rows. */
#include "tui/call/grammar.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/items.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "tui/call/commas.h"

static bool
is_form_of(const char *singular, size_t n, const char *word)
{
	return strncmp(singular, word, n) == 0 &&
	    (word[n] == '\0' || strcmp(word + n, "s") == 0);
}

const struct noun *
grammar_noun(const char *word)
{
	for (const struct noun *n = grammar_nouns; n->name != NULL; n++) {
		if (is_form_of(n->name, strlen(n->name), word))
			return n;
		for (const char *s = n->others; s != NULL && *s != '\0';
		     s = items_next(s, ","))
			if (is_form_of(s, strcspn(s, ","), word))
				return n;
	}
	return NULL;
}

static const struct phrase *
own_phrase(const struct noun *n, const char *verb)
{
	for (const struct phrase *p = grammar_phrases; p->noun != NULL; p++)
		if (strcmp(p->noun, n->name) == 0 && strcmp(p->verb, verb) == 0)
			return p;
	return NULL;
}

const struct phrase *
grammar_phrase(const struct noun *n, const char *verb)
{
	const struct phrase *p = own_phrase(n, verb);
	char word[GLOBS_WORD];

	for (const char *const *same = grammar_same_verbs; *same != NULL;
	     same++) {
		const char *rest = globs_match(*same, verb) ? *same : NULL;

		while (p == NULL && globs_word(&rest, word))
			p = own_phrase(n, word);
	}
	return p;
}

const struct phrase *
grammar_lone_phrase(const char *verb)
{
	for (const struct noun *n = grammar_nouns; n->name != NULL; n++) {
		const struct phrase *p = grammar_phrase(n, verb);

		if (p != NULL &&
		    (n == grammar_noun("vm") || str_same(p->shown, p->verb)))
			return p;
	}
	return NULL;
}

bool
grammar_is_same_verb(const char *a, const char *b)
{
	for (const char *const *same = grammar_same_verbs; *same != NULL;
	     same++)
		if (globs_match(*same, a) && globs_match(*same, b))
			return true;
	return strcmp(a, b) == 0;
}

/* Whether the noun has an earlier row for the same action. */
static bool
is_repeated(const struct phrase *p)
{
	for (const struct phrase *q = grammar_phrases; q < p; q++)
		if (strcmp(q->noun, p->noun) == 0 &&
		    (strcmp(q->verb, p->verb) == 0 ||
			(p->title == NULL && strcmp(q->means, p->means) == 0)))
			return true;
	return false;
}

/* The verbs that any noun may have come first. */
void
grammar_verbs(struct words *out, const struct noun *n)
{
	static const char common[] = "list show create add delete remove set";
	const struct phrase *p;
	char word[GLOBS_WORD];

	for (const char *rest = common; globs_word(&rest, word);)
		if (own_phrase(n, word) != NULL)
			words_append(out, word);
	for (p = grammar_phrases; p->noun != NULL; p++)
		if (strcmp(p->noun, n->name) == 0 && !is_repeated(p) &&
		    !globs_match(common, p->verb) &&
		    strchr(p->verb, ' ') == NULL &&
		    (p->shown == NULL || strstr(p->shown, " --") == NULL))
			words_append(out, p->verb);
}

const char *
grammar_nearest(char out[GRAMMAR_TEXT], const char *word)
{
	struct suggest s;

	suggest_start(&s, word);
	for (const struct phrase *p = grammar_phrases; p->noun != NULL; p++) {
		if (p->title != NULL && strcmp(p->verb, word) == 0)
			return grammar_shown(out, p); /* it needs its noun */
		if (p->shown != NULL && strchr(p->shown, ' ') == NULL)
			suggest_offer(&s, p->shown);
		suggest_offer(&s, p->noun);
	}
	if (s.best == NULL)
		return NULL;
	snprintf(out, GRAMMAR_TEXT, "%s", s.best);
	return out;
}

const char *
grammar_shown(char out[GRAMMAR_TEXT], const struct phrase *p)
{
	if (p->shown != NULL)
		snprintf(out, GRAMMAR_TEXT, "%s", p->shown);
	else
		snprintf(out, GRAMMAR_TEXT, "%s %s", p->noun, p->verb);
	return out;
}

const char *
grammar_operands(char out[GRAMMAR_TEXT], const struct phrase *p)
{
	bool is_optional = false;

	out[0] = '\0';
	for (const char *s = p->means; *s != '\0';) {
		size_t used = strlen(out), n = strspn(s, GRAMMAR_CAPITALS);

		if (n > 0)
			snprintf(out + used, GRAMMAR_TEXT - used,
			    is_optional ? "%s[%.*s]" : "%s%.*s",
			    used > 0 ? " " : "", (int)n, s);
		else if (*s == '[' || *s == ']')
			is_optional = *s == '[';
		s += n > 0 ? n : 1;
	}
	return out;
}

void
grammar_words(struct words *out, const struct phrase *p)
{
	const struct noun *n = grammar_noun(p->noun);
	char word[GLOBS_WORD];

	if (n->others != NULL)
		commas_split(out, n->others);
	for (const char *const *same = grammar_same_verbs; *same != NULL;
	     same++)
		for (const char *rest = *same; globs_word(&rest, word);)
			if (strcmp(word, p->verb) != 0 &&
			    grammar_phrase(n, word) == p)
				words_append(out, word);
}

void
grammar_meaning(struct words *out, const struct phrase *p)
{
	char word[GLOBS_WORD];

	for (const char *rest = p->means; globs_word(&rest, word);)
		words_append(out, word);
}

const struct verb *
grammar_command(const struct verb *const *table, const struct phrase *p)
{
	struct words line = { 0 };
	const struct verb *v;
	size_t used;

	grammar_meaning(&line, p);
	v = verb_match_words(table, (const char *const *)line.v, line.n, &used);
	words_free(&line);
	return v;
}

const struct phrase *
grammar_phrase_of(const struct verb *v)
{
	for (const struct phrase *p = grammar_phrases; p->noun != NULL; p++)
		if (p->title != NULL && strcmp(p->means, v->name) == 0)
			return p;
	return NULL;
}

const char *
grammar_name(char out[GRAMMAR_TEXT], const struct verb *v)
{
	const struct phrase *p = grammar_phrase_of(v);

	if (p != NULL)
		return grammar_shown(out, p);
	snprintf(out, GRAMMAR_TEXT, "%s", v->name);
	return out;
}

/* "list vms" has the operands of `list` after its first. */
static void
put_remaining_operands(char out[GRAMMAR_TEXT], const struct phrase *p,
    const struct verb *v)
{
	const char *rest = v->args + verb_word_length(v->args);

	if (strstr(p->means, " --") == NULL)
		snprintf(out, GRAMMAR_TEXT, "%s", rest + strspn(rest, " "));
}

const struct verb *
grammar_entry(struct grammar_entry *out, const struct phrase *p,
    const struct verb *v)
{
	out->verb = *v;
	if (p == NULL)
		return &out->verb;
	out->verb.name = grammar_shown(out->name, p);
	if (p->examples != NULL) {
		snprintf(out->help, sizeof out->help, "%c%s",
		    tolower((unsigned char)p->title[0]), p->title + 1);
		out->verb.help = out->help;
		out->verb.examples = p->examples;
	}
	if (strcmp(p->means, v->name) == 0)
		return &out->verb;
	out->verb.args = grammar_operands(out->args, p);
	if (out->args[0] == '\0')
		put_remaining_operands(out->args, p, v);
	out->verb.details = out->verb.line_args = NULL;
	out->verb.several = false;
	if (v->plan != NULL) { /* its own options make other changes */
		out->verb.options = NULL;
		out->verb.files = NULL;
	}
	return &out->verb;
}

const struct verb *
grammar_match(struct grammar_entry *out, const struct verb *const *table,
    const char *line, size_t *length)
{
	const struct verb *v = verb_match(table, line, length);
	char first[GLOBS_WORD] = "", second[GLOBS_WORD] = "";
	size_t one = strcspn(line, " ");
	const struct phrase *p = NULL;
	const char *rest = line;
	const struct noun *n;

	globs_word(&rest, first);
	globs_word(&rest, second);
	if ((n = grammar_noun(first)) != NULL && *length <= one)
		p = grammar_phrase(n, second);
	if (p != NULL) {
		one += strspn(line + one, " ");
		*length = one + strcspn(line + one, " ");
	} else if (v == NULL && (p = grammar_lone_phrase(first)) != NULL) {
		*length = one;
	}
	if (p == NULL || (v = grammar_command(table, p)) == NULL)
		return v;
	return grammar_entry(out, p, v);
}
