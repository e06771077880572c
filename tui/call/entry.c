/* What follows from a command's entry: where it runs, and what it takes. */
#include "tui/call/entry.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/suggest.h"

bool
verb_in_shell(const struct verb *v)
{
	v = verb_code(v);
	return v->plan != NULL || v->list != NULL || v->action != NULL ||
	    v->report != NULL || v->run != NULL;
}

bool
verb_in_console(const struct verb *v)
{
	v = verb_code(v);
	return v->run == NULL || v->spawn != SPAWN_NEVER || v->key != NULL ||
	    v->open != NULL || v->goal != NULL || v->list != NULL ||
	    v->report != NULL;
}

bool
verb_is_public(const struct verb *v)
{
	return v->title != NULL && verb_in_shell(v);
}

/* --- Operands --- */

struct verb_operands
verb_operands(const struct verb *v)
{
	struct verb_operands count = { .n = 0 };

	for (const struct verb_operand *o = v->operands;
	     o < v->operands + VERB_OPERANDS && o->name != NULL; o++) {
		count.n++;
		count.least += (o->type & IS_OPTIONAL) == 0;
		count.many |= (o->type & IS_REPEATED) != 0;
	}
	return count;
}

bool
verb_begins_with(const struct verb *v, unsigned types)
{
	return (v->operands[0].type & types) != 0;
}

bool
verb_is_about_vm(const struct verb *v)
{
	return verb_begins_with(v, IS_VM) && !verb_begins_with(v, IS_OPTIONAL);
}

/* --- Options --- */

static const struct verb_option list_options[] = {
	{ "--json", .help = "the same as --format json" },
	OPTION_FORMAT,
	{ .name = NULL },
};

static const struct verb_option plan_options[] = {
	OPTION_YES,
	OPTION_DRY_RUN,
	{ "--json", .help = "print the steps and their results as JSON" },
	{ .name = NULL },
};

static const struct verb_option action_options[] = {
	{ "--on", "HOST", IS_HOST,
	    .help =
		"the host to use; by default the VM's current or home host" },
	{ "--timeout", "TIME",
	    .help = "stop waiting after this time, such as 90s; the action "
		    "continues. By default there is no limit" },
	{ .name = NULL },
};

enum { RARE_FORMAT, RARE_IF_NEEDED, RARE_HERE, RARE_THERE, RARE_OPTIONS };

static const struct verb_option rare_options[RARE_OPTIONS] = {
	{ "--format", "json", IS_CHOICE, .help = "the same as --json" },
	{ "--if-needed",
	    .help = "take what is so already as success, and do the rest" },
	{ "--here",
	    .help = "after ha enable: save it on this machine, or fail" },
	{ "--there", .help = "after ha enable: mean files on guard's host" },
};

static bool
table_has(const struct verb_option *o, const char *name)
{
	while (o != NULL && o->name != NULL && strcmp(o->name, name) != 0)
		o++;
	return o != NULL && o->name != NULL;
}

static bool
has_plan_options(const struct verb *v)
{
	return v->action != NULL || v->plan != NULL;
}

/* Whether it names a file of one of those kinds. */
static bool
has_file(const struct verb *v, enum verb_file_kind first,
    enum verb_file_kind last)
{
	for (size_t i = 0; i < VERB_OPERANDS; i++)
		if (v->operands[i].file >= first && v->operands[i].file <= last)
			return true;
	for (const struct verb_option *o = v->options;
	     o != NULL && o->name != NULL; o++)
		if (o->file >= first && o->file <= last)
			return true;
	return false;
}

bool
verb_files_are_taken(const struct verb *v)
{
	return has_file(v, FILE_TEXT, FILE_SETTING);
}

/* Whatever prints JSON takes --format, and whatever asks takes --if-needed. */
static bool
takes_rare(const struct verb *v, size_t which)
{
	const struct verb *code = verb_code(v);

	if (table_has(code->options, rare_options[which].name))
		return false;
	if (which == RARE_FORMAT)
		return code->list == NULL &&
		    (has_plan_options(code) || table_has(v->options, "--json"));
	if (which == RARE_IF_NEEDED)
		return has_plan_options(code) || table_has(v->options, "--yes");
	return has_file(v, which == RARE_HERE ? FILE_NEW : FILE_TEXT,
	    FILE_DIRECTORY);
}

const struct verb_option *
verb_option_at(const struct verb *v, size_t i)
{
	const struct verb *code = verb_code(v);
	const struct verb_option *const tables[] = {
		v->options,
		code->action != NULL ? action_options : NULL,
		has_plan_options(code) ? plan_options : NULL,
		code->list != NULL ? list_options : NULL,
	};

	for (size_t t = 0; t < sizeof tables / sizeof tables[0]; t++)
		for (const struct verb_option *o = tables[t];
		     o != NULL && o->name != NULL; o++)
			if (i-- == 0)
				return o;
	for (size_t which = 0; which < RARE_OPTIONS; which++)
		if (takes_rare(v, which) && i-- == 0)
			return &rare_options[which];
	return NULL;
}

bool
verb_option_is_rare(const struct verb_option *o)
{
	for (size_t which = 0; which < RARE_OPTIONS; which++)
		if (o == &rare_options[which])
			return true;
	return false;
}

bool
verb_has_option(const struct verb *v, const char *name)
{
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if (strcmp(o->name, name) == 0)
			return true;
	return false;
}

const struct verb_option *
verb_option_of(const struct verb *v, unsigned types)
{
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if ((o->type & types) != 0)
			break;
	return o;
}

static const struct verb_option *
own_option(const struct verb *v, const char *name)
{
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if (strcmp(o->name, name) == 0 || str_same(o->alias, name))
			break;
	return o;
}

const struct verb_option *
verb_find_option(const struct verb *v, const char *word)
{
	/* What other tools call them. --to may be a file or a time too. */
	static const struct {
		const char *words, *name;
		unsigned type;
	} same[] = {
		{ "-y", "--yes", 0 },
		{ "--ram --mem", "--memory", 0 },
		{ "--maxmem", "--max-memory", 0 },
		{ "--ip", "--address", 0 },
		{ "--gw", "--gateway", 0 },
		{ "--cpu --cpus --cores --vcpu", "--vcpus", 0 },
		{ "--storage", "--pool", 0 },
		{ "--storage", "--store", 0 },
		{ "--target --host --node", "--to", IS_HOST },
		{ "--target --host --node", "--on", 0 },
		{ "--online", "--live", 0 },
		{ "--with-local-disks", "--with-disks", 0 },
		{ "--name", "--as", 0 },
		{ "--force", "--hard", 0 },
		{ "--apart", "--apart-from", 0 },
		{ "--together", "--together-with", 0 },
	};
	/* In the shell, it is an option of the program. */
	static const struct verb_option verbose = { .name = "--verbose" };
	const struct verb_option *o;
	char name[100];

	snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
	if (strcmp(name, verbose.name) == 0)
		return &verbose;
	if ((o = own_option(v, name)) != NULL)
		return o;
	for (size_t i = 0; i < sizeof same / sizeof *same; i++)
		if (globs_match(same[i].words, name) &&
		    (o = own_option(v, same[i].name)) != NULL &&
		    (o->type & same[i].type) == same[i].type)
			return o;
	return NULL;
}

const char *
verb_nearest_option(const struct verb *v, const char *word)
{
	/* These may mean something else elsewhere. */
	static const struct {
		const char *name, *here;
	} others[] = {
		{ "--size", "--disk" },
		{ "--csv", "--format" },
		{ "-n", "--dry-run" },
	};
	const struct verb_option *o;
	struct suggest s;

	for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
		if (strcmp(others[i].name, word) == 0 &&
		    verb_has_option(v, others[i].here))
			return others[i].here;
	/* Without the dashes, which would make short words look alike. */
	word += strspn(word, "-");
	if (strlen(word) < 2)
		return NULL;
	suggest_start(&s, word);
	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++) {
		if (strncmp(o->name, "--", 2) != 0)
			continue;
		if (strncmp(o->name + 2, word, strlen(word)) == 0)
			return o->name;
		suggest_offer(&s, o->name + 2);
	}
	return s.best != NULL ? s.best - 2 : NULL;
}
