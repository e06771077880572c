/* Both ends of the socket to a database process. */
#include "backends/monitor/historypipe.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "backends/monitor/historydb.h"
#include "backends/os/spawn.h"
#include "core/base/mem.h"

enum { BACKLOG_MAX = 64 << 20, RESTART_MS = 5000, FOLLOW_MS = 500 };

struct historypipe {
	struct backend base;
	struct historypipe_job job;
	struct span_sink sink;
	struct spawn child;
	struct mono restart;
	size_t slot;
	struct buf in, out;
	bool mid_line; /* out begins with the rest of a line */
	char *trouble;
};

static void
run_job(void *arg, int fd)
{
	const struct historypipe_job *job = arg;

	job->run(job, fd);
}

static void
start(struct historypipe *p)
{
	struct err err;

	if (p->mid_line)
		buf_drop(&p->out, strcspn(p->out.p, "\n") + 1);
	p->mid_line = false;
	buf_clear(&p->in);
	if (spawn_fork_talk(&p->child, run_job, &p->job, -1, &err) != 0)
		x_replace(&p->trouble, err.msg);
}

static bool
send_some(struct historypipe *p)
{
	ssize_t n = p->out.len > 0 ?
	    send(p->child.in, p->out.p, p->out.len, MSG_NOSIGNAL) :
	    0;

	if (n > 0) {
		p->mid_line = p->out.p[n - 1] != '\n';
		buf_drop(&p->out, (size_t)n);
	}
	return n > 0;
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct historypipe *p = (struct historypipe *)b;

	if (p->child.pid == 0 && mono_reached(p->restart, now)) {
		p->restart = mono_add_ms(now, RESTART_MS);
		start(p);
	}
	if (p->child.pid == 0)
		mono_lower(deadline, p->restart);
	p->slot = pollset_add(ps, p->child.out,
	    p->out.len > 0 ? POLLIN | POLLOUT : POLLIN);
}

static void
take_lines(struct historypipe *p)
{
	char *line = p->in.p, *end;

	for (; (end = strchr(line, '\n')) != NULL; line = end + 1) {
		const char *fields[SPAN_FIELDS];
		struct span s;

		*end = '\0';
		span_split(fields, line);
		s = span_of(fields);
		if (!span_is(&s, "trouble") ||
		    x_replace(&p->trouble, s.text[0] != '\0' ? s.text : NULL))
			p->sink.put(p->sink.arg, &s);
	}
	buf_drop(&p->in, (size_t)(line - p->in.p));
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct historypipe *p = (struct historypipe *)b;
	char part[65536];
	ssize_t n;

	(void)now;
	(void)wall_ms;
	if (pollset_revents(ps, p->slot, p->child.out) == 0)
		return;
	send_some(p);
	n = read(p->child.out, part, sizeof part);
	if (n > 0 && buf_add(&p->in, part, (size_t)n) == 0)
		take_lines(p);
	else if (n >= 0 || (errno != EAGAIN && errno != EINTR))
		spawn_end(&p->child);
}

static bool
await(const struct historypipe *p, short events)
{
	return p->child.pid != 0 &&
	    poll(&(struct pollfd){ p->child.out, events, 0 }, 1,
		p->job.linger_ms) > 0;
}

static void
free_pipe(struct backend *b)
{
	struct historypipe *p = (struct historypipe *)b;

	while (p->out.len > 0 && await(p, POLLOUT) && send_some(p))
		;
	shutdown(p->child.in, SHUT_WR);
	await(p, POLLHUP);
	spawn_end(&p->child);
	buf_free(&p->in);
	buf_free(&p->out);
	x_free(p->trouble);
	x_free(p);
}

struct backend *
historypipe_new(const struct historypipe_job *job, const struct span_sink *sink)
{
	static const struct backend_ops ops = { .name = "history",
		.prepoll = prepoll,
		.postpoll = postpoll,
		.free = free_pipe };
	struct historypipe *p = x_malloc(sizeof *p);

	*p = (struct historypipe){ { &ops }, *job, *sink, .child = SPAWN_NONE };
	buf_init(&p->in, BACKLOG_MAX);
	buf_init(&p->out, BACKLOG_MAX);
	start(p);
	return &p->base;
}

void
historypipe_put(struct backend *b, const struct span *s)
{
	span_format(&((struct historypipe *)b)->out, s);
}

const char *
historypipe_trouble(const struct backend *b)
{
	return ((const struct historypipe *)b)->trouble;
}

/* --- In the child --- */

void
historypipe_report(int fd, const char *trouble)
{
	struct buf line = BUF_INIT(BACKLOG_MAX);

	span_format(&line, &(struct span){ "trouble", .text = trouble });
	spawn_tell(fd, line.p, line.len);
	buf_free(&line);
}

bool
historypipe_rest(int fd, int ms)
{
	return poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, ms) <= 0;
}

static void
collect(void *arg, const struct span *s)
{
	if (!span_is(s, "vm"))
		span_format(arg, s);
}

/* Rows are sent after the query, so that a stopped console holds no lock. */
void
historypipe_follow(const struct historypipe_job *job, int fd)
{
	struct historydb d;
	struct buf lines = BUF_INIT(BACKLOG_MAX);

	do {
		bool ready = historydb_open(&d, job->place, false) == 0 &&
		    historydb_is_set_up(&d);
		int64_t cursor = 0;

		historypipe_report(fd, d.err.msg);
		while (ready &&
		    historydb_read_news(&d, &cursor,
			&(struct span_sink){ collect, &lines }) == 0) {
			spawn_tell(fd, lines.p, lines.len);
			buf_clear(&lines);
			ready = historypipe_rest(fd, FOLLOW_MS);
		}
		historydb_close(&d);
		historypipe_report(fd, d.err.msg);
	} while (historypipe_rest(fd, 2 * FOLLOW_MS));
}
