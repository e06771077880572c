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

/* What the commands in tui/cmd share in the shell. One returns its exit code, which
 * is an enum err_kind; the last is for hosts that could not be reached. */

enum show { SHOW_NOTHING, SHOW_VERSION, SHOW_HELP };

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
};

/* Whether jobs and notices go into a journal that outlives the process. */
static inline bool
verb_keeps(const struct verb_ctx *ctx)
{
	return !ctx->demo || ctx->sandbox;
}

/* Runs the call on this machine. Returns the exit code. */
int verb_dispatch(const struct verb_ctx *ctx, struct verb_call *call);
/* Reads the n words after the command's name. 0, or the exit code after saying
 * what is wrong. Free the call in any case. */
int verb_read(struct verb_call *call, const struct verb *v, size_t n,
    char *const *words);

/* For people who ask how it is used, on stdout. */
void verb_print_help(const struct verb *v);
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
/* The same with the user's own refresh, for a list that needs no host. */
int verb_session_offline(const struct verb_ctx *ctx, struct session *s);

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

/* What verb_conf checks beyond the file's own rules. */
void verb_check_conf(const struct conf *conf, struct conf_errors *errs);

int verb_guard_run(const struct verb_ctx *ctx, enum guard_role role);

/* Under ha enable, a command would run on guard's host if that answered. So
 * anywhere else, this withdraws the copy of guard's last promise. */
void verb_doubt_guard(struct session *s);

/* Adds the changes of ha enable or ha disable. */
void verb_ha_switch(struct buf *changes, const struct conf_cluster *c, bool on);

#endif
