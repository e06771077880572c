/* A step's lasting shells. An answer ends with the shell's mark and an exit
 * status. A shell whose answer broke off is never used again, so no answer can
 * be taken for that of a later request. */
#include "backends/pool/hostshell.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "backends/step/stepwait.h"
#include "core/base/mem.h"

enum { MARK = 33, BLOCK = 16384, REQUEST_MAX = 16 << 20, TICK_MS = 5 };

enum state { IDLE, ANSWERING, ANSWERED, BROKEN };

struct hostshell {
	struct hostshell *next;
	pid_t owner; /* a forked child has copies, but not their descriptors */
	char *host;
	char mark[MARK];
	struct tool tool;
	struct buf unread;
	size_t taken; /* bytes of it that were returned as lines */
	/* Of the request under way. */
	enum state state;
	struct poollock *lock;
	int status;
	bool busy;       /* it found a lock taken, and changed nothing */
	bool complained; /* all of its standard error has arrived */
	struct err why;  /* it is BROKEN or busy */
};

static struct hostshell *shells;

static void
end(struct hostshell *s)
{
	struct hostshell **link = &shells;

	while (*link != s)
		link = &(*link)->next;
	*link = s->next;
	if (s->owner == getpid())
		tool_free(&s->tool);
	else
		buf_free(&s->tool.errors);
	buf_free(&s->unread);
	x_free(s->host);
	x_free(s);
}

void
hostshell_end_all(void)
{
	while (shells != NULL)
		end(shells);
}

/* An idle shell is silent, so whatever can be read is its end. */
static bool
has_gone(const struct hostshell *s)
{
	return poll(&(struct pollfd){ s->tool.child.out, POLLIN, 0 }, 1, 0) > 0;
}

static struct hostshell *
find_idle(const char *host)
{
	for (struct hostshell *s = shells, *next; s != NULL; s = next) {
		next = s->next;
		if (s->owner != getpid() || s->state != IDLE ||
		    strcmp(s->host, host) != 0)
			continue;
		if (!has_gone(s))
			return s;
		end(s);
	}
	return NULL;
}

/* A text that no answer contains. */
static void
draw_mark(char mark[MARK])
{
	uint64_t bits[2] = { (uint64_t)tool_now_ms(), (uint64_t)getpid() };

	while (getrandom(bits, sizeof bits, 0) < 0 &&
	    tool_check_cancel(NULL) == 0)
		continue;
	snprintf(mark, MARK, "%016" PRIx64 "%016" PRIx64, bits[0], bits[1]);
}

/* The lines of standard error that are meant for this program. */
static bool
take_notice(void *arg, const char *line)
{
	static const char busy[] = "xendeck-busy: ";
	struct hostshell *s = arg;

	if (strcmp(line, s->mark) == 0) {
		s->complained = true;
	} else if (strcmp(line, "xendeck-slow") == 0) {
		stepwait_end();
		if (s->lock != NULL)
			poollock_release(s->lock);
	} else if (strncmp(line, busy, strlen(busy)) == 0) {
		s->busy = true;
		stepwait_begin(line + strlen(busy), s->host);
		err_set(&s->why, ERR_FAILED,
		    "another job is still changing %s on %s",
		    line + strlen(busy), s->host);
	} else {
		return false;
	}
	return true;
}

struct hostshell *
hostshell_on(struct hostexec to, const char *const *parts, struct err *err)
{
	struct hostshell *s = find_idle(to.host);

	if (s != NULL)
		return s;
	s = x_calloc(1, sizeof *s);
	s->next = shells;
	shells = s;
	s->owner = getpid();
	to.host = s->host = x_strdup(to.host);
	draw_mark(s->mark);
	buf_init(&s->unread, TOOL_OUTPUT_MAX);
	if (hostexec_script(&s->tool, to, parts, TOOL_ARGV("serve", s->mark),
		SPAWN_PIPES, err) != 0) {
		end(s);
		return NULL;
	}
	s->tool.notice = take_notice;
	s->tool.arg = s;
	return s;
}

/* One line, in the notation of printf's %b. */
static int
put_line(struct buf *out, const char *text)
{
	int rc = 0;

	for (; rc == 0 && *text != '\0'; text++)
		if (*text == '\\')
			rc = buf_puts(out, "\\\\");
		else if (*text == '\n')
			rc = buf_puts(out, "\\n");
		else
			rc = buf_add(out, text, 1);
	return rc != 0 ? -1 : buf_puts(out, "\n");
}

static int
put_request(struct buf *out, const char *const *words, const char *input)
{
	size_t n = 0;
	int rc;

	while (words[n] != NULL)
		n++;
	buf_printf(out, "%zu\n", n);
	rc = put_line(out, input != NULL ? input : "");
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = put_line(out, words[i]);
	return rc;
}

void
hostshell_send(struct hostshell *s, const char *const *words,
    struct hostcall_how how)
{
	struct buf text = BUF_INIT(REQUEST_MAX);

	s->state = BROKEN;
	s->lock = how.lock;
	s->complained = s->busy = false;
	s->tool.insist = how.insist;
	s->tool.stall_ms =
	    TOOL_STALL_MS + how.more_ms + how.bytes / HOSTCALL_BYTES_MS;
	tool_forget_errors(&s->tool);
	if (put_request(&text, words, how.input) != 0)
		err_set(&s->why, ERR_USAGE, "the command is too long");
	else if (tool_write(&s->tool, text.p, text.len, &s->why) == 0)
		s->state = ANSWERING;
	buf_free(&text);
}

static void
read_more(struct hostshell *s)
{
	char block[BLOCK];
	ssize_t n = tool_read_some(&s->tool, block, sizeof block, &s->why);

	buf_drop(&s->unread, s->taken);
	s->taken = 0;
	if (n > 0 && buf_add(&s->unread, block, (size_t)n) == 0)
		return;
	s->state = BROKEN;
	if (n > 0)
		err_set(&s->why, ERR_FAILED, "%s: its output is too long",
		    s->host);
	else if (n == 0 && tool_finish(&s->tool, NULL, &s->why) == 0)
		err_set(&s->why, ERR_UNREACHABLE, "%s: its answer broke off",
		    s->host);
}

static char *
find_newline(const struct hostshell *s)
{
	if (s->taken == s->unread.len)
		return NULL;
	return memchr(s->unread.p + s->taken, '\n', s->unread.len - s->taken);
}

/* It follows the last line directly if that has no newline. A damaged file may
 * put NUL bytes before it. */
static char *
find_mark(const struct hostshell *s, const char *line, char *end)
{
	while (end > line && end[-1] != '\0')
		end--;
	return strstr(end, s->mark);
}

const char *
hostshell_line(struct hostshell *s)
{
	char *line, *newline = NULL, *mark;

	while (s->state == ANSWERING && (newline = find_newline(s)) == NULL)
		read_more(s);
	if (newline == NULL)
		return NULL;
	line = s->unread.p + s->taken;
	*newline = '\0';
	s->taken = (size_t)(newline + 1 - s->unread.p);
	if ((mark = find_mark(s, line, newline)) == NULL)
		return line;
	s->state = ANSWERED;
	s->status = (int)strtol(mark + strlen(s->mark), NULL, 10);
	*mark = '\0';
	return line[0] != '\0' ? line : NULL;
}

bool
hostshell_is_answering(const struct hostshell *s)
{
	return s->state == ANSWERING;
}

/* Standard error travels apart from the answer. */
static void
await_complaint(struct hostshell *s)
{
	int64_t since = tool_now_ms();

	for (tool_hear(&s->tool); !s->complained && s->tool.child.err >= 0 &&
	     tool_check_stall(&s->tool, since, NULL) == 0;
	     tool_hear(&s->tool))
		poll(NULL, 0, TICK_MS);
}

int
hostshell_finish(struct hostshell *s, struct err *err)
{
	while (s->state == ANSWERING)
		hostshell_line(s);
	if (s->state == BROKEN) {
		if (s->tool.status == TOOL_SSH_FAILED)
			s->why.kind = ERR_UNREACHABLE;
		if (err != NULL)
			*err = s->why;
		end(s);
		return -1;
	}
	s->lock = NULL;
	/* Until then it is taken: a wait may run the check of spacewatch.c. */
	if (s->status != 0)
		await_complaint(s);
	s->state = IDLE;
	if (s->status == 0)
		return 0;
	if (!s->busy)
		return tool_report_status(&s->tool, s->status, err);
	if (err != NULL)
		*err = s->why;
	return HOSTSHELL_BUSY;
}

void
hostshell_abandon(struct hostshell *s)
{
	end(s);
}
