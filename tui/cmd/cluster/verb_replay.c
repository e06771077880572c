/* replay: a recording on the same screens as the hosts themselves, or in place
 * of them for list and show. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "tui/call/parse.h"
#include "tui/cli/nouns.h"
#include "tui/console/console.h"
#include "tui/session/session.h"
#include "tui/term/statefile.h"
#include "tui/cli/verb.h"
#include "tui/term/when.h"

extern const struct verb verb_replay;

struct args {
	const char *speed, *from, *to, *at; /* NULL: not given */
	bool paused;
};

/* --- The full screen ---------------------------------------------------------------- */

/* The end is not known yet, and cannot be meant here. */
static int
moment(const struct session *s, const char *text, struct mono *at)
{
	struct when_span span = { s->reel->wall_ms,
		s->reel->wall_ms + INT64_C(366) * 86400000, s->reel->wall_ms };
	int64_t wall_ms;
	char why[200];

	if (when_parse(&span, text, &wall_ms, why, sizeof why) != 0)
		return verb_usage(&verb_replay, "%s", why);
	*at = mono_add_ms(MONO_ZERO, wall_ms - s->reel->wall_ms);
	return 0;
}

static int
begin_at(struct player *p, const struct session *s, const char *text)
{
	int ppm = when_parse_share(text);
	struct mono at;

	if (ppm >= 0)
		player_seek_share(p, ppm);
	else if (moment(s, text, &at) != 0)
		return ERR_USAGE;
	else
		player_seek(p, at);
	return 0;
}

static int
stop_at(struct player *p, const struct session *s, const char *text)
{
	int ppm = when_parse_share(text);
	struct mono at;

	if (ppm >= 0)
		player_stop_at_share(p, ppm);
	else if (moment(s, text, &at) != 0)
		return ERR_USAGE;
	else
		player_stop_at(p, at);
	return 0;
}

static int
set_up(struct player *p, const struct session *s, const struct args *a)
{
	int speed;

	player_pause(p, a->paused);
	if (a->speed != NULL) {
		speed = when_parse_speed(a->speed);
		if (speed < 0)
			return verb_usage(&verb_replay,
			    "'%s' is not a speed such as 2x", a->speed);
		player_set_speed(p, speed);
	}
	if (a->from != NULL && begin_at(p, s, a->from) != 0)
		return ERR_USAGE;
	if (a->to != NULL && stop_at(p, s, a->to) != 0)
		return ERR_USAGE;
	return 0;
}

static int
watch(struct session *s, const struct verb_ctx *ctx, const struct args *a)
{
	struct console_opts opts = {
		.loop = &s->wiring.loop,
		.title = "replay",
		.read_only = true,
		.no_mouse = ctx->no_mouse,
	};
	struct err err = { 0 };
	struct player *p;
	char *path;
	int rc;

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
		return verb_usage(&verb_replay, "the full screen needs a "
		    "terminal; for scripts add list or show NAME");
	if (a->at != NULL)
		return verb_usage(&verb_replay,
		    "--at is for list and show; here use --from");
	rc = verb_looks(ctx, &s->conf, &opts);
	if (rc != 0)
		return rc;
	path = statefile_path("console.conf");
	opts.state_path = path; /* read only */
	p = opts.player = player_new(s->reel, &s->conf, NULL);
	rc = set_up(p, s, a);
	if (rc == 0)
		rc = console_run(&opts, &err);
	player_free(p);
	x_free(path);
	return err.kind != ERR_NONE ? verb_fail(&err) : rc;
}

/* --- The command line --------------------------------------------------------------- */

/* The words after the file, as a call with the same options. It borrows them.
 */
static int
read_inner(struct verb_call *inner, const struct verb_call *call,
    const struct args *a, struct err *err)
{
	const struct parse_head head =
	    parse_find(nouns, call->args.v + 1, call->args.n - 1);

	if (head.verb == NULL || verb_code(head.verb)->replay == NULL)
		return err_set(err, ERR_USAGE, "unexpected argument '%.100s'",
		    call->args.v[1]);
	*inner = *call;
	inner->verb = verb_code(head.verb);
	inner->args.v += 1 + head.used;
	inner->args.n -= 1 + head.used;
	if (call->format == FORMAT_CSV && !verb_operands(inner->verb).many)
		return err_set(err, ERR_USAGE, "--format csv is for list");
	if (a->speed != NULL || a->from != NULL || a->to != NULL || a->paused)
		return err_set(err, ERR_USAGE, "list and show show one moment: the "
		    "end, or --at");
	return verb_call_operands(inner, err);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct args a = { verb_call_option(call, "--speed"),
		verb_call_option(call, "--from"), verb_call_option(call, "--to"),
		verb_call_option(call, "--at"), verb_call_flag(call, "--paused") };
	struct verb_call inner = { .verb = NULL };
	struct err err = { 0 };
	struct session s;
	int rc;

	if (call->args.n > 1 && read_inner(&inner, call, &a, &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	if (session_open_replay(&s, call->args.v[0], &err) != 0)
		return verb_fail(&err);
	s.at = a.at;
	rc = verb_conf_console(ctx, &s.conf);
	if (rc == 0 && inner.verb == NULL)
		rc = watch(&s, ctx, &a);
	else if (rc == 0)
		rc = inner.verb->replay(&s, &inner);
	session_close(&s);
	return rc;
}

const struct verb verb_replay = {
	.name = "replay",
	.title = "Play a recording",
	.operands = { { .name = "FILE" },
	    { "COMMAND", .type = IS_REPEATED | IS_OPTIONAL } },
	.options = OPTIONS({ "--speed", "TIMES", .help = "such as 4x" },
	    { "--from", "TIME", .help = "begin here" },
	    { "--to", "TIME", .help = "stop here" },
	    { "--paused", .help = "begin paused" },
	    { "--at", "TIME", .help = "the moment for list and show" },
	    { "--json", .help = "as for list and show" }, OPTION_FORMAT),
	.help = "play a recording",
	.details = "With list or show, it prints the state at the end of the "
	    "recording, or at the time given with --at.",
	.examples = "replay --speed 4x incident.jsonl\n"
	    "replay incident.jsonl list",
	.run = run,
	.is_local = true,
};
