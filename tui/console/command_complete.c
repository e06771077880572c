/* What Tab offers on the `:` line. */
#include "tui/console/command_complete.h"

#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "tui/call/parse.h"
#include "tui/console/command.h"
#include "tui/console/command_words.h"
#include "tui/table/table.h"

/* Where the last of the words begins. */
static size_t
last_word(const char *args, size_t n)
{
	while (n > 0 && args[n - 1] != ' ')
		n--;
	return n;
}

size_t
command_complete_column(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	(void)a;
	for (size_t i = 0; i < table_ncolumns; i++)
		words_offer(out, args, n, table_columns[i].id);
	return 0;
}

size_t
command_complete_theme(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	const struct conf *c = model_conf(a->model);

	for (size_t i = 0; i < CONF_THEMES; i++)
		words_offer(out, args, n, conf_theme_names[i]);
	for (size_t i = 0; i < c->nthemes; i++)
		words_offer(out, args, n, c->themes[i].name);
	return 0;
}

size_t
command_complete_list(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	size_t from = last_word(args, n);

	if (from == 0) {
		words_offer(out, args, n, "hosts");
		words_offer(out, args, n, "vms");
	}
	name_offer(a->model, args + from, n - from, true, out);
	return from;
}

size_t
command_complete_plan(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	size_t from = last_word(args, n);

	for (unsigned i = 0; from == 0 && i < REORG_GOALS; i++)
		words_offer(out, args, n, goal_name(i));
	if (from > 0)
		name_offer(a->model, args + from, n - from,
		    strncmp(args, "place", 5) == 0, out);
	return from;
}

size_t
command_complete_if(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	size_t from = last_word(args, n);

	for (size_t i = 0; from == 0 && suppose_word(i) != NULL; i++)
		words_offer(out, args, n, suppose_word(i));
	if (from > 0)
		name_offer(a->model, args + from, n - from, true, out);
	return from;
}

size_t
command_complete_maintenance(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	size_t from = last_word(args, n);

	if (from == 0)
		name_offer(a->model, args, n, false, out);
	words_offer(out, args + from, n - from, "on");
	words_offer(out, args + from, n - from, "off");
	return from;
}

size_t
command_complete_run(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	const struct conf *c = model_conf(a->model);
	size_t from = strcspn(args, " ");

	if (from >= n) {
		for (size_t i = 0; i < c->ncommands; i++)
			words_offer(out, args, n, c->commands[i].name);
		return 0;
	}
	from += strspn(args + from, " ");
	from = from < n ? from : n;
	name_offer(a->model, args + from, n - from, true, out);
	return from;
}

size_t
command_complete_filter(const struct app *a, const char *args, size_t n,
    struct words *out)
{
	for (size_t i = 1; i < a->ui.saved.n; i++)
		words_offer(out, args, n, a->ui.saved.v[i].name);
	name_offer(a->model, args, n, true, out);
	return 0;
}

static void
offer_options(const struct verb *v, const char *prefix, size_t n,
    struct words *out)
{
	const struct verb_option *o;

	for (size_t i = 0; (o = verb_option_at(v, i)) != NULL; i++)
		if (strcmp(o->name, "--json") != 0 &&
		    strcmp(o->name, "--format") != 0 &&
		    strcmp(o->name, "--if-needed") != 0)
			words_offer(out, prefix, n, o->name);
}

static bool
follows_host_option(const char *args, size_t at)
{
	while (at > 0 && args[at - 1] == ' ')
		at--;
	return at >= 4 &&
	    (strncmp(args + at - 4, "--to", 4) == 0 ||
		strncmp(args + at - 4, "--on", 4) == 0);
}

/* The VM first, whose name may have blanks; then a host, if it takes one. */
static size_t
complete_action(const struct app *a, const struct action_info *action,
    const char *args, size_t n, struct words *out)
{
	char before[OBS_NAME_MAX + 1];
	size_t rest;

	snprintf(before, sizeof before, "%.*s", (int)n, args);
	rest = command_vm_length(a->model, before);
	if (rest == 0 || before[rest] == '\0') {
		for (size_t i = 0; i < model_nvms(a->model); i++)
			words_offer(out, args, n,
			    model_vm_at(a->model, i)->name);
		return 0;
	}
	rest += strspn(before + rest, " ");
	if (action->arg == ARG_HOST)
		name_offer(a->model, args + rest, n - rest, false, out);
	return rest;
}

static size_t
complete_arguments(const struct app *a, const struct verb *v, const char *args,
    size_t n, struct words *out)
{
	size_t from = last_word(args, n);
	bool vms = !verb_begins_with(v, IS_HOST) || verb_begins_with(v, IS_VM);

	if (v->complete != NULL)
		return v->complete(a, args, n, out);
	if (from < n && args[from] == '-') {
		offer_options(v, args + from, n - from, out);
		return from;
	}
	if (follows_host_option(args, from))
		vms = false;
	else if (v->action != NULL)
		return complete_action(a, v->action, args, n, out);
	else if (verb_operands(v).n == 0)
		return n;
	/* All of it may begin a name with blanks. */
	name_offer(a->model, args, n, vms, out);
	if (out->n > 0)
		return 0;
	name_offer(a->model, args + from, n - from, vms, out);
	return from;
}

static void
offer_commands(const struct app *a, const char *prefix, size_t n,
    struct words *out)
{
	FOR_EACH_VERB (v, a->nouns)
		if (v->help != NULL && verb_in_console(v))
			words_offer(out, prefix, n, v->name);
	for (size_t i = 0; i < a->keys.n; i++)
		if (command_is_key(a, &a->keys.v[i]))
			words_offer(out, prefix, n, a->keys.v[i].name);
}

size_t
command_complete(void *arg, const char *text, size_t at, struct words *out)
{
	const struct app *a = arg;
	const char *args;
	const struct parse_head head = parse_find_in(a->nouns, text, &args);
	const struct verb *v = head.verb;
	size_t from = strspn(text, " "), after = (size_t)(args - text),
	       end = after;
	bool named;

	while (end > 0 && text[end - 1] == ' ')
		end--;
	named = v != NULL && verb_in_console(v) && at > end &&
	    (head.has_verb || at > after);
	from = from < at ? from : at;
	after = after < at ? after : at;
	/* A command's first argument may also begin a subcommand. */
	if (!named || at > after)
		offer_commands(a, text + from, at - from, out);
	if (named && out->n == 0)
		return after +
		    complete_arguments(a, v, text + after, at - after, out);
	/* Names come in once something was typed: there may be thousands. */
	if (!named && at > from)
		name_offer(a->model, text + from, at - from, true, out);
	return from;
}
