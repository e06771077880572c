/* Tests a receiver of alarms from one host, with the command that guard would
 * run there. A password is read here, since that host may not have it yet. */
#include "backends/monitor/notifytest.h"

#include <string.h>

#include "backends/monitor/checkrunner.h"
#include "backends/os/clock.h"
#include "backends/step/taskrun.h"
#include "core/monitor/notify.h"

extern const char mail_route_sh[];

/* A login may have printed text of its own before the receipt. */
static int
judge(const struct tool *tool, const char *receipt, struct err *err)
{
	const char *errors = tool->errors.len > 0 ? tool->errors.p : "";

	if (tool->status != 0 || strstr(errors, receipt) == NULL)
		return tool_report(tool, err);
	return 0;
}

/* The reason is the last line of the errors, so a login's own text must end
 * before it. */
static int
start_there(struct tool *tool, struct hostexec from, const struct checkrun *e,
    struct err *err)
{
	enum { LEAD = 4 };
	const char *argv[LEAD + sizeof e->argv / sizeof e->argv[0]] = { "sh",
		"-c", "echo >&2; exec \"$@\"", "sh" };

	memcpy(&argv[LEAD], e->argv, sizeof e->argv);
	return hostexec_start(tool, from, argv, SPAWN_PIPES, err);
}

/* Frees the run. */
static int
run(struct hostexec from, struct checkrun *e, struct err *err)
{
	struct buf input = BUF_INIT(BUF_UNLIMITED);
	struct tool tool = TOOL_NONE;
	int rc = checkrunner_put_input(&input, e, err);

	if (rc == 0 && from.host != NULL)
		rc = start_there(&tool, from, e, err);
	else if (rc == 0)
		rc = tool_start(&tool, "the test", e->argv, SPAWN_PIPES, err);
	tool.stall_ms = e->timeout_ms;
	if (rc == 0)
		rc = tool_talk(&tool, input.p, NULL, err);
	if (tool.status >= 0 && e->receipt != NULL)
		rc = judge(&tool, e->receipt, err);
	tool_free(&tool);
	buf_free(&input);
	checkrun_free(e);
	return rc;
}

static int
check_route(struct hostexec from, const char *recipients, struct err *err)
{
	struct checkrun *e = checkrun_new(NOTIFY_MS);

	checkrun_add(e,
	    TOOL_ARGV("sh", "-c", mail_route_sh, "mail", recipients));
	return run(from, e, err);
}

int
notifytest_send(struct hostexec from, const struct conf_reaction *r,
    struct err *err)
{
	const struct notification n = notify_test(from.conf,
	    from.host != NULL ? from.host : "", clock_wall_ms());

	if (r->type == REACT_MAIL && r->smtp == NULL &&
	    check_route(from, r->to, err) != 0)
		return -1;
	return run(from, notify_new_run(r, &n), err);
}

static char *
setting(struct taskrun *t, const char *argument)
{
	return argument[0] != '\0' ? arena_strdup(&t->mem, argument) : NULL;
}

static int
test_from(const char *host, struct taskrun *t, struct err *err)
{
	const struct notify_args *a = &t->args.notify;
	const struct conf_reaction r = {
		.type = a->url[0] != '\0' ? REACT_WEBHOOK : REACT_MAIL,
		.to = setting(t, t->args.to),
		.url = setting(t, a->url),
		.smtp = setting(t, a->smtp),
		.from = setting(t, a->sender),
		.user = setting(t, a->user),
		.password_file = setting(t, a->password_file),
	};

	if (a->heartbeat)
		return run(HOSTEXEC_OF(t, host), notify_new_heartbeat(a->url),
		    err);
	return notifytest_send(HOSTEXEC_OF(t, host), &r, err);
}

int
notifytest_step_host(struct taskrun *t, struct err *err)
{
	return test_from(t->args.host, t, err);
}

int
notifytest_step_here(struct taskrun *t, struct err *err)
{
	return test_from(NULL, t, err);
}
