/* Prints --help, help --all and the members of a family. */
#include "tui/cli/overview.h"

#include <string.h>

#include "tui/cli/family.h"
#include "tui/cli/options.h"
#include "tui/cli/verb.h"
#include "tui/term/words.h"

static const char usage[] =
    "usage: xendeck [OPTIONS] [COMMAND ...]\n"
    "Manages clusters of plain Xen hosts. Without a command, it opens the "
    "console.\n"
    "To begin, try: xendeck --demo=pair, or xendeck -H root@HOST";

static const char exit_codes[] =
    "Exit codes: 0 ok, 1 failed, 2 usage, 3 configuration, 4 refused by a "
    "safety\n"
    "rule, 5 host unreachable, 6 problems found, 7 result unknown.";

static void
print_command(FILE *out, const char *name, const struct verb *v)
{
	fprintf(out, "  %-18s %s\n", name, v->help);
}

void
overview_print(void)
{
	puts(usage);
	for (const struct family *f = families; f->name != NULL; f++) {
		if (f->heading != NULL)
			printf("\n%s:\n", f->heading);
		printf("  %-12s %s\n", f->name, f->help);
	}
	puts("\nOptions: -c FILE names the configuration; --read-only refuses "
	     "every action.\n"
	     "Actions take --dry-run and --yes; lists take --format json|csv.");
	puts(exit_codes);
	puts("xendeck COMMAND --help  shows its options, examples and "
	     "related commands\n"
	     "xendeck help --all      lists all commands and global options\n"
	     "xendeck help completion shows how to set up Tab completion");
}

void
overview_print_all(void)
{
	puts(usage);
	for (unsigned group = 0; group < GROUP_COUNT; group++) {
		printf("\n%s:\n", verb_group_titles[group]);
		for (const struct verb *const *v = verbs; *v != NULL; v++)
			if (verb_is_public(*v) && (*v)->group == group)
				print_command(stdout, (*v)->name, *v);
	}
	puts("\nOther spellings:");
	for (const struct verb *const *v = verbs; *v != NULL; v++) {
		const char *const *alias = (*v)->aliases;

		if (!verb_is_public(*v))
			continue;
		for (; alias != NULL && *alias != NULL; alias++)
			printf("    %s = %s\n", *alias, (*v)->name);
		if ((*v)->former != NULL)
			printf("    %s = %s\n", (*v)->former, (*v)->name);
		if ((*v)->replaces != NULL &&
		    strstr((*v)->name, (*v)->with_option) == NULL)
			printf("    %s %s = %s\n", (*v)->replaces,
			    (*v)->with_option, (*v)->name);
	}
	puts("\nOptions:");
	options_print(stdout);
	printf("\n%s\n", exit_codes);
}

bool
overview_print_family(FILE *out, const char *name)
{
	struct words members = { 0 };

	family_members(&members, name);
	if (members.n == 0)
		return false;
	if (verb_match(verbs, name, NULL) != NULL)
		fputs("\nRelated commands:\n", out);
	else
		fputs("usage: xendeck COMMAND [--help], with one of these "
		      "commands:\n\n",
		    out);
	for (size_t i = 0; i < members.n; i++)
		print_command(out, members.v[i],
		    verb_match(verbs, members.v[i], NULL));
	words_free(&members);
	return true;
}
