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
#include "core/base/suggest.h"
#include "tui/call/synonyms.h"
#include "tui/cli/family.h"
#include "tui/cli/forward.h"
#include "tui/session/adhoc.h"
#include "tui/session/sandbox.h"
#include "tui/session/wiring.h"
#include "tui/cli/options.h"
#include "tui/cli/overview.h"
#include "tui/term/output.h"
#include "tui/cli/verb.h"
#include "tui/term/loop.h"

static const struct verb *
find_verb(int argc, char **argv, size_t *used)
{
	return verb_match_words(verbs, (const char *const *)argv, (size_t)argc,
	    used);
}

static int
unknown_verb(int argc, char **argv)
{
	const char *next = argc > 1 ? argv[1] : "";
	struct suggest s = {
		.best = verb_nearest(verbs, verb_is_public, argv[0], next)
	};
	bool two = argc > 1 && s.best != NULL && strchr(s.best, ' ') != NULL;
	char text[128];

	if (!two && overview_print_family(stderr, argv[0]))
		return ERR_USAGE;
	if (s.best == NULL) {
		suggest_start(&s, argv[0]);
		for (const struct family *f = families; f->name != NULL; f++)
			suggest_offer(&s, f->name);
	}
	fprintf(stderr, "xendeck: unknown command '%.100s%s%.100s'%s (xendeck "
	    "--help)\n", argv[0], two ? " " : "", two ? next : "",
	    suggest_text(&s, text, sizeof text));
	return ERR_USAGE;
}

/* The name of a family, typed alone, is a question that needs no host. */
static int
missing_operands(const struct verb *v)
{
	verb_usage(v, "missing %s", v->args);
	overview_print_family(stderr, v->name);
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

/* xendeck help VERB, VERB --help, --help VERB. */
static int
help_about(int argc, char **argv)
{
	size_t used;
	const struct verb *v = find_verb(argc, argv, &used);

	if (argc > 0 && strcmp(argv[0], "--all") == 0) {
		overview_print_all();
		return finish(0);
	}
	if (argc > 0 && v == NULL)
		return overview_print_family(stdout, argv[0]) ? finish(0) :
		    unknown_verb(argc, argv);
	if (v != NULL && v->help != NULL)
		verb_print_help(v);
	else
		overview_print();
	return finish(0);
}

/* Guard and check-config are about the real configuration. */
static bool
lacks_conf(const struct verb *v, const struct verb_ctx *ctx)
{
	char *path = wiring_conf_path();
	bool missing = access(path, F_OK) != 0 && errno == ENOENT;

	x_free(path);
	return missing && !ctx->demo && ctx->conf_path == NULL &&
	    v != &verb_guard && v != &verb_check_config && v != &verb_ha_node;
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
dispatch(const struct verb *v, struct verb_ctx ctx, const struct words *line,
    int argc, char **argv)
{
	struct words rest = { 0 };
	struct starter hosts = { .n = 0 };
	struct err err = { 0 };
	char *path = NULL, *with_ha = NULL;
	int rc;

	if (v == &verb_init || v == &verb_host_add || (ctx.hosts == NULL &&
	    !(lacks_conf(v, &ctx) && adhoc_add_dom0(&hosts))))
		return verb_dispatch(v, &ctx, argc, argv);
	if (ctx.demo || ctx.conf_path != NULL)
		err_set(&err, ERR_USAGE, "-H cannot be combined with -c or --demo");
	else if (ctx.hosts == NULL || starter_add(&hosts, ctx.hosts, &err) == 0)
		path = adhoc_write(&hosts, &err);
	if (path == NULL) {
		starter_free(&hosts);
		return verb_alarms_cannot_start(verb_fail(&err), argc, argv);
	}
	ctx.conf_path = path;
	ctx.generated = true;
	if (v != &verb_trust)
		verb_trust_unknown(&ctx);
	if (ctx.hosts != NULL)
		with_ha = forward_discover(v, &ctx, &hosts);
	starter_free(&hosts);
	if (with_ha != NULL) {
		drop_hosts_option(&rest, line, ctx.hosts);
		ctx.hosts = NULL;
		ctx.conf_path = with_ha;
		rc = forward_command(v, ctx, &rest, argc, argv, dispatch);
	} else {
		rc = verb_dispatch(v, &ctx, argc, argv);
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

static int
run(const struct words *line, int argc, char **argv)
{
	static const struct verb unknown;
	static char console[] = "console";
	static struct output streams[2];
	char *no_verb[] = { console, NULL };
	struct verb_ctx ctx = { 0 };
	const struct verb *v;
	size_t used = 1;
	int first, rc, n = 0;

	set_locale();
	signal(SIGPIPE, SIG_IGN);
	signal(SIGXFSZ, SIG_IGN); /* a write tells, too */
	first = options_parse(&ctx, argc, argv);
	v = first >= 0 ? find_verb(argc - first, argv + first, &used) : NULL;
	output_start(streams, v != NULL && v->exact);
	if (first >= 0)
		n = argc - first;
	if (n > 0 && (v == NULL || !v->raw))
		n = options_take(&ctx, v != NULL ? v : &unknown, n, argv + first);
	if (first < 0 || n < 0)
		return verb_alarms_cannot_start(ERR_USAGE, argc, argv);
	if (n > 0 && strcmp(argv[first], "help") == 0)
		return help_about(n - 1, argv + first + 1);
	if (ctx.show != SHOW_NOTHING) {
		if (ctx.show == SHOW_HELP)
			return help_about(n, argv + first);
		printf("xendeck " XENDECK_VERSION "\n");
		return finish(0);
	}
	if (ctx.demo)
		loop_set_demo_clock();
	if ((ctx.sandbox || ctx.reset) && (rc = enter_sandbox(&ctx, v)) != 0)
		return rc;
	if (n == 0 && ctx.reset) {
		puts("The sandbox starts afresh.");
		return finish(0);
	}
	if (n == 0)
		return forward_command(&verb_console, ctx, line, 1, no_verb,
		    dispatch);
	if (strcmp(argv[first], verb_ha_files.name) == 0)
		return forward_command(&verb_ha_files, ctx, line, n, argv + first,
		    dispatch);
	if (v == NULL)
		return verb_alarms_cannot_start(unknown_verb(n, argv + first),
		    argc, argv);
	if (n == 1 && family_find(v->name) != NULL && verb_operands(v).least > 0)
		return missing_operands(v);
	return finish(forward_command(v, ctx, line, n + 1 - (int)used,
	    argv + first + used - 1, dispatch));
}

/* Where the command begins. Wrong options are reported later. */
static size_t
find_command(const struct words *line)
{
	size_t i = 0;

	while (i < line->n && line->v[i][0] == '-')
		i += globs_match("-c --config -H --hosts --timeout --theme",
		    line->v[i]) ? 2 : 1;
	return i;
}

int
main(int argc, char **argv)
{
	struct words line = { 0 };
	char **args;
	int rc;

	for (int i = 1; i < argc; i++)
		words_append(&line, argv[i]);
	verb_guess(&line, find_command(&line));
	args = x_calloc(line.n + 2, sizeof *args);
	args[0] = argv[0];
	for (size_t i = 0; i < line.n; i++)
		args[i + 1] = line.v[i];
	rc = run(&line, (int)line.n + 1, args);
	x_free(args);
	words_free(&line);
	return rc;
}
