/* Completion for the shell. It finds the part of a command at which the
 * cursor is: the command, an option, an option's value or an operand. */
#include "tui/cli/complete.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/planner/goal.h"
#include "tui/call/parse.h"
#include "tui/cli/complete_value.h"
#include "tui/cli/nouns.h"
#include "tui/cli/options.h"

/* --- Commands --- */

/* The verbs that need no noun come in once a letter is typed. */
static void
offer_commands(struct completion *c)
{
	words_append(&c->found, "help");
	FOR_EACH_NOUN (n, nouns)
		if (n->name != NULL)
			words_append(&c->found, n->name);
	FOR_EACH_VERB (v, nouns)
		if (c->begun[0] != '\0' && verb_is_public(v) &&
		    strchr(v->name, ' ') == NULL)
			words_append(&c->found, v->name);
}

/* --- Options --- */

/* v is NULL before the command. */
static void
offer_options(struct completion *c, const struct verb *v)
{
	const struct verb_option *o;
	char name[64];

	if (v == NULL) {
		for (const struct option_entry *e = option_entries; e->name != NULL; e++) {
			snprintf(name, sizeof name, "--%s", e->name);
			words_append(&c->found, name);
		}
		return;
	}
	words_append(&c->found, "--help");
	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		words_append(&c->found, o->name);
	FOR_EACH_VERB (other, nouns)
		if (noun_variant_option(v, other) != NULL)
			words_append(&c->found, noun_variant_option(v, other));
}

/* Whether it is an option of the command or the program that has a value. */
static bool
has_value(const struct verb *v, const char *word)
{
	const struct verb_option *o =
	    v != NULL ? verb_find_option(verb_code(v), word) : NULL;

	if (o != NULL)
		return o->value != NULL;
	for (const struct option_entry *e = option_entries; e->name != NULL;
	     e++)
		if ((e->letter != 0 && word[1] == e->letter && word[2] == '\0') ||
		    (word[1] == '-' && strcmp(word + 2, e->name) == 0))
			return e->value != NULL;
	return false;
}

/* In a list, only the part after the last comma is completed. */
static void
offer_option_value(struct completion *c, const struct verb *v,
    const char *option)
{
	const struct verb_option *o =
	    v != NULL ? verb_find_option(verb_code(v), option) : NULL;
	const char *comma = strrchr(c->begun, ',');

	if (o != NULL && comma != NULL && (o->type & IS_SEVERAL) != 0)
		c->begun = comma + 1;
	if (o != NULL)
		complete_value(c, o->type, o->value);
	else if (strcmp(option, "--theme") == 0)
		complete_themes(c);
}

/* The word is "--to=fal". */
static void
offer_joined_value(struct completion *c, const struct verb *v)
{
	int n = (int)strcspn(c->begun, "=");
	char option[64];

	snprintf(option, sizeof option, "%.*s", n, c->begun);
	c->begun += n + 1;
	offer_option_value(c, v, option);
}

/* --- Operands --- */

static unsigned
type_after_goal(const char *word)
{
	const size_t goal = goal_find(word);

	if (goal == REORG_GOALS || goal_infos[goal].takes == GOAL_NOTHING)
		return 0;
	return goal_infos[goal].takes == GOAL_VM ? IS_VM : IS_HOST;
}

/* The operand at the cursor's place, and an earlier one that can be repeated.
 */
static void
offer_operand(struct completion *c, const struct verb *v)
{
	const size_t before = c->operands.n;

	if (before > 0 && verb_begins_with(v, IS_GOAL))
		complete_value(c, type_after_goal(c->operands.v[0]), NULL);
	if (before > 0 && v->action != NULL && v->action->arg == ARG_HOST)
		complete_value(c, IS_HOST, NULL);
	for (size_t i = 0; i < verb_operands(v).n && i <= before; i++)
		if (i == before || (v->operands[i].type & IS_REPEATED) != 0)
			complete_value(c, v->operands[i].type, v->operands[i].name);
}

/* The n words are those between the command, if any, and the cursor's. */
static void
offer_argument(struct completion *c, const struct verb *v, char *const *words,
    size_t n)
{
	const char *awaiting = NULL; /* an option, for its value */

	for (size_t i = 0; i < n; i++) {
		if (awaiting != NULL)
			awaiting = NULL;
		else if (words[i][0] != '-')
			words_append(&c->operands, words[i]);
		else if (strchr(words[i], '=') == NULL && has_value(v, words[i]))
			awaiting = words[i];
	}
	if (awaiting != NULL)
		offer_option_value(c, v, awaiting);
	else if (c->begun[0] == '-' && strchr(c->begun, '=') != NULL)
		offer_joined_value(c, v);
	else if (c->begun[0] == '-')
		offer_options(c, v);
	else if (v != NULL)
		offer_operand(c, v);
	else
		offer_commands(c);
}

/* The n words are those before the cursor's, from the command on. */
static void
offer_in_command(struct completion *c, char *const *words, size_t n)
{
	const struct parse_head head = parse_find(nouns, words, n);
	const bool follows_noun = head.noun != NULL && head.used == n &&
	    noun_called(nouns, words[n - 1]) == head.noun;

	if (follows_noun)
		noun_verbs(&c->found, nouns, head.noun);
	if (head.verb != NULL &&
	    (head.has_verb || !follows_noun || c->begun[0] == '-'))
		offer_argument(c, head.verb, words + head.used, n - head.used);
}

static void
offer_after(struct completion *c, char *const *words, size_t n)
{
	size_t i = 0;

	while (i < n && (words[i][0] == '-' || strcmp(words[i], "help") == 0))
		i += words[i][0] == '-' && has_value(NULL, words[i]) ? 2 : 1;
	if (i >= n)
		offer_argument(c, NULL, words, n);
	else
		offer_in_command(c, words + i, n - i);
}

void
complete_words(struct buf *out, const struct verb_ctx *ctx,
    const struct conf *conf, char *const *words, size_t n)
{
	const char *last = n > 0 ? words[n - 1] : "";
	struct completion c = { ctx, conf, .begun = last };

	offer_after(&c, words, n > 0 ? n - 1 : 0);
	words_sort(&c.found);
	for (size_t i = 0; i < c.found.n; i++)
		if (strncmp(c.found.v[i], c.begun, strlen(c.begun)) == 0)
			buf_printf(out, "%.*s%s\n", (int)(c.begun - last), last, c.found.v[i]);
	words_free(&c.found);
	words_free(&c.operands);
}
