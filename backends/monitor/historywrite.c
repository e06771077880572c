/* Every span goes into SQLite first, which is the buffer for PostgreSQL too.
 * Writing a span twice changes nothing, so a copy that is repeated after an
 * outage leaves each record there once. Writers take turns, so seq rises in the
 * order of their commits and readers miss nothing. */
#include "backends/monitor/historywrite.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backends/monitor/historycopy.h"
#include "backends/monitor/historydb.h"
#include "backends/monitor/statswrite.h"
#include "backends/os/clock.h"
#include "core/base/cksum.h"
#include "core/base/mem.h"

enum { BATCH_MAX = 16 << 20, REST_MS = 500, PRUNE_S = 3600 };

extern const char create_history_sql[], create_latest_sql[],
    supersede_span_sql[], upsert_span_sql[], adopt_span_sql[],
    prune_spans_sql[];

static const char *const schema[] = {
	"CREATE TABLE xendeck_meta (name TEXT PRIMARY KEY, value BIGINT NOT "
	"NULL)",
	"INSERT INTO xendeck_meta VALUES ('format', 1)",
	create_history_sql,
	create_latest_sql,
	"CREATE INDEX xendeck_news ON xendeck_history (seq) WHERE latest = 1",
};

static const char advance[] = "INSERT INTO xendeck_meta VALUES ($1, $2) ON "
			      "CONFLICT (name) DO UPDATE SET value = $2";

static int
execute(struct historydb *d, const char *sql)
{
	return historydb_query(d, sql, NULL, NULL, NULL);
}

static void
begin(struct historydb *d)
{
	execute(d, d->pg != NULL ? "BEGIN" : "BEGIN IMMEDIATE");
	if (d->pg == NULL)
		return;
	/* A writer that vanishes must not keep the lock. */
	execute(d, "SET LOCAL idle_in_transaction_session_timeout = '30s'");
	execute(d, "SELECT pg_advisory_xact_lock(hashtext('xendeck_history'))");
}

/* The file JOURNAL-history is for the same users as the journal. */
static void
create_file(const char *path)
{
	char *journal = x_strndup(path, (size_t)(strrchr(path, '-') - path));
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL, 0600);
	struct stat st;

	if (fd >= 0 && stat(journal, &st) == 0 &&
	    fchown(fd, geteuid() == 0 ? st.st_uid : (uid_t)-1, st.st_gid) == 0)
		fchmod(fd, st.st_mode & 0666);
	if (fd >= 0)
		close(fd);
	x_free(journal);
}

void
historywrite_open(struct historydb *d, const char *place)
{
	if (d->err.kind == ERR_NONE && (d->lite != NULL || d->pg != NULL))
		return;
	historydb_close(d);
	if (place[0] == '/')
		create_file(place);
	historydb_open(d, place, true);
	begin(d);
	if (!historydb_is_set_up(d))
		for (size_t i = 0; i < sizeof schema / sizeof schema[0]; i++)
			execute(d, schema[i]);
	if (d->lite != NULL)
		statswrite_set_up(d);
	execute(d, "COMMIT");
}

static void
write_line(struct statswrite *w, char *line, enum historywrite_origin origin)
{
	const char *f[SPAN_FIELDS + 1] = { NULL };
	struct span s;

	span_split(f, line);
	s = span_of(f);
	if (statswrite_span(w, &s))
		return;
	if (span_is(&s, "cursor")) {
		historydb_query(w->db, advance,
		    (const char *const[]){ s.name, f[8], NULL }, NULL, NULL);
	} else if (origin == HISTORYWRITE_PEER) {
		historydb_query(w->db, adopt_span_sql, f, NULL, NULL);
	} else {
		historydb_query(w->db, supersede_span_sql,
		    (const char *const[]){ f[0], f[1], f[2], f[3], f[7], NULL },
		    NULL, NULL);
		historydb_query(w->db, upsert_span_sql, f, NULL, NULL);
	}
}

int
historywrite_lines(struct historydb *d, const char *text, size_t n,
    enum historywrite_origin origin)
{
	char *copy = x_strndup(n > 0 ? text : "", n), *rest = NULL;
	struct statswrite w = { .db = d };

	begin(d);
	for (char *line = strtok_r(copy, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest))
		write_line(&w, line, origin);
	x_free(copy);
	return execute(d, "COMMIT");
}

static void
prune(struct historydb *d, const struct conf *conf, time_t *due)
{
	char before[24], days[24];

	if (clock_wall_s() < *due || d->err.kind != ERR_NONE)
		return;
	*due = clock_wall_s() + PRUNE_S;
	snprintf(before, sizeof before, "%" PRId64,
	    clock_wall_ms() - conf->history_keep_ms);
	snprintf(days, sizeof days, "%" PRId64,
	    conf->history_keep_ms / 86400000);
	historydb_query(d, prune_spans_sql,
	    (const char *const[]){ before, days, NULL }, NULL, NULL);
}

void
historywrite_store(const struct historypipe_job *job, int fd)
{
	struct historydb d = { .lite = NULL };
	pid_t parent = getppid();
	char part[1 << 18];
	time_t due = 0;
	struct buf in = BUF_INIT(BATCH_MAX);
	ssize_t n;

	signal(SIGTERM, SIG_IGN); /* it ends when its input does */
	signal(SIGPIPE, SIG_IGN);
	while ((n = read(fd, part, sizeof part)) > 0 &&
	    buf_add(&in, part, (size_t)n) == 0) {
		const char *end = strrchr(in.p, '\n');
		size_t whole = end != NULL ? (size_t)(end + 1 - in.p) : 0;

		historywrite_open(&d, job->place);
		while (historywrite_lines(&d, in.p, whole, HISTORYWRITE_OWN) !=
			0 &&
		    getppid() == parent) {
			historypipe_report(fd, d.err.msg);
			historydb_close(&d);
			sleep(1);
			historywrite_open(&d, job->place);
		}
		buf_drop(&in, whole);
		prune(&d, job->conf, &due);
		historypipe_report(fd, "");
	}
}

struct batch {
	struct buf lines;
	char last[24];
};

static void
add_to_batch(void *arg, const char *const *fields)
{
	const struct span s = span_of(fields + 1);
	struct batch *b = arg;

	span_format(&b->lines, &s);
	snprintf(b->last, sizeof b->last, "%s", fields[0]);
}

/* Returns whether it copied any. The cursor's name stands for the URL. */
static bool
forward(struct historydb *from, struct historydb *to, const char *cursor)
{
	struct batch b;
	bool copied;

	buf_init(&b.lines, BATCH_MAX);
	historydb_query(from,
	    "SELECT seq, " HISTORYDB_COLUMNS
	    " FROM xendeck_history WHERE seq > coalesce((SELECT value FROM "
	    "xendeck_meta WHERE name = $1), 0) ORDER BY seq LIMIT 1000",
	    (const char *const[]){ cursor, NULL }, add_to_batch, &b);
	copied = b.lines.len > 0 &&
	    historywrite_lines(to, b.lines.p, b.lines.len, HISTORYWRITE_OWN) ==
		0 &&
	    historydb_query(from, "REPLACE INTO xendeck_meta VALUES ($1, $2)",
		(const char *const[]){ cursor, b.last, NULL }, NULL, NULL) == 0;
	buf_free(&b.lines);
	return copied;
}

/* One batch, so that no alarm waits for a long copy. Returns whether there may
 * be more. */
static bool
forward_stats(struct historydb *from, struct historydb *to, const char *source)
{
	struct historycopy_cursor cursor = historycopy_cursor(to, source);
	struct buf lines = BUF_INIT(BATCH_MAX);
	bool more;

	/* Only here, so that a role without that right still shares its alarms.
	 */
	statswrite_set_up(to);
	cursor.seq = -1;
	more = historycopy_read(&lines, from, source, &cursor);
	if (from->err.kind == ERR_NONE)
		historywrite_lines(to, lines.p, lines.len, HISTORYWRITE_OWN);
	buf_free(&lines);
	return more || to->err.kind != ERR_NONE;
}

void
historywrite_forward(const struct historypipe_job *job, int fd)
{
	struct historydb from = { .lite = NULL }, to = from;
	const char *url = job->conf->history;
	char cursor[CKSUM_TEXT], machine[256] = "", source[SPAN_TEXT_MAX / 2];
	time_t due = 0, copied = 0;

	cksum_text(cursor, url, strlen(url));
	gethostname(machine, sizeof machine - 1);
	snprintf(source, sizeof source, "%s:%s", machine, job->place);
	for (bool more = true; more;) {
		more = historypipe_rest(fd, REST_MS);
		historywrite_open(&from, job->place);
		historywrite_open(&to, url);
		while (to.err.kind == ERR_NONE && forward(&from, &to, cursor))
			;
		prune(&to, job->conf, &due);
		if (to.err.kind == ERR_NONE &&
		    (!more || llabs(clock_wall_s() - copied) >= STATS_MINUTE) &&
		    !forward_stats(&from, &to, source))
			copied = clock_wall_s();
		historypipe_report(fd,
		    to.err.kind != ERR_NONE ? to.err.msg : from.err.msg);
	}
	historydb_close(&to);
}
