/* Reviews a change of settings for its effect on the rules of single VMs. */
#include "tui/session/settings_rules.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/config/conf_print.h"
#include "core/config/confedit.h"
#include "core/config/confinherit.h"
#include "core/config/confstore.h"
#include "core/storage/protect.h"
#include "tui/term/words.h"

enum { MISSES_MAX = 20, NAMES_BYTES = 200 };

/* A rule for a pattern, and the names of its settings that change. */
struct general {
	struct confkey key;
	const void *entry;
	struct buf settings;
};

/* An earlier rule, and the VMs that it keeps from the change. */
struct miss {
	struct confkey key;
	const void *entry;
	struct buf names;
	size_t n, named;
};

struct review {
	const struct conf *after;
	const struct model *m;
	struct buf text;
	size_t unnamed; /* VMs for which the warning has no room */
};

/* --- The VMs that a change misses --- */

static const char *
value_of(char out[CONF_PRINT_VALUE], const struct conf_setting *s,
    const void *entry)
{
	conf_print_value(out, s, entry);
	return out[0] == '\0' && strcmp(s->name, "stores") == 0 ?
	    CONFSTORE_MAIN :
	    out;
}

static bool
differs(const struct conf_setting *s, const void *a, const void *b)
{
	char x[CONF_PRINT_VALUE], y[CONF_PRINT_VALUE];

	return strcmp(value_of(x, s, a), value_of(y, s, b)) != 0;
}

static bool
is_missed(const struct general *g, const void *entry)
{
	char name[GLOBS_WORD];

	for (const char *rest = g->settings.p; globs_word(&rest, name);)
		if (differs(conf_find_setting(g->key.kind->section, name),
			g->entry, entry))
			return true;
	return false;
}

/* Whether the way to include a rule must set this. The settings of a schedule
 * are valid only together. */
static bool
must_change(const struct general *g, const struct conf_setting *s,
    const void *entry)
{
	static const char schedule[] = "every at max_loss";
	bool wanted = globs_match(g->settings.p, s->name);
	char name[GLOBS_WORD];

	for (const char *rest = g->settings.p; globs_word(&rest, name);)
		wanted |= globs_match(schedule, name) &&
		    globs_match(schedule, s->name);
	return wanted && differs(s, g->entry, entry);
}

/* An heir that loses its one deviating setting also follows later changes. */
static void
put_command(struct buf *out, const struct general *g, const struct miss *x,
    const struct conf *after)
{
	enum conf_section_id section = g->key.kind->section;
	const struct conf_setting *own = NULL;
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];
	struct words line = { 0 };
	struct confkey k = x->key;
	size_t nown = 0;

	for (k.setting = conf_sections[section].settings;
	     k.setting->name != NULL; k.setting++) {
		if (!must_change(g, k.setting, x->entry))
			continue;
		words_append(&line, confkey_text(key, &k));
		words_append(&line, value_of(value, k.setting, g->entry));
		if (!confinherit_takes(section, x->entry, k.setting)) {
			own = k.setting;
			nown++;
		}
	}
	k.setting = own;
	if (nown == 1 &&
	    confinherit_parent(after, section, x->entry) == g->entry) {
		buf_puts(out, "xendeck config unset ");
		quote_argv(out,
		    (const char *[]){ confkey_text(key, &k), NULL });
	} else {
		buf_puts(out, "xendeck config set");
		for (size_t i = 0; i < line.n; i++) {
			buf_puts(out, " ");
			quote_argv(out, (const char *[]){ line.v[i], NULL });
		}
	}
	words_free(&line);
}

static void
put_miss(struct buf *out, const struct general *g, const struct miss *x,
    const struct conf *after)
{
	char name[GLOBS_WORD], value[CONF_PRINT_VALUE], key[CONFKEY_TEXT];
	const char *between = "";

	buf_printf(out, "This misses %s", x->names.p);
	if (x->n > x->named)
		buf_printf(out, " and %zu more", x->n - x->named);
	buf_printf(out, ": the rule %s has ", confkey_text(key, &x->key));
	for (const char *rest = g->settings.p; globs_word(&rest, name);) {
		const struct conf_setting *s =
		    conf_find_setting(g->key.kind->section, name);
		const char *text = value_of(value, s, x->entry);

		if (!differs(s, g->entry, x->entry))
			continue;
		if (s->secret)
			buf_printf(out, "%sanother %s", between, name);
		else if (text[0] == '\0')
			buf_printf(out, "%sno \"%s\"", between, name);
		else
			buf_printf(out, "%s%s = %s", between, name, text);
		between = ", ";
	}
	buf_printf(out, ". To include %s, run:\n  ", x->n == 1 ? "it" : "them");
	put_command(out, g, x, after);
	buf_puts(out, "\n");
}

static void
add_name(struct miss *x, const char *name)
{
	x->n++;
	if (x->names.len < NAMES_BYTES)
		buf_printf(&x->names, "%s%s", x->named++ > 0 ? ", " : "", name);
}

/* The VM's rule and its key, if that keeps the VM from the change; or NULL. */
static const void *
missing_rule(struct confkey *k, const struct general *g, const struct vm *vm,
    const struct conf *after)
{
	const void *entry;

	if ((!vm->defined && vm->ncopies == 0) ||
	    !globs_fits(g->key.name, vm->name) ||
	    (g->key.cluster[0] != '\0' &&
		!conf_about(after, g->key.cluster, vm->cluster)))
		return NULL;
	entry =
	    confkey_rule(k, after, g->key.kind->section, vm->cluster, vm->name);
	return entry != NULL && is_missed(g, entry) ? entry : NULL;
}

static void
review_general(struct review *r, const struct general *g, size_t room)
{
	struct miss *v = x_calloc(MISSES_MAX, sizeof *v);
	size_t n = 0;

	FOR_EACH_VM (vm, r->m) {
		struct confkey k;
		const void *entry = missing_rule(&k, g, vm, r->after);
		size_t i = 0;

		if (entry == NULL)
			continue;
		while (i < n && v[i].entry != entry)
			i++;
		if (i == n && n < MISSES_MAX)
			v[n++] = (struct miss){ k, entry,
				.names = BUF_INIT(BUF_UNLIMITED) };
		if (i < n)
			add_name(&v[i], vm->name);
		else
			r->unnamed++;
	}
	for (size_t i = 0; i < n; i++) {
		if (r->text.len < room)
			put_miss(&r->text, g, &v[i], r->after);
		else
			r->unnamed += v[i].n;
		buf_free(&v[i].names);
	}
	x_free(v);
}

/* --- Heirs that lose their parent --- */

/* Returns whether the heir loses an inherited value. */
static bool
put_loss(struct review *r, const struct confkey *k, const void *heir)
{
	enum conf_section_id section = k->kind->section;
	const void *now = confkey_entry(k, r->after);
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];
	bool any = false, prunes = false;

	for (const struct conf_setting *s = conf_sections[section].settings;
	     now != NULL && s->name != NULL; s++) {
		if (!confinherit_takes(section, heir, s) ||
		    !differs(s, heir, now) || conf_print_is_default(s, heir))
			continue;
		if (any)
			buf_puts(&r->text, ", ");
		else
			buf_printf(&r->text, "The rule %s no longer inherits ",
			    confkey_text(key, k));
		buf_puts(&r->text, s->name);
		if (!s->secret)
			buf_printf(&r->text, " = %s", value_of(value, s, heir));
		prunes |= globs_match("keep_*", s->name);
		any = true;
	}
	if (any)
		buf_printf(&r->text, ".%s\n",
		    prunes ? " Pruning deletes the backups that it no longer "
			     "keeps." :
			     "");
	return any;
}

/* `changed` names a rule that goes, gets other VMs, or stops inheriting.
 * Returns whether an heir loses a value by that. */
static bool
review_heirs(struct review *r, const struct confkey *changed, size_t room)
{
	const struct conf *before = model_conf(r->m);
	const void *rule = confkey_entry(changed, before), *entry;
	bool is_own = changed->setting != NULL &&
	    strcmp(changed->setting->name, CONFINHERIT) == 0;
	bool any = false;
	struct confkey k;

	for (size_t i = 0; rule != NULL &&
	     (entry = confkey_entry_at(&k, before, changed->kind, i)) != NULL;
	     i++) {
		enum conf_section_id section = k.kind->section;

		if (!confinherit_is_heir(section, entry) ||
		    rule !=
			(is_own ? entry :
				  confinherit_parent(before, section, entry)))
			continue;
		if (r->text.len >= room) {
			buf_puts(&r->text, "More rules inherit from it.\n");
			return true;
		}
		any |= put_loss(r, &k, entry);
	}
	return any;
}

/* --- The changes --- */

/* Without hosts, the rule would do nothing. */
static int
check_replica(const struct confkey *k, const struct conf *after,
    struct err *err)
{
	const void *rule = confkey_entry(k, after);

	if (rule == NULL ||
	    !confinherit_takes(CONF_REPLICA, rule,
		conf_find_setting(CONF_REPLICA, "to")) ||
	    confinherit_parent(after, CONF_REPLICA, rule) != NULL)
		return 0;
	return err_set(err, ERR_CONF,
	    "\"to\" is missing: no rule says where the replicas of %s go",
	    k->name);
}

/* In a rule, the default leaves the priority to the VM's definition. */
static int
check_priority(const struct confkey *k, const char *value,
    const struct review *r, struct err *err)
{
	if (k->setting != conf_find_setting(CONF_VM, "priority") ||
	    strtol(value, NULL, 10) != k->setting->def)
		return 0;
	FOR_EACH_VM (vm, r->m)
		if (vm->def_priority != 0 &&
		    vm->def_priority != k->setting->def &&
		    globs_fits(k->name, vm->name) &&
		    (k->cluster[0] == '\0' ||
			conf_about(r->after, k->cluster, vm->cluster)))
			return err_set(err, ERR_REFUSED,
			    "with the default priority, %s would have the %d "
			    "of its definition; first run: xendeck set %s "
			    "--priority %s",
			    vm->name, vm->def_priority, vm->name, value);
	return 0;
}

static void
add_general(struct general **v, size_t *n, size_t *cap, const struct confkey *k,
    const struct conf *after)
{
	const void *entry = confkey_entry(k, after);
	size_t i = 0;

	if (entry == NULL)
		return;
	while (i < *n && (*v)[i].entry != entry)
		i++;
	if (i == *n)
		*X_APPEND(*v, *n, *cap) =
		    (struct general){ *k, entry, BUF_INIT(BUF_UNLIMITED) };
	if (!globs_match((*v)[i].settings.p, k->setting->name))
		buf_printf(&(*v)[i].settings, "%s ", k->setting->name);
}

int
settings_rules_review(struct verb_result *out, const char *changes,
    const struct conf *after, const struct model *m, struct err *err)
{
	struct review r = { after, m, .text = BUF_INIT(BUF_UNLIMITED) };
	char *lines = x_strdup(changes), *rest = lines, *line;
	size_t n = 0, cap = 0, at = strlen(out->warning);
	struct general *v = NULL;
	int rc = 0;

	while (rc == 0 && (line = strtok_r(rest, "\n", &rest)) != NULL) {
		const char *tab = strchr(line, '\t');
		struct confkey k;

		line[strcspn(line, "\t")] = '\0';
		if (confkey_parse(&k, line, NULL) != 0 ||
		    conf_find_setting(k.kind->section, CONFINHERIT) == NULL)
			continue;
		if (k.setting == NULL ||
		    !confinherit_applies(k.kind->section, k.setting)) {
			if (review_heirs(&r, &k, sizeof out->warning / 2))
				out->harmless = false;
			continue;
		}
		if (tab != NULL && k.kind->section == CONF_REPLICA)
			rc = check_replica(&k, after, err);
		else if (tab != NULL)
			rc = check_priority(&k, tab + 1, &r, err);
		if (globs_is_pattern(k.name))
			add_general(&v, &n, &cap, &k, after);
	}
	for (size_t i = 0; i < n; i++) {
		review_general(&r, &v[i], sizeof out->warning / 2);
		buf_free(&v[i].settings);
	}
	if (r.unnamed > 0)
		buf_printf(&r.text,
		    "It misses %zu more VMs. Include those above, then repeat "
		    "this command.\n",
		    r.unnamed);
	if (r.text.len > 0)
		snprintf(out->warning + at, sizeof out->warning - at, "%s%.*s",
		    at > 0 ? "\n" : "", (int)r.text.len - 1, r.text.p);
	buf_free(&r.text);
	x_free(v);
	x_free(lines);
	return rc;
}

bool
settings_rules_follow(struct buf *changes, const struct vm *vm, int priority,
    const char *description, const struct model *m)
{
	const struct conf_vm *rule =
	    conf_find_vm(model_conf(m), vm->cluster, vm->name);
	const struct vm defined = { .conf = rule, .def_priority = priority };
	const char digit[] = { (char)('0' + priority), '\0' };
	const bool is_usual =
	    priority == conf_find_setting(CONF_VM, "priority")->def;
	const size_t before = changes->len;
	char key[CONFKEY_TEXT];

	if (rule == NULL)
		return false;
	protect_key(key, CONF_VM, vm, m);
	if (priority > 0 && vm_priority(&defined) != priority)
		confedit_add(changes, key, "priority", is_usual ? "" : digit);
	if (description != NULL && rule->description != NULL &&
	    !str_same(rule->description, description))
		confedit_add(changes, key, "description", description);
	return changes->len > before;
}
