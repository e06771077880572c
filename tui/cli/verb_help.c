/* What a verb's options mean, and what holds without them. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "tui/call/usage.h"
#include "tui/cli/nouns.h"
#include "tui/cli/overview.h"
#include "tui/cli/verb.h"

enum { WIDTH = 80, OPTION_COLUMN = 25 };

/* Bytes of the next word; "[--on HOST]" or a `command` is one. */
static int
word_length(const char *s)
{
	int n = 0, depth = 0;
	bool quoted = false;

	for (; s[n] != '\0' && (s[n] != ' ' || depth > 0 || quoted); n++) {
		depth += (s[n] == '[') - (s[n] == ']');
		quoted ^= s[n] == '`';
	}
	return n;
}

void
verb_print_wrapped(const char *s, int column, int indent)
{
	while (*s != '\0') {
		int n = word_length(s);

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

	FOR_EACH_VERB (other, nouns) {
		const char *option = noun_variant_option(v, other);

		if (option == NULL || verb_has_option(v, option))
			continue;
		snprintf(text, sizeof text, "%s; see `xendeck %s %s --help`",
		    other->help, v->name, option);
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
print_relatives(const struct verb *v)
{
	const struct noun *n = noun_called(nouns, v->name);

	if (n != NULL) {
		puts("\nRelated commands:");
		overview_print_actions(n);
	} else {
		printf("\nFor related commands, run: xendeck %s --help",
		    noun_of(nouns, v)->name);
	}
}

void
verb_print_help(const struct verb *v)
{
	char usage[USAGE_MAX];

	verb_print_wrapped(usage_synopsis(usage, v), printf("usage: xendeck %s", v->name),
	    (int)strlen("usage: "));
	printf("\n%c%s.\n", toupper((unsigned char)v->help[0]), v->help + 1);
	if (v->details != NULL)
		verb_print_wrapped(v->details, 0, 0);
	print_options(v);
	print_variants(v);
	if (v->examples != NULL)
		print_examples(v->examples);
	print_relatives(v);
	puts("\nSee xendeck help --all for global options, and xendeck(1) for more.");
}
