/* What the commands share in the shell. */
#include <stdarg.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "core/monitor/conf_monitor.h"
#include "core/safety/safety.h"
#include "core/base/suggest.h"
#include "core/model/dryrun.h"
#include "core/model/vmcommand.h"
#include "tui/cli/nouns.h"
#include "tui/table/colset.h"
#include "tui/views/keymap.h"
#include "tui/console/console.h"
#include "tui/call/remedycall.h"
#include "tui/session/session.h"
#include "tui/term/style.h"
#include "tui/cli/verb.h"
#include "tui/session/wiring.h"

int
verb_usage(const struct verb *v, const char *fmt, ...)
{
	va_list ap;

	fprintf(stderr, "xendeck: %s: ", v->name);
	va_start(ap, fmt);
	vfprintf(stderr, fmt, ap);
	va_end(ap);
	fprintf(stderr, " (xendeck %s --help)\n", v->name);
	return ERR_USAGE;
}

int
verb_read(struct verb_call *call, const struct verb *v, size_t n,
    char *const *words)
{
	struct err err = { 0 };

	/* An action says by itself what its argument lacks. */
	if (verb_call_read(call, v, (int)n, words, &err) != 0 ||
	    (v->action == NULL && verb_call_operands(call, &err) != 0))
		return verb_usage(v, "%s", err.msg);
	return 0;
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
	o->nouns = nouns;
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
	return remedycall_check(nouns, line, m, err);
}

void
verb_open(const struct verb_ctx *ctx, struct session *s, struct conf *conf)
{
	session_open(s, conf);
	dryrun_install(s->model, verb_dryrun);
	s->timeout_ms = ctx->timeout_ms;
}

static int
open_session(const struct verb_ctx *ctx, struct session *s, bool acts,
    int refresh_ms)
{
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
	if (conf.refresh_ms > refresh_ms)
		conf.refresh_ms = refresh_ms;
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
verb_session(const struct verb_ctx *ctx, struct session *s, bool acts)
{
	enum { REFRESH_MS = 500 };

	return open_session(ctx, s, acts, REFRESH_MS);
}

int
verb_session_offline(const struct verb_ctx *ctx, struct session *s)
{
	return open_session(ctx, s, false, INT_MAX);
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
