#ifndef TUI_VERB_H
#define TUI_VERB_H

#include <stdbool.h>

#include "core/base/buf.h"
#include "core/base/err.h"
#include "core/config/conf.h"
#include "core/config/conf_errors.h"
#include "core/query/query.h"
#include "tui/call/call.h"
#include "tui/guard/daemon.h"

struct phrase;

/* One verb, one file, one entry in verbs.c. A verb returns its exit code, which
 * is an enum err_kind; the last is for hosts that could not be reached. */

enum show { SHOW_NOTHING, SHOW_VERSION, SHOW_HELP };

/* Not an exit code: the line has the meaning of its rival. */
enum { VERB_RIVAL_WINS = -1 };

/* Another reading of the line, which wins if something has that name. */
struct verb_rival {
	const char *name;
	/* NULL: that reading is an error, which wins if nothing has the name.
	 * verb_dispatch then returns VERB_RIVAL_WINS. */
	const struct verb *verb;
	int argc;
	char **argv;
};

/* The options on the command line that are no verb's. */
struct verb_ctx {
	const char *conf_path; /* -c, or NULL */
	const char *settings;  /* as in conf_source */
	const char *hosts;     /* -H, or NULL */
	bool generated;        /* conf_path was made for -H, or for this dom0 */
	bool restarted;        /* the console, for changed settings */
	bool demo, pair;       /* both for --demo=pair */
	bool sandbox, reset;   /* the first beside those, for --demo=sandbox */
	bool read_only;
	bool verbose;
	int64_t timeout_ms;    /* for slow hosts; 0: not given */
	bool ascii, reader, no_mouse;
	const char *theme; /* or NULL */
	void (*report)(const struct conf_errors *e); /* as in conf_source */
	enum show show;        /* instead of doing anything */
	const struct verb_rival *rival; /* or NULL */
};

/* Whether jobs and notices go into a journal that outlives the process. */
static inline bool
verb_keeps(const struct verb_ctx *ctx)
{
	return !ctx->demo || ctx->sandbox;
}

/* Those that act on VMs, by enum action_kind. */
extern const struct verb verb_acts[];
extern const struct verb verb_alarms;
extern const struct verb verb_alarms_history, verb_availability, verb_checks,
    verb_checks_history, verb_metrics, verb_notify;
extern const struct verb verb_checks_add, verb_config_vm, verb_notify_add;
extern const struct verb verb_rules;
extern const struct verb verb_notify_list, verb_notify_remove, verb_notify_test;
extern const struct verb verb_acknowledge;
extern const struct verb verb_apply;
extern const struct verb verb_autostart_disable, verb_autostart_enable;
extern const struct verb verb_replicate, verb_replica_list, verb_replica_delete;
extern const struct verb verb_replica_choose;
extern const struct verb verb_backup_create, verb_backup_run, verb_backup_list,
    verb_backup_restore, verb_backup_test, verb_backup_extract, verb_backup_key,
    verb_backup_ls, verb_backup_get,
    verb_backup_repair, verb_backup_missing,
    verb_backup_verify, verb_backup_prune, verb_backup_delete,
    verb_backup_keep, verb_backup_restore_all, verb_backup_settings,
    verb_replica_test, verb_config_store, verb_config_network;
extern const struct verb verb_backup_sheet, verb_backup_rekey;
extern const struct verb verb_create, verb_clone, verb_import, verb_convert;
extern const struct verb verb_set, verb_pci_list, verb_pci_release;
extern const struct verb verb_iso_add, verb_iso_copy, verb_iso_list,
    verb_iso_delete;
extern const struct verb verb_settings, verb_config_cluster, verb_config_host,
    verb_config_get, verb_config_set, verb_config_unset, verb_fence_add;
extern const struct verb verb_protect, verb_protect_all, verb_protection,
    verb_unprotect;
extern const struct verb verb_delete, verb_undelete, verb_purge;
extern const struct verb verb_snapshot, verb_snapshot_list, verb_rollback,
    verb_snapshot_delete;
extern const struct verb verb_rewind, verb_rewind_to, verb_rewind_undo;
extern const struct verb verb_task, verb_volume_repair;
extern const struct verb verb_template_add, verb_template_list,
    verb_template_delete;
extern const struct verb verb_volume_list, verb_volume_create,
    verb_volume_resize, verb_volume_rename, verb_volume_snapshot,
    verb_volume_rollback, verb_volume_clone, verb_volume_delete;
extern const struct verb verb_balance;
extern const struct verb verb_carry_on;
extern const struct verb verb_check_config;
extern const struct verb verb_complete;
extern const struct verb verb_completion;
extern const struct verb verb_console;
extern const struct verb verb_def, verb_def_copy;
extern const struct verb verb_dmesg;
extern const struct verb verb_doctor, verb_init, verb_report, verb_status;
extern const struct verb verb_bug_report;
extern const struct verb verb_edit;
extern const struct verb verb_evacuate;
extern const struct verb verb_failover, verb_fence, verb_fence_verify,
    verb_rehearse;
extern const struct verb verb_cluster_stop;
extern const struct verb verb_fit;
extern const struct verb verb_guard, verb_guard_hold, verb_guard_resume,
    verb_guard_status;
extern const struct verb verb_ha_enable, verb_ha_disable, verb_ha_status,
    verb_ha_sync, verb_ha_node;
extern const struct verb verb_history;
extern const struct verb verb_host_add, verb_host_remove;
extern const struct verb verb_info;
extern const struct verb verb_list;
extern const struct verb verb_maintenance, verb_update;
extern const struct verb verb_outlook;
extern const struct verb verb_health, verb_relocate, verb_pacemaker_status,
    verb_pacemaker_export, verb_pacemaker_diff, verb_pacemaker_apply,
    verb_pacemaker_move, verb_pacemaker_clear, verb_pacemaker_manage,
    verb_pacemaker_unmanage, verb_pacemaker_cleanup;
extern const struct verb verb_plan;
extern const struct verb verb_preflight;
extern const struct verb verb_record;
extern const struct verb verb_replay;
extern const struct verb verb_return;
extern const struct verb verb_top, verb_stats, verb_busiest;
extern const struct verb verb_run;
extern const struct verb verb_trust;
extern const struct verb verb_vnc;
extern const struct verb verb_wall;
extern const struct verb verb_watch;

/* All of them, ended by NULL. */
extern const struct verb *const verbs[];

/* Runs it; argv[0] is the last word of its name. Returns the exit code. */
int verb_dispatch(const struct verb *v, const struct verb_ctx *ctx, int argc,
    char **argv);

/* For people who ask how it is used, on stdout. */
/* asked is the row by which it was named, or NULL. */
void verb_print_help(const struct verb *command, const struct phrase *asked);
/* Continues a line that has reached this column, within 80, and ends it. */
void verb_print_wrapped(const char *s, int column, int indent);
/* On a terminal, offers to trust each host key that is unknown. */
void verb_trust_unknown(const struct verb_ctx *ctx);
void verb_trust_offer(const struct conf_host *host);
/* "xendeck: list: what is wrong (xendeck list --help)" on stderr. Returns
 * ERR_USAGE. */
int verb_usage(const struct verb *v, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* The sentence on stderr; returns its kind. */
int verb_fail(const struct err *e);
/* All of the text on stdout, and frees it. */
void verb_print(struct buf *text);

/* Reads the configuration that the context asks for into an initialised conf.
 * 0, or the exit code after having said all that is wrong. */
int verb_conf(const struct verb_ctx *ctx, struct conf *conf);

/* The same of a recording's: hosts are its own, keys, looks, filters and limits
 * those of the configuration, if there is one. */
int verb_conf_console(const struct verb_ctx *ctx, struct conf *conf);

/* How the console is to look: the command line, else NO_COLOR (no-color.org),
 * else the configuration. 0, or the exit code after saying what is wrong. */
struct console_opts;
int verb_looks(const struct verb_ctx *ctx, const struct conf *conf,
    struct console_opts *o);

/* The dryrun_fn of this program's commands. */
int verb_dryrun(const char *line, const struct model *m, struct err *err);

/* session_open, with the command line's patience for slow hosts. */
struct session;
void verb_open(const struct verb_ctx *ctx, struct session *s, struct conf *conf);

/* Reads the configuration and opens a session on it. Figures come faster than on
 * the screen: a verb that waits for a rate should not wait long. acts: a read-only
 * one is refused before any host is asked. 0, or the exit code after having said
 * what is wrong: then there is no session. */
int verb_session(const struct verb_ctx *ctx, struct session *s, bool acts);

/* Renews the model's inventory, and waits for that. */
void verb_read_inventory(struct session *s, struct inventory_want want);
/* Notes in the journal what the inventory shows to be wrong with backups and
 * stores, so that it counts whichever command has found it. */
void verb_review_backups(struct session *s, bool knows_vms);

/* The same for one that only looks: lets body work with it, and returns what that
 * returned. */
int session_verb(const struct verb_ctx *ctx, const struct verb_call *call,
    int (*body)(struct session *s, const struct verb_call *call));

/* Makes the operands from that one on a query's text. 0, or ERR_USAGE. */
int verb_query_words(char text[QUERY_TEXT_MAX + 1], const struct verb_call *call,
    size_t first);
/* Reads it; one that is not understood to its end would find too much. *q is
 * the caller's to free in any case. 0, or the exit code after saying why. */
int verb_query(const struct verb *v, const char *text,
    const struct conf *conf, struct query **q);

/* Polls the hosts once, ignoring minimum durations. The caller frees the result. */
struct alarms *verb_alarms_now(struct session *s);
/* The exit code for a command line that was rejected with rc. With --nagios it
 * is 3, because 2 would mean CRITICAL. */
int verb_alarms_cannot_start(int rc, int argc, char **argv);

/* The bodies of the verbs that work on a recording as well. */
int list_session(struct session *s, const struct verb_call *call);
int info_session(struct session *s, const struct verb_call *call);

/* What verb_conf checks beyond the file's own rules. */
void verb_check_conf(const struct conf *conf, struct conf_errors *errs);

int verb_guard_run(const struct verb_ctx *ctx, enum guard_role role);

/* Under ha enable, a command would run on guard's host if that answered. So
 * anywhere else, this withdraws the copy of guard's last promise. */
void verb_doubt_guard(struct session *s);

/* Adds the changes of ha enable or ha disable. */
void verb_ha_switch(struct buf *changes, const struct conf_cluster *c, bool on);

#endif
