/* What the palette offers: every command, the screens, the settings, and the
 * VMs, hosts and clusters. */
#include "tui/console/app_palette_fill.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/config/confkey.h"
#include "core/model/bootentry.h"
#include "core/model/lost.h"
#include "core/model/wanted.h"
#include "tui/call/parse.h"
#include "tui/call/verb_act_parse.h"
#include "tui/console/app_cmd.h"
#include "tui/console/command.h"
#include "tui/console/command_row.h"
#include "tui/views/palette_search.h"
#include "tui/views/palette_words.h"
#include "tui/views/view.h"

enum { FOR_PLACE = FOR_CLUSTER | FOR_HOST, FOR_LOST = 1 << 20 };

/* A row's first entries, which fit on 80x24. Of a lost VM, the replica comes
 * first: a restore over it keeps both. */
static const struct {
	const char *name;
	unsigned subjects;
} everyday[] = {
	{ "replica choose", FOR_LOST },
	{ "status", FOR_PLACE },
	{ "repair", FOR_VM },
	{ "start", FOR_VM },
	{ "console", FOR_VM },
	{ "unpause", FOR_VM },
	{ "stop", FOR_VM },
	{ "reboot", FOR_VM },
	{ "migrate", FOR_VM },
	{ "set", FOR_VM },
	{ "rule set", FOR_VM },
	{ "snapshot create", FOR_VM },
	{ "snapshot list", FOR_VM },
	{ "protect", FOR_VM },
	{ "backup create", FOR_VM },
	{ "backup restore", FOR_VM | FOR_LOST },
	{ "backup list", FOR_LOST },
	{ "check add", FOR_VM },
	{ "create", FOR_PLACE },
	{ "shell", FOR_HOST },
	{ "maintenance", FOR_HOST },
	{ "failover", FOR_HOST },
	{ "failback", FOR_HOST },
	{ "update", FOR_PLACE },
	{ "protection", FOR_PLACE },
	{ "forecast", FOR_PLACE },
	{ "rules", FOR_PLACE },
	{ "notify add", FOR_CLUSTER },
	{ "host add", FOR_CLUSTER },
	{ "ha enable", FOR_CLUSTER },
	{ "stats", FOR_PLACE | FOR_VM },
	{ "settings", FOR_PLACE },
	{ "doctor", FOR_PLACE },
	{ "clone", FOR_VM },
	{ "delete", FOR_VM | FOR_LOST },
};

enum { EVERYDAY = sizeof everyday / sizeof everyday[0] };

struct filling {
	struct app *a;
	struct palette *p;
	struct command_row row;
	bool is_lost;  /* the row's VM */
	bool shows_vm; /* so that a VM's keys work, although it is not home */
	const struct verb
	    *everyday[EVERYDAY + 1]; /* of that row; ends with NULL */
};

/* --- Standing and key --- */

static bool
fits_vm(const struct verb *v, const struct vm *vm, const struct model *m)
{
	if (v->action != NULL)
		return action_fits(verb_act_kind(v), vm) ||
		    (verb_act_kind(v) == ACTION_SHUTDOWN &&
			(wanted_is_missing(m, vm) || vm->crashed ||
			    bootentry_has_failed(m, vm)));
	return v->fits == NULL || v->fits(vm, m);
}

/* Of marked VMs, it has to fit one. */
static bool
fits(const struct filling *f, const struct verb *v)
{
	const struct model *m = f->a->model;

	if (!f->row.marks)
		return f->row.vm == NULL || fits_vm(v, f->row.vm, m);
	if (v->action == NULL && !command_row_takes_marks(v))
		return false;
	FOR_EACH_VM (vm, m)
		if (marks_has(&f->a->ui.marks, vm->id) && fits_vm(v, vm, m))
			return true;
	return false;
}

static void
find_everyday(struct filling *f)
{
	const unsigned kind = f->is_lost ? FOR_LOST : f->row.about.kind;
	const char *rest;
	size_t n = 0;

	for (size_t i = 0; i < EVERYDAY; i++) {
		const char *name = everyday[i].name;
		const struct verb *v = noun_command(f->a->nouns, name);

		if (v == NULL) /* the console's own */
			v = parse_find_in(f->a->nouns, name, &rest).verb;
		if (v != NULL && (everyday[i].subjects & kind) != 0)
			f->everyday[n++] = v;
	}
}

static bool
is_everyday(const struct filling *f, const struct verb *v)
{
	for (size_t i = 0; f->everyday[i] != NULL; i++)
		if (f->everyday[i] == v)
			return true;
	return false;
}

static enum palette_standing
standing_of(const struct filling *f, const struct verb *v, bool is_whole)
{
	if (!verb_in_console(v))
		return STANDING_SHELL;
	if ((v->subjects & f->row.about.kind) == 0)
		return v->rare ? STANDING_OTHER_RARE : STANDING_OTHER;
	if (!fits(f, v))
		return STANDING_UNFIT;
	if (is_whole && is_everyday(f, v))
		return STANDING_EVERYDAY;
	if (f->is_lost)
		return STANDING_OTHER;
	return v->rare ? STANDING_ROW_RARE : STANDING_ROW;
}

/* NULL unless the view is a list with keys of its own. */
static const struct listing_key *
list_keys(const struct filling *f)
{
	return app_layer(f->a)->view == VIEW_LIST ? f->a->ui.list.table.keys :
						    NULL;
}

/* The binding's letter, if that does the same on this screen. */
static char
letter_of(const struct filling *f, const struct binding *b)
{
	uint32_t key = b != NULL ? keymap_shown(b) : 0;
	const struct binding *here;

	if (key <= ' ' || key >= 0x7f)
		return '\0';
	for (const struct listing_key *k = list_keys(f);
	     k != NULL && k->key != 0; k++)
		if ((uint32_t)k->key == key)
			return '\0';
	here = keymap_find(&f->a->keys, ui_context(&f->a->ui), key, f->a->demo);
	if (here == b || (here == NULL && f->shows_vm && keymap_is_of_vm(b)))
		return (char)key;
	return '\0';
}

static char
letter_of_command(const struct filling *f, const struct verb *v)
{
	for (const struct listing_key *k = list_keys(f);
	     k != NULL && k->key != 0; k++)
		if (noun_command(f->a->nouns, k->command) == v)
			return k->key;
	if (v->key == NULL || (v->subjects & f->row.about.kind) == 0)
		return '\0';
	return letter_of(f, keymap_named(&f->a->keys, v->key));
}

/* --- Commands --- */

static void
add_words_of(struct filling *f, struct palette_entry *e, const struct verb *v)
{
	const struct noun *n = noun_of(f->a->nouns, v);
	char name[NOUN_TEXT];

	if (n->name != NULL) {
		snprintf(name, sizeof name, "%s %s", n->name,
		    noun_verb_word(n, v));
		palette_search_by(f->p, e, FOUND_BY_NAME, name);
	}
	palette_search_by(f->p, e, FOUND_BY_NAME, v->name);
	palette_search_by(f->p, e, FOUND_BY_CALLING, v->callings);
	palette_search_by(f->p, e, FOUND_BY_WORDS, v->search);
	if (n->name != NULL && (verb_code(v)->subjects & FOR_VM) != 0)
		palette_search_by(f->p, e, FOUND_BY_WORDS, "vm");
	for (const struct verb_option *o = v->options;
	     o != NULL && o->name != NULL; o++)
		palette_search_by(f->p, e, FOUND_BY_HELP, o->name);
}

static void
add_command(struct filling *f, const struct verb *v)
{
	const struct verb *code = verb_code(v);
	struct palette_entry e = { .kind = PALETTE_COMMAND,
		.standing = standing_of(f, code, code == v),
		.title = v->title,
		.help = code == v ? v->help : NULL,
		.key = { letter_of_command(f, v) },
		.verb = v };
	char line[NOUN_TEXT];

	if (v->title == NULL)
		return;
	snprintf(line, sizeof line, ":%s", v->name);
	if (verb_in_shell(v))
		e.form = v->name;
	else
		e.note = line;
	if (code != v && code->fields == NULL && e.standing < STANDING_OTHER)
		e.standing = STANDING_OTHER; /* it takes nothing from the row */
	add_words_of(f, palette_add(f->p, &e), v);
}

static void
add_field(struct filling *f, const struct palette_field *field)
{
	const struct verb *v = noun_command(f->a->nouns, field->command);
	char form[NOUN_TEXT];
	struct palette_entry *e;

	if (v == NULL)
		return;
	snprintf(form, sizeof form, "%s %s", v->name, field->option);
	e = palette_add(f->p,
	    &(struct palette_entry){ .kind = PALETTE_COMMAND,
		.standing = standing_of(f, v, false),
		.title = field->title,
		.form = form,
		.verb = v,
		.argument = field->option });
	palette_search_by(f->p, e, FOUND_BY_CALLING, field->callings);
	palette_search_by(f->p, e, FOUND_BY_WORDS, "vm change");
}

static void
add_configured(struct filling *f)
{
	const struct conf *conf = model_conf(f->a->model);
	bool runs = f->row.vm != NULL && vm_main(f->row.vm) != NULL;

	for (size_t i = 0; i < conf->ncommands; i++) {
		const struct conf_command *c = &conf->commands[i];

		palette_search_by(f->p,
		    palette_add(f->p,
			&(struct palette_entry){ .kind = PALETTE_OWN,
			    .standing =
				runs ? STANDING_EVERYDAY : STANDING_OTHER,
			    .title = c->name,
			    .note = "your command",
			    .help = c->command,
			    .number = i }),
		    FOUND_BY_CALLING, c->name);
	}
}

static void
add_others(struct filling *f, bool that_act)
{
	FOR_EACH_VERB (v, f->a->nouns)
		if (v->use_of == NULL && !is_everyday(f, v) &&
		    (v->plan != NULL || v->action != NULL) == that_act)
			add_command(f, v);
}

/* Among equal hits, the earlier one wins. */
static void
add_commands(struct filling *f)
{
	find_everyday(f);
	for (size_t i = 0; f->everyday[i] != NULL; i++)
		add_command(f, f->everyday[i]);
	add_configured(f);
	FOR_EACH_VERB (v, f->a->nouns)
		if (v->use_of != NULL)
			add_command(f, v);
	for (const struct palette_field *x = palette_fields; x->command != NULL;
	     x++)
		add_field(f, x);
	add_others(f, false);
	add_others(f, true);
}

/* --- Screens, settings and rows --- */

static void
add_keys(struct filling *f)
{
	for (const struct palette_key *k = palette_keys; k->binding != NULL;
	     k++) {
		const struct binding *b = keymap_named(&f->a->keys, k->binding);
		struct palette_entry *e;

		if (!command_is_key(f->a, b))
			continue;
		e = palette_add(f->p,
		    &(struct palette_entry){ .kind = PALETTE_KEY,
			.standing = STANDING_OTHER,
			.title = k->title,
			.help = b->help,
			.key = { letter_of(f, b) },
			.argument = k->binding });
		palette_search_by(f->p, e, FOUND_BY_CALLING, k->callings);
		palette_search_by(f->p, e, FOUND_BY_WORDS,
		    str_begins(k->binding, "tab-") ? "show list" : "show");
	}
}

static void
add_section(struct filling *f, struct confkey k)
{
	char key[CONFKEY_TEXT], form[CONFKEY_TEXT + 16], title[NOUN_TEXT];

	for (k.setting = conf_sections[k.kind->section].settings;
	     k.setting->name != NULL; k.setting++) {
		struct palette_entry *e;

		if (k.setting->title == NULL ||
		    str_same(k.setting->name, k.kind->named_by))
			continue;
		snprintf(title, sizeof title, "Setting: %s", k.setting->title);
		snprintf(form, sizeof form, "config set %s",
		    confkey_text(key, &k));
		e = palette_add(f->p,
		    &(struct palette_entry){ .kind = PALETTE_SETTING,
			.standing = STANDING_SETTING,
			.title = title,
			.form = form,
			.help = k.setting->doc,
			.argument = key });
		palette_search_by(f->p, e, FOUND_BY_WORDS, "change");
	}
}

static void
add_entry_settings(struct filling *f, enum conf_section_id section,
    const char *name)
{
	struct confkey k = { .kind = confkey_kind(section) };

	if (name == NULL)
		return;
	snprintf(k.name, sizeof k.name, "%s", name);
	add_section(f, k);
}

/* The global ones, and those of the row's cluster, host and rules. */
static void
add_settings(struct filling *f)
{
	static const enum conf_section_id rules[] = { CONF_BACKUP, CONF_REPLICA,
		CONF_VM };
	const struct conf *conf = model_conf(f->a->model);
	const struct vm *vm = f->row.vm;
	struct confkey k;

	add_entry_settings(f, CONF_TOP, "");
	add_entry_settings(f, CONF_STORAGE, "");
	add_entry_settings(f, CONF_ALARMS, "");
	add_entry_settings(f, CONF_CLUSTER,
	    conf->nclusters == 1 ? conf->clusters[0].name :
				   f->row.about.cluster);
	add_entry_settings(f, CONF_HOST, f->row.about.host);
	for (size_t i = 0; vm != NULL && i < sizeof rules / sizeof *rules; i++)
		if (confkey_rule(&k, conf, rules[i], vm->cluster, vm->name) !=
		    NULL)
			add_section(f, k);
}

static void
add_row(struct filling *f, enum palette_kind kind, uint32_t id,
    const char *name, const char *note)
{
	palette_add(f->p,
	    &(struct palette_entry){ .kind = kind,
		.standing = STANDING_OTHER,
		.title = name,
		.note = note,
		.help = "go to its row",
		.number = id });
}

static void
add_rows(struct filling *f)
{
	const struct model *m = f->a->model;
	const struct conf *conf = model_conf(m);
	char note[OBS_NAME_MAX + 16];

	for (uint32_t i = 0; i < conf->nclusters; i++)
		add_row(f, PALETTE_CLUSTER, i, conf->clusters[i].name,
		    "cluster");
	FOR_EACH_HOST (h, m)
		add_row(f, PALETTE_HOST, h->id, h->name, "host");
	FOR_EACH_VM (vm, m) {
		snprintf(note, sizeof note, "VM in %s",
		    conf->clusters[vm->cluster].name);
		add_row(f, PALETTE_VM, vm->id, vm->name, note);
	}
}

/* Not a cluster's: there, "stop" must not mean the whole cluster. */
static const char *
noun_of_row(unsigned kind)
{
	static const struct {
		unsigned kind;
		const char *noun;
	} nouns[] = { { FOR_HOST, "host" }, { FOR_VOLUME, "volume" },
		{ FOR_POOL, "volume" }, { FOR_TEMPLATE, "template" },
		{ FOR_BACKUP, "backup" }, { FOR_ISO, "iso" },
		{ FOR_SETTING, "setting" } };

	for (size_t i = 0; i < sizeof nouns / sizeof *nouns; i++)
		if ((kind & nouns[i].kind) != 0)
			return nouns[i].noun;
	return NULL;
}

void
app_palette_fill(struct app *a)
{
	struct filling f = {
		.a = a, .p = &a->ui.palette, .shows_vm = command_row_shows_vm(a)
	};

	command_row(a, &f.row);
	f.is_lost = f.row.vm != NULL && lost_is(a->model, f.row.vm);
	f.p->noun = noun_of_row(f.row.about.kind);
	add_commands(&f);
	add_keys(&f);
	add_settings(&f);
	add_rows(&f);
}
