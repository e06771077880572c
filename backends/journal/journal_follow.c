/* See journal_follow.h. A child waits until there is news in the journal, tells
 * it and ends; then there is another. So nobody waits for a disk or a lock, and
 * what is damaged harms a child. What is told is forgotten by who tells it: the
 * console's side keeps how far it has heard, and a child that was killed has
 * changed nothing. */
#define _GNU_SOURCE
#include "backends/journal/journal_follow.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/os/beside.h"
#include "backends/journal/journal.h"
#include "backends/journal/journal_db.h"
#include "backends/os/spawn.h"
#include "core/base/buf.h"
#include "core/base/bytes.h"
#include "core/base/mem.h"

enum {
	/* A child keeps the memory of its parent as it was: not for too
	 * long. */
	LIFE_MS = 600000,
	RETRY_MS = 15000,  /* when there was no process */
	NEWS_MAX = 64 * 1024 * 1024,
};

/* Which file it is. Numbers are used again, at once on some file systems. */
struct identity {
	uint64_t ino;       /* 0: none */
	int64_t born_s;
	uint32_t born_ns;
};

/* How far the journal has been heard; another file begins anew. */
struct heard {
	struct identity file;
	int64_t alarms, maintained;
	enum onlook_state state;
	char why[512];
};

struct onlook {
	struct backend base;
	struct beside *beside;
	const struct conf *conf;
	struct onlooker who;
	char *path;
	int64_t look_ms;
	struct heard heard;
	bool begun, busy;
	struct mono next;
};

/* --- The child ------------------------------------------------------------ */

/* What comes before each piece of news. */
enum { NEWS_ALARM, NEWS_MAINTAINED };

/* In place of open(2): whatever SQLite means to do with a file, it only reads
 * it, and makes none. */
static int
open_to_read(const char *path, int flags, int mode)
{
	flags &= ~(O_ACCMODE | O_CREAT | O_EXCL | O_TRUNC);
	return open(path, flags | O_RDONLY, mode);
}

static int
only_read(void)
{
	sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);

	return vfs != NULL && vfs->iVersion >= 3 && vfs->xSetSystemCall(vfs,
	    "open", (sqlite3_syscall_ptr)open_to_read) == SQLITE_OK ? 0 : -1;
}

static void
put_alarm(void *arg, const char *alarm, int64_t until_ms, const char *by)
{
	bytes_put_u32(arg, NEWS_ALARM);
	bytes_put_i64(arg, until_ms);
	bytes_put_text(arg, alarm);
	bytes_put_text(arg, by);
}

static void
put_maintained(void *arg, const struct maintenance_record *r)
{
	const char *const texts[] = { r->cluster, r->host, r->vm, r->uuid,
		r->was, r->now, r->who, r->why };

	bytes_put_u32(arg, NEWS_MAINTAINED);
	bytes_put_i64(arg, r->since_ms);
	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
		bytes_put_text(arg, texts[i]);
}

static bool
is_unchanged(const struct stat *a, const struct stat *b)
{
	return a->st_ino == b->st_ino && a->st_size == b->st_size &&
	    a->st_mtim.tv_sec == b->st_mtim.tv_sec &&
	    a->st_mtim.tv_nsec == b->st_mtim.tv_nsec;
}

static struct identity
identify(const char *path)
{
	struct statx s;

	if (statx(AT_FDCWD, path, 0, STATX_INO | STATX_BTIME, &s) != 0)
		return (struct identity){ 0 };
	if ((s.stx_mask & STATX_BTIME) == 0)
		return (struct identity){ .ino = s.stx_ino };
	return (struct identity){ s.stx_ino, s.stx_btime.tv_sec,
		s.stx_btime.tv_nsec };
}

static bool
is_same_file(const struct identity *a, const struct identity *b)
{
	return a->ino == b->ino && a->born_s == b->born_s &&
	    a->born_ns == b->born_ns;
}

/* 0, 1: there is none, -1 and why. */
static int
read_news(struct heard *h, const char *path, struct buf *out, struct err *err)
{
	struct stat before = { 0 }, after = { 0 };
	struct identity file;
	struct journal_db d;
	bool still;
	int rc;

	if (stat(path, &before) != 0 && (errno == ENOENT || errno == ENOTDIR))
		return 1;
	if (access(path, R_OK) != 0 && errno == EACCES)
		return err_set(err, ERR_FAILED, "the journal %s may not be "
		    "read by this user", path);
	file = identify(path);
	if (!is_same_file(&file, &h->file))
		*h = (struct heard){ .file = file, .state = h->state };
	rc = journal_db_open_quiet(&d, path, &still, err);
	if (rc == 0)
		rc = journal_db_get_ready(&d, &h->alarms, put_alarm, out, err);
	if (rc == 0 && d.version >= JOURNAL_DB_MAINTENANCE)
		rc = journal_db_get_maintenance(&d, &h->maintained,
		    put_maintained, out, err);
	journal_db_close(&d);
	/* Somebody has begun to write what was read without a lock. */
	if (rc == 0 && still && (stat(path, &after) != 0 ||
	    !is_unchanged(&before, &after)))
		return err_set(err, ERR_FAILED, "the journal %s is being "
		    "written just now", path);
	return rc;
}

/* Returns whether there was something to tell. */
static bool
look(struct heard *h, const char *path, struct buf *out, unsigned *failed)
{
	struct heard now = *h;
	struct err err = { .kind = ERR_NONE };
	int rc = read_news(&now, path, out, &err);
	bool news;

	if (rc < 0 || out->len >= NEWS_MAX / 2) {
		/* What is wrong for a moment is not worth a word. */
		buf_clear(out);
		if (++*failed < 2)
			return false;
		now = *h;
		now.state = ONLOOK_BLIND;
		snprintf(now.why, sizeof now.why, "%s", err.msg);
	} else {
		*failed = 0;
		if (rc == 1)
			now = (struct heard){ .state = ONLOOK_NONE };
		else
			now.state = ONLOOK_READ;
		now.why[0] = '\0';
	}
	news = out->len > 0 || now.state != h->state ||
	    !is_same_file(&now.file, &h->file) || strcmp(now.why, h->why) != 0;
	*h = now;
	return news;
}

static void
wait_for_news(void *arg, int fd)
{
	const struct onlook *o = arg;
	const struct timespec pause = { o->look_ms / 1000,
		o->look_ms % 1000 * 1000000 };
	struct heard h = o->heard;
	unsigned failed = 0;
	struct buf out = BUF_INIT(NEWS_MAX);

	if (only_read() != 0)
		return;
	for (int i = 0; i < LIFE_MS / o->look_ms; i++) {
		if (o->begun || i > 0)
			nanosleep(&pause, NULL);
		if (look(&h, o->path, &out, &failed))
			break;
	}
	spawn_tell(fd, &h, sizeof h);
	spawn_tell(fd, out.p, out.len);
}

/* --- What it told --------------------------------------------------------- */

static void
tell_ready(const struct onlook *o, const char *alarm, int64_t until_ms,
    const char *by)
{
	struct alarm_record r;
	struct oath sworn;
	struct notice n;

	if (notice_read(&n, o->conf, alarm, until_ms, by)) {
		if (o->who.notice != NULL)
			o->who.notice(o->who.arg, &n);
	} else if (oath_read(&sworn, o->conf, alarm, until_ms)) {
		if (sworn.host != CONF_NO_HOST && o->who.oath != NULL)
			o->who.oath(o->who.arg, &sworn);
	} else if (o->who.alarm != NULL) {
		alarm_record_read(&r, alarm, until_ms, by);
		o->who.alarm(o->who.arg, &r);
	}
}

static void
take_alarm(struct onlook *o, struct bytes_in *in)
{
	int64_t until_ms = bytes_i64(in);
	char *alarm = bytes_text(in), *by = bytes_text(in);

	if (!in->bad && alarm != NULL)
		tell_ready(o, alarm, until_ms, or_empty(by));
	x_free(alarm);
	x_free(by);
}

static void
tell_maintained(const struct onlook *o, const struct maintenance_record *r)
{
	if (o->who.maintain != NULL)
		o->who.maintain(o->who.arg, r);
}

static void
tell_state(const struct onlook *o)
{
	if (o->who.state != NULL)
		o->who.state(o->who.arg, o->heard.state,
		    o->heard.state == ONLOOK_BLIND ? o->heard.why : NULL);
}

static void
take_maintained(struct onlook *o, struct bytes_in *in)
{
	struct maintenance_record r = { .since_ms = bytes_i64(in) };
	char *texts[8];

	for (size_t i = 0; i < 8; i++)
		texts[i] = bytes_text(in);
	r.cluster = or_empty(texts[0]);
	r.host = or_empty(texts[1]);
	r.vm = texts[2];
	r.uuid = texts[3];
	r.was = texts[4];
	r.now = texts[5];
	r.who = texts[6];
	r.why = texts[7];
	if (!in->bad)
		tell_maintained(o, &r);
	for (size_t i = 0; i < 8; i++)
		x_free(texts[i]);
}

static void
forget_maintenance(struct onlook *o)
{
	for (uint32_t i = 0; i < o->conf->nhosts; i++) {
		const struct conf_host *h = &o->conf->hosts[i];

		tell_maintained(o, &(struct maintenance_record){
		    .cluster = o->conf->clusters[h->cluster].name,
		    .host = h->name });
	}
}

static void
take(void *arg, const void *data, size_t n, bool ok)
{
	struct onlook *o = arg;
	struct heard was = o->heard;
	struct bytes_in in;

	o->busy = false;
	if (!ok || n < sizeof o->heard)
		return; /* it is tried again at next */
	o->next = MONO_ZERO;
	o->begun = true;
	memcpy(&o->heard, data, sizeof o->heard);
	if (was.file.ino != 0 && !is_same_file(&was.file, &o->heard.file))
		forget_maintenance(o);
	in = (struct bytes_in){ .p = (const unsigned char *)data +
		sizeof o->heard, .n = n - sizeof o->heard };
	while (in.n > 0 && !in.bad)
		if (bytes_u32(&in) == NEWS_ALARM)
			take_alarm(o, &in);
		else
			take_maintained(o, &in);
	if (was.state != o->heard.state || strcmp(was.why, o->heard.why) != 0)
		tell_state(o);
}

/* --- As a backend --------------------------------------------------------- */

static void
prepoll(struct backend *b, struct pollset *ps, struct mono now,
    struct mono *deadline)
{
	struct onlook *o = (struct onlook *)(void *)b;
	struct backend *child = beside_backend(o->beside);

	if (!o->busy && o->path != NULL && mono_reached(o->next, now)) {
		o->next = mono_add_ms(now, RETRY_MS);
		o->busy = beside_start(o->beside, wait_for_news, o, take, o,
		    NULL) == 0;
	}
	if (!o->busy && o->path != NULL)
		mono_lower(deadline, o->next);
	child->ops->prepoll(child, ps, now, deadline);
}

static void
postpoll(struct backend *b, const struct pollset *ps, struct mono now,
    int64_t wall_ms)
{
	struct onlook *o = (struct onlook *)(void *)b;
	struct backend *child = beside_backend(o->beside);

	child->ops->postpoll(child, ps, now, wall_ms);
	if (o->path == NULL && o->heard.state == ONLOOK_UNKNOWN) {
		o->heard.state = ONLOOK_NONE;
		tell_state(o);
	}
}

static void
free_onlook(struct backend *b)
{
	struct onlook *o = (struct onlook *)(void *)b;
	struct backend *child = beside_backend(o->beside);

	child->ops->free(child);
	x_free(o->path);
	x_free(o);
}

static const struct backend_ops ops = {
	.name = "onlook",
	.prepoll = prepoll,
	.postpoll = postpoll,
	.free = free_onlook,
};

struct backend *
journal_follow_new(const struct conf *conf, const char *path,
    int64_t look_ms, const struct onlooker *who)
{
	struct onlook *o = x_calloc(1, sizeof *o);

	o->base.ops = &ops;
	o->conf = conf;
	o->look_ms = look_ms;
	o->who = *who;
	o->beside = beside_new();
	o->next = MONO_ZERO;
	o->path = path != NULL ? x_strdup(path) : journal_path_of(conf, NULL);
	return &o->base;
}
