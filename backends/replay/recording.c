/* Reading recordings, from any moment. A pass that has come from the very
 * beginning notes on its way where others can begin (recindex.c); these first
 * read the scattered lines that tell what silent hosts said last, then
 * everything.
 *
 * Recordings come by mail and are edited by hand: a line may be anything. */
#include "backends/replay/recording.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/wire/wire.h"
#include "core/model/history.h"
#include "core/base/mem.h"

enum {
	BAD_MAX = 100, /* lines; more and it is no recording */
	WARM_OBS = HISTORY_LEN + 10, /* to fill the graphs */
	WARM_MS = 180000, /* at least */
};

struct reel_pass {
	struct recording *rec;
	struct wire_reader *reader;
	struct reclines lines;
	bool straight;      /* from the beginning, nothing left out */
	int64_t home;       /* beginning of the piece that it began in */
	struct reckey key;  /* where to begin; its tracks are a copy or NULL */
	struct recrange *ranges; /* before the key, still to be read */
	size_t range, nranges;
	bool entered;       /* the key has been passed, or there is none */
	int64_t line;
	int bad;
	bool cut_off, ended;
	struct mono last;   /* of the last event */
	struct err note;    /* text of a note of our own */
};

static struct recording *
recording_of(struct reel *r)
{
	return (struct recording *)(void *)r;
}

/* --- Where to read --------------------------------------------------------- */

static int64_t
begin_of(const struct recording *r)
{
	return r->pieces.n > 0 && r->pieces.v[0].begin > r->begin ?
	    r->pieces.v[0].begin : r->begin;
}

static bool
is_file(const struct reel_pass *p)
{
	return p->rec->path != NULL;
}

/* What lies before the key is read: all that comes now counts. */
static void
enter(struct reel_pass *p)
{
	for (size_t i = 0; i < p->rec->conf->nhosts; i++)
		wire_reader_mute(p->reader, i, false);
	p->entered = true;
	p->line = p->key.line;
	p->bad = p->key.bad;
	if (mono_before(p->last, p->key.at))
		p->last = p->key.at;
	reclines_go_to(&p->lines, p->key.off);
}

/* Moves to the next line that is to be read. */
static void
find_place(struct reel_pass *p)
{
	int64_t off = reclines_offset(&p->lines);

	if (off < begin_of(p->rec)) {
		/* A tape that has been cut off meanwhile; its first lines say
		 * all that is needed. */
		x_free(p->ranges);
		p->ranges = NULL;
		p->nranges = 0;
		p->straight = false;
		p->home = p->key.off = begin_of(p->rec);
		enter(p);
	}
	if (p->entered)
		return;
	while (p->range < p->nranges && off >= p->ranges[p->range].to)
		p->range++;
	if (p->range == p->nranges || p->ranges[p->range].from >= p->key.off) {
		enter(p);
		return;
	}
	if (off < p->ranges[p->range].from)
		reclines_go_to(&p->lines, p->ranges[p->range].from);
	off = reclines_offset(&p->lines);
	for (size_t i = 0; i < p->rec->conf->nhosts; i++)
		wire_reader_mute(p->reader, i, p->key.tracks[i].full < 0 ||
		    off < p->key.tracks[i].full);
}

/* What the piece says again to those who begin with it. */
static bool
is_repeated(const struct reel_pass *p, int64_t off)
{
	const struct recpiece *piece = recpieces_at(&p->rec->pieces, off);

	return piece != NULL && off < piece->fresh &&
	    piece->begin != p->home;
}

/* --- Events --------------------------------------------------------------- */

static enum reel_got
say(struct reel_pass *p, enum note_level level, const char *text,
    struct event *e)
{
	*e = (struct event){
		.type = EVENT_NOTE,
		.host = EVENT_NO_HOST,
		.at = p->last,
		.wall_ms = p->rec->reel.wall_ms + p->last.ns / 1000000,
		.u.note = { level, text },
	};
	return REEL_EVENT;
}

static void
know_all(struct reel_pass *p)
{
	struct reel *r = &p->rec->reel;

	if (!is_file(p) || !p->straight)
		return;
	r->whole = true;
	r->known = r->size;
	r->last = p->last;
}

static enum reel_got
end(struct reel_pass *p, enum note_level level, const char *text,
    struct event *e)
{
	if (!is_file(p) || p->ended)
		return REEL_END;
	p->ended = true;
	know_all(p);
	return say(p, level, text, e);
}

static enum reel_got
break_off(struct reel_pass *p, const char *why, struct event *e)
{
	err_set(&p->note, ERR_FAILED, "%s: replay ends after line %" PRId64
	    ": %s", is_file(p) ? p->rec->path : "tape", p->line, why);
	return end(p, NOTE_WARNING, p->note.msg, e);
}

static enum reel_got
complain(struct reel_pass *p, const char *why, struct event *e)
{
	if (!is_file(p))
		return REEL_NOTHING; /* its beginning was cut off */
	if (++p->bad > BAD_MAX)
		return break_off(p, "too many invalid lines", e);
	err_set(&p->note, ERR_FAILED, "%s, line %" PRId64 " skipped: %s",
	    p->rec->path, p->line, why);
	return say(p, NOTE_WARNING, p->note.msg, e);
}

/* The pass knows more of the recording than anybody before. */
static void
learn(struct reel_pass *p, int64_t off, const struct event *e)
{
	struct reel *r = &p->rec->reel;

	if (!is_file(p) || !p->straight || off < r->known)
		return;
	r->known = reclines_offset(&p->lines);
	if (e == NULL)
		return;
	recindex_note(&p->rec->index, off, e, e->type == EVENT_OBS &&
	    wire_reader_full(p->reader));
	r->last = p->last;
}

static enum reel_got
take(struct reel_pass *p, const char *line, size_t n, bool whole,
    struct event *e)
{
	int64_t off = reclines_offset(&p->lines) - (int64_t)n - whole;
	struct recording *r = p->rec;
	struct err err;
	int rc;

	p->line++;
	if (is_file(p) && p->straight && off >= r->reel.known)
		recindex_mark(&r->index, off, p->last, p->line - 1, p->bad);
	rc = wire_read_event(p->reader, line, n, e, &err);
	p->cut_off = !whole;
	if (rc == 1 && is_repeated(p, off))
		return REEL_NOTHING;
	if (rc == 1) {
		if (mono_before(p->last, e->at))
			p->last = e->at;
		else if (is_file(p))
			e->at = p->last; /* its own times may go back */
	}
	learn(p, off, rc == 1 ? e : NULL);
	if (rc < 0 && whole)
		return complain(p, err.msg, e);
	return rc == 1 ? REEL_EVENT : REEL_NOTHING;
}

/* --- The reel ------------------------------------------------------------- */

static struct reel_pass *
pass_begin(struct reel *reel, struct mono at)
{
	struct recording *r = recording_of(reel);
	const struct reckey *k = recindex_find(&r->index, at, r->warm_ms);
	struct reel_pass *p = x_calloc(1, sizeof *p);

	p->rec = r;
	reclines_init(&p->lines, &r->pieces, begin_of(r));
	p->reader = wire_reader_new();
	wire_reader_begin(p->reader, r->conf, reel->wall_ms);
	p->straight = p->entered = k == NULL;
	p->line = is_file(p);
	p->home = p->key.off = begin_of(r);
	if (k == NULL)
		return p;
	p->key = *k;
	p->key.tracks = x_calloc(r->conf->nhosts + 1, sizeof *k->tracks);
	memcpy(p->key.tracks, k->tracks, r->conf->nhosts * sizeof *k->tracks);
	p->ranges = recindex_ranges(&r->index, k, &p->nranges);
	for (size_t i = 0; i < r->pieces.n; i++)
		if (r->pieces.v[i].begin <= k->off)
			p->home = r->pieces.v[i].begin;
	return p;
}

static enum reel_got
pass_next(struct reel_pass *p, struct event *e, size_t *cost)
{
	const char *line;
	size_t n = 0;

	*cost = 1;
	if (p->ended)
		return REEL_END;
	find_place(p);
	switch (reclines_next(&p->lines, &line, &n)) {
	case RECLINES_LINE:
		*cost = n + 1;
		return take(p, line, n, true, e);
	case RECLINES_LAST:
		*cost = n + 1;
		return take(p, line, n, false, e);
	case RECLINES_MORE:
		*cost = RECLINES_CHUNK / 4; /* cheaper than to parse */
		return REEL_NOTHING;
	case RECLINES_LONG:
		return break_off(p, "the next line is too long", e);
	case RECLINES_END:
		return end(p, NOTE_INFO, p->cut_off ? "end of recording, which "
		    "was cut off in its last line" : "end of recording", e);
	case RECLINES_ERROR:
		break;
	}
	return break_off(p, strerror(errno), e);
}

static void
pass_end(struct reel_pass *p)
{
	wire_reader_free(p->reader);
	reclines_free(&p->lines);
	x_free(p->key.tracks);
	x_free(p->ranges);
	x_free(p);
}

static void
recording_free(struct reel *reel)
{
	struct recording *r = recording_of(reel);

	recpieces_free(&r->pieces);
	recindex_free(&r->index);
	x_free(r->path);
	x_free(r);
}

static const struct reel_ops recording_ops = {
	.begin = pass_begin,
	.next = pass_next,
	.end = pass_end,
	.free = recording_free,
};

struct recording *
recording_new(const struct conf *conf, int64_t interval_ms, int64_t wall_ms)
{
	struct recording *r = x_calloc(1, sizeof *r);

	r->reel.ops = &recording_ops;
	r->reel.wall_ms = wall_ms;
	r->conf = conf;
	r->warm_ms = interval_ms * WARM_OBS;
	if (r->warm_ms < WARM_MS)
		r->warm_ms = WARM_MS;
	recindex_init(&r->index, conf->nhosts);
	return r;
}

void
recording_drop_piece(struct recording *r)
{
	recpieces_drop(&r->pieces);
	recindex_drop(&r->index, begin_of(r));
	if (r->index.nkeys > 0)
		r->reel.first = r->index.keys[0].at;
}

/* --- Files ---------------------------------------------------------------- */

/* Only a regular file: anything else may block the loop. */
static int
open_file(const char *path, int64_t *size, struct err *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	struct stat st;

	if (fd < 0 || fstat(fd, &st) != 0) {
		err_set(err, ERR_FAILED, "cannot read the recording %s: %s",
		    path, strerror(errno));
	} else if (!S_ISREG(st.st_mode)) {
		err_set(err, ERR_FAILED,
		    "cannot replay %s: not a regular file", path);
	} else {
		*size = st.st_size;
		return fd;
	}
	if (fd >= 0)
		close(fd);
	return -1;
}

static int
read_head(struct recording *r, struct conf *conf, struct err *err)
{
	struct wire_reader *reader = wire_reader_new();
	const char *line, *why = NULL;
	enum reclines_got got;
	struct reclines lines;
	size_t n;
	int rc = -1;

	reclines_init(&lines, &r->pieces, 0);
	do
		got = reclines_next(&lines, &line, &n);
	while (got == RECLINES_MORE);
	switch (got) {
	case RECLINES_LINE:
	case RECLINES_LAST:
		rc = wire_read_head(reader, line, n, conf, &r->reel.wall_ms,
		    err);
		if (rc != 0)
			err_prefix(err, "cannot replay %s", r->path);
		r->begin = r->reel.known = reclines_offset(&lines);
		break;
	case RECLINES_LONG:
		why = "its first line is too long";
		break;
	case RECLINES_MORE:
	case RECLINES_END:
		why = "it is empty";
		break;
	case RECLINES_ERROR:
		why = strerror(errno);
		break;
	}
	if (why != NULL)
		err_set(err, ERR_FAILED, "cannot replay %s: %s", r->path, why);
	wire_reader_free(reader);
	reclines_free(&lines);
	return rc;
}

struct reel *
recording_open(const char *path, struct conf *conf, struct err *err)
{
	struct recording *r;
	int64_t size = 0;
	int fd = open_file(path, &size, err);

	if (fd < 0)
		return NULL;
	r = recording_new(conf, 0, 0);
	r->path = x_strdup(path);
	r->reel.size = size;
	recpieces_add(&r->pieces, fd);
	r->pieces.v[0].end = size;
	if (read_head(r, conf, err) != 0) {
		recording_free(&r->reel);
		return NULL;
	}
	recindex_free(&r->index);
	recindex_init(&r->index, conf->nhosts);
	if (conf->refresh_ms * (int64_t)WARM_OBS > r->warm_ms)
		r->warm_ms = conf->refresh_ms * (int64_t)WARM_OBS;
	return &r->reel;
}
