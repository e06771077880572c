/* An entry that names a VM follows its rename. One that matches it by a pattern
 * is about names, and stays, but the VM loses no protection by leaving it. A
 * namesake keeps what it has. */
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
replicates_less(const struct conf *c, const struct conf_replica *was,
    const struct conf_replica *is)
{
	if (was == NULL || conf_is_exemption(c, was))
		return false;
	return is == NULL || conf_is_exemption(c, is) ||
	    is_rarer(was->every_ms, is->every_ms) ||
	    (was->max_loss_ms > 0 && is->max_loss_ms == 0);
}

static bool
names_controller(const struct conf_vm *rule)
{
	return rule != NULL && rule->domain_controller == TRI_YES;
}

static bool
protects_less(const struct confrename *r, enum conf_section_id section,
    const void *was)
{
	struct confkey k;
	const void *is = confkey_rule(&k, r->conf, section, r->cluster, r->to);

	if (was == NULL || was == is || r->isolated)
		return false;
	if (section == CONF_BACKUP)
		return backs_up_less(r->conf, was, is);
	if (section == CONF_REPLICA)
		return replicates_less(r->conf, was, is);
	return names_controller(was) && !names_controller(is);
}

bool
confrename_carries(const struct confrename *r, enum conf_section_id section)
{
	struct confkey k;
	const void *was =
	    confkey_rule(&k, r->conf, section, r->cluster, r->from);

	if (was != NULL && confrename_is_named(k.name, r->from))
		was = confinherit_parent(r->conf, section, was);
	return protects_less(r, section, was);
}

bool
confrename_is_needed(const struct confrename *r)
{
	return protects_less(r, CONF_BACKUP,
		   conf_find_backup(r->conf, r->cluster, r->from)) ||
	    protects_less(r, CONF_REPLICA,
		conf_find_replica(r->conf, r->cluster, r->from)) ||
	    protects_less(r, CONF_VM,
		conf_find_vm(r->conf, r->cluster, r->from));
}

/* `hiding` is the rule that the new name has so far, or NULL. A whole copy has
 * the inherited settings too, and inherits none. */
static void
copy_rule(struct buf *changes, const struct confkey *to, const void *rule,
    const void *hiding, bool is_whole)
{
	enum conf_section_id section = to->kind->section;
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];

	confedit_add(changes, confkey_text(key, to), "match", to->name);
	confedit_add(changes, key, CONFINHERIT,
	    !is_whole && confinherit_is_heir(section, rule) ? "true" : NULL);
	for (const struct conf_setting *s = conf_sections[section].settings;
	     s->name != NULL; s++) {
		if (!confinherit_applies(section, s))
			continue;
		if (is_whole ? !conf_print_is_default(s, rule) :
			       conf_print_is_own(section, s, rule))
			confedit_add(changes, key, s->name,
			    conf_print_value(value, s, rule));
		else if (hiding != NULL &&
		    conf_print_is_own(section, s, hiding))
			confedit_add(changes, key, s->name, NULL);
	}
}

/* Only the first rule that matches counts, so it may need another place. */
static void
follow_rule(struct buf *changes, const struct confrename *r,
    enum conf_section_id section)
{
	struct confkey from, first, to;
	const char *rule =
	    confkey_rule(&from, r->conf, section, r->cluster, r->from);
	const char *hiding =
	    confkey_rule(&first, r->conf, section, r->cluster, r->to);
	const bool is_own =
	    rule != NULL && confrename_is_named(from.name, r->from);
	const bool carries = confrename_carries(r, section);
	char key[CONFKEY_TEXT];
	bool kept;

	if (!is_own && !carries)
		return;
	kept = !is_own || stays(r, from.cluster[0] != '\0');
	confkey_text(key, &from);
	to = (struct confkey){ .kind = from.kind };
	confkey_escape(to.name, r->to);
	if (!kept && !carries && !r->to_elsewhere &&
	    (hiding == NULL ||
		(hiding > rule && strcmp(first.name, to.name) != 0))) {
		confedit_add(changes, key, "match", to.name);
		return;
	}
	if (r->conf->nclusters > 1 ||
	    (hiding != NULL && first.cluster[0] != '\0'))
		snprintf(to.cluster, sizeof to.cluster, "%s",
		    r->conf->clusters[r->cluster].name);
	copy_rule(changes, &to, rule, hiding, carries);
	if (!kept)
		confedit_add(changes, key, NULL, NULL);
}

static void
put_list(struct buf *out, const struct confrename *r, const char *list,
    bool kept)
{
	bool listed = confrename_is_named(list, r->to);
	char word[GLOBS_WORD], to[CONFKEY_NAME];

	confkey_escape(to, r->to);
	while (globs_word(&list, word)) {
		bool is_old = confrename_is_named(word, r->from);

		if (!is_old || kept)
			buf_printf(out, "%s%s", out->len > 0 ? " " : "", word);
		if (is_old && !listed)
			buf_printf(out, "%s%s", out->len > 0 ? " " : "", to);
	}
}

/* A group is left with one VM if that takes the name of a deleted partner. */
static bool
is_one_name(const char *list)
{
	return strchr(list, ' ') == NULL && !globs_is_pattern(list);
}

static void
follow_lists(struct buf *changes, const struct confrename *r,
    enum conf_section_id section, const char *setting)
{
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
		    !confrename_is_named(list, r->from))
			continue;
		buf_init(&words, BUF_UNLIMITED);
		put_list(&words, r, list, is_host || stays(r, cluster != NULL));
		confkey_text(key, &k);
		if (section == CONF_GROUP && is_one_name(words.p))
			confedit_add(changes, key, NULL, NULL);
		else
			confedit_add(changes, key, setting, words.p);
		buf_free(&words);
	}
}

void
confrename_put(struct buf *changes, const struct confrename *r)
{
	if (strcmp(r->from, r->to) == 0)
		return;
	follow_rule(changes, r, CONF_VM);
	follow_rule(changes, r, CONF_BACKUP);
	follow_rule(changes, r, CONF_REPLICA);
	follow_lists(changes, r, CONF_GROUP, "vms");
	follow_lists(changes, r, CONF_CHECK, "vms");
	follow_lists(changes, r, CONF_REACTION, "match");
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
	copy_rule(changes, &to, was, is, true);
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
