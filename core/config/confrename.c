/* A renamed VM keeps its settings. An entry that names it follows it. A pattern
 * stays, so the VM gets its values in a rule of its own, or joins its list.
 * Only backups or replicas that it lacked come from a pattern of its new name.
 * A namesake keeps what it has. */
#include "core/config/confrename.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/config/confinherit.h"
#include "core/config/confstore.h"

bool
confrename_is_named(const char *patterns, const char *name)
{
	char own[CONFKEY_NAME], word[GLOBS_WORD];

	confkey_escape(own, name);
	if (patterns != NULL && strcmp(patterns, own) == 0)
		return true;
	while (globs_word(&patterns, word))
		if (strcmp(word, own) == 0)
			return true;
	return false;
}

/* Whether an entry is still needed for the old name. */
static bool
stays(const struct confrename *r, bool has_cluster)
{
	return r->twin || (r->from_elsewhere && !has_cluster);
}

static bool
keeps_fewer(const struct conf_backup *was, const struct conf_backup *is)
{
	return is->keep_last < was->keep_last ||
	    confstore_keep_hourly(is) < confstore_keep_hourly(was) ||
	    is->keep_daily < was->keep_daily ||
	    is->keep_weekly < was->keep_weekly ||
	    is->keep_monthly < was->keep_monthly;
}

/* An interval of 0 means never. */
static bool
is_rarer(int64_t was_ms, int64_t is_ms)
{
	return was_ms > 0 && (is_ms == 0 || is_ms > was_ms);
}

/* Each rule may be NULL, for the defaults. */
static bool
backs_up_less(const struct conf *c, const struct conf_backup *old_rule,
    const struct conf_backup *new_rule)
{
	const struct confstore_list had = confstore_of(c, old_rule);
	const struct confstore_list has = confstore_of(c, new_rule);
	const struct conf_backup was =
	    confstore_rule(c, old_rule, CONFSTORE_MAIN);
	const struct conf_backup is =
	    confstore_rule(c, new_rule, CONFSTORE_MAIN);

	for (size_t i = 0; i < had.n; i++)
		if (!confstore_has(&has, had.v[i]))
			return true;
	if (is.exclude != NULL && !str_same(is.exclude, was.exclude))
		return true;
	if ((was.stop && !is.stop) || (was.freeze != NULL && is.freeze == NULL))
		return true;
	return is_rarer(was.every_ms, is.every_ms) || keeps_fewer(&was, &is);
}

static bool
names_controller(const struct conf_vm *rule)
{
	return rule != NULL && rule->domain_controller == TRI_YES;
}

/* `other` may be NULL, for the defaults. */
static bool
differs(const struct conf_setting *s, const void *rule, const void *other)
{
	if (other == NULL)
		return !conf_print_is_default(s, rule);
	if (conf_is_text(s))
		return !str_same(conf_get_text(s, rule),
		    conf_get_text(s, other));
	return conf_get(s, rule) != conf_get(s, other);
}

/* Whether any setting does. With only_taken, any that `rule` inherits. */
static bool
any_differs(enum conf_section_id section, const void *rule, const void *other,
    bool only_taken)
{
	for (const struct conf_setting *s = conf_sections[section].settings;
	     s->name != NULL; s++)
		if (confinherit_applies(section, s) &&
		    (!only_taken || confinherit_takes(section, rule, s)) &&
		    differs(s, rule, other))
			return true;
	return false;
}

/* The rule that an heir with that key would follow; or NULL. */
static const void *
parent_of(const struct conf *conf, const struct confkey *heir)
{
	const void *rule;
	struct confkey k;

	for (size_t i = 0;
	     (rule = confkey_entry_at(&k, conf, heir->kind, i)) != NULL; i++) {
		const bool same_cluster = str_same(k.cluster, heir->cluster);

		if (globs_covers(k.name, heir->name) &&
		    (same_cluster ? !str_same(k.name, heir->name) :
				    k.cluster[0] == '\0'))
			break;
	}
	return rule;
}

/* Gives the rule `to` the values of `rule`. It inherits those that its parent
 * has too, unless is_own says that they were chosen for this VM. */
static void
copy_rule(struct buf *changes, const struct conf *conf,
    const struct confkey *to, const void *rule, bool is_own)
{
	const enum conf_section_id section = to->kind->section;
	const bool is_heir = !is_own || confinherit_is_heir(section, rule);
	const void *parent = is_heir ? parent_of(conf, to) : NULL;
	const bool exists = confkey_entry(to, conf) != NULL;
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];
	bool has_schedule = false; /* then it inherits no "hourly" */

	confedit_add(changes, confkey_text(key, to), "match", to->name);
	confedit_add(changes, key, CONFINHERIT, is_heir ? "true" : NULL);
	for (const struct conf_setting *s = conf_sections[section].settings;
	     s->name != NULL; s++) {
		const bool is_inherited =
		    !has_schedule || !str_same(s->name, "hourly");

		if (!confinherit_applies(section, s))
			continue;
		if ((is_own && conf_print_is_own(section, s, rule)) ||
		    differs(s, rule, is_inherited ? parent : NULL)) {
			confedit_add(changes, key, s->name,
			    conf_print_is_default(s, rule) ?
				"" :
				conf_print_value(value, s, rule));
			has_schedule |= globs_match("every at", s->name);
		} else if (exists) {
			confedit_add(changes, key, s->name, NULL);
		}
	}
}

/* The rule that the VM has so far, with its key; or NULL. */
static const char *
present_rule(struct confkey *k, const struct confrename *r,
    enum conf_section_id section)
{
	const char *rule =
	    confkey_rule(k, r->conf, section, r->cluster, r->from);

	if (rule != NULL && r->isolated &&
	    !confrename_is_named(k->name, r->from))
		return NULL;
	return rule;
}

/* Whether the VM's own rule has the same values with only its match changed. */
static bool
can_stay_in_place(const struct confrename *r, const struct confkey *own,
    const void *rule)
{
	struct confkey renamed = *own;

	confkey_escape(renamed.name, r->to);
	return !any_differs(own->kind->section, rule,
	    parent_of(r->conf, &renamed), true);
}

/* Only the first rule that matches counts, so it may need another place.
 * Returns whether a value would differ without those changes. */
static bool
follow_rule(struct buf *changes, const struct confrename *r,
    enum conf_section_id section)
{
	struct confkey from, first, to = { .kind = confkey_kind(section) };
	const char *rule = present_rule(&from, r, section);
	const char *hiding =
	    confkey_rule(&first, r->conf, section, r->cluster, r->to);
	const bool is_own =
	    rule != NULL && confrename_is_named(from.name, r->from);
	const bool kept = !is_own || stays(r, from.cluster[0] != '\0');
	struct conf_vm defaults = { .match = NULL };
	char key[CONFKEY_TEXT];
	bool is_taken, is_needed;

	confkey_escape(to.name, r->to);
	is_taken = hiding != NULL && str_same(first.name, to.name);
	if (rule == NULL && (section != CONF_VM || is_taken || r->isolated))
		return false;
	if (rule == NULL) {
		conf_section_defaults(CONF_VM, &defaults);
		rule = (const char *)&defaults;
	}
	is_needed = any_differs(section, rule, hiding, false);
	if (!is_own && !is_taken && !is_needed)
		return false;
	if (!kept && !r->to_elsewhere && !is_taken &&
	    (hiding == NULL || hiding > rule) &&
	    can_stay_in_place(r, &from, rule)) {
		confedit_add(changes, confkey_text(key, &from), "match",
		    to.name);
		return is_needed;
	}
	if (r->conf->nclusters > 1 ||
	    (hiding != NULL && first.cluster[0] != '\0'))
		snprintf(to.cluster, sizeof to.cluster, "%s",
		    r->conf->clusters[r->cluster].name);
	copy_rule(changes, r->conf, &to, rule, is_own);
	if (!kept)
		confedit_add(changes, confkey_text(key, &from), NULL, NULL);
	return is_needed;
}

/* Whether the VM is in that list under only its old name. */
static bool
leaves(const struct confrename *r, const char *list)
{
	return globs_match(list, r->from) && !globs_match(list, r->to);
}

static void
put_list(struct buf *out, const struct confrename *r, const char *list,
    bool kept)
{
	bool listed = confrename_is_named(list, r->to);
	const bool is_named = confrename_is_named(list, r->from);
	char word[GLOBS_WORD], to[CONFKEY_NAME];

	confkey_list_word(to, r->to);
	while (globs_word(&list, word)) {
		bool is_old = confrename_is_named(word, r->from);

		if (!is_old || kept)
			buf_printf(out, "%s%s", out->len > 0 ? " " : "", word);
		if (is_old && !listed)
			buf_printf(out, "%s%s", out->len > 0 ? " " : "", to);
	}
	if (!is_named)
		buf_printf(out, " %s", to);
}

/* A group is left with one VM if that takes the name of a deleted partner. */
static bool
is_one_name(const char *list)
{
	return strchr(list, ' ') == NULL && !globs_is_pattern(list);
}

/* Returns whether the VM would leave a list without those changes. */
static bool
follow_lists(struct buf *changes, const struct confrename *r,
    enum conf_section_id section, const char *setting)
{
	bool is_needed = false;
	const struct confkind *kind = confkey_kind(section);
	const void *entry;
	struct confkey k;

	for (size_t i = 0;
	     (entry = confkey_entry_at(&k, r->conf, kind, i)) != NULL; i++) {
		const char *list =
		    conf_get_text(conf_find_setting(section, setting), entry);
		const char *cluster =
		    conf_get_text(conf_find_setting(section, "cluster"), entry);
		/* An action's list also names hosts. */
		bool is_host = section == CONF_REACTION &&
		    conf_find_host(r->conf, r->from) != CONF_NO_HOST;
		char key[CONFKEY_TEXT];
		struct buf words;

		if (!conf_about(r->conf, cluster, r->cluster) ||
		    (!confrename_is_named(list, r->from) &&
			(r->isolated || !leaves(r, list))))
			continue;
		is_needed |= leaves(r, list);
		buf_init(&words, BUF_UNLIMITED);
		put_list(&words, r, list, is_host || stays(r, cluster != NULL));
		confkey_text(key, &k);
		if (section == CONF_GROUP && is_one_name(words.p))
			confedit_add(changes, key, NULL, NULL);
		else
			confedit_add(changes, key, setting, words.p);
		buf_free(&words);
	}
	return is_needed;
}

bool
confrename_put(struct buf *changes, const struct confrename *r)
{
	bool is_needed;

	if (strcmp(r->from, r->to) == 0)
		return false;
	is_needed = follow_rule(changes, r, CONF_VM);
	is_needed |= follow_rule(changes, r, CONF_BACKUP);
	is_needed |= follow_rule(changes, r, CONF_REPLICA);
	is_needed |= follow_lists(changes, r, CONF_GROUP, "vms");
	is_needed |= follow_lists(changes, r, CONF_CHECK, "vms");
	is_needed |= follow_lists(changes, r, CONF_REACTION, "match");
	return is_needed;
}

void
confrename_put_move(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t cluster, const struct conf_backup *was,
    const struct conf_backup *is)
{
	struct confkey to = { .kind = confkey_kind(CONF_BACKUP) };

	if (was == NULL || was == is || !backs_up_less(conf, was, is))
		return;
	confkey_escape(to.name, name);
	snprintf(to.cluster, sizeof to.cluster, "%s",
	    conf->clusters[cluster].name);
	copy_rule(changes, conf, &to, was, false);
}

void
confrename_put_mark(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t cluster)
{
	struct confkey k = { .kind = confkey_kind(CONF_VM) };
	char key[CONFKEY_TEXT];

	confkey_escape(k.name, name);
	snprintf(k.cluster, sizeof k.cluster, "%s",
	    conf->clusters[cluster].name);
	confedit_add(changes, confkey_text(key, &k), "domain_controller",
	    "yes");
}

void
confrename_put_controller(struct buf *changes, const struct conf *conf,
    const char *name, uint32_t from, uint32_t to)
{
	if (names_controller(conf_find_vm(conf, from, name)) &&
	    !names_controller(conf_find_vm(conf, to, name)))
		confrename_put_mark(changes, conf, name, to);
}
