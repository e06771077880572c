/* What a verb's options mean, and what holds without them. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "tui/cli/overview.h"
#include "tui/cli/verb.h"

enum { WIDTH = 80, OPTION_COLUMN = 25 };

void
verb_print_wrapped(const char *s, int column, int indent)
{
	while (*s != '\0') {
		int n = verb_word_length(s);

		if (column + 1 + n > WIDTH)
			column = printf("\n%*s", indent, "") - 1;
		else if (column > 0)
			column += printf(" ");
		column += printf("%.*s", n, s);
		s += n + (s[n] == ' ');
	}
	putchar('\n');
}

static void
print_options(const struct verb *v)
{
	const struct verb_option *o;
	char name[WIDTH];

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++) {
		snprintf(name, sizeof name, "%s%s%s %s", o->alias != NULL ?
		    o->alias : "", o->alias != NULL ? ", " : "", o->name,
		    o->value != NULL ? o->value : "");
		if (i == 0)
			puts("\nOptions:");
		verb_print_wrapped(o->help, printf("  %-*s", OPTION_COLUMN - 3, name),
		    OPTION_COLUMN);
	}
}

/* The options that turn it into another command. */
static void
print_variants(const struct verb *v)
{
	char text[3 * WIDTH];

	for (const struct verb *const *other = verbs; *other != NULL; other++) {
		const char *option = (*other)->with_option;

		if (!str_same((*other)->replaces, v->name) || verb_has_option(v, option))
			continue;
		snprintf(text, sizeof text, "%s; see `xendeck %s %s --help`",
		    (*other)->help, v->name, option);
		verb_print_wrapped(text, printf("  %-*s", OPTION_COLUMN - 3, option),
		    OPTION_COLUMN);
	}
}

static void
print_examples(const char *s)
{
	puts("\nExamples:");
	while (*s != '\0') {
		int n = (int)strcspn(s, "\n");

		printf("  xendeck %.*s\n", n, s);
		s += n + (s[n] == '\n');
	}
}

/* A command whose name is a noun stands for all of that noun's. */
static void
print_relatives(const struct verb *v, const struct phrase *p)
{
	const struct noun *n = grammar_noun(v->name);

	if (n != NULL) {
		puts("\nRelated commands:");
		overview_print_actions(n);
	} else if (p != NULL) {
		printf("\nFor related commands, run: xendeck %s --help", p->noun);
	}
}

void
verb_print_help(const struct verb *command, const struct phrase *asked)
{
	bool is_it = asked != NULL && asked->title != NULL &&
	    grammar_command(verbs, asked) == command;
	const struct phrase *p = is_it ? asked : grammar_phrase_of(command);
	struct grammar_entry entry;
	const struct verb *v = grammar_entry(&entry, p, command);
	char usage[VERB_USAGE_MAX];

	verb_print_wrapped(verb_synopsis(usage, v), printf("usage: xendeck %s", v->name),
	    (int)strlen("usage: "));
	printf("\n%c%s.\n", toupper((unsigned char)v->help[0]), v->help + 1);
	if (v->details != NULL)
		verb_print_wrapped(v->details, 0, 0);
	print_options(v);
	print_variants(v);
	if (v->examples != NULL)
		print_examples(v->examples);
	print_relatives(command, p);
	puts("\nSee xendeck help --all for global options, and xendeck(1) for more.");
}
