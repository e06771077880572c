/* The table of verbs, and what they share. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/monitor/conf_monitor.h"
#include "core/safety/safety.h"
#include "core/base/suggest.h"
#include "core/model/dryrun.h"
#include "core/model/vmcommand.h"
#include "tui/console/command_view.h"
#include "tui/table/colset.h"
#include "tui/views/keymap.h"
#include "tui/console/console.h"
#include "tui/call/remedycall.h"
#include "tui/session/session.h"
#include "tui/term/style.h"
#include "tui/call/grammar.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"
#include "tui/cmd/ha/cluster_start.h"

const struct verb *const verbs[] = {
	/* Only in the console. The first, so that its set hides the shell's. */
	&screen_set, &screen_open, &screen_filter, &screen_find, &screen_save_filter,
	&screen_sort, &screen_reconnect, &screen_help, &screen_if, &screen_theme,
	&screen_keep, &screen_stop_time, &screen_goto, &screen_speed, &screen_shell,

	&verb_init, &verb_host_add, &verb_host_remove, &verb_doctor, &verb_bug_report,
	&verb_settings,
	&verb_config_cluster, &verb_config_host, &verb_config_store,
	&verb_config_network,
	&verb_config_get, &verb_config_set, &verb_config_unset,
	&verb_console,
	&verb_wall,
	&verb_watch,
	&verb_status, &verb_report,
	&verb_list,
	&verb_top, &verb_stats, &verb_busiest,
	&verb_alarms, &verb_acknowledge,
	&verb_alarms_history, &verb_checks, &verb_checks_history,
	&verb_availability, &verb_metrics, &verb_notify,
	&verb_notify_add, &verb_notify_list, &verb_notify_test, &verb_notify_remove,
	&verb_checks_add, &verb_config_vm, &verb_rules,
	&verb_info,
	&verb_dmesg,
	&verb_acts[ACTION_START],
	&verb_acts[ACTION_SHUTDOWN],
	&verb_acts[ACTION_REBOOT],
	&verb_acts[ACTION_KILL],
	&verb_acts[ACTION_PAUSE],
	&verb_acts[ACTION_UNPAUSE],
	&verb_def, &verb_def_copy,
	&verb_edit,
	&verb_acts[ACTION_SAVE],
	&verb_acts[ACTION_RESTORE],
	&verb_acts[ACTION_RENAME],
	&verb_set, &verb_pci_list, &verb_pci_release,
	&verb_acts[ACTION_MEMORY],
	&verb_acts[ACTION_VCPUS],
	&verb_acts[ACTION_PIN],
	&verb_acts[ACTION_SCHED],
	&verb_acts[ACTION_DISK_ATTACH],
	&verb_acts[ACTION_DISK_DETACH],
	&verb_acts[ACTION_NIC_ATTACH],
	&verb_acts[ACTION_NIC_DETACH],
	&verb_acts[ACTION_CD_INSERT],
	&verb_acts[ACTION_CD_EJECT],
	&verb_acts[ACTION_TRIGGER],
	&verb_acts[ACTION_SYSRQ],
	&verb_acts[ACTION_DUMP_CORE],
	&verb_acts[ACTION_MIGRATE],
	&verb_acts[ACTION_MOVE],
	&verb_acts[ACTION_REPAIR],
	&verb_preflight,
	&verb_autostart_disable,
	&verb_autostart_enable,
	&verb_maintenance,
	&verb_update,
	&verb_evacuate,
	&verb_return,
	&verb_balance,
	&verb_plan,
	&verb_apply,
	&verb_failover,
	&verb_fence, &verb_fence_add, &verb_fence_verify,
	&verb_ha_enable, &verb_ha_status, &verb_ha_sync, &verb_ha_disable,
	&verb_ha_node,
	&verb_guard,
	&verb_guard_status,
	&verb_guard_hold,
	&verb_guard_resume,
	&verb_cluster_stop,
	&verb_cluster_start,
	&verb_rehearse,
	&verb_pacemaker_status, &verb_pacemaker_export, &verb_pacemaker_diff,
	&verb_pacemaker_apply, &verb_pacemaker_move, &verb_pacemaker_clear,
	&verb_pacemaker_cleanup,
	&verb_pacemaker_unmanage, &verb_pacemaker_manage,
	&verb_health, &verb_relocate,
	&verb_create, &verb_clone, &verb_import, &verb_convert,
	&verb_snapshot, &verb_snapshot_list, &verb_rollback, &verb_snapshot_delete,
	&verb_delete, &verb_undelete, &verb_purge,
	&verb_template_add, &verb_template_list, &verb_template_delete,
	&verb_iso_add, &verb_iso_list, &verb_iso_copy, &verb_iso_delete,
	&verb_volume_list, &verb_volume_create, &verb_volume_resize,
	&verb_volume_rename, &verb_volume_snapshot, &verb_volume_rollback,
	&verb_volume_clone, &verb_volume_delete, &verb_volume_repair,
	&verb_protection, &verb_protect, &verb_protect_all, &verb_unprotect,
	&verb_rewind, &verb_rewind_to, &verb_rewind_undo,
	&verb_backup_create, &verb_backup_list, &verb_backup_restore,
	&verb_backup_ls, &verb_backup_get,
	&verb_backup_verify, &verb_backup_test, &verb_backup_prune,
	&verb_backup_repair, &verb_backup_missing,
	&verb_backup_delete, &verb_backup_extract, &verb_backup_key,
	&verb_backup_keep, &verb_backup_restore_all, &verb_backup_settings,
	&verb_backup_sheet, &verb_backup_rekey,
	&verb_backup_run,
	&verb_replicate, &verb_replica_list, &verb_replica_test, &verb_replica_delete,
	&verb_replica_choose,
	&verb_task,
	&verb_fit,
	&verb_outlook,
	&verb_history,
	&verb_record,
	&verb_replay,
	&verb_check_config,
	&verb_run,
	&verb_vnc,
	&verb_trust,
	&verb_completion,
	&verb_complete,
	&verb_carry_on,
	NULL,
};

int
verb_usage(const struct verb *v, const char *fmt, ...)
{
	char name[GRAMMAR_TEXT];
	va_list ap;

	fprintf(stderr, "xendeck: %s: ", grammar_name(name, v));
	va_start(ap, fmt);
	vfprintf(stderr, fmt, ap);
	va_end(ap);
	fprintf(stderr, " (xendeck %s --help)\n", name);
	return ERR_USAGE;
}

int
verb_fail(const struct err *e)
{
	fprintf(stderr, "xendeck: %s\n", e->msg);
	return (int)e->kind;
}

void
verb_print(struct buf *text)
{
	fputs(text->len > 0 ? text->p : "", stdout);
	buf_free(text);
}

/* Here and not with the rest of the checks: the wall screen reads the same
 * configuration, and has nothing that makes commands. */
static void
check_commands(const struct conf *conf, struct conf_errors *errs)
{
	for (size_t i = 0; i < conf->ncommands; i++) {
		const struct conf_command *c = &conf->commands[i];
		struct vmcommand words;
		struct err err = { 0 };

		if (c->command != NULL && *c->command != '\0' &&
		    vmcommand_make(&words, c->command, NULL, &err) != 0)
			conf_errors_add(errs, c->file, c->line,
			    "command \"%s\": %s", c->name, err.msg);
	}
}

static void
check_viewer(const struct conf *conf, struct conf_errors *errs)
{
	const struct vmcommand_about any = { "name", "host", "0.0.0.0",
		"5900", NULL };
	struct vmcommand words;
	struct err err = { 0 };

	if (conf->vnc_viewer != NULL && vmcommand_make(&words,
	    conf->vnc_viewer, &any, &err) != 0)
		conf_errors_add(errs, NULL, 0, "\"vnc_viewer\": %s",
		    err.msg);
}

/* core knows of no keys and no columns. */
void
verb_check_conf(const struct conf *conf, struct conf_errors *errs)
{
	struct colset cs;
	char why[256];

	keymap_check(conf, errs);
	check_commands(conf, errs);
	check_viewer(conf, errs);
	conf_monitor_check(conf, errs);
	if (conf->columns != NULL &&
	    colset_parse(&cs, conf->columns, why, sizeof why) != 0)
		conf_errors_add(errs, conf->columns_file, conf->columns_line,
		    "\"columns\": %s", why);
}

static int
read_conf(const struct verb_ctx *ctx, struct conf *conf, bool optional)
{
	const struct conf_source from = {
		.path = ctx->conf_path,
		.settings = ctx->settings,
		.demo = ctx->demo,
		.pair = ctx->pair,
		.sandbox = ctx->sandbox,
		.optional = optional,
		.check = verb_check_conf,
		.report = ctx->report,
	};
	int rc = wiring_load_conf(&from, conf);

	if (rc == 0 && ctx->read_only)
		conf->read_only = conf->kept_read_only = true;
	if (ctx->generated)
		conf->fixed = "there is no configuration file yet; create one "
		    "with: xendeck init root@HOST";
	if (rc == 0 && !ctx->demo && wiring_journal_is_remote(conf))
		fprintf(stderr, "xendeck: warning: the journal is on a network "
		    "file system, where SQLite can corrupt it; set \"journal\" "
		    "to a local path\n");
	return rc;
}

int
verb_conf(const struct verb_ctx *ctx, struct conf *conf)
{
	return read_conf(ctx, conf, false);
}

int
verb_conf_console(const struct verb_ctx *ctx, struct conf *conf)
{
	struct conf own;
	int rc;

	conf_init(&own);
	rc = ctx->demo ? 0 : read_conf(ctx, &own, true);
	if (rc == 0)
		conf_swap_console(conf, &own);
	conf_free(&own);
	return rc;
}

static int
no_such_theme(const struct conf *conf, const char *name)
{
	struct suggest s;
	char text[128];

	suggest_start(&s, name);
	for (size_t i = 0; i < CONF_THEMES; i++)
		suggest_offer(&s, conf_theme_names[i]);
	for (size_t i = 0; i < conf->nthemes; i++)
		suggest_offer(&s, conf->themes[i].name);
	fprintf(stderr, "xendeck: there is no theme '%s'%s\n", name,
	    suggest_text(&s, text, sizeof text));
	return ERR_USAGE;
}

int
verb_looks(const struct verb_ctx *ctx, const struct conf *conf,
    struct console_opts *o)
{
	struct theme t;

	o->conf = conf;
	o->verbs = verbs;
	o->ascii = ctx->ascii || conf->ascii;
	o->reader = ctx->reader || conf->reader;
	o->reader_refresh_ms = conf->reader_refresh_ms;
	o->theme = style_choose(ctx->theme, conf);
	return style_theme(&t, conf, o->theme, BACKGROUND_UNKNOWN, 0) == 0 ?
	    0 : no_such_theme(conf, o->theme);
}

int
verb_query_words(char text[QUERY_TEXT_MAX + 1], const struct verb_call *call,
    size_t first)
{
	struct err err;

	return verb_call_filter(text, call, first, &err) == 0 ? 0 :
	    verb_usage(call->verb, "%s", err.msg);
}

int
verb_query(const struct verb *v, const char *text, const struct conf *conf,
    struct query **q)
{
	struct err err;
	const char *problem;

	*q = query_new(text, conf);
	problem = query_problem(*q);
	if (problem == NULL)
		problem = query_unfinished(*q);
	if (problem == NULL)
		return 0;
	err_set(&err, ERR_USAGE, "%s: the filter \"%s\": %s", v->name, text,
	    problem);
	return verb_fail(&err);
}

int
verb_dryrun(const char *line, const struct model *m, struct err *err)
{
	return remedycall_check(verbs, line, m, err);
}

void
verb_open(const struct verb_ctx *ctx, struct session *s, struct conf *conf)
{
	session_open(s, conf);
	dryrun_install(s->model, verb_dryrun);
	s->timeout_ms = ctx->timeout_ms;
}

int
verb_session(const struct verb_ctx *ctx, struct session *s, bool acts)
{
	enum { REFRESH_MS = 500 };
	struct err err = { 0 };
	struct conf conf;
	int rc;

	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc == 0 && acts && conf.read_only &&
	    safety_writable(&conf, 0, &err) != 0)
		rc = verb_fail(&err);
	if (rc != 0) {
		conf_free(&conf);
		return rc;
	}
	if (conf.refresh_ms > REFRESH_MS)
		conf.refresh_ms = REFRESH_MS;
	verb_open(ctx, s, &conf);
	s->brief = acts;
	s->verbose = ctx->verbose;
	s->reads_journal = verb_keeps(ctx);
	if (!verb_keeps(ctx))
		wiring_demo_past(s->model);
	/* The simulator's hosts are as new as it is. Who acts is told of a bad journal
	 * by not being let. */
	if (verb_keeps(ctx) && wiring_maintenance(&s->conf, s->model, &err) != 0 &&
	    !acts)
		fprintf(stderr, "xendeck: cannot determine which hosts are in "
		    "maintenance: %s\n", err.msg);
	return 0;
}

int
session_verb(const struct verb_ctx *ctx, const struct verb_call *call,
    int (*body)(struct session *s, const struct verb_call *call))
{
	struct session s;
	int rc = verb_session(ctx, &s, false);

	if (rc != 0)
		return rc;
	rc = body(&s, call);
	session_close(&s);
	return rc;
}
