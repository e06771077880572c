/* Turns --apart-from and --together-with into changes of the configuration's
 * groups. The groups that it creates are soft. */
#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/confedit.h"
#include "core/storage/protect.h"
#include "tui/call/form.h"
#include "tui/cmd/rule/rules_change.h"

static const struct {
	const char *option, *word, *where;
} ways[] = {
	[KEEP_APART] = { "--apart-from", "apart", "on different hosts" },
	[KEEP_TOGETHER] = { "--together-with", "together", "on one host" },
};

static bool
keeps(const struct conf_group *g, enum conf_keep keep, const struct vm *vm,
    const struct conf *conf)
{
	return g->keep == (int)keep &&
	    conf_about(conf, g->cluster, vm->cluster) &&
	    globs_match(g->vms, vm->name);
}

const struct conf_group *
rules_groups_find(enum conf_keep keep, const struct vm *a, const struct vm *b,
    const struct conf *conf)
{
	for (size_t i = 0; i < conf->ngroups; i++)
		if (keeps(&conf->groups[i], keep, a, conf) &&
		    keeps(&conf->groups[i], keep, b, conf))
			return &conf->groups[i];
	return NULL;
}

static bool
is_operand(const struct rules_change *r, const char *word)
{
	char own[CONFKEY_NAME];

	for (size_t i = 0; i < r->patterns.n; i++)
		if (str_same(word, r->patterns.v[i]))
			return true;
	for (size_t i = 0; i < r->vms.n; i++) {
		confkey_list_word(own, model_vm(r->m, r->vms.v[i])->name);
		if (str_same(word, own))
			return true;
	}
	return false;
}

static size_t
count_members(const struct rules_change *r, const struct conf_group *g,
    enum conf_keep keep)
{
	size_t n = 0;

	for (size_t i = 0; i < r->vms.n; i++)
		n += keeps(g, keep, model_vm(r->m, r->vms.v[i]), r->conf);
	return n;
}

/* The words by which an option names the group; to be freed. */
static struct words
partners_in(const struct rules_change *r, const struct conf_group *g)
{
	struct words partners = { 0 };
	char word[GLOBS_WORD];

	for (const char *list = g->vms; globs_word(&list, word);)
		if (!is_operand(r, word))
			words_append(&partners, word);
	if (partners.n == 0)
		words_append(&partners, RULES_EACH_OTHER);
	return partners;
}

void
rules_groups_present(struct buf *out, const struct rules_change *r,
    enum conf_keep keep)
{
	for (size_t i = 0; i < r->conf->ngroups; i++) {
		size_t members = count_members(r, &r->conf->groups[i], keep);
		struct words partners;

		if (members == 0)
			continue;
		if (members < r->vms.n) {
			buf_clear(out);
			return;
		}
		partners = partners_in(r, &r->conf->groups[i]);
		for (size_t k = 0; k < partners.n; k++)
			if (!form_lists(out->p, partners.v[k]))
				buf_printf(out, "%s%s", out->len > 0 ? "," : "",
				    partners.v[k]);
		words_free(&partners);
	}
	if (out->len == 0)
		buf_puts(out, "none");
}

/* With "none", the VMs leave each group that the option does not name again. */
static bool
is_left(const struct rules_change *r, const struct conf_group *g)
{
	const char *value = verb_call_option(r->call, ways[g->keep].option);
	struct words partners;
	bool is_named = true;

	if ((!str_same(value, "") && !form_lists(value, "none")) ||
	    count_members(r, g, (enum conf_keep)g->keep) == 0)
		return false;
	partners = partners_in(r, g);
	for (size_t i = 0; i < partners.n; i++)
		is_named &= form_lists(value, partners.v[i]);
	words_free(&partners);
	return !is_named;
}

/* As rules_groups_find, of the groups that stay. */
static const struct conf_group *
find_kept(const struct rules_change *r, enum conf_keep keep, const struct vm *a,
    const struct vm *b)
{
	for (size_t i = 0; i < r->conf->ngroups; i++) {
		const struct conf_group *g = &r->conf->groups[i];

		if (keeps(g, keep, a, r->conf) && keeps(g, keep, b, r->conf) &&
		    !is_left(r, g))
			return g;
	}
	return NULL;
}

static void
put_name(struct buf *list, const struct vm *vm)
{
	char word[CONFKEY_NAME];

	confkey_list_word(word, vm->name);
	buf_printf(list, "%s%s", list->len > 0 ? " " : "", word);
}

/* --- Joining --- */

static void
add_group(struct rules_change *r, enum conf_keep keep, const char *vms)
{
	struct confkey k = { .kind = confkey_kind(CONF_GROUP) };
	char key[CONFKEY_TEXT];

	do
		snprintf(k.name, sizeof k.name, "%s-%u", ways[keep].word,
		    ++r->last_group);
	while (confkey_entry(&k, r->conf) != NULL);
	confedit_add(&r->changes, confkey_text(key, &k), "vms", vms);
	confedit_add(&r->changes, key, "keep", ways[keep].word);
	if (r->conf->nclusters > 1)
		confedit_add(&r->changes, key, "cluster",
		    r->conf->clusters[r->cluster].name);
}

static int
check_pair(const struct rules_change *r, enum conf_keep keep,
    const struct vm *a, const struct vm *b, struct err *err)
{
	enum conf_keep opposite =
	    keep == KEEP_APART ? KEEP_TOGETHER : KEEP_APART;
	const struct conf_group *g = find_kept(r, opposite, a, b);

	if (b->cluster != a->cluster)
		return err_set(err, ERR_USAGE, "%s is in another cluster",
		    b->name);
	if (g != NULL)
		return err_set(err, ERR_USAGE,
		    "the group %s keeps %s and %s %s; set %s to none", g->name,
		    a->name, b->name, ways[opposite].word,
		    ways[opposite].option);
	return 0;
}

static void
warn_if_broken(struct rules_change *r, enum conf_keep keep, const struct vm *a,
    const struct vm *b)
{
	if (a->ncopies == 0 || b->ncopies == 0)
		return;
	if (keep == KEEP_APART && a->host == b->host)
		verb_warn(r->out,
		    "%s and %s both run on %s. For the move that separates "
		    "them, see the tab Rules or run: xendeck rules --broken",
		    a->name, b->name, model_host(r->m, a->host)->name);
	else if (keep == KEEP_TOGETHER && a->host != b->host)
		verb_warn(r->out,
		    "%s runs on %s, and %s on %s. For the move that joins "
		    "them, see the tab Rules or run: xendeck rules --broken",
		    a->name, model_host(r->m, a->host)->name, b->name,
		    model_host(r->m, b->host)->name);
}

/* One group for each pair: the others may share a host among themselves. */
static int
join_pair(struct rules_change *r, enum conf_keep keep, const struct vm *a,
    const struct vm *b, struct err *err)
{
	struct buf both = BUF_INIT(BUF_UNLIMITED);

	if (check_pair(r, keep, a, b, err) != 0)
		return -1;
	put_name(&both, a);
	put_name(&both, b);
	if (find_kept(r, keep, a, b) == NULL)
		add_group(r, keep, both.p);
	buf_free(&both);
	verb_preview(r->out,
	    "Keep %s and %s %s, unless one would then stay off.", a->name,
	    b->name, ways[keep].where);
	warn_if_broken(r, keep, a, b);
	return 0;
}

static bool
has(const struct targets *t, size_t n, uint32_t vm)
{
	for (size_t i = 0; i < n; i++)
		if (t->v[i] == vm)
			return true;
	return false;
}

/* Whether the VMs of that pair are the same, or have met the other way round.
 */
static bool
is_repeated(const struct targets *vms, size_t i, const struct targets *others,
    size_t k)
{
	return has(vms, i + 1, others->v[k]) &&
	    has(others, others->n, vms->v[i]);
}

static int
join_others(struct rules_change *r, enum conf_keep keep, const char *list,
    struct err *err)
{
	enum { PAIRS_MAX = 100 };
	char *names = x_strdup(list), *rest = names, *name;
	struct targets t = { 0 };
	bool many, any = false;
	int rc = 0;

	while (rc == 0 && (name = strtok_r(rest, ", ", &rest)) != NULL)
		if (str_same(name, "none") || str_same(name, RULES_EACH_OTHER))
			any = true;
		else
			rc = targets_add(&t, r->m, name, &many, err);
	if (rc == 0 && r->vms.n > 1 && r->vms.n * t.n > PAIRS_MAX)
		rc = err_set(err, ERR_USAGE,
		    "too many pairs; for one group of all these VMs, "
		    "use " RULES_EACH_OTHER);
	for (size_t i = 0; i < r->vms.n; i++)
		for (size_t k = 0; rc == 0 && k < t.n; k++) {
			if (is_repeated(&r->vms, i, &t, k))
				continue;
			rc = join_pair(r, keep, model_vm(r->m, r->vms.v[i]),
			    model_vm(r->m, t.v[k]), err);
			any = true;
		}
	if (rc == 0 && !any)
		rc = err_set(err, ERR_USAGE, "expected another VM");
	targets_free(&t);
	x_free(names);
	return rc;
}

static bool
has_group(const struct rules_change *r, enum conf_keep keep, const char *vms)
{
	for (size_t i = 0; i < r->conf->ngroups; i++) {
		const struct conf_group *g = &r->conf->groups[i];

		if (g->keep == (int)keep && str_same(g->vms, vms) &&
		    conf_about(r->conf, g->cluster, r->cluster) &&
		    !is_left(r, g))
			return true;
	}
	return false;
}

/* One group, which keeps the patterns, so that it has future VMs too. */
static int
join_each_other(struct rules_change *r, enum conf_keep keep, struct err *err)
{
	const struct vm *first = model_vm(r->m, r->vms.v[0]);
	struct buf list = BUF_INIT(BUF_UNLIMITED);
	int rc = 0;

	if (r->vms.n == 1 && r->patterns.n == 0)
		return err_set(err, ERR_USAGE,
		    RULES_EACH_OTHER " needs several VMs or a pattern");
	for (size_t i = 0; i < r->patterns.n; i++)
		buf_printf(&list, "%s%s", i > 0 ? " " : "", r->patterns.v[i]);
	for (size_t i = 0; rc == 0 && i < r->vms.n; i++) {
		const struct vm *vm = model_vm(r->m, r->vms.v[i]);

		if (!globs_match(list.p, vm->name))
			put_name(&list, vm);
		if (vm != first)
			rc = check_pair(r, keep, first, vm, err);
	}
	if (rc == 0 && !has_group(r, keep, list.p))
		add_group(r, keep, list.p);
	verb_preview(r->out, "Keep %s %s, unless one would then stay off.",
	    r->subject, ways[keep].where);
	buf_free(&list);
	return rc;
}

/* --- Leaving --- */

/* Whether the group's remaining words would keep one of the VMs in it, or a
 * namesake in another cluster would leave too. */
static bool
is_entangled(const struct rules_change *r, const struct conf_group *g,
    const char *rest)
{
	for (size_t i = 0; i < r->vms.n; i++) {
		const struct vm *vm = model_vm(r->m, r->vms.v[i]);

		if (globs_match(rest, vm->name) ||
		    (g->cluster == NULL && globs_match(g->vms, vm->name) &&
			protect_has_namesake(vm, r->m)))
			return true;
	}
	return false;
}

static int
leave_group(struct rules_change *r, const struct conf_group *g, struct err *err)
{
	struct buf rest = BUF_INIT(BUF_UNLIMITED);
	char key[CONFKEY_TEXT], word[GLOBS_WORD];
	size_t n = 0;
	int rc = 0;

	buf_puts(&rest, "");
	for (const char *list = g->vms; globs_word(&list, word);)
		if (!is_operand(r, word))
			buf_printf(&rest, "%s%s", n++ > 0 ? " " : "", word);
	snprintf(key, sizeof key, "group.%s", g->name);
	if (is_entangled(r, g, rest.p))
		rc = err_set(err, ERR_REFUSED,
		    "the group %s names other VMs by the same word; change it "
		    "with: xendeck config set %s.vms LIST",
		    g->name, key);
	else if (n > 1 || globs_is_pattern(rest.p))
		confedit_add(&r->changes, key, "vms", rest.p);
	else
		confedit_add(&r->changes, key, NULL, NULL);
	verb_preview(r->out, "No longer keep %s%s%s %s.", r->subject,
	    n > 0 ? " and " : "", rest.p, ways[g->keep].where);
	r->out->harmless &= !g->hard;
	buf_free(&rest);
	return rc;
}

static int
leave_groups(struct rules_change *r, enum conf_keep keep, struct err *err)
{
	for (size_t i = 0; i < r->conf->ngroups; i++)
		if (r->conf->groups[i].keep == (int)keep &&
		    is_left(r, &r->conf->groups[i]) &&
		    leave_group(r, &r->conf->groups[i], err) != 0)
			return -1;
	return 0;
}

static int
change(struct rules_change *r, enum conf_keep keep, struct err *err)
{
	const char *value = verb_call_option(r->call, ways[keep].option);
	int rc;

	if (value == NULL)
		return 0;
	r->last_group = 0;
	rc = leave_groups(r, keep, err);
	if (rc == 0 && form_lists(value, RULES_EACH_OTHER))
		rc = join_each_other(r, keep, err);
	if (rc == 0 && value[0] != '\0')
		rc = join_others(r, keep, value, err);
	return rc == 0 ? 0 : err_prefix(err, "%s", ways[keep].option);
}

int
rules_groups_change(struct rules_change *r, struct err *err)
{
	if (change(r, KEEP_APART, err) != 0)
		return -1;
	return change(r, KEEP_TOGETHER, err);
}
