/* From a line to what it does: a command, something that has a key, or a name
 * to go to, in this order, so that no VM's name can take a command away. The
 * answer to anything else is one sentence. */
#include "tui/console/command.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "core/base/globs.h"
#include "core/base/suggest.h"
#include "core/base/uuid.h"
#include "core/model/absent.h"
#include "tui/call/parse.h"
#include "tui/console/app_action_whom.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command_act.h"
#include "tui/console/command_verb.h"
#include "tui/console/command_words.h"
#include "tui/session/target.h"

/* What fingers type elsewhere. */
static const struct {
	const char *typed, *means;
} aliases[] = {
	{ "q", "quit" }, { "q!", "quit" }, { "qa", "quit" }, { "h", "help" },
	{ "?", "help" }, { "x", "quit" }, { "exit", "quit" },
	/* What it was called, where no VM can be meant. */
	{ "save", "keep" },
};

static const char *
skip_blanks(const char *s)
{
	return s + strspn(s, " ");
}

/* --- Names ------------------------------------------------------------------- */

static bool
same(const char *a, const char *b, bool exact)
{
	return (exact ? strcmp(a, b) : strcasecmp(a, b)) == 0;
}

/* "prod/web1": the VM that is meant where a name is ambiguous. */
static bool
find_qualified(const struct model *m, const char *name, struct row_id *id)
{
	struct targets t = { 0 };
	bool many, found = strchr(name, '/') != NULL &&
	    targets_add(&t, m, name, &many, NULL) == 0 && !many;

	if (found)
		*id = (struct row_id){ ROW_VM, t.v[0],
			model_vm(m, t.v[0])->host };
	targets_free(&t);
	return found;
}

static bool
find(const struct model *m, const char *name, bool exact, struct row_id *id)
{
	const struct conf *c = model_conf(m);

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (same(model_host(m, i)->name, name, exact)) {
			*id = (struct row_id){ ROW_HOST, i, MODEL_NONE };
			return true;
		}
	FOR_EACH_VM (vm, m) {
		char uuid[UUID_STR];

		uuid_format(uuid, &vm->uuid);
		if (same(vm->name, name, exact) || same(uuid, name, exact)) {
			*id = (struct row_id){ ROW_VM, vm->id, vm->host };
			return true;
		}
	}
	for (uint32_t i = 0; i < c->nclusters; i++)
		if (same(c->clusters[i].name, name, exact)) {
			*id = (struct row_id){ ROW_CLUSTER, i, MODEL_NONE };
			return true;
		}
	return false;
}

bool
name_find(const struct model *m, const char *name, struct row_id *id)
{
	return find(m, name, true, id) || find_qualified(m, name, id) ||
	    find(m, name, false, id);
}

void
name_offer(const struct model *m, const char *prefix, size_t n, bool vms,
    struct words *out)
{
	const struct conf *c = model_conf(m);

	for (uint32_t i = 0; i < model_nhosts(m); i++)
		words_offer(out, prefix, n, model_host(m, i)->name);
	if (!vms)
		return;
	for (uint32_t i = 0; i < c->nclusters; i++)
		words_offer(out, prefix, n, c->clusters[i].name);
	for (size_t i = 0; i < model_nvms(m); i++)
		words_offer(out, prefix, n, model_vm_at(m, i)->name);
}

const char *
name_suggest(const struct model *m, const char *word, char *text,
    size_t size)
{
	struct suggest s;

	suggest_start(&s, word);
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		suggest_offer(&s, model_host(m, i)->name);
	for (size_t i = 0; i < model_nvms(m); i++)
		suggest_offer(&s, model_vm_at(m, i)->name);
	return suggest_text(&s, text, size);
}

void
command_say_unknown(struct app *a, const char *what, const char *name)
{
	struct err err;
	char hint[200];

	name_suggest(a->model, name, hint, sizeof hint);
	err_set(&err, ERR_FAILED, "no %s is called \"%.80s\"%s", what, name,
	    hint);
	absent_explain(&err, a->model, MODEL_NONE, "a VM called \"%.80s\"%s",
	    name, hint);
	app_say(a, STYLE_WARN, "%c%s", toupper((unsigned char)err.msg[0]),
	    err.msg + 1);
}

bool
command_named(struct app *a, const char *name, struct row_id *id)
{
	char hint[400];

	if (target_count(a->model, name, hint, sizeof hint) > 1) {
		app_say(a, STYLE_WARN, "\"%.80s\" may be %s: choose one.", name,
		    hint);
		return false;
	}
	if (name_find(a->model, name, id))
		return true;
	command_say_unknown(a, "host or VM", name);
	return false;
}

/* --- Finding a command --------------------------------------------------------- */

static const char *
unalias(const char *name)
{
	for (size_t i = 0; i < sizeof aliases / sizeof aliases[0]; i++)
		if (strcmp(aliases[i].typed, name) == 0)
			return aliases[i].means;
	return name;
}

bool
command_is_key(const struct app *a, const struct binding *b)
{
	return b != NULL && (b->contexts & CTX_VIEW) != 0 &&
	    (!b->demo || a->demo);
}

/* --- Running ------------------------------------------------------------------- */

static void
unknown(struct app *a, const char *name, const char *line)
{
	char hint[400] = "";
	const char *near = noun_nearest(a->nouns, name);
	struct suggest s;

	suggest_start(&s, name);
	FOR_EACH_VERB (v, a->nouns)
		if (!verb_in_shell(v))
			suggest_offer(&s, v->name);
	for (size_t i = 0; i < a->keys.n; i++)
		if (command_is_key(a, &a->keys.v[i]))
			suggest_offer(&s, a->keys.v[i].name);
	if (near != NULL)
		s.best = near;
	if (s.best != NULL)
		suggest_text(&s, hint, sizeof hint);
	else
		name_suggest(a->model, line, hint, sizeof hint);
	app_say(a, STYLE_WARN, "\"%.80s\" is not a command, host or VM%s", line,
	    hint[0] != '\0' ? hint : "; Tab shows all.");
}

/* A filter for that name alone. */
static void
put_name_filter(char out[UI_FILTER_MAX], const char *name)
{
	size_t n = (size_t)snprintf(out, UI_FILTER_MAX, "name=\"");

	for (; *name != '\0' && n < UI_FILTER_MAX - 3; name++) {
		if (*name == '"' || *name == '\\')
			out[n++] = '\\';
		out[n++] = *name;
	}
	snprintf(out + n, UI_FILTER_MAX - n, "\"");
}

/* The next one is a key away. */
static void
tell_of_namesakes(struct app *a, const char *name)
{
	char all[200], key[KEYMAP_NAME];
	size_t n = target_count(a->model, name, all, sizeof all);

	if (n < 2)
		return;
	put_name_filter(a->ui.searched, name);
	app_say(a, STYLE_WARN, "%zu VMs have that name: %s. %s goes to the "
	    "next.", n, all, keymap_first(key, &a->keys, "next-hit"));
}

static bool
go_to_name(struct app *a, const char *name)
{
	const struct vm *vm;
	struct row_id id;

	if (!name_find(a->model, name, &id))
		return false;
	app_reveal(a, id);
	vm = id.kind == ROW_VM ? model_vm(a->model, id.id) : NULL;
	if (vm != NULL && same(vm->name, name, false))
		tell_of_namesakes(a, vm->name);
	return true;
}

static void
say_verbs(struct app *a, const struct parse_head *head, const char *text)
{
	struct buf list = BUF_INIT(BUF_UNLIMITED);
	struct words typed = { 0 }, verbs = { 0 };
	char word[GLOBS_WORD];
	struct err err;

	while (globs_word(&text, word))
		words_append(&typed, word);
	parse_refuse(a->nouns, head, typed.v, &err);
	noun_verbs(&verbs, a->nouns, head->noun);
	for (size_t i = 0; i < verbs.n; i++)
		buf_printf(&list, "%s%s", i > 0 ? ", " : "", verbs.v[i]);
	if (strchr(err.msg, '?') != NULL)
		command_say(a, &err);
	else
		app_say(a, STYLE_WARN, "The verbs of %s: %s.", head->noun->name, list.p);
	buf_free(&list);
	words_free(&verbs);
	words_free(&typed);
}

static bool
is_key_or_name(const struct app *a, const char *text)
{
	struct row_id id;

	return command_is_key(a, keymap_named(&a->keys, unalias(text))) ||
	    name_find(a->model, text, &id);
}

/* A key or a name comes before a guessed command, and a key before an action
 * without a VM at hand. */
static struct parse_head
find_command(struct app *a, const char *text, const char **args)
{
	const struct parse_head none = { .verb = NULL };
	const struct parse_head h = parse_find_in(a->nouns, text, args);

	if (!h.is_exact && is_key_or_name(a, text) && unalias(text) == text)
		return none;
	if (h.verb != NULL && (h.verb->action == NULL || **args != '\0' ||
	    (a->ui.time.mode == TIME_NOW && app_action_whom_any(a))))
		return h;
	if (unalias(text) != text)
		return parse_find_in(a->nouns, unalias(text), args);
	return command_is_key(a, keymap_named(&a->keys, text)) ? none : h;
}

bool
command_is_known(const struct app *a, const char *text)
{
	const char *args;

	return (parse_find_in(a->nouns, unalias(text), &args).is_exact &&
	    args[0] == '\0') || is_key_or_name(a, text);
}

void
command_run(struct app *a, const char *line)
{
	char text[LINEEDIT_MAX], name[LINEEDIT_MAX];
	const struct binding *b;
	struct parse_head head;
	const struct verb *v;
	const char *args;
	bool known;

	snprintf(text, sizeof text, "%s", skip_blanks(line));
	for (size_t n = strlen(text); n > 0 && text[n - 1] == ' '; n--)
		text[n - 1] = '\0';
	if (text[0] == '\0')
		return;
	snprintf(name, sizeof name, "%.*s", (int)strcspn(text, " "), text);
	head = find_command(a, text, &args);
	v = head.verb;
	b = keymap_named(&a->keys, unalias(name));
	known = v != NULL && verb_in_console(v);
	if (known && v->action != NULL) {
		command_act(a, v, args);
		return;
	}
	if (known && command_call(a, v, args))
		return;
	if (command_is_key(a, b) && strcmp(name, text) == 0)
		app_act(a, b);
	else if (go_to_name(a, text))
		return;
	else if (known || command_is_key(a, b))
		app_say(a, STYLE_WARN, "%s takes no arguments.",
		    known ? v->name : name);
	else if (v != NULL)
		app_say(a, STYLE_WARN, "Run that in a shell: xendeck %s", text);
	else if (head.noun != NULL)
		say_verbs(a, &head, text);
	else
		unknown(a, name, text);
}
