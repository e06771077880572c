/* settings: a row for each entry of the configuration. The console also has the
 * rules and the global settings, which `config get` prints in the shell. */
#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/weburl.h"
#include "core/config/conf_shown.h"
#include "core/config/confkey.h"
#include "core/config/confmanual.h"
#include "core/config/confnet.h"
#include "core/config/confstore.h"
#include "core/model/notice.h"
#include "tui/call/call.h"
#include "tui/call/row_filter.h"
#include "tui/cmd/config/entries.h"

/* --- Clusters, stores and monitoring --- */

static void
add_row(struct listing *out, const char *name, const char *summary,
    const struct subject *about, const char *form)
{
	char what[16];

	snprintf(what, sizeof what, "%.*s", (int)strcspn(about->setting, "."),
	    about->setting);
	listing_row(out);
	listing_text(out, about->store != NULL ? "store" : what);
	listing_style(out, STYLE_FAINT);
	listing_text(out, name);
	if ((about->kind & FOR_CLUSTER) != 0)
		listing_style(out, STYLE_HOST);
	listing_text(out, summary);
	listing_about(out, about);
	out->rows[out->n - 1].opens = form;
	out->rows[out->n - 1].inner = about->host != NULL;
}

static void
add_cluster(struct listing *out, uint32_t cluster, const struct model *m)
{
	const struct conf_cluster *c = &model_conf(m)->clusters[cluster];
	char key[CONFKEY_TEXT], ha[NOTICE_TEXT], text[2 * NOTICE_TEXT];
	enum ha_state state = notice_ha(ha, m, cluster);
	bool is_manual = c->on_host_down != ON_AUTO ||
	    confmanual_cluster(model_conf(m), cluster);
	const char *failover = is_manual ? "manual" : "automatic";

	snprintf(key, sizeof key, "cluster.%s", c->name);
	snprintf(text, sizeof text, "%s%s failover%s%s",
	    c->production ? "production, " : "",
	    c->ha == HA_BY_PACEMAKER ? "Pacemaker's" : failover,
	    state != HA_UNUSED ? ", " : "", state != HA_UNUSED ? ha : "");
	add_row(out, c->name, text,
	    &(struct subject){
		FOR_CLUSTER | FOR_SETTING, c->name, .setting = key },
	    "cluster set");
	listing_alert(out, state > HA_ARMED);
}

static void
add_host(struct listing *out, const struct conf_host *h,
    const struct conf *conf)
{
	char key[CONFKEY_TEXT], text[OBS_TEXT_MAX];
	const struct subject about = { FOR_HOST | FOR_SETTING,
		conf->clusters[h->cluster].name, h->name, .setting = key };

	snprintf(key, sizeof key, "host.%s", h->name);
	snprintf(text, sizeof text, "%s%s%s%s", h->user != NULL ? h->user : "",
	    h->user != NULL ? "@" : "",
	    h->address != NULL ? h->address : h->name,
	    h->nfences == 0 ? ", no fence device" : "");
	add_row(out, h->name, text, &about, "host set");
	for (size_t i = 0; i < h->nfences; i++) {
		const struct conf_fence *f = &h->fences[i];

		snprintf(key, sizeof key, "fence.%s/%zu", h->name, i + 1);
		snprintf(text, sizeof text, "%s %s", f->agent,
		    f->options != NULL ? f->options : "");
		add_row(out, key + strlen("fence."), text, &about,
		    "config get");
	}
}

static void
add_store(struct listing *out, const struct conf_store *s)
{
	char key[CONFKEY_TEXT];

	snprintf(key, sizeof key, "store.%s", s->name);
	add_row(out, s->name, s->location,
	    &(struct subject){ FOR_SETTING, .store = s->name, .setting = key },
	    "store add");
}

static void
add_network(struct listing *out, const struct conf_network *n)
{
	char key[CONFKEY_TEXT], text[CONFNET_SUMMARY];

	snprintf(key, sizeof key, "network.%s", n->name);
	add_row(out, n->name, confnet_summary(text, n),
	    &(struct subject){
		FOR_SETTING, .network = n->name, .setting = key },
	    "network add");
}

static void
add_numbered(struct listing *out, const char *kind, size_t i, const char *text)
{
	char key[CONFKEY_TEXT];

	snprintf(key, sizeof key, "%s.%zu", kind, i + 1);
	add_row(out, key + strlen(kind) + 1, text,
	    &(struct subject){ FOR_SETTING, .setting = key }, NULL);
}

static void
add_action(struct listing *out, const struct conf_reaction *r, size_t i)
{
	char text[2 * OBS_TEXT_MAX], site[WEBURL_SITE];

	if (r->type == REACT_MAIL)
		snprintf(text, sizeof text, "mail to %s, through %s", r->to,
		    r->smtp != NULL ? weburl_site(site, r->smtp) : "sendmail");
	else if (r->type == REACT_WEBHOOK)
		snprintf(text, sizeof text, "webhook at %s",
		    weburl_site(site, r->url));
	else
		snprintf(text, sizeof text, "%s",
		    conf_word_of(conf_reaction_types, r->type));
	add_numbered(out, "action", i, text);
	if (r->type > REACT_BALANCE)
		out->rows[out->n - 1].opens = "notify list";
}

static void
add_monitoring(struct listing *out, const struct conf *conf)
{
	char text[OBS_TEXT_MAX], site[WEBURL_SITE];

	for (size_t i = 0; i < conf->nreactions; i++)
		add_action(out, &conf->reactions[i], i);
	if (conf->heartbeat != NULL)
		add_row(out, "", weburl_site(site, conf->heartbeat),
		    &(struct subject){ FOR_SETTING, .setting = "heartbeat" },
		    "notify list");
	for (size_t i = 0; i < conf->nchecks; i++) {
		const struct conf_check *c = &conf->checks[i];
		const char *other = c->hosts != NULL ? c->hosts : c->machines;

		snprintf(text, sizeof text, "%s on %s", c->name,
		    c->vms != NULL ? c->vms : other);
		add_numbered(out, "check", i, text);
	}
}

/* --- Only in the console --- */

enum { VALUE_COLUMN = 2 };

/* Appends the settings that differ from their defaults, but for its name. A row
 * has them on one line, and leaves "inherit" to its details. */
static void
put_settings(struct buf *out, const struct confkind *kind, const void *entry,
    bool for_row)
{
	const char *between = for_row ? "; " : "\n";
	char value[CONF_PRINT_VALUE];

	for (const struct conf_setting *s =
		 conf_sections[kind->section].settings;
	     s->name != NULL; s++)
		if ((s->required || !conf_print_is_default(s, entry)) &&
		    !str_same(s->name, kind->named_by) &&
		    !(for_row && str_same(s->name, "inherit")))
			buf_printf(out, "%s%s: %s", out->len > 0 ? between : "",
			    s->title, conf_shown(value, s, entry));
	if (out->len == 0)
		buf_puts(out,
		    for_row ? "no settings of its own" :
			      "all settings have their defaults");
}

/* Gives each row so far its entry's settings as its details. */
static void
add_details(struct listing *out, const struct conf *conf)
{
	for (struct listing_row *row = out->rows; row < out->rows + out->n;
	     row++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);
		const void *entry;
		struct confkey k;

		if (row->about.setting == NULL ||
		    confkey_parse(&k, row->about.setting, NULL) != 0 ||
		    k.setting != NULL ||
		    (entry = confkey_entry(&k, conf)) == NULL)
			continue;
		put_settings(&text, k.kind, entry, false);
		row->detail = arena_strdup(&out->mem, text.p);
		buf_free(&text);
	}
}

static void
add_heading(struct listing *out, const char *text, const char *opens)
{
	listing_row(out);
	listing_heading(out, text);
	out->rows[out->n - 1].opens = opens;
}

static void
add_inner_row(struct listing *out, const char *kind, const char *name,
    const char *text, const char *key)
{
	listing_row(out);
	listing_text(out, kind);
	listing_style(out, STYLE_FAINT);
	listing_text(out, name);
	listing_text(out, text);
	listing_text(out, key);
	listing_style(out, STYLE_FAINT);
	listing_about(out, &(struct subject){ FOR_SETTING, .setting = key });
}

static void
add_rules(struct listing *out, enum conf_section_id section,
    const struct conf *conf)
{
	const struct confkind *kind = confkey_kind(section);
	char key[CONFKEY_TEXT];
	const void *entry;
	struct confkey k;

	for (size_t i = 0;
	     (entry = confkey_entry_at(&k, conf, kind, i)) != NULL; i++) {
		struct buf text = BUF_INIT(BUF_UNLIMITED);

		put_settings(&text, kind, entry, true);
		add_inner_row(out, kind->word,
		    str_same(k.name, "*") ? "all VMs" : k.name, text.p,
		    confkey_text(key, &k));
		buf_free(&text);
	}
}

static void
add_globals(struct listing *out, const char *word, enum conf_section_id section,
    const struct conf *conf)
{
	struct confkey k = { .kind = confkey_kind(section) };
	char key[CONFKEY_TEXT], value[CONF_PRINT_VALUE];

	for (k.setting = conf_sections[section].settings;
	     k.setting->name != NULL; k.setting++) {
		add_inner_row(out, word, k.setting->title,
		    conf_shown(value, k.setting, conf), confkey_text(key, &k));
		if (conf_print_is_default(k.setting, conf))
			out->rows[out->n - 1].styles[VALUE_COLUMN] =
			    STYLE_FAINT;
		listing_detail(out, "%s\nKey: %s", k.setting->doc, key);
		out->rows[out->n - 1].opens = "config set";
	}
}

static void
add_for_screen(struct listing *out, const struct conf *conf)
{
	/* A search also finds the keys of the file. */
	static const char *const with_key[] = { "kind", "name", "settings",
		"key", NULL };

	out->on_screen = out->columns;
	out->columns = with_key;
	if (conf->nvms + conf->ngroups + conf->nbackups + conf->nreplicas > 0)
		add_heading(out, "Rules", "rules");
	add_rules(out, CONF_VM, conf);
	add_rules(out, CONF_GROUP, conf);
	add_rules(out, CONF_BACKUP, conf);
	add_rules(out, CONF_REPLICA, conf);
	add_details(out, conf);
	add_heading(out, "Global settings", NULL);
	add_globals(out, "global", CONF_TOP, conf);
	add_globals(out, "alarms", CONF_ALARMS, conf);
}

/* --- The list --- */

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "kind", "name", "settings",
		NULL };
	static const struct listing_key keys[] = { { 'f', "Add fence",
						       "fence add" },
		{ 'h', "Add host", "host add" }, { 'm', "Mail", "notify add" },
		{ 'b', "Store", "store add" },
		{ 'n', "Network", "network add" },
		{ 'a', "Its settings", "config get" },
		{ 'd', "Remove", "config unset" }, { .key = 0 } };
	const struct conf *conf = model_conf(m);

	out->columns = columns;
	out->keys = keys;
	out->opens = "config get";
	for (size_t i = 0; i < conf->nhosts; i++) {
		if (i == 0 ||
		    conf->hosts[i - 1].cluster != conf->hosts[i].cluster)
			add_cluster(out, conf->hosts[i].cluster, m);
		add_host(out, &conf->hosts[i], conf);
	}
	add_row(out, CONFSTORE_MAIN,
	    conf->backup_store != NULL ? conf->backup_store :
					 "beside the journal",
	    &(struct subject){
		FOR_SETTING, .store = CONFSTORE_MAIN, .setting = "storage" },
	    NULL);
	for (size_t i = 0; i < conf->nstores; i++)
		add_store(out, &conf->stores[i]);
	for (size_t i = 0; i < conf->nnetworks; i++)
		add_network(out, &conf->networks[i]);
	add_monitoring(out, conf);
	if (call->on_screen)
		add_for_screen(out, conf);
}

void
verb_entry_list(struct listing *out, const struct verb_call *call,
    const struct model *m)
{
	list(out, call, m);
	row_filter_keep(out, "kind", confkey_kind(call->verb->section)->word);
}

const struct verb verb_settings = {
	.name = "settings",
	.verb = "list",
	.title = "List the settings",
	.help = "list the hosts, fence devices, receivers and checks",
	.examples = "settings",
	.list = list,
	.offline = true,
	.subjects = FOR_CLUSTER | FOR_HOST,
	.key = "settings",
	.tab = 8,
};
