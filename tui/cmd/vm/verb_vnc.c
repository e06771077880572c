/* vnc: a VM's screen on this machine, for as long as this runs. The address goes
 * to standard output, for scripts; what people want to know besides to stderr. */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "core/safety/safety.h"
#include "core/base/units.h"
#include "tui/cmd/vm/onevm.h"
#include "tui/call/call.h"
#include "tui/session/session.h"
#include "tui/term/signals.h"
#include "tui/cli/verb.h"
#include "tui/session/vncview.h"

enum { PORT_MAX = 65535, TEXT_MAX_BYTES = 4096 };

struct args {
	const char *vm;
	int port;
	bool no_viewer;
	int64_t timeout_ms;
};

static int
parse(struct args *a, const struct verb_call *call)
{
	struct err err = { 0 };

	*a = (struct args){ .vm = call->args.v[0],
		.no_viewer = verb_call_flag(call, "--no-viewer") };
	if (verb_call_number(&a->port, call, "--on-port", PORT_MAX, &err) != 0 ||
	    verb_call_time(&a->timeout_ms, call, "--timeout", &err) != 0)
		return verb_usage(call->verb, "%s", err.msg);
	return 0;
}

/* Each line as one of ours; those that are to be copied stay as they are. */
static void
tell(const struct buf *text)
{
	const char *p = text->p != NULL ? text->p : "";

	while (*p != '\0') {
		size_t n = strcspn(p, "\n");

		fprintf(stderr, "%s%.*s\n", *p == ' ' ? "" : "xendeck: ",
		    (int)n, p);
		p += n + (p[n] == '\n');
	}
}

static void
show(struct session *s, struct vncview *v, const struct args *a)
{
	struct buf text = BUF_INIT(TEXT_MAX_BYTES);

	printf("127.0.0.1:%d\n", v->vnc->port);
	fflush(stdout);
	vncview_show(v, s->model, !a->no_viewer, &text);
	buf_puts(&text, "It is open until ^C.\n");
	tell(&text);
	buf_free(&text);
}

static int
tell_end(const struct vncview *v, enum vncview_end end, const char *name)
{
	if (end == VNCVIEW_FAILED) {
		fprintf(stderr, "xendeck: %s\n", v->vnc->why);
		return ERR_FAILED;
	}
	if (end == VNCVIEW_VM_ENDED)
		fprintf(stderr, "xendeck: %s is no longer running\n", name);
	if (end == VNCVIEW_CLOSED && v->vnc->viewer_end[0] != '\0') {
		fprintf(stderr, "xendeck: %s\n", v->vnc->viewer_end);
		return ERR_FAILED;
	}
	return 0;
}

/* Until somebody or something ends it. */
static int
see_through(struct session *s, struct vncview *v, struct signals *signals,
    const struct args *a)
{
	enum { TURN_MS = 1000 };
	enum vncview_end end = VNCVIEW_GOES_ON;
	const char *why;

	while (signals_took_end(signals) == 0) {
		session_turn(s, mono_add_ms(loop_now(), TURN_MS));
		end = vncview_follow(v, s->model);
		if (end != VNCVIEW_GOES_ON)
			return tell_end(v, end, a->vm);
		if (!v->shown && v->vnc->state == VNC_OPEN)
			show(s, v, a);
		why = vncview_complaint(v);
		if (why != NULL)
			fprintf(stderr, "xendeck: %s\n", why);
	}
	return v->shown ? 0 : 128 + SIGINT;
}

static int
open_screen(struct session *s, const struct vm *vm, const struct args *a)
{
	const struct vnc_source source = { wiring_vnc,
		wiring_vncs(&s->wiring) };
	struct signals signals;
	struct vncview view;
	struct err err = { 0 };
	int rc;

	if (signals_open(&signals, &err) != 0)
		return verb_fail(&err);
	wiring_add(&s->wiring, &signals.base);
	if (vncview_open(&view, &source, vm, a->port, &err) != 0) {
		rc = verb_fail(&err);
	} else {
		rc = see_through(s, &view, &signals, a);
		vncview_close(&view);
	}
	wiring_drop(&s->wiring, &signals.base);
	signals_close(&signals);
	return rc;
}

static int
run(const struct verb_ctx *ctx, const struct verb_call *call)
{
	const struct vm *vm = NULL;
	struct err err = { 0 };
	struct session s;
	struct conf conf;
	struct args a;
	int rc = parse(&a, call);

	if (rc != 0)
		return rc;
	conf_init(&conf);
	rc = verb_conf(ctx, &conf);
	if (rc != 0) {
		conf_free(&conf);
		return rc;
	}
	verb_open(ctx, &s, &conf);
	rc = onevm_find(&s, a.vm, a.timeout_ms, &vm);
	/* A screen has a keyboard. */
	if (rc == 0 && safety_writable(&s.conf, vm->cluster, &err) != 0)
		rc = verb_fail(&err);
	if (rc == 0)
		rc = open_screen(&s, vm, &a);
	session_close(&s);
	return rc;
}

static bool
has_screen(const struct vm *vm, const struct model *m)
{
	return verb_fits_domain(vm, m) && vm_main(vm)->vnc_port > 0;
}

const struct verb verb_vnc = {
	.name = "vnc",
	.title = "Open the screen with VNC",
	.operands = { OPERAND_VM },
	.options = OPTIONS({ "--on-port", "PORT", .help = "listen on this local port" },
	    { "--no-viewer", .help = "only open the port" }, OPTION_TIMEOUT),
	.help = "open a VM's screen in a VNC viewer",
	.details = "Runs until Ctrl-C.",
	.callings = "display, screen, novnc, spice, graphical console, gui, "
	    "desktop, rdp",
	.examples = "vnc win-ad1\n"
	    "vnc win-ad1 --no-viewer --on-port 5910",
	.run = run,
	.subjects = FOR_VM,
	.fits = has_screen,
	.key = "vnc",
	.is_local = true,
};
