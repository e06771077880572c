/* borg check, and the step that repairs a repository with it. Its exit status
 * does not show all that it finds, so its log is read too. */
#include "backends/repository/borg_check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/repository/borglock.h"
#include "backends/repository/preempt.h"
#include "backends/repository/successor.h"

#define CHECK_OF(location, ...)                                                \
	TOOL_ARGV("check", "--info", "--show-rc", "--lock-wait=30", location,  \
	    __VA_ARGS__)
#define CHECK(r, ...) CHECK_OF((r)->location, __VA_ARGS__)

enum { UNHEARD_TURNS_MAX = 3 };

struct findings {
	struct borg_check_gaps gaps;
	bool has_ended; /* it has checked all that it was asked to */
	bool has_seen_first_file;
	bool has_seen_last_file;
	bool has_paused;
	bool has_damage;
	bool is_append_only;
};

static bool
take_finding(void *arg, const char *line)
{
	struct findings *f = arg;
	struct borg_gap gap;

	if (f->gaps.take != NULL && borg_parse_gap(&gap, line))
		f->gaps.take(f->gaps.arg, &gap);
	if (strstr(line, "Archive consistency check complete") != NULL)
		f->has_ended = true;
	if (strstr(line, "to segments >= 0") != NULL)
		f->has_seen_first_file = true;
	if (strstr(line, "segment check at segment") != NULL)
		f->has_seen_last_file = true;
	if (strstr(line, "partial segment check") != NULL)
		f->has_paused = true;
	if (strstr(line, "object count mismatch") != NULL ||
	    strstr(line, "check, errors found") != NULL ||
	    strstr(line, "complete, problems found") != NULL ||
	    strstr(line, "terminating with warning status") != NULL)
		f->has_damage = true;
	if (strstr(line, "is in append-only mode") != NULL)
		f->is_append_only = true;
	return strstr(line, "terminating with ") != NULL;
}

/* borg check exits with 1 when it has run to its end and found errors. So does
 * a Python that cannot load borg, so only the status in borg's log counts. */
static int
run_borg(struct findings *f, struct repository *r, const char *const *words,
    struct err *err)
{
	struct tool borg;
	int rc = borglock_start(&borg, r, words, err);

	*f = (struct findings){ .gaps = f->gaps };
	borg.stall_ms = BORG_LONG_MS;
	borg.notice = take_finding;
	borg.arg = f;
	if (rc == 0)
		rc = tool_finish(&borg, NULL, err);
	borg_explain(&borg, &r->fault, err);
	tool_free(&borg);
	return rc;
}

static int
report_no_result(struct err *err)
{
	return err_set(err, ERR_FAILED, "borg check has reported no result");
}

static int
report_damage(struct repository *r, struct err *err)
{
	r->fault = BORG_DAMAGED;
	return err_set(err, ERR_FAILED, "%s is damaged", r->location);
}

/* For a check that ends with the archives, which the client reads itself. */
static int
run(struct findings *f, struct repository *r, const char *const *words,
    struct err *err)
{
	if (run_borg(f, r, words, err) != 0)
		return -1;
	return f->has_ended ? 0 : report_no_result(err);
}

static int
check(struct repository *r, const char *const *words,
    struct borg_check_gaps gaps, struct err *err)
{
	struct findings f = { .gaps = gaps };
	int rc = run(&f, r, words, err);

	return f.has_damage ? report_damage(r, err) : rc;
}

/* A server does not notice that its client has gone, and keeps its lock. So it
 * checks in short turns, each of which goes on where the last one stopped.
 *
 * borg's client exits on the server's answer, and drops what it has not yet
 * read of the server's log. So its exit status alone tells of damage, and a
 * turn that returns before its time has reached the end.
 *
 * An earlier check, or a turn whose result was lost, may have paused behind a
 * bad file. After the last file, the turns begin at the first one again. */
int
borg_check_turn(struct borg_check_files *files, struct repository *r,
    struct err *err)
{
	const char *limit =
	    taskrun_text(r->t, "--max-duration=%d", BORG_CHECK_TURN_S);
	const int64_t due_ms =
	    tool_now_ms() + (int64_t)BORG_CHECK_TURN_S * 1000;
	struct findings f = { 0 };
	const bool is_earlier =
	    r->earlier.location != NULL && !files->has_passed_earlier;
	int rc = run_borg(&f, r,
	    CHECK_OF(is_earlier ? r->earlier.location : r->location,
		"--repository-only", limit),
	    err);

	if (f.has_damage)
		rc = report_damage(r, err);
	files->is_whole = rc == 0 && (files->is_whole || f.has_seen_first_file);
	if (rc != 0)
		return -1;
	if (f.has_paused)
		files->unheard = 0;
	else if (f.has_seen_last_file || tool_now_ms() < due_ms)
		*files = (struct borg_check_files){ .is_done = files->is_whole,
			.is_whole = true,
			.has_passed_earlier = !is_earlier };
	else if (++files->unheard == UNHEARD_TURNS_MAX)
		return report_no_result(err);
	if (files->is_done && is_earlier)
		*files =
		    (struct borg_check_files){ .has_passed_earlier = true };
	return 0;
}

static int
check_archives(struct repository *r, const void *gaps, struct err *err)
{
	return borg_check_archive(r, r->location,
	    *(const struct borg_check_gaps *)gaps, err);
}

int
borg_check_archives(struct repository *r, struct borg_check_gaps gaps,
    struct err *err)
{
	return successor_each(r, check_archives, &gaps, err);
}

int
borg_check_archive(struct repository *r, const char *archive,
    struct borg_check_gaps gaps, struct err *err)
{
	return check(r, CHECK_OF(archive, "--archives-only"), gaps, err);
}

/* To check the files, borg must be able to write. */
static int
check_data(struct repository *r, const void *arg, struct err *err)
{
	const struct borg_check_gaps gaps =
	    *(const struct borg_check_gaps *)arg;

	if (r->location[0] == '/' && !r->is_unwritable &&
	    !borg_is_unwritable(r->location))
		return check(r, CHECK(r, "--verify-data"), gaps, err);
	return check(r, CHECK(r, "--archives-only", "--verify-data"), gaps,
	    err);
}

int
borg_check_data(struct repository *r, struct borg_check_gaps gaps,
    struct err *err)
{
	return successor_each(r, check_data, &gaps, err);
}

/* An append-only server refuses to rewrite its files, but the archives can be
 * repaired all the same. */
static int
repair(struct repository *r, const void *unused, struct err *err)
{
	struct findings f = { 0 };

	(void)unused;
	setenv("BORG_CHECK_I_KNOW_WHAT_I_AM_DOING", "YES", 1);
	if (r->t->args.backup.refilled)
		return run(&f, r, CHECK(r, "--repair", "--archives-only"), err);
	if (run(&f, r, CHECK(r, "--repair", "--verify-data"), err) == 0)
		return 0;
	if (!f.is_append_only)
		return -1;
	return run(&f, r,
	    CHECK(r, "--repair", "--archives-only", "--verify-data"), err);
}

/* The listing comes first, since it fails on an archive with an invalid
 * signature, which a repair would delete. */
int
backups_step_repair(struct taskrun *t, struct err *err)
{
	struct repository r;
	int rc = -1;

	if (preempt_open_upkeep(&r, t, err) == 0 &&
	    (repository_refresh_fully(&r, err) == 0 ||
		r.fault == BORG_DAMAGED || r.fault == BORG_UNREADABLE))
		rc = successor_each(&r, repair, NULL, err);
	if (rc == 0)
		printf("borg has finished its %s repair of %s\n",
		    t->args.backup.refilled ? "second" : "first", r.location);
	repository_close(&r);
	return rc;
}
