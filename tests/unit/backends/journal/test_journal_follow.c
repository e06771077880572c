/* The journal for who only looks on: hears what operators do, leaves no trace,
 * and outlasts whatever is wrong with it. */
#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <setjmp.h>
#include <sqlite3.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "backends/journal/journal_follow.h"
#include "core/base/buf.h"
#include "core/base/mem.h"
#include "tests/lib/drive.h"
#include "tests/lib/journalcase.h"

enum { LOOK_MS = 100 };

static struct conf conf;
static char *dir, *path;

/* Who looks on, and what it has heard. */
static struct looker {
	struct backend *b;
	struct buf heard;
	enum onlook_state state;
	char *why;
	int64_t longest_ms; /* that a turn took */
} l;

static void
hear_alarm(void *arg, const struct alarm_record *r)
{
	(void)arg;
	buf_printf(&l.heard, "%s %lld %s\n", r->what, (long long)r->until_ms,
	    r->by);
}

static void
hear_maintained(void *arg, const struct maintenance_record *r)
{
	(void)arg;
	buf_printf(&l.heard, "%s/%s %s %lld\n", r->cluster, r->host,
	    r->vm != NULL ? r->vm : r->who != NULL ? r->who : "-",
	    (long long)r->since_ms);
}

static void
hear_state(void *arg, enum onlook_state s, const char *why)
{
	(void)arg;
	l.state = s;
	x_replace(&l.why, why);
}

static int
set_up(void **state)
{
	const struct onlooker who = { .alarm = hear_alarm,
		.maintain = hear_maintained, .state = hear_state };

	(void)state;
	case_conf(&conf);
	dir = case_dir();
	path = x_asprintf("%s/state/a;b.db", dir);
	l = (struct looker){ .state = ONLOOK_UNKNOWN };
	buf_init(&l.heard, 1 << 20);
	l.b = journal_follow_new(&conf, path, LOOK_MS, &who);
	return 0;
}

static int
tear_down(void **state)
{
	(void)state;
	l.b->ops->free(l.b);
	buf_free(&l.heard);
	x_free(l.why);
	x_free(path);
	case_remove_dir(dir);
	conf_free(&conf);
	return 0;
}

/* Somebody without a home: there is no path for a journal. */
static void
look_nowhere(void)
{
	const struct onlooker who = { .state = hear_state };
	const char *xdg = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
	char *was[] = { xdg != NULL ? x_strdup(xdg) : NULL,
		home != NULL ? x_strdup(home) : NULL };
	bool root = geteuid() == 0;

	unsetenv("XDG_STATE_HOME");
	unsetenv("HOME");
	/* access() goes by the real user, who may write to /var/lib/xendeck. */
	if (root)
		assert_true(setreuid(65534, 0) == 0 && seteuid(65534) == 0);
	l.b->ops->free(l.b);
	l.b = journal_follow_new(&conf, NULL, LOOK_MS, &who);
	if (root)
		assert_true(seteuid(0) == 0 && setreuid(0, 0) == 0);
	if (was[0] != NULL)
		setenv("XDG_STATE_HOME", was[0], 1);
	if (was[1] != NULL)
		setenv("HOME", was[1], 1);
	x_free(was[0]);
	x_free(was[1]);
}

/* --- Time ----------------------------------------------------------------- */

static void
turn(void)
{
	struct mono now = drive_now(), deadline = mono_add_ms(now, 20);
	struct pollset ps = { 0 };
	int64_t took;

	l.b->ops->prepoll(l.b, &ps, now, &deadline);
	took = mono_diff_ms(drive_now(), now);
	poll(ps.v, (nfds_t)ps.n, 20);
	now = drive_now();
	l.b->ops->postpoll(l.b, &ps, now, 0);
	took += mono_diff_ms(drive_now(), now);
	l.longest_ms = took > l.longest_ms ? took : l.longest_ms;
	pollset_free(&ps);
}

#define UNTIL(condition) \
	for (struct mono end_ = mono_add_ms(drive_now(), CASE_PATIENCE_MS); \
	     !(condition); turn()) \
		assert_true(mono_before(drive_now(), end_))

static bool
heard(const char *what)
{
	return l.heard.len > 0 && strstr(l.heard.p, what) != NULL;
}

static void
pass(int64_t ms)
{
	struct mono end = mono_add_ms(drive_now(), ms);

	while (mono_before(drive_now(), end))
		turn();
}

/* --- Writers -------------------------------------------------------------- */

static void
acknowledge(struct journalcase *c, const char *alarm)
{
	journal_acknowledge(c->j, alarm, INT64_C(9000000000000), "alice");
	CASE_UNTIL(c, journal_pending(c->j) == 0);
}

static void
keep_empty(struct journalcase *c, int64_t since_ms)
{
	journal_maintain(c->j, &(struct maintenance_record){ .cluster = "prod",
	    .host = "beta", .who = "alice", .since_ms = since_ms });
	CASE_UNTIL(c, journal_pending(c->j) == 0);
}

static void
run_sql(const char *sql)
{
	sqlite3 *db;

	assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
	assert_int_equal(sqlite3_exec(db, sql, NULL, NULL, NULL), SQLITE_OK);
	sqlite3_close(db);
}

/* All files, and when they were written. */
static char *
traces(void)
{
	char *state = x_asprintf("%s/state", dir);
	struct dirent **v;
	struct buf out;
	int n = scandir(state, &v, NULL, alphasort);

	buf_init(&out, 1 << 16);
	for (int i = 0; i < n; i++) {
		char *name = x_asprintf("%s/%s", state, v[i]->d_name);
		struct stat st;

		assert_int_equal(stat(name, &st), 0);
		buf_printf(&out, "%s %lld %lld.%09ld\n", v[i]->d_name,
		    (long long)st.st_size, (long long)st.st_mtim.tv_sec,
		    st.st_mtim.tv_nsec);
		x_free(name);
		free(v[i]);
	}
	free(v);
	x_free(state);
	return out.p;
}

static void
leaves_no_trace(const char *what)
{
	char *before = traces(), *after;

	UNTIL(heard(what));
	pass(4 * LOOK_MS);
	after = traces();
	assert_string_equal(before, after);
	x_free(before);
	x_free(after);
}

/* --- Tests ---------------------------------------------------------------- */

/* There is none; one comes, is written, and is left alone. */
static void
hears_what_comes(void **state)
{
	struct journalcase c;

	(void)state;
	UNTIL(l.state == ONLOOK_NONE);
	assert_int_equal(access(path, F_OK), -1);
	case_open(&c, &conf, path, "alice", NULL);
	acknowledge(&c, "acked/host-down/prod/beta");
	leaves_no_trace("acked/host-down/prod/beta 9000000000000 alice\n");
	assert_int_equal(l.state, ONLOOK_READ);
	keep_empty(&c, 17);
	UNTIL(heard("prod/beta alice 17\n"));
	acknowledge(&c, "acked/host-down/prod/alpha");
	case_close(&c);
	leaves_no_trace("prod/alpha");
	/* Each once. */
	buf_clear(&l.heard);
	case_open(&c, &conf, path, "alice", NULL);
	keep_empty(&c, 0);
	UNTIL(l.heard.len > 0);
	assert_string_equal(l.heard.p, "prod/beta alice 0\n");
	case_close(&c);
}

/* A console and its child were killed: what they wrote is in the log. */
static void
hears_what_was_left(void **state)
{
	struct journalcase c;
	char *cmd = x_asprintf("cp -a '%s/state' '%s/left' && rm -r '%s/state'",
	    dir, dir, dir);
	char *back = x_asprintf("mv '%s/left' '%s/state'", dir, dir);

	(void)state;
	case_open(&c, &conf, path, "alice", NULL);
	acknowledge(&c, "acked/host-down/prod/beta");
	assert_int_equal(system(cmd), 0);
	case_close(&c);
	x_free(cmd);
	cmd = x_asprintf("rm -rf '%s/state'", dir);
	assert_int_equal(system(cmd), 0);
	assert_int_equal(system(back), 0);
	leaves_no_trace("prod/beta");
	x_free(cmd);
	x_free(back);
}

static void
blind(const char *why)
{
	char *before = traces(), *after;

	UNTIL(l.state == ONLOOK_BLIND && strstr(l.why, why) != NULL);
	after = traces();
	assert_string_equal(before, after);
	assert_null(strstr(l.why, "actions are disabled"));
	x_free(before);
	x_free(after);
}

static void
outlasts_bad_ones(void **state)
{
	struct journalcase c;
	int fd;

	(void)state;
	case_open(&c, &conf, path, "alice", NULL);
	keep_empty(&c, 17);
	case_close(&c);
	UNTIL(heard("prod/beta alice 17\n"));
	run_sql("PRAGMA user_version = 99");
	blind("a;b.db was written by a newer xendeck: use that one");
	run_sql("PRAGMA user_version = 3; ALTER TABLE ready RENAME TO gone");
	blind("no such table: ready");
	fd = open(path, O_WRONLY | O_TRUNC);
	for (int i = 0; i < 1000; i++)
		assert_int_equal(write(fd, "no database ", 12), 12);
	close(fd);
	blind("is damaged, or not a journal");
	/* With another one, what the first said of hosts is over. */
	unlink(path);
	UNTIL(heard("prod/beta - 0\n"));
	assert_int_equal(l.state, ONLOOK_NONE);
	assert_null(l.why);
	case_open(&c, &conf, path, "alice", NULL);
	acknowledge(&c, "acked/host-down/prod/beta");
	UNTIL(heard("acked/host-down/prod/beta"));
	case_close(&c);
}

/* Moved away and begun anew before anybody has looked; a file system may give
 * the second one the first one's number. */
static void
hears_another(void **state)
{
	struct journalcase c;
	char *cmd = x_asprintf("rm -r '%s/state'", dir);

	(void)state;
	case_open(&c, &conf, path, "alice", NULL);
	for (int i = 0; i < 5; i++)
		acknowledge(&c, "acked/host-down/prod/beta");
	keep_empty(&c, 17);
	case_close(&c);
	UNTIL(heard("prod/beta alice 17\n"));
	assert_int_equal(system(cmd), 0);
	x_free(cmd);
	case_open(&c, &conf, path, "alice", NULL);
	acknowledge(&c, "acked/host-down/prod/alpha");
	case_close(&c);
	UNTIL(heard("prod/beta - 0\n"));
	UNTIL(heard("acked/host-down/prod/alpha"));
}

/* By a program that does not let go; whoever looks on does not wait with it. */
static void
outlasts_a_lock(void **state)
{
	struct journalcase c;
	sqlite3 *db;

	(void)state;
	case_open(&c, &conf, path, "alice", NULL);
	case_ready(&c);
	case_close(&c);
	assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
	assert_int_equal(sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE;"
	    "BEGIN IMMEDIATE; INSERT INTO ready VALUES ('x', 9, 'y', 1);"
	    "COMMIT", NULL, NULL, NULL), SQLITE_OK);
	UNTIL(l.state == ONLOOK_BLIND);
	assert_non_null(strstr(l.why, "locked by another program"));
	assert_in_range(l.longest_ms, 0, 3000); /* SQLite waits 5 s */
	sqlite3_close(db);
	UNTIL(l.state == ONLOOK_READ && heard("x 9 y\n"));
}

static void
says_that_there_is_none(void **state)
{
	(void)state;
	UNTIL(l.state == ONLOOK_NONE);
	l.state = ONLOOK_UNKNOWN;
	look_nowhere();
	UNTIL(l.state == ONLOOK_NONE);
}

int
main(void)
{
#define T(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		T(hears_what_comes),
		T(hears_what_was_left),
		T(hears_another),
		T(outlasts_bad_ones),
		T(outlasts_a_lock),
		T(says_that_there_is_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
