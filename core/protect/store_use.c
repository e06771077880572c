/* Which stores the schedules use, and how a further one joins them. */
#include "core/protect/store_use.h"

#include "core/base/quote.h"
#include "core/base/str.h"
#include "core/config/confkey.h"
#include "core/model/storestate.h"

bool
store_use_is_scheduled(const struct conf *conf, const char *store)
{
	for (size_t i = 0; i < conf->nbackups; i++) {
		const struct confstore_list stores =
		    confstore_of(conf, &conf->backups[i]);

		if (conf->backups[i].every_ms > 0 &&
		    confstore_has(&stores, store))
			return true;
	}
	return false;
}

/* --store names all stores, so the advice repeats those of the rule for all
 * VMs, or else all in use. */
void
store_use_put_list(struct buf *out, const struct conf *conf, const char *store)
{
	const struct conf_backup rule =
	    confstore_vm_rule(conf, 0, "*", CONFSTORE_MAIN);
	const struct confstore_list l =
	    conf->nclusters == 1 && rule.every_ms > 0 ?
	    confstore_of(conf, &rule) :
	    confstore_all(conf);

	for (size_t i = 0; i < l.n; i++)
		if (store_use_is_scheduled(conf, l.v[i]) &&
		    !confstore_is_undefined_main(conf, l.v[i]))
			buf_printf(out, "%s,", l.v[i]);
	if (out->len == 0 && !confstore_is_undefined_main(conf, CONFSTORE_MAIN))
		buf_puts(out, CONFSTORE_MAIN ",");
	buf_puts(out, store);
}

/* The last rule that names the store, so that no rule passes it on; or NULL. */
static const struct conf_backup *
rule_of(struct confkey *k, const struct conf *conf, const char *store)
{
	for (size_t i = conf->nbackups; i-- > 0;) {
		const struct confstore_list l =
		    confstore_of(conf, &conf->backups[i]);

		if (confstore_has(&l, store))
			return confkey_entry_at(k, conf,
			    confkey_kind(CONF_BACKUP), i);
	}
	return NULL;
}

static bool
has_backup(const struct model *m, const char *store)
{
	char prefix[NOTICE_KEY];

	backupstate_name(prefix, store, "");
	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_BACKUP, n)) != NULL;)
		if (str_begins(n->name, prefix))
			return true;
	return false;
}

bool
store_use_is_idle(const struct model *m, const char *store)
{
	struct confkey k;

	return rule_of(&k, model_conf(m), store) == NULL &&
	    !has_backup(m, store);
}

const struct host *
store_use_host(const struct model *m)
{
	const struct conf *conf = model_conf(m);

	FOR_EACH_HOST (h, m)
		if (conf->clusters[h->cluster].role == ROLE_XEN &&
		    !conf->clusters[h->cluster].read_only)
			return h;
	return NULL;
}

int
store_use_check_removal(const struct conf *conf, const char *store,
    struct err *err)
{
	struct confkey k;
	const struct conf_backup *rule = rule_of(&k, conf, store);
	struct buf others = BUF_INIT(BUF_UNLIMITED);
	struct buf words = BUF_INIT(BUF_UNLIMITED);
	char entry[CONFKEY_TEXT], key[CONFKEY_TEXT];
	struct confstore_list l;

	if (rule == NULL || confstore_find(conf, store) == NULL)
		return 0;
	l = confstore_of(conf, rule);
	for (size_t i = 0; i < l.n; i++)
		if (!str_same(l.v[i], store))
			buf_printf(&others, "%s%s", others.len > 0 ? "," : "",
			    l.v[i]);
	confkey_text(entry, &k);
	k.setting = conf_find_setting(CONF_BACKUP, "stores");
	quote_argv(&words,
	    (const char *[]){ confkey_text(key, &k),
		others.len > 0 ? others.p : "STORE", NULL });
	err_set(err, ERR_REFUSED,
	    "the rule %.100s sends backups to %s; first run: xendeck config "
	    "set %s",
	    entry, store, words.p);
	buf_free(&others);
	buf_free(&words);
	return -1;
}
