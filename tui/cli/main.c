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
#include "tui/call/grammar_read.h"
#include "tui/cli/forward.h"
#include "tui/session/adhoc.h"
#include "tui/session/sandbox.h"
#include "tui/session/wiring.h"
#include "tui/cli/options.h"
#include "tui/cli/overview.h"
#include "tui/term/output.h"
#include "tui/cli/verb.h"
#include "tui/term/loop.h"

/* The command line, as it was typed and as the grammar reads it. */
struct invocation {
	struct words options; /* those before the command */
	struct words typed;   /* the rest, without a leading "help" */
	struct grammar_reading reading;
	struct err misread;      /* why the grammar rejects it; or none */
	const struct verb *verb; /* or NULL */
	size_t used;             /* the words of its name */
	bool needs_name; /* the command holds if the misread verb is a name */
};

static int
unknown_command(const struct invocation *q)
{
	const struct noun *noun = q->reading.noun;
	char meant[GRAMMAR_TEXT], text[128];

	if (q->misread.kind == ERR_NONE) {
		struct suggest s = { .best = grammar_nearest(meant, q->typed.v[0]) };

		fprintf(stderr, "xendeck: unknown command '%.100s'%s (xendeck "
		    "--help)\n", q->typed.v[0], suggest_text(&s, text, sizeof text));
	} else if (q->reading.phrase != NULL) {
		fprintf(stderr, "xendeck: %s (xendeck %s %s --help)\n",
		    q->misread.msg, q->reading.phrase->noun, q->reading.phrase->verb);
	} else {
		verb_fail(&q->misread);
		overview_print_verbs(stderr, noun);
	}
	return ERR_USAGE;
}

/* A command's name alone is a question that needs no host. */
static int
missing_operands(const struct invocation *q)
{
	verb_usage(q->verb, "missing %s", q->verb->args);
	if (q->reading.noun != NULL)
		overview_print_verbs(stderr, q->reading.noun);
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

/* The first row with the typed noun and verb, whatever the operands are. */
static const struct phrase *
asked_phrase(const struct grammar_reading *r)
{
	const struct phrase *p = r->noun != NULL ? grammar_phrase(r->noun, r->verb) : NULL;

	return p != NULL ? p : r->phrase;
}

/* xendeck help COMMAND, COMMAND --help, --help COMMAND. */
static int
help_about(const struct invocation *q)
{
	const struct grammar_reading *r = &q->reading;
	const struct phrase *p = asked_phrase(r);
	const struct verb *v = q->verb;
	bool is_bare_noun = r->noun != NULL && r->verb[0] == '\0';

	if (p != NULL &&
	    (v == NULL || (p->title != NULL && v->replaces == NULL)))
		v = grammar_command(verbs, p);
	if (q->typed.n > 0 && strcmp(q->typed.v[0], "--all") == 0)
		overview_print_all();
	else if (is_bare_noun && r->phrase != NULL)
		overview_print_noun(r->noun);
	else if (v != NULL && v->help != NULL)
		verb_print_help(v, p);
	else if (v != NULL || q->typed.n == 0 || q->typed.v[0][0] == '-')
		overview_print();
	else
		return unknown_command(q);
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

/* Takes the program's options out of the words of a command. Returns how many
 * are left, or -1. The caller frees *argv, which borrows the words. */
static int
take_options(char ***argv, struct verb_ctx *ctx, const struct verb *v,
    const struct words *words)
{
	static const struct verb unknown;

	*argv = x_calloc(words->n + 1, sizeof **argv);
	for (size_t i = 0; i < words->n; i++)
		(*argv)[i] = words->v[i];
	if (words->n == 0 || (v != NULL && v->raw))
		return (int)words->n;
	return options_take(ctx, v != NULL ? v : &unknown, (int)words->n, *argv);
}

/* Guard's host may be older than the grammar, so it gets the command's own
 * name. But only that host can tell whether a rival wins. */
static int
forward(const struct invocation *q, const struct verb *v, struct verb_ctx ctx,
    int argc, char **argv)
{
	const struct grammar_reading *r = &q->reading;
	const struct words *command = 
	    r->rival.n > 0 || q->needs_name ? &q->typed : &r->line;
	struct verb_rival rival = { .name = r->verb };
	struct verb_ctx ignored = { 0 };
	struct words line = { 0 };
	char **all = NULL;
	size_t used;
	int rc;

	for (size_t i = 0; i < q->options.n; i++)
		words_append(&line, q->options.v[i]);
	for (size_t i = 0; i < command->n; i++)
		words_append(&line, command->v[i]);
	rival.verb = verb_match_words(verbs, (const char *const *)r->rival.v,
	    r->rival.n, &used);
	if (rival.verb != NULL &&
	    (rc = take_options(&all, &ignored, rival.verb, &r->rival)) > 0) {
		rival.argc = rc + 1 - (int)used;
		rival.argv = all + used - 1;
		ctx.rival = &rival;
	} else if (q->needs_name) {
		ctx.rival = &rival;
	}
	rc = forward_command(v, ctx, &line, argc, argv, dispatch);
	x_free(all);
	words_free(&line);
	return rc == VERB_RIVAL_WINS ? unknown_command(q) : rc;
}

/* The n words are the command's, without the program's options. */
static int
run(const struct invocation *q, struct verb_ctx ctx, int n, char **words)
{
	static char console[] = "console";
	char *no_verb[] = { console, NULL };
	const struct verb *v = q->verb;
	int rc;

	if (q->needs_name &&
	    (ctx.show == SHOW_HELP || (ctx.hosts == NULL && lacks_conf(v, &ctx))))
		return unknown_command(q);
	if (ctx.show == SHOW_HELP)
		return help_about(q);
	if (ctx.show == SHOW_VERSION || (n == 1 && strcmp(words[0], "version") == 0)) {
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
		return forward(q, &verb_console, ctx, 1, no_verb);
	if (strcmp(words[0], verb_ha_files.name) == 0)
		return forward(q, &verb_ha_files, ctx, n, words);
	if (v == NULL)
		return verb_alarms_cannot_start(unknown_command(q), n, words);
	if (n == 1 && q->reading.rival.n == 0 && (v->plan != NULL || v->list != NULL) &&
	    verb_operands(v).least > 0)
		return missing_operands(q);
	return finish(forward(q, v, ctx, n + 1 - (int)q->used, words + q->used - 1));
}

/* first is the command's place in argv. */
static void
read_request(struct invocation *q, struct verb_ctx *ctx, int first, int argc, char **argv)
{
	for (int i = 1; i < first; i++)
		words_append(&q->options, argv[i]);
	if (first < argc && strcmp(argv[first], "help") == 0) {
		ctx->show = SHOW_HELP;
		first++;
	}
	for (int i = first; i < argc; i++)
		words_append(&q->typed, argv[i]);
	if (grammar_read(&q->reading, verbs, &q->typed, false, &q->misread) != 0) {
		if (q->reading.rival.n == 0)
			return;
		grammar_read_yield(&q->reading);
		q->needs_name = true;
	}
	q->verb = grammar_read_command(&q->reading, verbs, &q->used);
}

int
main(int argc, char **argv)
{
	static struct output streams[2];
	struct invocation q = { .verb = NULL };
	struct verb_ctx ctx = { 0 };
	char **words = NULL;
	int first, n = -1, rc;

	set_locale();
	signal(SIGPIPE, SIG_IGN);
	signal(SIGXFSZ, SIG_IGN); /* a write tells, too */
	if ((first = options_parse(&ctx, argc, argv)) >= 0)
		read_request(&q, &ctx, first, argc, argv);
	output_start(streams, q.verb != NULL && q.verb->exact);
	if (first >= 0)
		n = take_options(&words, &ctx, q.verb,
		    q.verb != NULL ? &q.reading.line : &q.typed);
	if (n >= 0)
		rc = run(&q, ctx, n, words);
	else
		rc = verb_alarms_cannot_start(ERR_USAGE, argc, argv);
	x_free(words);
	grammar_read_free(&q.reading);
	words_free(&q.typed);
	words_free(&q.options);
	return rc;
}
