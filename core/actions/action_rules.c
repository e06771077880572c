/* A rename changes which patterns of the configuration match a VM. This reports
 * them. The entries that name it follow it: see core/config/confrename.h. */
#include <string.h>

#include "core/actions/action_priv.h"
#include "core/base/globs.h"
#include "core/config/conf_print.h"
#include "core/config/confinherit.h"
#include "core/config/confrename.h"
#include "core/model/notice.h"

struct rule {
	const char *section, *match, *file;
	int line;
	const char *effect; /* what it does for its VMs */
};

struct change {
	struct buf *out;
	const struct conf *conf;
	uint32_t cluster;
	const char *from, *to;
	bool to_was_deleted; /* its exemptions end: core/config/confexempt.h */
};

static void
put(const struct change *c, struct rule r, bool gained)
{
	buf_printf(c->out, "The %s rule \"%s\"", r.section, r.match);
	if (r.file != NULL)
		buf_printf(c->out, " (%s:%d)", r.file, r.line);
	buf_printf(c->out, " %s to %s: %s.\n",
	    gained ? "will apply" : "no longer applies", c->to, r.effect);
}

/* The settings of the rule, without its `match`, which is the first. */
static void
put_vm(const struct change *c, const struct conf_vm *v, bool gained)
{
	struct conf_vm rest = *v;
	struct buf text = BUF_INIT(DEFS_FILE_MAX);
	size_t n;

	rest.match = NULL;
	if (c->to_was_deleted && confrename_is_named(v->match, c->to) &&
	    v->domain_controller == TRI_NO)
		rest.domain_controller = TRI_AUTO;
	conf_print_vm(&rest, &text);
	for (n = text.len; n > 0 && strchr("; ", text.p[n - 1]) != NULL; n--)
		text.p[n - 1] = '\0';
	put(c,
	    (struct rule){ "vms", v->match, v->file, v->line,
		n > 0 ? text.p + strspn(text.p, " ") : "the defaults" },
	    gained);
	buf_free(&text);
}

/* The rule that decides for that name what the VM's own rule leaves open. */
static const void *
general_rule(const struct change *c, enum conf_section_id section,
    const char *name)
{
	struct confkey k;
	const void *own =
	    confkey_rule(&k, c->conf, section, c->cluster, c->from);

	if (own != NULL && confrename_is_named(k.name, c->from)) {
		if (!confinherit_is_heir(section, own))
			return NULL;
		if (name == c->from)
			return confinherit_parent(c->conf, section, own);
	}
	return confkey_rule(&k, c->conf, section, c->cluster, name);
}

/* That of `name`, unless `other` has it too; or NULL. */
static const void *
changed_rule(const struct change *c, enum conf_section_id section,
    const char *name, const char *other)
{
	const void *rule = general_rule(c, section, name);
	const struct confrename r = { c->conf, c->cluster, c->from,
		.to = c->to };

	if (confrename_carries(&r, section))
		return NULL;
	return rule != general_rule(c, section, other) ? rule : NULL;
}

static void
put_first(const struct change *c, const char *name, const char *other,
    bool gained)
{
	const struct conf_vm *v = changed_rule(c, CONF_VM, name, other);
	const struct conf_backup *b = changed_rule(c, CONF_BACKUP, name, other);
	const struct conf_replica *r =
	    changed_rule(c, CONF_REPLICA, name, other);

	if (v != NULL)
		put_vm(c, v, gained);
	if (b != NULL)
		put(c,
		    (struct rule){ "backups", b->match, b->file, b->line,
			b->every_ms > 0 ? "scheduled backups and retention" :
					  "backup settings and retention" },
		    gained);
	if (r != NULL && !conf_is_exemption(c->conf, r))
		put(c,
		    (struct rule){
			"replicas", r->match, r->file, r->line, "replication" },
		    gained);
}

/* r.match is a list of patterns, or NULL. */
static void
put_listed(const struct change *c, const char *cluster, struct rule r)
{
	bool gained = globs_match(r.match, c->to);

	if (conf_about(c->conf, cluster, c->cluster) &&
	    !confrename_is_named(r.match, c->from) &&
	    gained != globs_match(r.match, c->from))
		put(c, r, gained);
}

void
action_rules_changed(struct buf *out, const struct model *m, uint32_t cluster,
    const char *from, const char *to)
{
	const struct conf *conf = model_conf(m);
	const struct change c = { out, conf, cluster, from, to,
		notice_find(m, NOTICE_DELETED, cluster, to) != NULL };

	put_first(&c, from, to, false);
	put_first(&c, to, from, true);
	for (size_t i = 0; i < conf->ngroups; i++) {
		const struct conf_group *g = &conf->groups[i];

		put_listed(&c, g->cluster,
		    (struct rule){ "groups", g->vms, g->file, g->line,
			g->keep == KEEP_APART ? "its VMs are kept apart" :
						"its VMs are kept together" });
	}
	for (size_t i = 0; i < conf->nchecks; i++) {
		const struct conf_check *k = &conf->checks[i];

		put_listed(&c, k->cluster,
		    (struct rule){
			"checks", k->vms, k->file, k->line, k->name });
	}
	for (size_t i = 0; i < conf->nreactions; i++) {
		const struct conf_reaction *r = &conf->reactions[i];

		put_listed(&c, r->cluster,
		    (struct rule){ "actions", r->match, r->file, r->line,
			r->type <= REACT_BALANCE ? "the reaction to alarms" :
						   "notification of alarms" });
	}
}
