/* The full screen: what xendeck does without a verb. With the name of a VM it
 * is that one's console and nothing else. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/base/mem.h"
#include "core/base/units.h"
#include "core/ha/rehearsal.h"
#include "core/safety/safety.h"
#include "tui/cmd/vm/onevm.h"
#include "tui/cli/verb.h"
#include "tui/cmd/vm/verb_console.h"
#include "tui/cmd/vm/vmlines.h"
#include "tui/call/call.h"
#include "tui/console/console.h"
#include "tui/session/known.h"
#include "tui/session/session.h"
#include "tui/session/work.h"
#include "tui/term/statefile.h"
#include "tui/term/whoami.h"

static struct work *
open_work(const struct verb_ctx *ctx, struct session *s, struct err *why)
{
	if (s->conf.read_only) {
		safety_writable(&s->conf, 0, why);
		return NULL;
	}
	return work_open(s, verb_keeps(ctx), NULL, why);
}

static int
run_screen(const struct verb_ctx *ctx, struct session *s, const struct vm *vm,
    bool log)
{
	/* The demo's hosts are nobody's: nothing of them is kept. */
	char *path = ctx->demo ? NULL : statefile_path("console.conf");
	char *history = ctx->demo ? NULL : statefile_path("history");
	char *reader = whoami_run();
	struct err err = { 0 }, no_work = { 0 };
	struct work *work = open_work(ctx, s, &no_work);
	struct console_opts opts = {
		.model = s->model,
		.session = s,
		.loop = &s->wiring.loop,
		.wiring = &s->wiring,
		.tape = s->tape,
		.no_tape = s->tape == NULL ? s->tape_err.msg : NULL,
		.control = wiring_control,
		.ask = wiring_ask,
		.control_arg = &s->wiring,
		.work = work,
		.no_work = no_work.msg,
		.consoles = { wiring_vmconsole, &s->wiring, reader },
		.screens = { wiring_vnc, wiring_vncs(&s->wiring) },
		.vm = vm != NULL ? vm->id : MODEL_NONE,
		.vm_alone = vm != NULL,
		.vm_log = log,
		.title = s->conf.rehearsal ? "REHEARSAL" : ctx->sandbox ? "sandbox" :
		    ctx->demo ? "demo" : NULL,
		.greeting = ctx->restarted ? "The changed settings are in effect." :
		    NULL,
		.demo = ctx->demo,
		.read_only = s->conf.read_only,
		.state_path = path,
		.history_path = history,
		.state_writes = vm == NULL,
		.no_mouse = ctx->no_mouse,
	};
	int rc = verb_looks(ctx, &s->conf, &opts);

	if (rc == 0)
		rc = console_run(&opts, &err);
	work_close(work);
	x_free(path);
	x_free(history);
	x_free(reader);
	return err.kind != ERR_NONE ? verb_fail(&err) : rc;
}

/* --- Of one VM --------------------------------------------------------------- */

struct args {
	const char *vm;     /* NULL: the full screen of everything */
	bool log;
	int64_t timeout_ms; /* for the hosts to answer */
	int64_t for_ms;
};

static int
parse(struct args *a, const struct verb_call *call)
{
	struct err err = { 0 };

	*a = (struct args){ .vm = call->args.n > 0 ? call->args.v[0] : NULL,
		.log = verb_call_flag(call, "--log") };
	if (verb_call_time(&a->timeout_ms, call, "--timeout", &err) != 0 ||
	    verb_call_time(&a->for_ms, call, "--for", &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	if (a->vm == NULL && call->options.n > 0)
		return verb_usage(call->verb, "missing VM name");
	return 0;
}

/* With a terminal on both ends the full screen, else lines. */
static int
run_vm(const struct verb_ctx *ctx, struct session *s, const struct args *a,
    bool screen)
{
	struct vmlines lines = { .log = a->log, .for_ms = a->for_ms };
	const struct vm *vm = NULL;
	struct err err = { 0 };
	char *reader;
	int rc = (a->log ? onevm_find_any : onevm_find)(s, a->vm,
	    a->timeout_ms, &vm);

	if (rc != 0)
		return rc;
	if (safety_writable(&s->conf, vm->cluster, &err) != 0)
		return verb_fail(&err);
	if (screen && !(a->log && (vm->ncopies == 0 || vm->state == VM_CRASHED)))
		return run_screen(ctx, s, vm, a->log);
	reader = whoami_run();
	lines.reader = reader;
	rc = vmlines_run(s, vm, &lines);
	x_free(reader);
	return rc;
}

/* --- Both -------------------------------------------------------------------- */

static int
run_once(const struct verb_ctx *ctx, const struct verb_call *call)
{
	bool screen = isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
	struct session s;
	struct conf conf;
	struct args a;
	int rc = parse(&a, call);

	if (rc != 0)
		return rc;
	if (a.vm == NULL && !screen) {
		fprintf(stderr, "xendeck: the full screen needs a terminal; "
		    "for scripts use xendeck list\n");
		return ERR_USAGE;
	}
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc != 0) {
		conf_free(&conf);
		return rc;
	}
	verb_open(ctx, &s, &conf);
	if (screen)
		session_keep_tape(&s);
	rc = a.vm != NULL ? run_vm(ctx, &s, &a, screen && a.for_ms == 0) :
	    run_screen(ctx, &s, NULL, false);
	session_close(&s);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct verb_ctx each = *ctx;
	int rc;

	while ((rc = run_once(&each, call)) == CONSOLE_RESTART)
		each.restarted = true;
	return rc;
}

const struct verb verb_console = {
	.name = "console",
	.title = "Open the text console",
	.operands = { { "VM", .type = IS_VM | IS_OPTIONAL } },
	.options = OPTIONS({ "--log", .help = "read the host's log of the console" },
	    { "--for", "TIME", .help = "print lines for this long" }, OPTION_TIMEOUT),
	.help = "open a VM's text console",
	.details = "Without a VM, it opens xendeck's own console, as xendeck alone "
	    "does. Without a terminal, it prints the VM's console output as "
	    "lines. With --log, it prints the last output of a VM that is down.",
	.callings = "terminal, shell, attach, exec, serial, serial console, "
	    "tty, login, ssh, connect, bash",
	.examples = "console\n"
	    "console web1\n"
	    "console web1 --log --for 30s",
	.run = run,
	.subjects = FOR_VM,
	.key = "console",
	.is_screen = true,
	.wants_key = true,
};

/* --- The same on a simulated copy -------------------------------------------- */

int
verb_rehearse_run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	struct verb_ctx simulated = *ctx;
	struct session s;
	struct conf copy;
	size_t omitted;
	int rc;

	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
		return verb_usage(call->verb, "needs a terminal");
	conf_init(&copy);
	rc = verb_conf(ctx, &copy);
	if (rc == 0)
		rc = verb_session(ctx, &s, false);
	if (rc != 0) {
		conf_free(&copy);
		return rc;
	}
	session_await(&s, NEED_RATES);
	session_await(&s, NEED_DEFS);
	known_recall_hosts(&s);
	omitted = rehearsal_make(&copy, s.model);
	session_close(&s);
	copy.fixed = "a rehearsal changes no settings";
	session_open(&s, &copy);
	session_keep_tape(&s);
	if (omitted > 0)
		session_note(&s, EVENT_NO_HOST, NOTE_WARNING, "of VMs that share a "
		    "name, only one is simulated");
	simulated.demo = true;
	simulated.sandbox = false;
	rc = run_screen(&simulated, &s, NULL, false);
	session_close(&s);
	return rc;
}
