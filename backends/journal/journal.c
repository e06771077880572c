/* See journal.h. What the console does with its journal: jobs become records by
 * name, and what the child says becomes calls of the sink. */
#define _GNU_SOURCE
#include "backends/journal/journal.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <unistd.h>

#include "backends/journal/journal_int.h"
#include "backends/os/clock.h"
#include "core/base/mem.h"

/* --- What the child says ---------------------------------------------------- */

void
journal_set_failure(struct journal *j, const char *why)
{
	bool was = j->failure != NULL;

	if (!x_replace(&j->failure, why) || j->sink.tell == NULL)
		return;
	if (why != NULL)
		j->sink.tell(j->sink.arg, NOTE_ALARM, why);
	else if (was)
		j->sink.tell(j->sink.arg, NOTE_INFO,
		    "the journal can be written again");
}

static void
acknowledged(struct journal *j, const struct frame *f)
{
	struct journal_pending p;

	if (journal_link_answered(j, f->number, &p) != 0)
		return;
	if (p.leave != NULL && f->text[0] == NULL)
		journal_left(j, p.leave);
	if (p.job != NULL && f->text[0] != NULL)
		journal_leave(j, p.job, "never started: it could not be "
		    "recorded in the journal");
	x_free(p.job);
	x_free(p.leave);
	if (p.record)
		j->sink.written(j->sink.arg, p.seq, f->text[0]);
}

/* The child looked whether the hosts are known; what else can be wrong with a
 * record is found here. */
static void
adopt(struct journal *j, const struct ledger_job *l)
{
	struct err err;
	struct job *job = ledger_to_job(l, j->conf, &err);
	char *text;

	if (job != NULL && j->sink.adopt != NULL) {
		j->sink.adopt(j->sink.arg, job);
		return;
	}
	job_free(job);
	if (l->key == NULL || j->sink.adopt == NULL)
		return;
	text = x_asprintf("%.200s, started by %.60s's xendeck, cannot be taken "
	    "over: %.200s (xendeck history --job %s)", l->title != NULL ?
	    l->title : "a job", l->operator != NULL ? l->operator : "somebody",
	    err.msg, l->key);
	if (j->sink.tell != NULL)
		j->sink.tell(j->sink.arg, NOTE_WARNING, text);
	x_free(text);
	journal_leave(j, l->key, err.msg);
}

static void
add_row(struct journal *j, struct frame *f)
{
	*X_APPEND(j->rows, j->nrows, j->rows_cap) = f->job;
	f->job = (struct ledger_job){ 0 };
}

static void
end_rows(struct journal *j, const struct frame *f)
{
	struct journal_pending p;

	if (journal_link_answered(j, f->number, &p) == 0 &&
	    j->sink.rows != NULL)
		j->sink.rows(j->sink.arg, (uint32_t)f->number, j->rows,
		    j->nrows, f->text[0]);
	for (size_t i = 0; i < j->nrows; i++)
		ledger_job_free(&j->rows[i]);
	j->nrows = 0;
}

static void
told(struct journal *j, const struct frame *f)
{
	if (j->sink.tell != NULL && f->text[0] != NULL)
		j->sink.tell(j->sink.arg, (enum note_level)f->value,
		    f->text[0]);
}

static void
maintained(struct journal *j, const struct frame *f)
{
	const struct maintenance_record r = frame_maintenance(f);

	if (j->sink.maintain != NULL)
		j->sink.maintain(j->sink.arg, &r);
}

void
journal_handle(struct journal *j, struct frame *f)
{
	switch (f->type) {
	case FRAME_ACK:
		acknowledged(j, f);
		break;
	case FRAME_STATE:
		journal_set_failure(j, f->text[0]);
		if (f->text[0] == NULL)
			journal_leave_again(j);
		break;
	case FRAME_SETTLED:
		j->settled = true;
		journal_set_failure(j, NULL);
		break;
	case FRAME_ADOPT:
		adopt(j, &f->job);
		break;
	case FRAME_TELL:
		told(j, f);
		break;
	case FRAME_ROW:
		add_row(j, f);
		break;
	case FRAME_ROWS_END:
		end_rows(j, f);
		break;
	case FRAME_HELD:
		journal_take_held(j, f);
		break;
	case FRAME_THE_HEARD:
		journal_take_heard(j, f);
		break;
	case FRAME_ALARM:
		if (j->sink.ready != NULL && f->text[0] != NULL)
			j->sink.ready(j->sink.arg, f->text[0], f->value,
			    f->text[1] != NULL ? f->text[1] : "");
		break;
	case FRAME_MAINTAINED:
		maintained(j, f);
		break;
	case FRAME_JOB:
	case FRAME_INTENT:
	case FRAME_OUTCOME:
	case FRAME_END:
	case FRAME_PAUSE:
	case FRAME_LEAVE:
	case FRAME_DEF:
	case FRAME_READY:
	case FRAME_MAINTAIN:
	case FRAME_HEARD:
	case FRAME_OUTSIDE:
	case FRAME_QUERY:
	case FRAME_ASK_HEARD:
	case FRAME_LOCK:
	case FRAME_TYPES:
		break;
	}
}

/* --- As a backend ----------------------------------------------------------- */

static struct journal *
of(struct backend *b)
{
	return (struct journal *)(void *)b;
}

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct journal *j = of(b);

	if (j->child.out < 0) {
		mono_lower(deadline, journal_link_awaited(j) ? now :
		    j->retry);
		return;
	}
	mono_lower(deadline, journal_link_mute_at(j));
	ps->real_time |= j->npending > 0;
	j->slot = pollset_add(ps, j->child.out, (short)(POLLIN |
	    (j->nsent < j->npending ? POLLOUT : 0)));
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct journal *j = of(b);
	short got = j->child.out < 0 ? 0 :
	    pollset_revents(ps, j->slot, j->child.out);

	(void)wall_ms;
	journal_link_turn(j, (got & (POLLIN | POLLHUP | POLLERR)) != 0, now);
}

/* journal_close does. */
static void
keep(struct backend *b)
{
	(void)b;
}

static const struct backend_ops ops = {
	.name = "journal",
	.prepoll = prepoll,
	.postpoll = postpoll,
	.free = keep,
};

struct backend *
journal_backend(struct journal *j)
{
	return &j->backend;
}

/* --- Opening and closing ------------------------------------------------------ */

static int
make_key(char **key, struct err *err)
{
	uint32_t v;

	if (getrandom(&v, sizeof v, 0) != (ssize_t)sizeof v)
		return err_set(err, ERR_FAILED,
		    "cannot get a random number for the journal: %s",
		    strerror(errno));
	*key = x_asprintf("%08x", v);
	return 0;
}

struct journal *
journal_open_faulty(const struct conf *conf, const char *path,
    const char *operator, const struct journal_sink *sink,
    const struct journal_faults *faults, struct err *err)
{
	struct journal *j = x_calloc(1, sizeof *j);

	*j = (struct journal){
		.backend = { .ops = &ops },
		.conf = conf,
		.operator = x_strdup(operator),
		.sink = *sink,
		.faults = *faults,
		.began_ms = clock_wall_ms(),
		.child = SPAWN_NONE,
		.lock = -1,
	};
	buf_init(&j->in, FRAME_MAX + (1 << 20));
	j->path = path != NULL ? x_strdup(path) : journal_path_of(conf, err);
	if (j->path != NULL && make_key(&j->key, err) == 0 &&
	    journal_link_start(j, clock_now(), err) == 0)
		return j;
	journal_close(j, 0);
	return NULL;
}

struct journal *
journal_open(const struct conf *conf, const char *path, const char *operator,
    const struct journal_sink *sink, struct err *err)
{
	static const struct journal_faults none;

	return journal_open_faulty(conf, path, operator, sink, &none, err);
}

/* A turn without the console's loop, at most until the deadline. */
static void
turn(struct journal *j, struct mono end)
{
	struct mono now = clock_now(), deadline = end;
	struct pollset ps = { 0 };
	int64_t ms;

	j->backend.ops->prepoll(&j->backend, &ps, now, &deadline);
	ms = mono_diff_ms(deadline, now) + 1;
	poll(ps.v, (nfds_t)ps.n, ms > 0 ? (int)(ms < 60000 ? ms : 60000) : 0);
	postpoll(&j->backend, &ps, clock_now(), 0);
	pollset_free(&ps);
}

int
journal_wait(struct journal *j, int64_t ms, struct err *err)
{
	struct mono end = mono_add_ms(clock_now(), ms);

	while (!j->settled && j->failure == NULL &&
	    mono_before(clock_now(), end))
		turn(j, end);
	if (j->failure != NULL)
		return err_set(err, ERR_FAILED, "%s", j->failure);
	return j->settled ? 0 : err_set(err, ERR_FAILED,
	    "the journal %s is not ready in time: its disk is slow, or another "
	    "program has locked it; actions are disabled",
	    j->path);
}

static void
wait_end(struct journal *j, struct mono end)
{
	char rest[4096];

	while (mono_before(clock_now(), end)) {
		struct pollfd p = { .fd = j->child.out, .events = POLLIN };
		ssize_t n;

		if (poll(&p, 1, (int)mono_diff_ms(end, clock_now()) + 1) <= 0)
			continue;
		n = read(j->child.out, rest, sizeof rest);
		if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR))
			return;
	}
}

void
journal_close(struct journal *j, int64_t wait_ms)
{
	struct mono end;

	if (j == NULL)
		return;
	end = mono_add_ms(clock_now(), clock_limit(wait_ms));
	/* Nobody listens any more. */
	j->sink = (struct journal_sink){ 0 };
	for (size_t i = 0; i < j->npending; i++)
		j->pending[i].record = false;
	while (j->npending > 0 && j->child.out >= 0 &&
	    mono_before(clock_now(), end))
		turn(j, end);
	if (j->child.out >= 0) {
		shutdown(j->child.out, SHUT_WR);
		wait_end(j, end);
	}
	journal_link_free(j);
	for (size_t i = 0; i < j->nrows; i++)
		ledger_job_free(&j->rows[i]);
	for (size_t i = 0; i < j->nleaves; i++) {
		x_free(j->leaves[i].key);
		x_free(j->leaves[i].why);
	}
	journal_heard_drop(&j->held);
	x_free(j->heard_of);
	x_free(j->leaves);
	x_free(j->rows);
	x_free(j->seen);
	x_free(j->failure);
	x_free(j->path);
	x_free(j->key);
	x_free(j->operator);
	x_free(j);
}

const char *
journal_key(const struct journal *j)
{
	return j->key;
}

const char *
journal_failure(const struct journal *j)
{
	return j->failure;
}

bool
journal_is_read(const struct journal *j)
{
	return j->settled;
}

size_t
journal_pending(const struct journal *j)
{
	return j->npending;
}
