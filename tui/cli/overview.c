/* Prints --help, help --all and the actions of a noun. */
#include "tui/cli/overview.h"

#include <limits.h>
#include <string.h>

#include "tui/cli/nouns.h"
#include "tui/cli/options.h"
#include "tui/term/words.h"

enum { WIDTH = 80, VERBS_COLUMN = 13 };

static const char usage[] =
    "usage: xendeck [OPTIONS] [NOUN] [VERB] [ARGUMENTS]\n"
    "Manages clusters of plain Xen hosts. Without a command, it opens the "
    "console.\n"
    "To begin, try: xendeck --demo=pair, or xendeck -H root@HOST\n"
    "A noun alone lists. \"vm\" may be left out, and verbs like failover "
    "need no noun.";

static const char exit_codes[] =
    "Exit codes: 0 ok, 1 failed, 2 usage, 3 configuration, 4 refused by a "
    "safety\n"
    "rule, 5 host unreachable, 6 problems found, 7 result unknown.";

/* --- Verbs --- */

/* It ends with "..." if they need more lines than that. */
static void
print_list(FILE *out, const struct words *list, int column, int lines)
{
	for (size_t i = 0; i < list->n; i++) {
		int room = lines == 1 ? WIDTH - (int)strlen(" ...") : WIDTH;
		bool fits = column + (int)strlen(list->v[i]) + 2 <= room;

		if (!fits && lines-- == 1) {
			fputs(" ...", out);
			break;
		}
		if (!fits)
			column = fprintf(out, "\n%*s", VERBS_COLUMN, "") - 1;
		column += fprintf(out, " %s%s", list->v[i],
		    i + 1 < list->n ? "," : "");
	}
	fputc('\n', out);
}

static void
print_verbs(FILE *out, const struct noun *n, int column, int lines)
{
	struct words list = { 0 };

	noun_verbs(&list, nouns, n);
	print_list(out, &list, column, lines);
	words_free(&list);
}

void
overview_print_verbs(FILE *out, const struct noun *n)
{
	print_verbs(out, n, fprintf(out, "The verbs of %s:", n->name), INT_MAX);
}

static void
print_rare_nouns(void)
{
	struct words list = { 0 };

	FOR_EACH_NOUN (n, nouns)
		if (n->is_rare)
			words_append(&list, n->name);
	print_list(stdout, &list, printf("Further nouns:"), 2);
	words_free(&list);
}

void
overview_print(void)
{
	puts(usage);
	FOR_EACH_NOUN (n, nouns) {
		if (n->heading != NULL)
			printf("\n%s:\n", n->heading);
		if (n->name != NULL && !n->is_rare)
			print_verbs(stdout, n,
			    printf("  %-*s", VERBS_COLUMN - 2, n->name), 2);
	}
	print_rare_nouns();
	puts("Options: -c FILE names the configuration; --read-only refuses "
	     "every action.\n"
	     "Actions take --dry-run and --yes; lists take --format json|csv.");
	puts(exit_codes);
	puts("xendeck NOUN --help     says what its verbs do; a command has "
	     "--help too\n"
	     "xendeck help --all      lists all commands and global options\n"
	     "xendeck help completion shows how to set up Tab completion");
}

/* --- Actions --- */

static void
print_action(const struct verb *v)
{
	printf("  %-18s %s\n", v->name, v->help);
}

static void
print_own_actions(const struct noun *n)
{
	FOR_EACH_VERB_OF (v, n)
		if (verb_is_public(v))
			print_action(v);
}

/* Whether one of the verbs leads to that command. */
static bool
leads_to(const struct noun *n, const struct words *verbs, const struct verb *v)
{
	for (size_t i = 0; i < verbs->n; i++) {
		const struct verb *its = noun_verb(nouns, n, verbs->v[i]);

		if ((verb_is_public(its) ? its : verb_code(its)) == v)
			return true;
	}
	return false;
}

/* Also those of other nouns that its verbs lead to. */
void
overview_print_actions(const struct noun *n)
{
	struct words verbs = { 0 };

	print_own_actions(n);
	noun_verbs(&verbs, nouns, n);
	FOR_EACH_VERB (v, nouns)
		if (verb_is_public(v) && noun_of(nouns, v) != n &&
		    leads_to(n, &verbs, v))
			print_action(v);
	words_free(&verbs);
}

void
overview_print_noun(const struct noun *n)
{
	printf("usage: xendeck %s VERB [ARGUMENTS]\n", n->name);
	overview_print_verbs(stdout, n);
	puts("\nCommands, each with its own --help:");
	overview_print_actions(n);
}

static bool
has_own_actions(const struct noun *n)
{
	FOR_EACH_VERB_OF (v, n)
		if (verb_is_public(v))
			return true;
	return false;
}

void
overview_print_all(void)
{
	puts(usage);
	FOR_EACH_NOUN (n, nouns) {
		if (has_own_actions(n))
			printf("\n%s:\n", n->name);
		print_own_actions(n);
	}
	puts("\nOptions:");
	options_print(stdout);
	printf("\n%s\n", exit_codes);
}
