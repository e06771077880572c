/* The xendeck program: options, then a verb. */
#include <errno.h>
#include <locale.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/base/globs.h"
#include "core/base/mem.h"
#include "tui/call/parse.h"
#include "tui/cli/forward.h"
#include "tui/cli/forward_released.h"
#include "tui/cli/nouns.h"
#include "tui/cmd/vm/verb_console.h"
#include "tui/session/adhoc.h"
#include "tui/session/sandbox.h"
#include "tui/session/wiring.h"
#include "tui/cli/options.h"
#include "tui/cli/overview.h"
#include "tui/term/output.h"
#include "tui/cli/verb.h"
#include "tui/term/loop.h"

struct invocation {
	struct words options; /* those before the command */
	struct words typed;   /* the rest, without a leading "help" */
	struct parse_head head;
	/* The words after the command's name, without the program's options. It
	 * borrows them. */
	char **arguments;
	size_t n;
};

static int
unknown_command(const struct invocation *q)
{
	struct err err;

	parse_refuse(nouns, &q->head, q->typed.v, &err);
	fprintf(stderr, "xendeck: %s%s\n", err.msg,
	    q->head.noun == NULL ? " (xendeck --help)" : "");
	if (q->head.noun != NULL)
		overview_print_verbs(stderr, q->head.noun);
	return ERR_USAGE;
}

/* Names hold UTF-8 whatever the locale says; without one that can show it,
 * the screen falls back to ASCII by itself. */
static void
set_locale(void)
{
	if (setlocale(LC_CTYPE, "") == NULL)
		setlocale(LC_CTYPE, "C");
}

/* Output that was lost is a failure, whatever the verb thinks; unless its reader
 * has gone, having seen enough. */
static int
finish(int rc)
{
	if ((fflush(stdout) == 0 && !ferror(stdout)) || output_reader_left())
		return rc;
	fprintf(stderr, "xendeck: cannot write the output: %s\n",
	    strerror(errno));
	return rc != 0 ? rc : ERR_FAILED;
}

/* xendeck help COMMAND, COMMAND --help, --help COMMAND. */
static int
help_about(const struct invocation *q)
{
	const struct verb *v = q->head.verb;

	if (v != NULL && !verb_is_public(v))
		v = verb_code(v);
	if (q->typed.n > 0 && strcmp(q->typed.v[0], "--all") == 0)
		overview_print_all();
	else if (q->head.noun != NULL && !q->head.has_verb && (v != NULL || q->n == 0))
		overview_print_noun(q->head.noun);
	else if (v != NULL && verb_is_public(v))
		verb_print_help(v);
	else if (v != NULL || q->typed.n == 0 || q->typed.v[0][0] == '-')
		overview_print();
	else
		return unknown_command(q);
	return finish(0);
}

static bool
lacks_conf(const struct verb *v, const struct verb_ctx *ctx)
{
	char *path = wiring_conf_path();
	bool missing = access(path, F_OK) != 0 && errno == ENOENT;

	x_free(path);
	return missing && !ctx->demo && ctx->conf_path == NULL &&
	    v->hosts != HOSTS_CONFIGURED;
}

/* How many words from the i-th on spell "-H LIST". getopt also takes a part of
 * --hosts, but after the command, --host is the command's own. */
static size_t
spells_hosts(const struct words *line, size_t i, const char *list, bool whole)
{
	const char *word = line->v[i];

	if (globs_match(whole ? "-H --hosts" : "--ho --hos --host", word))
		return i + 1 < line->n && strcmp(line->v[i + 1], list) == 0 ? 2 : 0;
	return globs_match(whole ? "-H?* --hosts=*" : "--ho*=*", word) &&
	    strstr(word, list) != NULL;
}

/* Guard's host would refuse it. */
static void
drop_hosts_option(struct words *out, const struct words *line, const char *list)
{
	size_t at = 0, n = 0;

	for (int whole = 1; n == 0 && whole >= 0; whole--)
		for (at = 0; at < line->n; at++)
			if ((n = spells_hosts(line, at, list, whole)) > 0)
				break;
	for (size_t i = 0; i < line->n; i++)
		if (i < at || i >= at + n)
			words_append(out, line->v[i]);
}

/* With -H or on an unconfigured dom0, it runs on a generated configuration. */
static int
dispatch(struct verb_ctx ctx, const struct words *line, struct verb_call *call)
{
	const struct verb *v = call->verb;
	struct words rest = { 0 };
	struct starter hosts = { .n = 0 };
	struct err err = { 0 };
	char *path = NULL, *with_ha = NULL;
	int rc;

	if (v->hosts == HOSTS_OPERANDS || (ctx.hosts == NULL &&
	    !(lacks_conf(v, &ctx) && adhoc_add_dom0(&hosts))))
		return verb_dispatch(&ctx, call);
	if (ctx.demo || ctx.conf_path != NULL)
		err_set(&err, ERR_USAGE, "-H cannot be combined with -c or --demo");
	else if (ctx.hosts == NULL || starter_add(&hosts, ctx.hosts, &err) == 0)
		path = adhoc_write(&hosts, &err);
	if (path == NULL) {
		starter_free(&hosts);
		return verb_alarms_cannot_start(verb_fail(&err), (int)line->n,
		    line->v);
	}
	ctx.conf_path = path;
	ctx.generated = true;
	if (v->hosts != HOSTS_UNTRUSTED)
		verb_trust_unknown(&ctx);
	if (ctx.hosts != NULL)
		with_ha = forward_discover(v, &ctx, &hosts);
	starter_free(&hosts);
	if (with_ha != NULL) {
		drop_hosts_option(&rest, line, ctx.hosts);
		ctx.hosts = NULL;
		ctx.conf_path = with_ha;
		rc = forward_command(ctx, &rest, call, dispatch);
	} else {
		rc = verb_dispatch(&ctx, call);
	}
	words_free(&rest);
	x_free(with_ha);
	x_free(path);
	return rc;
}

/* A second process sees the sandbox as it was last saved, and cannot change it. */
static int
enter_sandbox(struct verb_ctx *ctx, const struct verb *v)
{
	struct err err = { 0 };
	long owner = 0;

	if (!ctx->sandbox)
		err_set(&err, ERR_USAGE, "--reset needs --demo=sandbox");
	else if (ctx->reset && ctx->read_only)
		err_set(&err, ERR_USAGE, "--reset cannot be used with --read-only");
	else if (sandbox_enter(ctx->reset, &owner, &err) == 0 && owner != 0 &&
	    v != NULL && verb_has_option(v, "--yes"))
		err_set(&err, ERR_REFUSED, "process %ld is using the sandbox; "
		    "end it, or run the command in its console", owner);
	ctx->read_only |= owner != 0;
	return err.kind != ERR_NONE ? verb_fail(&err) : 0;
}

/* Takes the program's options out of the command's arguments, or out of all
 * words if there is no command. -1 on a wrong one, which has been told. */
static int
take_options(struct invocation *q, struct verb_ctx *ctx)
{
	static const struct verb unknown;
	const struct verb *v = q->head.verb != NULL ? verb_code(q->head.verb) : &unknown;
	int n = (int)(q->typed.n - q->head.used);

	q->arguments = x_calloc((size_t)n + 1, sizeof *q->arguments);
	for (int i = 0; i < n; i++)
		q->arguments[i] = q->typed.v[q->head.used + (size_t)i];
	if (!v->raw && (n = options_take(ctx, v, n, q->arguments)) < 0)
		return -1;
	q->n = (size_t)n;
	return 0;
}

/* Guard's host gets the line as it was typed. */
static int
read_and_run(const struct invocation *q, const struct verb *v, struct verb_ctx ctx)
{
	struct words line = { 0 };
	struct verb_call call;
	int rc = verb_read(&call, v, q->n, q->arguments);

	for (size_t i = 0; i < q->options.n; i++)
		words_append(&line, q->options.v[i]);
	for (size_t i = 0; i < q->typed.n; i++)
		words_append(&line, q->typed.v[i]);
	if (rc != 0 && q->head.noun != NULL && q->typed.n == 1)
		overview_print_verbs(stderr, q->head.noun);
	if (rc != 0)
		rc = verb_alarms_cannot_start(rc, (int)line.n, line.v);
	else
		rc = forward_command(ctx, &line, &call, dispatch);
	verb_call_free(&call);
	words_free(&line);
	return rc;
}

static int
run(const struct invocation *q, struct verb_ctx ctx)
{
	const struct verb *v = q->head.verb;
	int rc;

	if (ctx.show == SHOW_HELP)
		return help_about(q);
	if (ctx.show == SHOW_VERSION ||
	    (q->n == 1 && strcmp(q->typed.v[0], "version") == 0)) {
		printf("xendeck " XENDECK_VERSION "\n");
		return finish(0);
	}
	if (ctx.demo)
		loop_set_demo_clock();
	if ((ctx.sandbox || ctx.reset) && (rc = enter_sandbox(&ctx, v)) != 0)
		return rc;
	if (q->typed.n == 0 && ctx.reset) {
		puts("The sandbox starts afresh.");
		return finish(0);
	}
	if (q->typed.n == 0)
		return read_and_run(q, &verb_console, ctx);
	if (v == NULL)
		return verb_alarms_cannot_start(unknown_command(q),
		    (int)q->typed.n, q->typed.v);
	return finish(read_and_run(q, v, ctx));
}

/* first is the command's place in argv. */
static void
find_command(struct invocation *q, struct verb_ctx *ctx, int first, int argc,
    char **argv)
{
	for (int i = 1; i < first; i++)
		words_append(&q->options, argv[i]);
	if (first < argc && strcmp(argv[first], "help") == 0) {
		ctx->show = SHOW_HELP;
		first++;
	}
	for (int i = first; i < argc; i++)
		words_append(&q->typed, argv[i]);
	if (forward_has_caller())
		forward_released_rename(&q->typed);
	q->head = parse_find(nouns, q->typed.v, q->typed.n);
}

int
main(int argc, char **argv)
{
	static struct output streams[2];
	struct invocation q = { .n = 0 };
	struct verb_ctx ctx = { 0 };
	int first, rc;

	set_locale();
	signal(SIGPIPE, SIG_IGN);
	signal(SIGXFSZ, SIG_IGN); /* a write tells, too */
	unsetenv("SUDO_UID");     /* or a local agent would mask passwords */
	if ((first = options_parse(&ctx, argc, argv)) >= 0)
		find_command(&q, &ctx, first, argc, argv);
	output_start(streams, q.head.verb != NULL && q.head.verb->exact);
	if (first >= 0 && take_options(&q, &ctx) == 0)
		rc = run(&q, ctx);
	else
		rc = verb_alarms_cannot_start(ERR_USAGE, argc, argv);
	x_free(q.arguments);
	words_free(&q.typed);
	words_free(&q.options);
	return rc;
}
