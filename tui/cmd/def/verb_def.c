/* def: the definition of a VM as it is on a host, and how those of the cluster's
 * hosts differ. */
#include <stdio.h>
#include <string.h>

#include "core/model/defdiff.h"
#include "tui/session/deftext.h"
#include "tui/session/known.h"
#include "tui/views/report.h"
#include "tui/term/text.h"
#include "tui/cli/verb.h"
#include "tui/term/jsonout.h"

struct args {
	const char *vm, *on;
	bool diff, json;
	bool known;      /* of a host that is dead, out of the journal, */
	int64_t seen_ms; /* which saw it then */
};

static void
print_json(const struct session *s, const struct vm *vm, uint32_t host,
    const struct def *d)
{
	jsonout_open("vm", vm->name);
	jsonout_member("host", s->conf.hosts[host].name);
	jsonout_member("path", d != NULL ? d->path : NULL);
	jsonout_member("text", d != NULL ? d->text : NULL);
	jsonout_close();
}

/* As diff(1): 1 where there are differences. */
static int
print_diff(const struct session *s, const struct vm *vm, bool json,
    struct err *err)
{
	struct buf out;
	size_t others;

	if (deftext_def(s->model, vm, MODEL_NONE, err) == NULL)
		return verb_fail(err);
	buf_init(&out, REPORT_MAX);
	others = deftext_spread(&out, s->model, vm);
	for (uint32_t i = 0; json && i < s->conf.nhosts; i++)
		if (model_host(s->model, i)->cluster == vm->cluster)
			print_json(s, vm, i, def_of_vm(s->model, vm, i));
	if (json)
		buf_clear(&out);
	verb_print(&out);
	return others != 0 ? ERR_FAILED : ERR_NONE;
}

/* What a silent host defines is what it said last. */
static void
tell_age(const struct session *s, uint32_t host, const struct args *a)
{
	const struct host *h = model_host(s->model, host);
	char when[TEXT_MAX];

	if (h->health == HOST_LIVE || !a->known || h->seen)
		return;
	text_when(when, a->seen_ms, loop_wall_ms());
	fprintf(stderr, "xendeck: this is what %s defined when it was last "
	    "seen, %s\n", h->name, when);
}

static int
print_def(const struct session *s, const struct vm *vm, const struct args *a,
    struct err *err)
{
	const char *on = a->on;
	uint32_t host = on != NULL ? deftext_host(s, on, err) : MODEL_NONE;
	const struct def *d;

	if (on != NULL && host == MODEL_NONE)
		return verb_fail(err);
	d = deftext_def(s->model, vm, host, err);
	if (d == NULL)
		return verb_fail(err);
	host = host != MODEL_NONE ? host : vm->def_host;
	tell_age(s, host, a);
	if (a->json)
		print_json(s, vm, host, d);
	else
		fwrite(d->text, 1, d->len, stdout);
	return ERR_NONE;
}

/* --- The verb ---------------------------------------------------------------- */

static int
look(struct session *s, const struct verb_call *call, bool demo)
{
	struct err err = { .kind = ERR_NONE };
	size_t missing;
	struct args a = { .vm = call->args.v[0],
		.on = verb_call_option(call, "--on"),
		.diff = verb_call_flag(call, "--diff"),
		.json = verb_call_flag(call, "--json") };
	uint32_t id;
	int rc;

	if (a.diff && a.on != NULL)
		return verb_usage(call->verb,
		    "--diff compares all hosts and cannot be used with --on");
	s->brief = s->calm = true;
	session_await(s, NEED_DEFS);
	missing = session_complain(s);
	if (!demo)
		a.known = known_recall(s, &a.vm, 1, &a.seen_ms);
	id = deftext_vm(s->model, a.vm, &err);
	if (id == MODEL_NONE) {
		rc = verb_fail(&err);
		return missing != 0 ? ERR_UNREACHABLE : rc;
	}
	if (a.diff)
		return print_diff(s, model_vm(s->model, id), a.json, &err);
	return print_def(s, model_vm(s->model, id), &a, &err);
}

static int
look_demo(struct session *s, const struct verb_call *call)
{
	return look(s, call, true);
}

static int
look_hosts(struct session *s, const struct verb_call *call)
{
	return look(s, call, false);
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	return session_verb(ctx, call, !verb_keeps(ctx) ? look_demo :
	    look_hosts);
}

const struct verb verb_def = {
	.name = "def",
	.verb = "show",
	.also = ALSO("vm config"),
	.title = "Show a VM's definition",
	.operands = { OPERAND_VM },
	.options = OPTIONS({ "--on", "HOST", IS_HOST, .help = "show this host's definition" },
	    { "--diff", .help = "compare the definitions on all hosts" },
	    OPTION_JSON),
	.help = "show or compare a VM's definition (xl.cfg)",
	.details = "With --diff, it exits with 1 if they differ. With --copy, it is "
	    "def copy.",
	.callings = "config, definition, vm config, show config, cfg, xl.cfg,"
	    " config file",
	.examples = "def web1\n"
	    "def --diff web1",
	.run = run,
	.exact = true,
	.subjects = FOR_VM,
	.key = "def",
};
