/* Finds a name's exemptions, so that they do not pass to another VM. */
#include "core/config/confexempt.h"

#include "core/config/conf_print.h"
#include "core/config/confrename.h"

struct search {
	const struct conf *conf;
	uint32_t cluster;
	const char *name;
	bool is_elsewhere;
	bool returns;           /* the changes set the exemptions */
	char key[CONFKEY_TEXT]; /* of the rule that was found last */
};

/* NULL if the name has only a pattern's rule, or none. */
static const void *
own_rule(struct search *s, enum conf_section_id section)
{
	struct confkey k;
	const void *rule =
	    confkey_rule(&k, s->conf, section, s->cluster, s->name);

	if (rule == NULL || !confrename_is_named(k.name, s->name) ||
	    (s->is_elsewhere && k.cluster[0] == '\0'))
		return NULL;
	confkey_text(s->key, &k);
	return rule;
}

static bool
decides(enum conf_section_id section, const void *rule, const char *setting)
{
	return conf_print_is_own(section, conf_find_setting(section, setting),
	    rule);
}

/* That setting of the last rule has that value. */
static void
put(struct buf *changes, const struct search *s, const char *setting,
    const char *value)
{
	confedit_add(changes, s->key, setting, s->returns ? value : NULL);
}

static void
put_in_backups(struct buf *changes, struct search *s)
{
	const struct conf_backup *rule = own_rule(s, CONF_BACKUP);

	if (rule == NULL)
		return;
	if (rule->every_ms == 0 && decides(CONF_BACKUP, rule, "every"))
		put(changes, s, "every", "0 s");
	if (rule->exclude != NULL && rule->exclude[0] != '\0' &&
	    decides(CONF_BACKUP, rule, "exclude"))
		put(changes, s, "exclude", rule->exclude);
}

static void
put_in_replicas(struct buf *changes, struct search *s)
{
	const struct conf_replica *rule = own_rule(s, CONF_REPLICA);

	if (rule != NULL && conf_is_exemption(s->conf, rule) &&
	    decides(CONF_REPLICA, rule, "to"))
		put(changes, s, s->returns ? "to" : NULL, CONF_NO_REPLICA);
}

static void
put_in_vms(struct buf *changes, struct search *s)
{
	const struct conf_vm *rule = own_rule(s, CONF_VM);

	if (rule != NULL && rule->domain_controller == TRI_NO &&
	    decides(CONF_VM, rule, "domain_controller"))
		put(changes, s, "domain_controller", "no");
}

static void
put_all(struct buf *changes, struct search s)
{
	put_in_backups(changes, &s);
	put_in_replicas(changes, &s);
	put_in_vms(changes, &s);
}

void
confexempt_put_end(struct buf *changes, const struct conf *c, uint32_t cluster,
    const char *name, bool is_elsewhere)
{
	put_all(changes,
	    (struct search){ c, cluster, name, .is_elsewhere = is_elsewhere });
}

void
confexempt_put_return(struct buf *changes, const struct conf *c,
    uint32_t cluster, const char *name)
{
	put_all(changes, (struct search){ c, cluster, name, .returns = true });
}

bool
confexempt_any(const struct conf *c, uint32_t cluster, const char *name)
{
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	bool any;

	confexempt_put_end(&changes, c, cluster, name, false);
	any = changes.len > 0;
	buf_free(&changes);
	return any;
}
