/* Finds commands in a table and describes them. */
#include "tui/call/entry.h"
#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/base/suggest.h"
#include "tui/call/file_operands.h"
#include "tui/call/row_filter.h"

#include <stdio.h>
#include <string.h>

const char *const verb_group_titles[GROUP_COUNT] = {
	[GROUP_VIEW] = "View and monitor",
	[GROUP_VM] = "Control VMs",
	[GROUP_DEVICES] = "Change resources and devices",
	[GROUP_CLUSTER] = "Migrate and balance",
	[GROUP_HA] = "Handle host failures",
	[GROUP_STORAGE] = "Create VMs and manage storage",
	[GROUP_BACKUP] = "Protect, back up and restore",
	[GROUP_SETUP] = "Set up and diagnose",
};

static const struct verb_option list_options[] = {
	{ "--json", NULL, NULL, "the same as --format json" },
	OPTION_FORMAT,
	{ .name = NULL },
};
static const struct verb_option plan_options[] = {
	OPTION_YES,
	OPTION_DRY_RUN,
	{ "--json", NULL, NULL, "print the steps and their results as JSON" },
	{ .name = NULL },
};
static const struct verb_option action_options[] = {
	{ "--on", NULL, "HOST",
	    "the host to use; by default the VM's current or home host" },
	{ "--timeout", NULL, "TIME",
	    "stop waiting after this time, such as 90s; the action continues. "
	    "By default there is no limit" },
	{ .name = NULL },
};

/* The length of name if the line starts with its whole words, else 0. */
static size_t
leads(const char *name, const char *line)
{
	size_t n = strlen(name);

	if (strncmp(name, line, n) != 0)
		return 0;
	return line[n] == '\0' || line[n] == ' ' ? n : 0;
}

/* In a row, whatever the order of the options: migrate --pool P --cold. */
enum { REPLACEMENTS = 2 };

/* The command that replaces v if the word is among its arguments; else v. */
static const struct verb *
replacement(const struct verb *const *table, const struct verb *v,
    const char *word)
{
	size_t n = strcspn(word, "= ");

	for (; v != NULL && *table != NULL; table++)
		if ((*table)->replaces != NULL &&
		    strcmp((*table)->replaces, v->name) == 0 &&
		    strlen((*table)->with_option) == n &&
		    strncmp((*table)->with_option, word, n) == 0)
			return *table;
	return v;
}

bool
verb_in_shell(const struct verb *v)
{
	return v->plan != NULL || v->list != NULL || v->action != NULL ||
	    v->report != NULL || v->run != NULL;
}

bool
verb_in_console(const struct verb *v)
{
	return v->run == NULL || v->spawn != SPAWN_NEVER || v->key != NULL ||
	    v->open != NULL || v->goal != NULL || v->list != NULL;
}

bool
verb_is_public(const struct verb *v)
{
	return v->help != NULL && verb_in_shell(v);
}

/* Whether the command has no name of its own, as in "rewind --to". */
static bool
ends_with_option(const struct verb *v)
{
	return strstr(v->name, " --") != NULL;
}

static const struct verb *
match(const struct verb *const *table, const char *line, size_t *length,
    bool shell)
{
	const struct verb *const *all = table, *best = NULL;
	size_t longest = 0;

	for (; *table != NULL; table++) {
		const char *const *alias = (*table)->aliases;
		size_t n = leads((*table)->name, line);

		if (ends_with_option(*table))
			continue; /* that may stand anywhere, and has a value */
		if (n == 0 && (*table)->former != NULL)
			n = leads((*table)->former, line);
		while (n == 0 && alias != NULL && *alias != NULL)
			n = leads(*alias++, line);
		if (n > longest && (!shell || verb_in_shell(*table))) {
			longest = n;
			best = *table;
		}
	}
	if (length != NULL)
		*length = longest;
	for (int pass = 0; pass < REPLACEMENTS; pass++)
		for (const char *s = line; (s = strstr(s, " --")) != NULL;)
			best = replacement(all, best, ++s);
	return best;
}

const struct verb *
verb_match(const struct verb *const *table, const char *line, size_t *length)
{
	return match(table, line, length, false);
}

/* `snapshot list LABEL --yes` is older than the subcommand, which takes neither
 * option. */
static bool
snapshots_vm_called_list(const char *const *words, size_t n)
{
	for (size_t i = 2; i < n; i++)
		if (globs_match("--yes --dry-run", words[i]))
			return strcmp(words[0], "snapshot") == 0 &&
			    strcmp(words[1], "list") == 0;
	return false;
}

const struct verb *
verb_match_words(const struct verb *const *table, const char *const *words,
    size_t n, size_t *used)
{
	const struct verb *v;
	char line[128];
	size_t length;

	*used = 1;
	if (n == 0 || strchr(words[0], ' ') != NULL)
		return NULL;
	if (snapshots_vm_called_list(words, n))
		return match(table, words[0], NULL, true);
	snprintf(line, sizeof line, "%s %s", words[0],
	    n > 1 && strchr(words[1], ' ') == NULL ? words[1] : "");
	v = match(table, line, &length, true);
	if (length > strlen(words[0]))
		*used = 2;
	for (int pass = 0; pass < REPLACEMENTS; pass++)
		for (size_t i = 1; i < n; i++)
			v = replacement(table, v, words[i]);
	return v;
}

const char *
verb_subcommand(const struct verb *v, const char *parent)
{
	size_t n = leads(parent, v->name);

	return n > 0 && v->name[n] == ' ' && !ends_with_option(v) ?
	    v->name + n + 1 :
	    NULL;
}

static const struct verb_option *
file_options(const struct verb_file *files)
{
	static const struct verb_option options[] = {
		{ "--here", NULL, NULL,
		    "after ha enable: save it on this machine, or fail" },
		{ "--there", NULL, NULL,
		    "after ha enable: mean files on guard's host" },
		{ .name = NULL },
	};

	if (files == NULL || files->kind == FILE_SETTING)
		return NULL;
	return verb_files_is_result(files->kind) ? options : options + 1;
}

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

/* Every command that asks before it acts takes this. */
static const struct verb_option *
repeat_options(const struct verb *v)
{
	static const struct verb_option options[] = {
		{ "--if-needed", NULL, NULL,
		    "take what is so already as success, and do the rest" },
		{ .name = NULL },
	};

	if (table_has(v->options, "--if-needed"))
		return NULL;
	return has_plan_options(v) || table_has(v->options, "--yes") ? options :
								       NULL;
}

/* Every command that prints JSON takes --format json. */
static const struct verb_option *
format_options(const struct verb *v)
{
	static const struct verb_option options[] = {
		{ "--format", NULL, "json", "the same as --json" },
		{ .name = NULL },
	};

	if (v->list != NULL || table_has(v->options, "--format"))
		return NULL;
	return has_plan_options(v) || table_has(v->options, "--json") ?
	    options :
	    NULL;
}

const struct verb_option *
verb_option_at(const struct verb *v, size_t i)
{
	const struct verb_option *const tables[] = {
		v->options,
		v->action != NULL ? action_options : NULL,
		has_plan_options(v) ? plan_options : NULL,
		v->list != NULL ? list_options : NULL,
		format_options(v),
		repeat_options(v),
		file_options(v->files),
	};

	for (size_t t = 0; t < sizeof tables / sizeof tables[0]; t++)
		for (const struct verb_option *o = tables[t];
		     o != NULL && o->name != NULL; o++)
			if (i-- == 0)
				return o;
	return NULL;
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
	/* Earlier names, and those of other tools. */
	static const struct {
		const char *words, *name;
	} same[] = {
		{ "--sworn", "--confirm-down" },
		{ "-y", "--yes" },
		{ "--ram --mem", "--memory" },
		{ "--maxmem", "--max-memory" },
		{ "--ip", "--address" },
		{ "--gw", "--gateway" },
		{ "--cpu --cpus --cores --vcpu", "--vcpus" },
		{ "--storage", "--pool" },
		{ "--storage", "--store" },
		{ "--target --host --node", "--to" },
		{ "--target --host --node", "--on" },
		{ "--online", "--live" },
		{ "--with-local-disks", "--with-disks" },
		{ "--name", "--as" },
		{ "--force", "--hard" },
		{ "--apart", "--apart-from" },
		{ "--together", "--together-with" },
	};
	/* In the shell, it is an option of the program. */
	static const struct verb_option verbose = { .name = "--verbose" };
	const struct verb_option *o;
	char name[100];

	snprintf(name, sizeof name, "%.*s", (int)strcspn(word, "="), word);
	if (strcmp(name, verbose.name) == 0)
		return &verbose;
	o = own_option(v, name);
	for (size_t i = 0; o == NULL && i < sizeof same / sizeof *same; i++)
		if (globs_match(same[i].words, name) &&
		    (o = own_option(v, same[i].name)) != NULL &&
		    strcmp(o->name, "--to") == 0 &&
		    strcmp(o->value, "HOST") != 0)
			o = NULL; /* that is a file or a time */
	return o != NULL || v->list == NULL ? o : row_filter_option(name);
}

const char *
verb_misuse(const struct verb *v, const char *option)
{
	static const struct {
		const char *command, *options, *advice;
	} misuses[] = {
		{ "protect", "--interval",
		    "; use --backup for backups, or --every for the replica" },
		{ "restore", "--as --backup --stop --store --disk --file",
		    "; for a backup, run: xendeck backup restore" },
		{ "rewind", "--as --isolated --full --start --yes --dry-run",
		    "; to go back, add --to POINT or --undo" },
		{ "update", "--all -a", "; without a HOST, it updates all" },
	};

	for (size_t i = 0; i < sizeof misuses / sizeof *misuses; i++)
		if (strcmp(misuses[i].command, v->name) == 0 &&
		    globs_match(misuses[i].options, option))
			return misuses[i].advice;
	return "";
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

int
verb_word_length(const char *s)
{
	int n = 0, depth = 0;
	bool quoted = false;

	for (; s[n] != '\0' && (s[n] != ' ' || depth > 0 || quoted); n++) {
		depth += (s[n] == '[') - (s[n] == ']');
		quoted ^= s[n] == '`';
	}
	return n;
}

struct verb_operands
verb_operands(const struct verb *v)
{
	struct verb_operands o = { .many = strstr(v->args, "...") != NULL };

	for (const char *s = v->args; *s != '\0'; o.n++) {
		int n = verb_word_length(s);

		o.least += *s != '[' || s[n - 1] != ']';
		s += n + (s[n] == ' ');
	}
	return o;
}

/* The option that ends its name; or NULL. */
static const struct verb_option *
naming_option(const struct verb *v)
{
	return ends_with_option(v) ? own_option(v, strrchr(v->name, ' ') + 1) :
				     NULL;
}

/* What follows the name: the value of that option, and the operands. Returns
 * out. */
static const char *
after_name(char out[VERB_USAGE_MAX], const struct verb *v, const char *args)
{
	const struct verb_option *o = naming_option(v);
	const char *value = o != NULL ? o->value : NULL;

	snprintf(out, VERB_USAGE_MAX, "%s%s%s", value != NULL ? value : "",
	    value != NULL ? " " : "", args);
	return out;
}

void
verb_describe(char *out, size_t size, const struct verb *v)
{
	char args[VERB_USAGE_MAX];

	after_name(args, v, v->line_args != NULL ? v->line_args : v->args);
	snprintf(out, size, "%s%s%s: %s", v->name, args[0] != '\0' ? " " : "",
	    args, v->help);
}

const char *
verb_synopsis(char out[VERB_USAGE_MAX], const struct verb *v)
{
	const struct verb_option *o;

	after_name(out, v, v->args);
	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++) {
		size_t n = strlen(out);
		bool required = leads("required:", o->help) > 0;

		/* These come last, and are for scripts and other machines. */
		if (o == format_options(v) || o == repeat_options(v) ||
		    o == file_options(v->files))
			break;
		if (o == naming_option(v))
			continue;
		snprintf(out + n, VERB_USAGE_MAX - n,
		    required ? "%s%s%s%s" : "%s[%s%s%s]", n > 0 ? " " : "",
		    o->name, o->value != NULL ? " " : "",
		    o->value != NULL ? o->value : "");
	}
	return out;
}
