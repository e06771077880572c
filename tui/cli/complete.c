/* Completion for the shell. It finds the part of a command's usage at which the
 * cursor is: the command, an option, an option's value or an operand. */
#include "tui/cli/complete.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/base/str.h"
#include "core/planner/goal.h"
#include "core/create/create.h"
#include "tui/call/grammar_read.h"
#include "tui/cli/complete_value.h"
#include "tui/cli/options.h"

static void
offer(struct completion *c, const char *usage)
{
	complete_value(c, usage, strlen(usage));
}

/* --- Commands --- */

/* The verbs that need no noun come in once a letter is typed. */
static void
offer_commands(struct completion *c)
{
	offer(c, "help");
	for (const struct noun *n = grammar_nouns; n->name != NULL; n++)
		offer(c, n->name);
	if (c->begun[0] == '\0')
		return;
	for (const struct phrase *p = grammar_phrases; p->noun != NULL; p++)
		if (p->shown != NULL)
			complete_value(c, p->shown, strcspn(p->shown, " "));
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
	for (const struct verb *const *other = verbs; *other != NULL; other++)
		if (str_same((*other)->replaces, v->name))
			words_append(&c->found, (*other)->with_option);
}

/* What an option takes, where its usage is vague or misleading. */
static const char *
value_of(const struct verb_option *o)
{
	static const struct {
		const char *option, *usage, *meant;
	} exact[] = {
		{ "--cluster", "NAME", "CLUSTER" },
		{ "--mode", "MODE", "snapshot|stop" },
		{ "--network", "NAME,...", "NETWORK,..." },
		{ "--pool", "GROUP[/NAME]", "" },
		{ "--pool", "NAME", "POOL" },
		{ "--quit-key", "KEY", "" },
		{ "--job", "KEY", "" },
		{ "--run", "COMMAND", "" },
		{ "--setup", "KIND", CREATE_SETUPS },
		{ "--template", "NAME", "TEMPLATE" },
		{ "--type", "TYPE", CREATE_TYPES },
	};

	for (size_t i = 0; i < sizeof exact / sizeof *exact; i++)
		if (strcmp(exact[i].option, o->name) == 0 && str_same(exact[i].usage, o->value))
			return exact[i].meant;
	return o->value;
}

/* The usage of the value that follows that word; NULL if none does. */
static const char *
value_after(const struct verb *v, const char *word)
{
	const struct verb_option *o;

	if (word[0] != '-' || word[1] == '\0')
		return NULL;
	for (size_t i = 0; v != NULL && (o = verb_option_at(v, i)) != NULL; i++)
		if (strcmp(o->name, word) == 0 || str_same(o->alias, word))
			return value_of(o);
	if (strcmp(word, "--theme") == 0)
		return "THEME";
	for (const struct option_entry *e = option_entries; e->name != NULL; e++)
		if ((word[1] == e->letter && word[2] == '\0') ||
		    (word[1] == '-' && strcmp(word + 2, e->name) == 0))
			return e->value;
	return NULL;
}

/* In a list, only the part after the last comma is completed. */
static void
offer_option_value(struct completion *c, const char *usage)
{
	const char *comma = strrchr(c->begun, ',');

	if (comma != NULL && strstr(usage, ",...") != NULL)
		c->begun = comma + 1;
	offer(c, usage);
}

/* The word is "--to=fal". */
static void
offer_joined_value(struct completion *c, const struct verb *v)
{
	int n = (int)strcspn(c->begun, "=");
	const char *usage;
	char option[64];

	snprintf(option, sizeof option, "%.*s", n, c->begun);
	c->begun += n + 1;
	if ((usage = value_after(v, option)) != NULL)
		offer_option_value(c, usage);
}

/* --- Operands --- */

static void
offer_operand(struct completion *c, const struct verb *v)
{
	const char *usage = v->args;
	size_t before = c->operands.n;
	int n;

	if (v == &verb_plan && before > 0) {
		size_t goal = goal_find(c->operands.v[0]);

		offer(c, goal < REORG_GOALS ? goal_infos[goal].args : "");
		return;
	}
	if (v->action != NULL && v->action->arg == ARG_HOST && before > 0)
		offer(c, "HOST");
	for (n = verb_word_length(usage); before > 0 && usage[n] != '\0'; before--) {
		usage += n + 1;
		n = verb_word_length(usage);
	}
	if (before == 0 || v->several || strstr(usage, "...") != NULL)
		complete_value(c, usage, (size_t)n);
}

/* The n words are those between the command, if any, and the cursor's. */
static void
offer_argument(struct completion *c, const struct verb *v,
    const char *const *words, size_t n)
{
	const char *awaited = NULL;

	for (size_t i = 0; i < n; i++) {
		if (awaited != NULL)
			awaited = NULL;
		else if (words[i][0] == '-')
			awaited = value_after(v, words[i]);
		else
			words_append(&c->operands, words[i]);
	}
	if (awaited != NULL)
		offer_option_value(c, awaited);
	else if (c->begun[0] == '-' && strchr(c->begun, '=') != NULL)
		offer_joined_value(c, v);
	else if (c->begun[0] == '-')
		offer_options(c, v);
	else if (v != NULL)
		offer_operand(c, v);
	else
		offer_commands(c);
}

/* The words are those before the cursor's, from the command on. */
static void
offer_in_command(struct completion *c, const struct words *typed)
{
	const char *const *words = (const char *const *)typed->v;
	const struct phrase *p = NULL;
	struct grammar_entry entry;
	const struct verb *v;
	struct grammar_reading r;
	size_t used;

	grammar_read(&r, verbs, typed, false, NULL);
	v = grammar_read_command(&r, verbs, &used);
	if (r.noun != NULL && r.verb[0] == '\0' &&
	    grammar_noun(words[typed->n - 1]) != NULL)
		grammar_verbs(&c->found, r.noun);
	else if (r.noun != NULL)
		p = grammar_phrase(r.noun, r.verb);
	if (p != NULL && strpbrk(p->means, GRAMMAR_CAPITALS) != NULL) {
		for (used = 1; strcmp(words[used - 1], r.verb) != 0; used++)
			continue;
		v = grammar_entry(&entry, p, grammar_command(verbs, p));
		offer_argument(c, v, words + used, typed->n - used);
	} else if (v != NULL && (r.phrase == NULL || r.verb[0] != '\0' ||
	    r.noun == NULL || c->begun[0] == '-')) {
		offer_argument(c, v, (const char *const *)r.line.v + used,
		    r.line.n - used);
	}
	grammar_read_free(&r);
}

static void
offer_after(struct completion *c, const char *const *words, size_t n)
{
	struct words typed = { 0 };
	size_t i = 0;

	while (i < n && (words[i][0] == '-' || strcmp(words[i], "help") == 0))
		i += value_after(NULL, words[i]) != NULL ? 2 : 1;
	if (i >= n) {
		offer_argument(c, NULL, words, n);
		return;
	}
	for (; i < n; i++)
		words_append(&typed, words[i]);
	offer_in_command(c, &typed);
	words_free(&typed);
}

void
complete_words(struct buf *out, const struct verb_ctx *ctx,
    const struct conf *conf, const char *const *words, size_t n)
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
