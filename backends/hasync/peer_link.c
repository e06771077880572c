/* The protocol that copies the settings, journal and history between two hosts,
 * with both of its ends. Each message follows its length. A request begins with
 * its operation, and an answer with an error or NULL. */
#include "backends/hasync/peer_link.h"

#include <unistd.h>

#include "backends/hasync/history_wire.h"
#include "backends/monitor/historywrite.h"
#include "core/base/mem.h"

/* New ones go to the end. */
enum operation {
	GET_RANK,
	GET_HISTORY,
	GET_FILES,
	PUT_FILES,
	GET_JOURNAL,
	PUT_JOURNAL,
	GET_CURSOR,
	GET_PAST,
	PUT_PAST,
	GET_OLD_JOBS
};

enum {
	MESSAGE_MAX = 64 << 20,
	HEAD = 4,
	PART = 65536,
	ANSWER_MS = 120000,
	IDLE_S = 600
};

static struct bytes_in
reader_of(const struct buf *b)
{
	return (struct bytes_in){ (const unsigned char *)b->p, b->len, false };
}

/* Leaves room for the length. */
static struct buf *
begin(struct buf *message)
{
	buf_clear(message);
	bytes_put_u32(message, 0);
	return message;
}

static void
seal(struct buf *message)
{
	for (size_t i = 0; i < HEAD; i++)
		message->p[i] = (char)((message->len - HEAD) >> 8 * i);
}

/* How many bytes to read next; 0 once it is whole. */
static size_t
missing(const struct buf *message)
{
	struct bytes_in in = reader_of(message);
	size_t n = (size_t)bytes_u32(&in) + HEAD - message->len;

	return n < PART ? n : PART;
}

static struct bytes_in
body_of(const struct buf *message)
{
	struct bytes_in in = reader_of(message);

	bytes_u32(&in);
	return in;
}

/* --- The caller --- */

int
peer_link_open(struct peer_link *p, struct hostexec to, struct err *err)
{
	int rc = hostexec_start(&p->tool, to,
	    PEER_LINK_ARGV("serve", PEER_LINK_PROTOCOL), SPAWN_PIPES, err);

	p->tool.stall_ms = ANSWER_MS;
	buf_init(&p->request, MESSAGE_MAX);
	buf_init(&p->answer, MESSAGE_MAX);
	return rc;
}

void
peer_link_close(struct peer_link *p)
{
	tool_free(&p->tool);
	buf_free(&p->request);
	buf_free(&p->answer);
}

static int
receive(struct peer_link *p, struct err *err)
{
	char part[PART];

	buf_clear(&p->answer);
	while (missing(&p->answer) > 0) {
		ssize_t n =
		    tool_read_some(&p->tool, part, missing(&p->answer), err);

		if (n < 0 || (n == 0 && tool_finish(&p->tool, NULL, err) != 0))
			return -1;
		if (n == 0 || buf_add(&p->answer, part, (size_t)n) != 0)
			return err_set(err, ERR_FAILED,
			    "%s: xendeck gave no valid answer", p->tool.name);
	}
	return 0;
}

/* Sends p->request. ERR_UNREACHABLE: the connection is of no more use. */
static int
call(struct peer_link *p, struct bytes_in *answer, struct err *err)
{
	char *error;

	seal(&p->request);
	if (tool_write(&p->tool, p->request.p, p->request.len, err) != 0 ||
	    receive(p, err) != 0) {
		err->kind = ERR_UNREACHABLE;
		return -1;
	}
	*answer = body_of(&p->answer);
	if ((error = bytes_text(answer)) == NULL)
		return 0;
	err_set(err, ERR_FAILED, "%s: %s", p->tool.name, error);
	x_free(error);
	return -1;
}

static int
ask(struct peer_link *p, enum operation op, struct bytes_in *answer,
    struct err *err)
{
	bytes_put_u32(begin(&p->request), op);
	return call(p, answer, err);
}

int
peer_link_rank(struct peer_link *p, int64_t *rank, struct err *err)
{
	struct bytes_in in;

	if (ask(p, GET_RANK, &in, err) != 0)
		return -1;
	*rank = bytes_i64(&in);
	return 0;
}

char *
peer_link_history(struct peer_link *p, struct err *err)
{
	struct bytes_in in;
	char *history = NULL;

	if (ask(p, GET_HISTORY, &in, err) == 0 &&
	    (history = bytes_text(&in)) == NULL)
		err_set(err, ERR_FAILED, "%s: xendeck gave no valid answer",
		    p->tool.name);
	return history;
}

int
peer_link_get_files(struct peer_link *p, struct config_files *f,
    struct err *err)
{
	struct bytes_in in;

	return ask(p, GET_FILES, &in, err) == 0 ?
	    config_files_unpack(f, &in, err) :
	    -1;
}

static int
pack_files(struct buf *out, const struct config_files *f, struct err *err)
{
	if (config_files_pack(out, f) != 0)
		return err_set(err, ERR_FAILED, CONF_HA_FOLDER " is too large");
	return 0;
}

int
peer_link_put_files(struct peer_link *p, const struct config_files *f,
    const char *expected, struct err *err)
{
	struct bytes_in in;

	bytes_put_u32(begin(&p->request), PUT_FILES);
	bytes_put_text(&p->request, expected);
	return pack_files(&p->request, f, err) == 0 ? call(p, &in, err) : -1;
}

int
peer_link_get_journal(struct peer_link *p, struct journal_copy *to,
    journal_copy_take *take, struct err *err)
{
	struct bytes_in in;

	return ask(p, GET_JOURNAL, &in, err) == 0 ? take(to, &in, err) : -1;
}

int
peer_link_get_old_jobs(struct peer_link *p, struct journal_copy *to,
    struct err *err)
{
	struct bytes_in in;

	return ask(p, GET_OLD_JOBS, &in, err) == 0 ?
	    journal_copy_absorb(to, &in, err) :
	    -1;
}

int
peer_link_put_journal(struct peer_link *p, struct journal_copy *from,
    int64_t term, struct err *err)
{
	struct bytes_in in;
	struct buf tables;
	int64_t serial = 0;
	int rc;

	buf_init(&tables, MESSAGE_MAX - PART);
	rc = journal_copy_read(from, &tables, &serial, err);
	if (rc == 0 && tables.len > 0) {
		bytes_put_u32(begin(&p->request), PUT_JOURNAL);
		bytes_put_i64(&p->request, local_state_copy_rank(term, serial));
		buf_add(&p->request, tables.p, tables.len);
		rc = call(p, &in, err);
	}
	buf_free(&tables);
	return rc;
}

int
peer_link_get_past(struct peer_link *p, struct historydb *to,
    const char *source, struct err *err)
{
	struct bytes_in in;

	bytes_put_u32(begin(&p->request), GET_PAST);
	if (history_wire_pack_cursor(&p->request, to, source, err) != 0 ||
	    call(p, &in, err) != 0)
		return -1;
	return history_wire_store_batch(to, &in, err);
}

int
peer_link_put_past(struct peer_link *p, struct historydb *from,
    const char *source, struct err *err)
{
	struct bytes_in in;
	int more;

	bytes_put_u32(begin(&p->request), GET_CURSOR);
	bytes_put_text(&p->request, source);
	if (call(p, &in, err) != 0)
		return -1;
	bytes_put_u32(begin(&p->request), PUT_PAST);
	more = history_wire_pack_batch(&p->request, from, &in, err);
	return more < 0 || call(p, &in, err) != 0 ? -1 : more;
}

/* --- The host --- */

struct server {
	const struct local_state *state;
	struct journal_copy *journal;
	int64_t rank; /* when the caller last had all of it; or 0 */
	struct historydb history;
	struct buf request, answer;
	struct config_files files; /* of this request */
};

static int
take_files(struct server *s, struct bytes_in *in, struct err *err)
{
	char *expected = bytes_text(in);
	int rc = config_files_unpack(&s->files, in, err);

	if (rc == 0)
		rc = config_files_store(&s->files, &s->state->folder, expected,
		    err);
	x_free(expected);
	return rc;
}

static int
take_journal(struct server *s, struct bytes_in *in, struct err *err)
{
	int64_t rank = bytes_i64(in);

	if (local_state_rank(s->state) == LOCAL_STATE_GUARD)
		return err_set(err, ERR_REFUSED, "another guard runs there");
	/* The caller then connects again, and begins by fetching them. */
	if (s->rank != 0 && s->rank != local_state_stored_rank(s->state))
		return err_set(err, ERR_REFUSED, "it has new decisions");
	if (journal_copy_write(s->journal, in, err) != 0)
		return -1;
	s->rank = rank;
	return local_state_set_rank(s->state, rank, err);
}

static int
answer_past(struct server *s, enum operation op, struct bytes_in *in,
    struct err *err)
{
	char *source = op == GET_CURSOR ? bytes_text(in) : NULL;
	int rc;

	historywrite_open(&s->history, s->state->history);
	if (op == GET_CURSOR)
		rc = history_wire_pack_cursor(&s->answer, &s->history, source,
		    err);
	else if (op == GET_PAST)
		rc = history_wire_pack_batch(&s->answer, &s->history, in, err);
	else
		rc = history_wire_store_batch(&s->history, in, err);
	x_free(source);
	return rc < 0 ? -1 : 0;
}

static int
answer(struct server *s, struct err *err)
{
	struct bytes_in in = body_of(&s->request);
	enum operation op = bytes_u32(&in);

	if ((op == GET_HISTORY || op == GET_FILES) &&
	    config_files_load(&s->files, &s->state->folder, err) != 0)
		return -1;
	switch (op) {
	case GET_RANK:
		return bytes_put_i64(&s->answer, local_state_rank(s->state));
	case GET_HISTORY: return bytes_put_text(&s->answer, s->files.history);
	case GET_FILES: return pack_files(&s->answer, &s->files, err);
	case PUT_FILES: return take_files(s, &in, err);
	case GET_OLD_JOBS:
		return journal_copy_read_old_jobs(s->journal, &s->answer, err);
	case GET_JOURNAL:
		s->rank = local_state_stored_rank(s->state);
		return journal_copy_read(s->journal, &s->answer,
		    &(int64_t){ 0 }, err);
	case PUT_JOURNAL: return take_journal(s, &in, err);
	case GET_CURSOR:
	case GET_PAST:
	case PUT_PAST: return answer_past(s, op, &in, err);
	}
	return err_set(err, ERR_FAILED, "its xendeck is too old");
}

/* A caller that loses its power never closes the connection. */
static bool
await_request(struct buf *request)
{
	char part[PART];

	buf_clear(request);
	alarm(IDLE_S);
	while (missing(request) > 0) {
		ssize_t n = read(STDIN_FILENO, part, missing(request));

		if (n <= 0 || buf_add(request, part, (size_t)n) != 0)
			return false;
	}
	return true;
}

int
peer_link_serve(const struct local_state *state, struct err *err)
{
	struct server s = { state,
		.journal = journal_copy_open(state->journal, err) };

	if (s.journal == NULL)
		return -1;
	buf_init(&s.request, MESSAGE_MAX);
	buf_init(&s.answer, MESSAGE_MAX);
	while (await_request(&s.request)) {
		bytes_put_text(begin(&s.answer), NULL);
		if (answer(&s, err) != 0)
			bytes_put_text(begin(&s.answer), err->msg);
		config_files_free(&s.files);
		seal(&s.answer);
		spawn_tell(STDOUT_FILENO, s.answer.p, s.answer.len);
	}
	journal_copy_close(s.journal);
	historydb_close(&s.history);
	buf_free(&s.request);
	buf_free(&s.answer);
	return 0;
}
