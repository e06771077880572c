/* Outside programs of a step. A step is a process of its own, so it may block.
 * Each wait also reads the program's standard error, which would otherwise fill
 * its pipe and stop it. */
#include "backends/step/tool.h"

#include <errno.h>
#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "backends/os/library.h"
#include "core/base/mem.h"

enum { TICK_MS = 200, ERRORS_MAX = 1 << 20, BLOCK = 16384, GRACE_MS = 3000 };

static const char mark[] = TOOL_MARK "\n";
static volatile sig_atomic_t cancelled;
static struct interruption {
	bool (*is_due)(void *arg);
	void *arg;
} interruptions[2];

static void
on_signal(int number)
{
	(void)number;
	cancelled = 1;
}

void
tool_catch_signals(void)
{
	const struct sigaction action = { .sa_handler = on_signal,
		.sa_flags = SA_RESTART };

	sigaction(SIGTERM, &action, NULL);
	sigaction(SIGINT, &action, NULL);
	sigaction(SIGHUP, &action, NULL);
	signal(SIGPIPE, SIG_IGN);
}

void
tool_interrupt_when(bool (*is_due)(void *arg), void *arg)
{
	interruptions[0] = (struct interruption){ is_due, arg };
}

void
tool_interrupt_also(bool (*is_due)(void *arg), void *arg)
{
	interruptions[1] = (struct interruption){ is_due, arg };
}

static bool
is_interrupted(const struct interruption *i)
{
	return i->is_due != NULL && i->is_due(i->arg);
}

int
tool_check_cancel(struct err *err)
{
	if (cancelled || is_interrupted(&interruptions[0]) ||
	    is_interrupted(&interruptions[1]))
		return err_set(err, ERR_FAILED, "cancelled");
	return 0;
}

int64_t
tool_now_ms(void)
{
	return mono_diff_ms(clock_now(), MONO_ZERO);
}

int
tool_sleep(int64_t ms, struct err *err)
{
	int64_t end = tool_now_ms() + ms;

	for (; ms > 0 && !cancelled; ms = end - tool_now_ms())
		poll(NULL, 0, ms < TICK_MS ? (int)ms : TICK_MS);
	return tool_check_cancel(err);
}

static bool
has_match(const char *pattern)
{
	glob_t found = { 0 };
	bool any = glob(pattern, GLOB_NOSORT, NULL, &found) == 0;

	globfree(&found);
	return any;
}

bool
tool_exists(const char *name)
{
	char *in_sbin;
	bool found;

	if (name[0] == '/')
		return has_match(name);
	in_sbin = x_asprintf("/usr/sbin/%s", name);
	found = spawn_which(name) || access(in_sbin, X_OK) == 0;
	x_free(in_sbin);
	return found;
}

int
tool_need(const char *program, const char *package, struct err *err)
{
	if (spawn_which(program))
		return 0;
	return err_set(err, ERR_FAILED,
	    "%s is missing on %s; install the package %s", program,
	    library_install_place(), package);
}

int
tool_start(struct tool *t, const char *name, const char *const *argv,
    enum spawn_mode mode, struct err *err)
{
	*t = TOOL_NONE;
	t->name = name;
	t->stall_ms = TOOL_STALL_MS;
	t->is_ssh = strcmp(argv[0], "ssh") == 0;
	buf_init(&t->errors, ERRORS_MAX);
	return spawn_exec(&t->child, argv, mode, err);
}

void
tool_expect_mark(struct tool *t)
{
	t->awaited = mark;
}

/* Byte by byte, so that all data stays in the pipe. A terminal adds the \r. */
bool
tool_skip_login(struct tool *t)
{
	char c;

	if (t->awaited == NULL || read(t->child.out, &c, 1) != 1)
		return false;
	if (c != *t->awaited && c != '\r')
		t->awaited = mark;
	if (c == *t->awaited && *++t->awaited == '\0')
		t->awaited = NULL;
	return true;
}

/* A script repeats the mark on standard error. */
static void
drop_login_errors(struct tool *t)
{
	const char *found = strstr(t->errors.p, mark);

	if (found == NULL)
		return;
	buf_drop(&t->errors, (size_t)(found - t->errors.p) + strlen(mark));
	t->noticed = 0;
}

static void
pass_notices(struct tool *t)
{
	while (t->notice != NULL && t->noticed < t->errors.len) {
		char *line = t->errors.p + t->noticed;
		size_t left = t->errors.len - t->noticed, n;
		char *newline = memchr(line, '\n', left);

		if (newline == NULL)
			return;
		n = (size_t)(newline - line) + 1;
		*newline = '\0';
		if (t->notice(t->arg, line)) {
			memmove(line, line + n, left - n + 1);
			t->errors.len -= n;
		} else {
			*newline = '\n';
			t->noticed += n;
		}
	}
}

void
tool_forget_errors(struct tool *t)
{
	buf_clear(&t->errors);
	t->noticed = 0;
}

void
tool_hear(struct tool *t)
{
	char block[BLOCK];
	ssize_t n = -1;

	for (int i = 0; i < 16 && t->child.err >= 0 &&
	     (n = read(t->child.err, block, sizeof block)) > 0;
	     i++) {
		if (t->errors.len + (size_t)n > ERRORS_MAX) {
			buf_drop(&t->errors, ERRORS_MAX / 2);
			t->noticed = 0;
		}
		buf_add(&t->errors, block, (size_t)n);
		drop_login_errors(t);
		pass_notices(t);
	}
	if (n == 0)
		spawn_close_fd(&t->child.err);
}

int
tool_check_stall(const struct tool *t, int64_t since, struct err *err)
{
	if (!t->insist && tool_check_cancel(err) != 0)
		return -1;
	if (tool_now_ms() - since < clock_limit(t->stall_ms))
		return 0;
	return err_set(err, ERR_UNREACHABLE, "%s: no progress for %lld s",
	    t->name, (long long)t->stall_ms / 1000);
}

/* Until `in` can be written or `out` read; -1 stands for neither. */
static int
await(struct tool *t, int in, int out, struct err *err)
{
	int64_t since = tool_now_ms();

	while (tool_check_stall(t, since, err) == 0) {
		struct pollfd p[] = { { in, POLLOUT, 0 }, { out, POLLIN, 0 },
			{ t->child.err, POLLIN, 0 } };

		poll(p, 3, TICK_MS);
		if (p[2].revents != 0)
			tool_hear(t);
		if (p[0].revents != 0 || p[1].revents != 0)
			return 0;
	}
	return -1;
}

int
tool_await_mark(struct tool *t, struct err *err)
{
	do {
		if (t->awaited != NULL && await(t, -1, t->child.out, err) != 0)
			return -1;
	} while (tool_skip_login(t));
	return 0;
}

ssize_t
tool_read_some(struct tool *t, void *data, size_t n, struct err *err)
{
	if (tool_await_mark(t, err) != 0)
		return -1;
	while (await(t, -1, t->child.out, err) == 0) {
		ssize_t got = read(t->child.out, data, n);

		if (got >= 0 || errno != EAGAIN)
			return got > 0 ? got : 0;
	}
	return -1;
}

ssize_t
tool_read(struct tool *t, void *data, size_t n, struct err *err)
{
	size_t got = 0;

	while (got < n) {
		ssize_t more =
		    tool_read_some(t, (char *)data + got, n - got, err);

		if (more < 0)
			return -1;
		if (more == 0)
			break;
		got += (size_t)more;
	}
	return (ssize_t)got;
}

int
tool_write(struct tool *t, const void *data, size_t n, struct err *err)
{
	for (size_t put = 0; put < n;) {
		ssize_t more;

		if (await(t, t->child.in, -1, err) != 0)
			return -1;
		more = write(t->child.in, (const char *)data + put, n - put);
		if (more >= 0)
			put += (size_t)more;
		else if (errno != EAGAIN)
			return tool_finish(t, NULL, err) != 0 ?
			    -1 :
			    err_set(err, ERR_FAILED,
				"%s: it ended before it had all data", t->name);
	}
	return 0;
}

static bool
has_ended(struct tool *t)
{
	int status;

	if (t->status < 0 && spawn_reap(&t->child, &status))
		t->status = WIFSIGNALED(status) ? 128 + WTERMSIG(status) :
						  WEXITSTATUS(status);
	return t->status >= 0;
}

int
tool_report(const struct tool *t, struct err *err)
{
	return tool_report_status(t, t->status, err);
}

/* The last line of its errors. busybox follows the cause with its usage. */
static void
find_cause(char out[TOOL_CAUSE + 1], const struct buf *errors)
{
	const char *text = errors->len > 0 ? errors->p : "";
	const char *usage = strstr(text, "\nBusyBox v");
	size_t end = usage != NULL ? (size_t)(usage - text) : errors->len;
	size_t start;

	while (end > 0 && strchr("\r\n\t ", text[end - 1]) != NULL)
		end--;
	for (start = end; start > 0 && text[start - 1] != '\n';)
		start--;
	snprintf(out, TOOL_CAUSE + 1, "%.*s", (int)(end - start), text + start);
	/* A cause travels on as one field of a listing. */
	while ((out = strchr(out, '\t')) != NULL)
		*out = ' ';
}

int
tool_report_status(const struct tool *t, int status, struct err *err)
{
	char cause[TOOL_CAUSE + 1];

	if (status == 0 && t->awaited != NULL)
		return err_set(err, ERR_FAILED,
		    "%s: its login did not run the command", t->name);
	find_cause(cause, &t->errors);
	if (cause[0] == '\0' && t->is_ssh && status == TOOL_SSH_FAILED)
		return err_set(err, ERR_FAILED, "%s: the connection was closed",
		    t->name);
	if (cause[0] == '\0')
		return err_set(err, ERR_FAILED, "%s: it exited with %d",
		    t->name, status);
	return err_set(err, ERR_FAILED, "%s: %s", t->name, cause);
}

static int
take_output(struct tool *t, struct buf *out, struct err *err)
{
	char block[BLOCK];
	ssize_t n = read(t->child.out, block, sizeof block);

	if (n == 0 || (n < 0 && errno != EAGAIN))
		spawn_close_fd(&t->child.out);
	if (n <= 0 || out == NULL || buf_add(out, block, (size_t)n) == 0)
		return 0;
	return err_set(err, ERR_FAILED, "%s: its output is too long", t->name);
}

static void
close_input(struct tool *t)
{
	if (t->child.in == t->child.out) /* one socket */
		t->child.out = -1;
	spawn_close_fd(&t->child.in);
}

/* A daemon that it started may keep its output open, so its end counts. */
int
tool_talk(struct tool *t, const char *input, struct buf *out, struct err *err)
{
	size_t left = input != NULL ? strlen(input) : 0;
	int64_t since = tool_now_ms();

	for (;;) {
		bool ended = has_ended(t);
		struct pollfd p[4];

		if (left == 0)
			close_input(t);
		p[0] = (struct pollfd){ t->child.in, POLLOUT, 0 };
		p[1] = (struct pollfd){ t->child.out, POLLIN, 0 };
		p[2] = (struct pollfd){ t->child.err, POLLIN, 0 };
		p[3] = (struct pollfd){ t->child.pidfd, POLLIN, 0 };
		poll(p, ended ? 3 : 4, ended ? 0 : p[3].fd >= 0 ? TICK_MS : 5);
		tool_hear(t);
		if (p[0].revents != 0) {
			ssize_t n = write(t->child.in, input, left);

			input += n > 0 ? n : 0;
			left = n >= 0       ? left - (size_t)n :
			    errno == EAGAIN ? left :
					      0;
		}
		if (p[1].revents != 0 && !tool_skip_login(t) &&
		    take_output(t, out, err) != 0)
			return -1;
		if (ended && p[1].revents == 0)
			return t->status == 0 && t->awaited == NULL ?
			    0 :
			    tool_report(t, err);
		if (p[0].revents != 0 || p[1].revents != 0)
			since = tool_now_ms();
		if (tool_check_stall(t, since, err) != 0)
			return -1;
	}
}

int
tool_finish(struct tool *t, struct buf *out, struct err *err)
{
	return tool_talk(t, NULL, out, err);
}

/* SIGTERM first: borg then releases its lock. A change on this machine's own
 * dom0 ignores it, and is left to run to its end. Its input closes last, or it
 * would take half of the data for all of it. */
void
tool_free(struct tool *t)
{
	int64_t end = tool_now_ms() + GRACE_MS;

	/* The proxy of an ssh may carry a login that other steps share. */
	if (t->child.pid > 0 && t->is_ssh)
		kill(t->child.pid, SIGTERM);
	else
		spawn_kill(&t->child, SIGTERM);
	if (t->child.out != t->child.in)
		spawn_close_fd(&t->child.out);
	while (t->child.pid > 0 && !has_ended(t) && tool_now_ms() < end)
		poll(NULL, 0, 10);
	spawn_leave(&t->child);
	buf_free(&t->errors);
}

int
tool_run(const char *const *argv, const char *input, struct buf *out,
    int64_t stall_ms, struct err *err)
{
	struct tool t;
	int rc = tool_start(&t, argv[0], argv, SPAWN_PIPES, err);

	if (stall_ms > 0)
		t.stall_ms = stall_ms;
	if (rc == 0)
		rc = tool_talk(&t, input, out, err);
	tool_free(&t);
	return rc;
}

int
tool_status(const char *const *argv, struct buf *out, int64_t stall_ms,
    struct err *err)
{
	struct tool tool;
	int status = -1;

	if (tool_start(&tool, argv[0], argv, SPAWN_PIPES, err) == 0) {
		if (stall_ms > 0)
			tool.stall_ms = stall_ms;
		if (tool_finish(&tool, out, err) == 0 || tool.status > 0)
			status = tool.status;
	}
	tool_free(&tool);
	return status;
}
