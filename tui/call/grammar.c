/* Looks words up in the grammar's tables, and spells their rows. */
#include "tui/call/grammar.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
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
		for (const char *s = n->others; s != NULL && *s != '\0';) {
			size_t length = strcspn(s, ",");

			if (is_form_of(s, length, word))
				return n;
			s += length + (s[length] == ',');
		}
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

const struct verb *
grammar_command(const struct verb *const *table, const struct phrase *p)
{
	struct words line = { 0 };
	char word[GLOBS_WORD];
	const struct verb *v;
	size_t used;

	for (const char *rest = p->means; globs_word(&rest, word);)
		words_append(&line, word);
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
