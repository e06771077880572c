/* protection and unprotect. */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/natural.h"
#include "core/config/confedit.h"
#include "core/model/backupstate.h"
#include "core/model/hoststate.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/vmrule.h"
#include "core/planner/prospect.h"
#include "core/protect/protection.h"
#include "core/protect/replicaduty.h"
#include "core/safety/safety.h"
#include "core/storage/protect.h"
#include "tui/call/choices.h"
#include "tui/call/form_fields.h"
#include "tui/cmd/backup/lost_vm_options.h"
#include "tui/cmd/protection/protect_mirror.h"
#include "tui/session/session.h"
#include "tui/session/settings.h"
#include "tui/session/target.h"

/* --- protection --- */

enum { GAP_TEXT = NOTICE_TEXT + REMEDY_TEXT + 2, BOTH = 2 * GAP_TEXT + 40 };
enum { GAP_COLUMN = 4 };
enum { TALLY_BACKUP, TALLY_FAILOVER };

/* Those that are not empty. Returns out. */
static const char *
join(char out[BOTH], const char *lead, const char *a, const char *b)
{
	bool first = a[0] != '\0', second = b[0] != '\0';

	snprintf(out, BOTH, "%s%s%s%s%s", first ? lead : "", a,
	    first && second ? "; " : "", second ? lead : "", b);
	return out;
}

/* One half of a row, with its remedy checked. */
struct half {
	struct protection p;
	char gap[GAP_TEXT]; /* with what precedes its fix */
	bool is_blocked;
};

static void
check_half(struct half *h, struct remedy_checks *checks, const struct model *m)
{
	const struct remedy *r = &h->p.cause.remedy;
	char first[REMEDY_TEXT];

	h->is_blocked = remedy_row_obstacle(first, r, checks, m)[0] != '\0';
	if (h->is_blocked)
		h->p.fix[0] = '\0';
	else
		remedy_caution(first, r, m);
	snprintf(h->gap, sizeof h->gap, "%s%s%s", h->p.gap,
	    first[0] != '\0' ? ". " : "", first);
}

static const char *
kind_of(const struct half *h)
{
	return h->is_blocked ? remedy_kinds[REMEDY_IS_MANUAL] :
			       remedy_kind_name(&h->p.cause.remedy);
}

static const char *
detail_of(char out[BOTH], const struct half *h, const struct model *m)
{
	const struct protection *p = &h->p;
	char advice[REMEDY_TEXT];

	if (h->is_blocked)
		return h->gap;
	remedy_sentence(advice, &p->cause.remedy, ":", m);
	snprintf(out, BOTH, "%s%s%s", p->gap[0] != '\0' ? p->gap : p->text,
	    advice[0] != '\0' ? ". " : "", advice);
	return out;
}

/* Enter opens the protect form for what is not set up yet. */
static void
add_gaps(struct listing *out, const struct half *backup,
    const struct half *failover, const struct model *m)
{
	const struct vm_verdict v = { .backup = backup->p.cause,
		.failover = failover->p.cause };
	const struct gap *worst = verdict_worst(&v);
	char line[REMEDY_TEXT];

	listing_json_word(out, "backup_gap", gap_infos[v.backup.kind].name);
	listing_json_word(out, "failover_gap", gap_infos[v.failover.kind].name);
	listing_json_word(out, "backup_remedy", kind_of(backup));
	listing_json_word(out, "failover_remedy", kind_of(failover));
	listing_json_bool(out, "is_problem", worst->level == GAP_IS_PROBLEM);
	listing_alert(out, worst->level == GAP_IS_PROBLEM);
	if (worst->level == GAP_IS_PROBLEM)
		listing_remedy(out, remedy_form(line, &worst->remedy, m));
}

static void
add_ages(struct listing *out, const struct vm *vm, const struct model *m)
{
	listing_json_number(out, "backup_age_ms", backupstate_newest_ms(m, vm));
	listing_json_number(out, "replica_age_ms",
	    replicaduty_age_ms(m, vm, MODEL_NONE));
	listing_json_number(out, "test_age_ms",
	    notice_age_ms(m, NOTICE_VERDICT, vm));
}

static void
add_row(struct listing *out, struct remedy_checks *checks, const struct vm *vm,
    const struct model *m)
{
	const char *cluster = model_conf(m)->clusters[vm->cluster].name;
	struct half backup, failover;
	struct protection test;
	struct mirror mirror;
	char a[BOTH], b[BOTH];
	bool gap;

	protection_backup(&backup.p, m, vm);
	protection_failover(&failover.p, m, vm);
	protection_test(&test, m, vm);
	check_half(&backup, checks, m);
	check_half(&failover, checks, m);
	if (strcmp(backup.p.fix, failover.p.fix) == 0)
		backup.p.fix[0] = '\0';
	gap = backup.p.cause.kind != GAP_NONE ||
	    failover.p.cause.kind != GAP_NONE;
	listing_row(out);
	listing_text(out, vm->name);
	listing_text(out, gap ? "no" : "yes");
	listing_style(out, gap ? STYLE_WARN : STYLE_GOOD);
	listing_text(out, backup.p.brief);
	listing_text(out, failover.p.brief);
	listing_text(out, join(a, "", backup.gap, failover.gap));
	listing_text(out, join(a, "xendeck ", backup.p.fix, failover.p.fix));
	listing_text(out, cluster);
	listing_text(out, test.brief);
	listing_text(out, test.text);
	listing_json_bool(out, "is_protected", !gap);
	listing_json_bool(out, "backup_ok", backup.gap[0] == '\0');
	listing_json_bool(out, "failover_ok", failover.gap[0] == '\0');
	listing_json_bool(out, "is_lossless", failover.p.lossless);
	listing_json_bool(out, "is_mirrored",
	    mirror_of(&mirror, m, vm) != MIRROR_NONE);
	listing_json_number(out, "resync_percent", mirror.resync_percent);
	out->rows[out->n - 1].graphed_vm = vm->ncopies > 0 ? vm->id + 1 : 0;
	out->tallies[TALLY_BACKUP].good += backup.p.cause.kind == GAP_NONE;
	out->tallies[TALLY_FAILOVER].good += failover.p.cause.kind == GAP_NONE;
	add_ages(out, vm, m);
	add_gaps(out, &backup, &failover, m);
	listing_detail(out, "Backup: %s\nFailover: %s\nTested: %s",
	    detail_of(a, &backup, m), detail_of(b, &failover, m), test.text);
	snprintf(a, sizeof a, "%s", vm->name);
	if (protect_has_namesake(vm, m))
		snprintf(a, sizeof a, "%s/%s", cluster, vm->name);
	listing_about(out, &(struct subject){ FOR_VM, cluster, .vm = a });
}

static bool
is_meant(const struct vm *vm, const struct verb_call *call,
    const struct model *m)
{
	bool named = call->args.n == 0;

	for (size_t i = 0; i < call->args.n; i++)
		named |=
		    fnmatch(verb_call_stored_vm(call, i), vm->name, 0) == 0;
	return named && (vm->defined || vm->ncopies > 0 || lost_is(m, vm)) &&
	    conf_about(model_conf(m), verb_call_option(call, "--cluster"),
		vm->cluster);
}

static int
compare_rows(const void *p, const void *q)
{
	const struct listing_row *a = p, *b = q;

	return natural_compare(a->about.vm, b->about.vm);
}

static void
list(struct listing *out, const struct verb_call *call, const struct model *m)
{
	static const char *const columns[] = { "vm", "protected", "backup",
		"failover", "gap", "fix", "cluster", "test", "tested", NULL };
	static const struct listing_key keys[] = { { 'p', "Protect",
						       "protect" },
		{ 'a', "Protect all", "protect --all" },
		{ 'U', "Unprotect", "unprotect" },
		{ 'o', "If a host fails", "forecast" },
		{ 's', "Settings", "settings" }, { .key = 0 } };
	static const char *const on_screen[] = { "vm", "protected", "backup",
		"test", "failover", "gap", NULL };
	/* On a narrow screen, a gap matters more than the test and a "no". */
	static const char *const with_gap[] = { "vm", "backup", "failover",
		"gap", NULL };
	struct remedy_checks checks = { { 0 } };
	size_t meant = 0;

	if (!notice_is_followed(m)) {
		snprintf(out->note, sizeof out->note,
		    "without the journal, protection is unknown");
		return;
	}
	*out = (struct listing){ columns, .shown = 6, .on_screen = on_screen,
		.on_wide = on_screen, .keys = keys, .opens = "protect",
		.tallies = { [TALLY_BACKUP] = { "Backed up" },
		    [TALLY_FAILOVER] = { "Fail over" } } };
	FOR_EACH_VM (vm, m) {
		if (!is_meant(vm, call, m))
			continue;
		meant++;
		if (!verb_call_flag(call, "--gaps") ||
		    protection_has_gap(m, vm))
			add_row(out, &checks, vm, m);
	}
	for (size_t i = 0; lost_stand_in(m, i) != NULL; i++)
		if (is_meant(lost_stand_in(m, i), call, m)) {
			meant++;
			add_row(out, &checks, lost_stand_in(m, i), m);
		}
	if (out->widths[GAP_COLUMN] > 0)
		out->on_screen = with_gap;
	if (out->n > 0)
		qsort(out->rows, out->n, sizeof *out->rows, compare_rows);
	if (meant == 0 &&
	    (call->args.n > 0 || verb_call_flag(call, "--cluster")))
		snprintf(out->note, sizeof out->note, "no VM matches");
	for (uint32_t i = 0; i < model_nhosts(m); i++)
		if (!model_host(m, i)->seen &&
		    !conf_is_server(model_conf(m), i))
			snprintf(out->note, sizeof out->note,
			    "%s %s, so its VMs may be missing",
			    model_host(m, i)->name,
			    hostoff_is(m, model_host(m, i)) ?
				"is off" :
				"has not answered");
}

/* --- unprotect --- */

/* The rule stays: manual backups and pruning use its hooks and its retention.
 */
static void
end_backups(struct verb_result *out, struct buf *changes, const struct vm *vm,
    const struct model *m)
{
	const struct conf_backup *rule =
	    conf_find_backup(model_conf(m), vm->cluster, vm->name);
	char key[CONFKEY_TEXT];

	if (rule == NULL || rule->every_ms == 0)
		return;
	protect_key(key, CONF_BACKUP, vm, m);
	confedit_add(changes, key, "every", "0 s");
	confedit_add(changes, key, "at", NULL);
	if (rule->test_ms > 0)
		confedit_add(changes, key, "test_every", "");
	verb_preview(out,
	    "End the scheduled backups of %s. Those that exist stay.",
	    vm->name);
}

static void
end_replica(struct verb_result *out, struct buf *changes, const struct vm *vm,
    const struct model *m)
{
	const struct conf *conf = model_conf(m);
	const struct conf_replica *rule =
	    conf_find_replica(conf, vm->cluster, vm->name);
	char key[CONFKEY_TEXT];

	if (rule == NULL)
		return;
	if (protect_key(key, CONF_REPLICA, vm, m))
		rule++;
	for (; rule < conf->replicas + conf->nreplicas; rule++)
		if (conf_about(conf, rule->cluster, vm->cluster) &&
		    fnmatch(rule->match, vm->name, 0) == 0)
			break;
	if (rule < conf->replicas + conf->nreplicas)
		confedit_add(changes, key, "to", CONF_NO_REPLICA);
	else
		confedit_add(changes, key, NULL, NULL);
	if (mirror_has(m, vm))
		verb_preview(out, "%s gets no replica when its mirror ends.",
		    vm->name);
	else
		verb_preview(out,
		    "End the replication of %s. Its replica takes space on "
		    "both hosts until: xendeck replica delete %s",
		    vm->name, vm->name);
}

static int
plan(struct verb_result *out, const struct verb_call *call,
    const struct model *m, struct err *err)
{
	bool backup = verb_call_flag(call, "--backup"),
	     replica = verb_call_flag(call, "--replica");
	bool mirror = verb_call_flag(call, "--mirror");
	bool schedules = !backup && !replica && !mirror;
	struct targets t = { .v = NULL };
	struct buf changes = BUF_INIT(BUF_UNLIMITED);
	struct revive how;
	int rc = verb_revive_options(&how, call, m, err);

	if (rc == 0)
		rc = verb_call_targets(&t, &out->plan, call, m, err);
	for (size_t i = 0; rc == 0 && i < t.n; i++) {
		const struct vm *vm = model_vm(m, t.v[i]);

		rc = safety_writable(model_conf(m), vm->cluster, err);
		if (rc == 0 && mirror)
			rc = verb_mirror_end(out, vm, &how, m, err);
		if (schedules && mirror_has(m, vm))
			verb_warn(out, "%s stays mirrored; --mirror ends that.",
			    vm->name);
		if (backup || schedules)
			end_backups(out, &changes, vm, m);
		if (replica || schedules)
			end_replica(out, &changes, vm, m);
	}
	if (rc == 0 && changes.len > 0)
		rc = settings_plan(out, changes.p, model_vm(m, t.v[0])->host, m,
		    err);
	buf_free(&changes);
	targets_free(&t);
	return rc;
}

static bool
has_rule(const struct vm *vm, const struct model *m)
{
	const struct conf_backup *rule = vmrule_backup(model_conf(m), vm);

	return (rule != NULL && rule->every_ms > 0) || mirror_has(m, vm) ||
	    vmrule_replica(model_conf(m), vm) != NULL;
}

static const struct verb_field fields[] = {
	{ "VM", .offer = offer_vms },
	{ "Only backups", .option = "--backup" },
	{ "Only replica", .option = "--replica" },
	{ "Only mirror", .option = "--mirror" },
	{ "Confirm down", "--confirm-down", .flags = FIELD_MORE },
	{ .label = NULL },
};

static const struct verb_form form = { "Unprotect", fields, true };

static void
prepare(struct session *s, const struct verb_call *call)
{
	(void)call;
	prospects_note_now(s->model);
}

const struct verb verb_protection = {
	.name = "protection",
	.verb = "list",
	.also = ALSO("mirror list"),
	.title = "Show which VMs are protected",
	.operands = { OPERAND_ANY_VMS },
	.options = OPTIONS(OPTION_CLUSTER,
	    { "--gaps", .help = "only the VMs that are not protected" }),
	.help = "show which VMs are protected, and how to close each gap",
	.details = "A VM is protected if its scheduled backup is current, and "
		   "it would restart on another host without an operator.",
	.search = "safe schedules unprotected",
	.callings = "protection, protected",
	.examples = "protection\n"
		    "protection --gaps --json",
	.list = list,
	.prepare = prepare,
	.live = true,
	.wants = WANT_POOLS,
	.subjects = FOR_CLUSTER | FOR_HOST | FOR_VM,
	.key = "protection",
	.tab = 7,
};

const struct verb verb_unprotect = {
	.name = "unprotect",
	.also = ALSO("vm unprotect", "protection remove"),
	.title = "End backups and replication",
	.operands = { OPERAND_VMS },
	.options = OPTIONS({ "--backup", .help = "only the backups" },
	    { "--replica", .help = "only the replication" },
	    { "--mirror", .help = "only the mirror; the VM restarts once" },
	    OPTION_HOST_DOWN),
	.help = "end the scheduled backups and replication of VMs",
	.details =
	    "It deletes no backup and no replica, and leaves the priority.",
	.callings = "disable backups, stop backups, disable replication, stop"
		    " replication",
	.examples = "unprotect web1",
	.plan = plan,
	.wants = WANT_POOLS,
	.wants_with = (const char *const[]){ "--mirror", NULL },
	.subjects = FOR_VM,
	.fits = has_rule,
	.fields = &form,
};
