/* Finds the names that a type of word stands for. It never waits for a host. */
#include "tui/cli/complete_value.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/items.h"
#include "core/config/confkey.h"
#include "core/config/confstore.h"
#include "core/planner/goal.h"
#include "tui/session/seen.h"
#include "tui/session/session.h"

/* --- Names on the hosts --- */

static void
ask_hosts(struct words *out, const struct verb_ctx *ctx, enum seen_kind kind)
{
	struct inventory_want want = { .parts = WANT_POOLS | WANT_TEMPLATES |
		    WANT_ISOS };
	struct session s;

	if (verb_session(ctx, &s, false) != 0)
		return;
	s.brief = s.calm = true;
	session_await(&s, NEED_DEFS);
	if (ctx->demo)
		want.parts |= WANT_BACKUPS;
	verb_read_inventory(&s, want);
	seen_in_model(out, s.model, kind);
	session_close(&s);
}

/* After ha enable, commands run on guard's host and leave no names here. A
 * child fetches them for the next Tab. It has no terminal, so it cannot prompt.
 */
static void
refresh_in_background(struct completion *c)
{
	int null;

	if (conf_ha_cluster(c->conf) == CONF_NO_CLUSTER ||
	    !seen_claim_refresh(c->conf) || fork() != 0)
		return;
	null = open("/dev/null", O_RDWR);
	if (null < 0 || setsid() < 0)
		_exit(1);
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		dup2(null, fd);
	ask_hosts(&c->found, c->ctx, SEEN_VMS);
	_exit(0);
}

static void
find_seen(struct words *out, struct completion *c, enum seen_kind kind)
{
	if (!c->ctx->demo) {
		seen_read(out, c->conf, kind);
		refresh_in_background(c);
	} else if (kind != SEEN_VMS) {
		ask_hosts(out, c->ctx, kind);
	}
}

static void
add_vms(struct completion *c)
{
	find_seen(&c->found, c, SEEN_VMS);
	for (size_t i = 0; i < c->conf->nvms; i++)
		if (!globs_is_pattern(c->conf->vms[i].match))
			words_append(&c->found, c->conf->vms[i].match);
	for (size_t i = 0; i < c->conf->sim.nvms; i++)
		words_append(&c->found, c->conf->sim.vms[i].name);
}

static void
add_backups(struct completion *c)
{
	struct words all = { 0 };

	find_seen(&all, c, SEEN_BACKUPS);
	for (size_t i = 0; c->operands.n > 0 && i < all.n; i++) {
		const char *vm = c->operands.v[0];
		size_t n = strlen(vm);

		if (strncmp(all.v[i], vm, n) == 0 && all.v[i][n] == '/')
			words_append(&c->found, all.v[i] + n + 1);
	}
	words_free(&all);
}

/* --- Names in the configuration --- */

static void
add_entries(struct completion *c, enum conf_section_id section)
{
	struct confkey k;

	for (size_t i = 0;
	     confkey_entry_at(&k, c->conf, confkey_kind(section), i) != NULL;
	     i++)
		words_append(&c->found, k.name);
}

static void
add_stores(struct completion *c)
{
	struct confstore_list stores = confstore_all(c->conf);

	for (size_t i = 0; i < stores.n; i++)
		words_append(&c->found, stores.v[i]);
}

void
complete_themes(struct completion *c)
{
	for (size_t i = 0; i < CONF_THEMES; i++)
		words_append(&c->found, conf_theme_names[i]);
	for (size_t i = 0; i < c->conf->nthemes; i++)
		words_append(&c->found, c->conf->themes[i].name);
}

/* Only up to the next dot, as all keys would fill many screens. */
static void
add_keys_of(struct completion *c, struct confkey k)
{
	char key[CONFKEY_TEXT], *dot;

	for (k.setting = conf_sections[k.kind->section].settings;
	     k.setting->name != NULL; k.setting++) {
		confkey_text(key, &k);
		dot = strchr(key + strnlen(key, strlen(c->begun)), '.');
		if (dot != NULL)
			dot[1] = '\0';
		words_append(&c->found, key);
	}
}

static void
add_keys(struct completion *c)
{
	struct confkey k;

	for (const struct confkind *kind = confkinds; kind->word != NULL;
	     kind++)
		for (size_t i = 0;
		     confkey_entry_at(&k, c->conf, kind, i) != NULL; i++)
			add_keys_of(c, k);
}

static void
add_words(struct completion *c, const struct conf_word *w)
{
	for (; w != NULL && w->word != NULL; w++)
		words_append(&c->found, w->word);
}

/* Keys and values take turns. */
static void
add_values(struct completion *c)
{
	const struct words *before = &c->operands;
	struct confkey k;

	if (before->n % 2 == 0) {
		add_keys(c);
		return;
	}
	if (confkey_parse(&k, before->v[before->n - 1], NULL) != 0 ||
	    k.setting == NULL)
		return;
	add_words(c, k.setting->words);
	if (k.setting->type == CONF_BOOL) {
		words_append(&c->found, "true");
		words_append(&c->found, "false");
	}
}

static void
add_intervals(struct completion *c)
{
	add_words(c, conf_intervals);
}

static void
add_goals(struct completion *c)
{
	for (unsigned i = 0; i < REORG_GOALS; i++)
		words_append(&c->found, goal_name(i));
}

/* --- Types --- */

/* Each has one source. */
static const struct source {
	unsigned type;
	void (*add)(struct completion *c);
	enum conf_section_id section;
	enum seen_kind seen;
} sources[] = {
	{ IS_CLUSTER, .section = CONF_CLUSTER },
	{ IS_COMMAND, .section = CONF_COMMAND },
	{ IS_GOAL, .add = add_goals },
	{ IS_GROUP, .section = CONF_GROUP },
	{ IS_HOST, .section = CONF_HOST },
	{ IS_INTERVAL, .add = add_intervals },
	{ IS_ISO, .seen = SEEN_ISOS },
	{ IS_NETWORK, .section = CONF_NETWORK },
	{ IS_POINT, .add = add_backups },
	{ IS_POOL, .seen = SEEN_POOLS },
	{ IS_SETTING, .add = add_keys },
	{ IS_STORE, .add = add_stores },
	{ IS_TEMPLATE, .seen = SEEN_TEMPLATES },
	{ IS_VALUE, .add = add_values },
	{ IS_VM, .add = add_vms },
	{ IS_VOLUME, .seen = SEEN_VOLUMES },
};

static void
add_choices(struct completion *c, const char *choices)
{
	char word[GLOBS_WORD];

	for (const char *s = choices; *s != '\0'; s = items_next(s, "|")) {
		snprintf(word, sizeof word, "%.*s", (int)strcspn(s, "|"), s);
		if (islower((unsigned char)word[0]))
			words_append(&c->found, word);
	}
}

void
complete_value(struct completion *c, unsigned type, const char *name)
{
	for (size_t i = 0; i < sizeof sources / sizeof *sources; i++) {
		const struct source *s = &sources[i];

		if ((type & s->type) == 0)
			continue;
		if (s->add != NULL)
			s->add(c);
		else if (s->section != CONF_TOP)
			add_entries(c, s->section);
		else
			find_seen(&c->found, c, s->seen);
	}
	if ((type & IS_CHOICE) != 0)
		add_choices(c, name);
}
