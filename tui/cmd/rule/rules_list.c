/* rules: a row for each VM, with the rules that apply to it, the entry that
 * gave them, and the move that mends a broken one. Broken ones come first. */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/globs.h"
#include "core/base/natural.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/conf_shown.h"
#include "core/model/mirror.h"
#include "core/model/startorder.h"
#include "core/model/vmrule.h"
#include "core/planner/breach.h"
#include "core/planner/fleet_model.h"
#include "core/storage/protect.h"
#include "tui/call/call.h"

enum {
	/* Each asks the planner of `migrate`, and the console asks again for
	 * every frame. */
	MENDS_MAX = 20,
	USUAL_RANK = 5,
	CELL = 400,
	COMMAND = 3 * OBS_NAME_MAX,
};

struct lister {
	struct listing *out;
	const struct model *m;
	const struct conf *conf;
	struct fleet fleet; /* of one cluster */
	size_t mends;
	bool on_screen;
};

/* --- Placement --- */

/* Appends a list of the configuration, with commas. `without` may be NULL. */
static void
put_list(struct buf *out, const char *prefix, const char *list,
    const char *without)
{
	char word[GLOBS_WORD];

	while (globs_word(&list, word))
		if (!str_same(word, without))
			buf_printf(out, "%s%s%s", out->len > 0 ? "," : "",
			    prefix, word);
}

static void
add_cell(struct listing *out, struct buf *text)
{
	listing_text(out, text->len > 0 ? text->p : "");
	buf_free(text);
}

static void
add_hosts(struct listing *out, const struct conf_vm *c)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (c != NULL) {
		put_list(&text, "", c->allowed_hosts, NULL);
		put_list(&text, "not ", c->forbidden_hosts, NULL);
	}
	add_cell(out, &text);
}

static const struct conf_group *
group_named(const struct conf *conf, const char *name)
{
	const struct conf_group *g = conf->groups;

	while (!str_same(g->name, name))
		g++;
	return g;
}

/* The other words of its groups, so that a pattern stays short. */
static void
add_partners(struct lister *l, const struct fleet_vm *x, const struct vm *vm,
    bool apart)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	char own[CONFKEY_NAME];

	confkey_list_word(own, vm->name);
	for (size_t i = 0; i < x->ngroups; i++) {
		const struct fleet_group *g = &l->fleet.groups[x->groups[i]];

		if (g->apart == apart)
			put_list(&text, "", group_named(l->conf, g->name)->vms,
			    own);
	}
	add_cell(l->out, &text);
}

/* --- Backups and replicas --- */

/* Screens have the words of the settings, such as "daily". */
static const char *
backup_text(char out[CELL], const struct conf_backup *rule, bool on_screen)
{
	char every[CONF_PRINT_VALUE];

	if (rule == NULL || rule->every_ms == 0)
		return "";
	if (on_screen)
		conf_shown(every, conf_find_setting(CONF_BACKUP, "every"),
		    rule);
	else
		units_text_age(every, rule->every_ms);
	snprintf(out, CELL, "%.32s%s%s%s", every,
	    rule->at != NULL ? " at " : "", rule->at != NULL ? rule->at : "",
	    rule->hourly ? " +hourly" : "");
	return out;
}

static const char *
replica_text(char out[CELL], const struct conf_replica *rule,
    const struct vm *vm, const struct model *m)
{
	struct buf hosts = BUF_INIT(BUF_UNLIMITED);
	char every[UNITS_TEXT];

	if (mirror_has(m, vm))
		return "mirror";
	if (rule == NULL)
		return "";
	put_list(&hosts, "", rule->to,
	    vm->ncopies > 0 && strchr(rule->to, ' ') != NULL ?
		model_host(m, vm->host)->name :
		NULL);
	snprintf(out, CELL, "%s to %s", units_text_age(every, rule->every_ms),
	    hosts.len > 0 ? hosts.p : "");
	buf_free(&hosts);
	return out;
}

/* --- The details --- */

static void
put_entry(struct buf *out, const char *match, const char *file, int line)
{
	buf_printf(out, " (entry \"%s\"", match);
	if (file != NULL)
		buf_printf(out, ", %s:%d", str_base_name(file), line);
	buf_puts(out, ")");
}

static void
put_start(struct buf *out, const struct fleet_vm *x, const struct vm *vm)
{
	const struct conf_vm *c = vm->conf;

	buf_printf(out, "Priority %d%s, start order %d", x->priority,
	    vm->def_priority == x->priority &&
		    (c == NULL || c->priority != x->priority) ?
		" from its definition" :
		"",
	    startorder_setting(c));
	if (c == NULL) {
		buf_puts(out, " (no entry matches)");
		return;
	}
	if (c->autostart != TRI_AUTO)
		buf_printf(out, ", autostart %s",
		    c->autostart == TRI_YES ? "yes" : "no");
	if (c->home != NULL)
		buf_printf(out, ", home %s", c->home);
	if (c->allowed_hosts != NULL)
		buf_printf(out, ", only on %s", c->allowed_hosts);
	if (c->forbidden_hosts != NULL)
		buf_printf(out, ", never on %s", c->forbidden_hosts);
	put_entry(out, c->match, c->file, c->line);
}

static void
put_groups(struct buf *out, const struct lister *l, const struct fleet_vm *x)
{
	for (size_t i = 0; i < x->ngroups; i++) {
		const struct conf_group *g =
		    group_named(l->conf, l->fleet.groups[x->groups[i]].name);

		buf_printf(out, "\n%s %s: %s",
		    g->hard ? "Always" : "Preferably",
		    g->keep == KEEP_APART ? "apart" : "together", g->vms);
		put_entry(out, g->name, g->file, g->line);
	}
}

/* Adds their two cells, and their lines of the details. */
static void
add_copies(struct lister *l, struct buf *detail, const struct vm *vm)
{
	const struct conf_backup *b = vmrule_backup(l->conf, vm);
	const struct conf_replica *r = vmrule_replica(l->conf, vm);
	char cell[CELL];
	const char *text = backup_text(cell, b, l->on_screen);

	listing_text(l->out, text);
	if (b != NULL && text[0] != '\0') {
		buf_printf(detail, "\nBackups: %s", text);
		put_entry(detail, b->match, b->file, b->line);
	}
	text = replica_text(cell, r, vm, l->m);
	listing_text(l->out, text);
	if (r != NULL && text == cell) {
		buf_printf(detail, "\nReplica: every %s", text);
		put_entry(detail, r->match, r->file, r->line);
	}
}

/* --- A row --- */

/* Fills in the command that mends it, or "", and begins the details. */
static void
find_mend(char command[COMMAND], struct buf *detail, struct lister *l,
    const struct breach *b, const char *name)
{
	char text[BREACH_TEXT];
	uint32_t to;
	bool cold;

	command[0] = '\0';
	if (b->kind == BREACH_NONE)
		return;
	buf_printf(detail, "Broken: %s. ",
	    breach_text(text, b, &l->fleet, l->m));
	if (l->mends++ >= MENDS_MAX) {
		buf_printf(detail, "For its move, run :rules %s\n", name);
		return;
	}
	to = breach_mend(text, b, false, &l->fleet, l->m);
	cold = to == MODEL_NONE;
	if (cold)
		to = breach_mend(text, b, true, &l->fleet, l->m);
	if (to == MODEL_NONE) {
		buf_printf(detail, "No migration mends it: %s\n", text);
		return;
	}
	snprintf(command, COMMAND, "migrate %s%s --to %s",
	    cold ? "--cold " : "", name, model_host(l->m, to)->name);
	buf_printf(detail,
	    cold ? "Enter shuts %s down, and starts it on %s.\n" :
		   "Enter migrates %s to %s.\n",
	    name, model_host(l->m, to)->name);
}

/* A default is faint, so that the rules stand out. */
static void
add_rank(struct listing *out, int rank)
{
	listing_integer(out, rank);
	if (rank == USUAL_RANK)
		listing_style(out, STYLE_FAINT);
}

static void
add_row(struct lister *l, const struct breach *b)
{
	const struct fleet_vm *x = &l->fleet.vms[b->vm];
	const struct vm *vm = model_vm(l->m, x->id);
	const struct conf_vm *c = vm->conf;
	const char *cluster = l->conf->clusters[vm->cluster].name;
	struct listing *out = l->out;
	struct buf detail = BUF_INIT(BUF_UNLIMITED);
	char name[2 * OBS_NAME_MAX], command[COMMAND],
	    text[COMMAND + BREACH_TEXT];

	snprintf(name, sizeof name, "%s", vm->name);
	if (protect_has_namesake(vm, l->m))
		snprintf(name, sizeof name, "%s/%s", cluster, vm->name);
	find_mend(command, &detail, l, b, name);
	put_start(&detail, x, vm);
	put_groups(&detail, l, x);
	listing_row(out);
	out->rows[out->n - 1].id =
	    (uint64_t)vm->id + 1; /* so it can be marked */
	out->rows[out->n - 1].graphed_vm = vm->ncopies > 0 ? vm->id + 1 : 0;
	listing_text(out, name);
	listing_text(out, breach_word(b->kind));
	add_rank(out, x->priority);
	add_rank(out, startorder_setting(c));
	listing_text(out, c != NULL && c->home != NULL ? c->home : "");
	add_hosts(out, c);
	add_partners(l, x, vm, true);
	add_partners(l, x, vm, false);
	listing_text(out, c != NULL ? c->match : "");
	add_copies(l, &detail, vm);
	snprintf(text, sizeof text, "xendeck %s", command);
	listing_text(out, command[0] != '\0' ? text : "");
	listing_text(out, breach_text(text, b, &l->fleet, l->m));
	listing_text(out, cluster);
	listing_text(out,
	    b->host != FLEET_NONE ? l->fleet.hosts[b->host].name : "");
	listing_json_bool(out, "is_broken", b->kind != BREACH_NONE);
	listing_alert(out, b->kind != BREACH_NONE);
	listing_remedy(out, command);
	listing_detail(out, "%s", detail.p);
	listing_about(out, &(struct subject){ FOR_VM, cluster, .vm = name });
	buf_free(&detail);
}

static bool
is_meant(const struct vm *vm, const struct verb_call *call,
    const struct conf *conf)
{
	char whole[2 * OBS_NAME_MAX];

	for (size_t i = 0; i < call->args.n; i++) {
		snprintf(whole, sizeof whole, "%s/%s",
		    conf->clusters[vm->cluster].name, vm->name);
		if (fnmatch(call->args.v[i], vm->name, 0) == 0 ||
		    fnmatch(call->args.v[i], whole, FNM_PATHNAME) == 0)
			return true;
	}
	return call->args.n == 0;
}

static void
add_cluster(struct lister *l, uint32_t cluster, const struct verb_call *call)
{
	bool only_broken = verb_call_flag(call, "--broken");

	fleet_with_rules(&l->fleet, l->m, cluster, l->conf);
	for (uint32_t i = 0; i < l->fleet.nvms; i++) {
		struct breach b;

		if (!is_meant(model_vm(l->m, l->fleet.vms[i].id), call,
			l->conf))
			continue;
		b = breach_of(&l->fleet, i, l->m);
		if (!only_broken || b.kind != BREACH_NONE)
			add_row(l, &b);
	}
	fleet_free(&l->fleet);
}

static int
compare_rows(const void *p, const void *q)
{
	const struct listing_row *a = p, *b = q;

	if (a->alert != b->alert)
		return a->alert ? -1 : 1;
	return natural_compare(a->about.vm, b->about.vm);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "vm", "broken", "priority",
		"order", "home", "allowed", "apart", "together", "entry",
		"backup", "replica", "fix", "reason", "cluster", "host", NULL };
	static const char *const on_screen[] = { "vm", "host", "broken",
		"priority", "order", "home", "allowed", "apart", "together",
		"entry", "backup", "replica", NULL };
	static const struct listing_key keys[] = {
		{ 'r', "Edit rules", "rule set" },
		{ 'p', "Backup and replica", "protect" },
		{ 'o', "If a host fails", "forecast" },
		{ .key = 0 },
	};
	const char *only = verb_call_option(call, "--cluster");
	struct lister l = { out, m, .conf = model_conf(m),
		.on_screen = call->on_screen };

	*out = (struct listing){ columns, .shown = 13, .on_screen = on_screen,
		.keys = keys, .opens = "rule set" };
	if (only != NULL && conf_find_cluster(l.conf, only) == CONF_NO_CLUSTER)
		snprintf(out->note, sizeof out->note,
		    "no cluster is called '%.100s'", only);
	for (uint32_t i = 0; i < l.conf->nclusters; i++)
		if (conf_about(l.conf, only, i))
			add_cluster(&l, i, call);
	if (out->n > 0)
		qsort(out->rows, out->n, sizeof *out->rows, compare_rows);
	snprintf(out->summary, sizeof out->summary, "%zu broken", l.mends);
	FOR_EACH_HOST (h, m)
		if (h->health != HOST_LIVE && !host_rests(h) &&
		    !conf_is_server(l.conf, h->id) &&
		    conf_about(l.conf, only, h->cluster))
			snprintf(out->note, sizeof out->note,
			    "%s is not reporting, so the rules of its VMs are "
			    "not checked",
			    h->name);
}

const struct verb verb_rules = {
	.name = "rules",
	.verb = "list",
	.also = ALSO("autostart list"),
	.title = "List the placement rules",
	.operands = { OPERAND_ANY_VMS },
	.options = OPTIONS(OPTION_CLUSTER,
	    { "--broken", .help = "only the VMs that break a rule now" }),
	.help = "list each VM's rules, and the moves that mend broken ones",
	.details = "It shows the priority, start order, placement, backup and "
		   "replica rules, and the entry of the configuration that "
		   "matches. `rule set` and `protect` change them.",
	.search = "placement affinity",
	.examples = "rules\n"
		    "rules --broken",
	.list = list,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.key = "tab-rules",
	.tab = 9,
};
