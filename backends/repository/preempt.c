/* Lets restores and backups preempt background work on a repository, and
 * an operator a scheduled backup too. Each side raises a flag, and then looks
 * at the other's. A flag is a read lock on one byte of the repository's cache
 * directory, so it ends with its process. */
#define _GNU_SOURCE
#include "backends/repository/preempt.h"

#include <fcntl.h>
#include <stdio.h>

#include "backends/step/files.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

enum flag {
	FLAG_URGENT,     /* a job that cannot wait wants the repository */
	FLAG_BACKGROUND, /* such work has it */
	FLAG_BACKUP,     /* one wants to begin */
	FLAG_VERIFYING,
	FLAG_READER,    /* somebody goes ahead of a scheduled backup */
	FLAG_SCHEDULED, /* a step of a scheduled backup runs */
};

enum {
	TICK_MS = 50,
	QUIET_MS = 5000, /* longer than most pauses between a job's steps */
	CLAIM_MS = 120000,
};

static void
set_flag(int fd, enum flag flag, bool is_raised)
{
	struct flock lock = { .l_type = is_raised ? F_RDLCK : F_UNLCK,
		.l_start = flag,
		.l_len = 1 };

	fcntl(fd, F_OFD_SETLK, &lock);
}

static bool
sees_flag(int fd, enum flag flag)
{
	struct flock lock = { .l_type = F_WRLCK, .l_start = flag, .l_len = 1 };

	return fd >= 0 && fcntl(fd, F_OFD_GETLK, &lock) == 0 &&
	    lock.l_type != F_UNLCK;
}

static void
show_wait(const char *job, const struct repository *r)
{
	printf("xendeck-waiting: %s is using the backups of %.120s\n", job,
	    r->t->args.vm);
	fflush(stdout);
}

static void
end_wait(void)
{
	puts("xendeck-waiting:");
	fflush(stdout);
}

struct claim {
	bool is_urgent, begins_backup, is_reader;
};

static const struct claim reader = { .is_urgent = true, .is_reader = true };

/* Returns whether that flag is down, or the step is cancelled. */
static bool
await_flag(int fd, enum flag flag, int64_t ms)
{
	int64_t end_ms = tool_now_ms() + ms;

	while (sees_flag(fd, flag) && tool_sleep(TICK_MS, NULL) == 0)
		if (tool_now_ms() >= end_ms)
			return false;
	return true;
}

/* If this fails, the repository's lock refuses the caller, with its reason. */
static int
claim(const struct repository *r, struct claim c)
{
	int fd = open(r->cache, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return -1;
	set_flag(fd, FLAG_BACKUP, c.begins_backup);
	set_flag(fd, FLAG_URGENT, c.is_urgent);
	set_flag(fd, FLAG_READER, c.is_reader);
	if (c.is_reader)
		await_flag(fd, FLAG_SCHEDULED, CLAIM_MS);
	if (!await_flag(fd, FLAG_BACKGROUND,
		c.is_urgent ? CLAIM_MS : QUIET_MS) &&
	    !c.is_urgent) {
		show_wait("a verification or a test", r);
		await_flag(fd, FLAG_BACKGROUND, BORG_LONG_MS);
		end_wait();
	}
	return fd;
}

int
preempt_claim(const struct repository *r)
{
	return claim(r, reader);
}

static int
open_first(struct repository *r, struct taskrun *t, struct claim c, bool wait,
    struct err *err)
{
	int fd, rc;

	if (repository_select_own(r, t, err) != 0)
		return -1;
	fd = claim(r, c);
	rc = repository_lock(r, wait, err);
	if (rc == 0) {
		set_flag(r->lock, FLAG_URGENT, true);
		set_flag(r->lock, FLAG_READER, c.is_reader);
	}
	spawn_close_fd(&fd);
	return rc;
}

int
preempt_open(struct repository *r, struct taskrun *t, struct err *err)
{
	return open_first(r, t, reader, false, err);
}

int
preempt_begin_backup(struct repository *r, struct taskrun *t, struct err *err)
{
	const struct claim c = { .is_urgent = !t->args.backup.can_wait,
		.begins_backup = true,
		.is_reader = !t->args.backup.can_wait };

	return open_first(r, t, c, false, err);
}

int
preempt_continue_backup(struct repository *r, struct taskrun *t,
    struct err *err)
{
	const struct claim c = { .is_urgent = true,
		.is_reader = !t->args.backup.can_wait };

	return open_first(r, t, c, true, err);
}

int
preempt_open_upkeep(struct repository *r, struct taskrun *t, struct err *err)
{
	int fd, rc;

	if (t->args.backup.can_wait)
		return repository_open(r, t, false, err);
	if (repository_select_own(r, t, err) != 0)
		return -1;
	fd = open(r->cache, O_RDONLY | O_CLOEXEC);
	set_flag(fd, FLAG_READER, true);
	await_flag(fd, FLAG_SCHEDULED, CLAIM_MS);
	rc = repository_lock(r, false, err);
	if (rc == 0)
		set_flag(r->lock, FLAG_READER, true);
	spawn_close_fd(&fd);
	return rc;
}

bool
preempt_is_due(int mark)
{
	return sees_flag(mark, FLAG_URGENT);
}

bool
preempt_is_backup_due(int mark)
{
	return sees_flag(mark, FLAG_BACKUP);
}

static bool
is_wanted(int mark)
{
	return preempt_is_due(mark) || preempt_is_backup_due(mark);
}

static int
await_quiet(int mark, struct err *err)
{
	for (int64_t since = tool_now_ms(); tool_now_ms() - since < QUIET_MS;) {
		if (tool_sleep(TICK_MS, err) != 0)
			return -1;
		if (is_wanted(mark))
			since = tool_now_ms();
	}
	return 0;
}

/* Any job may take the repository meanwhile; this waits for that too. */
static int
await_turn(int mark, struct repository *r, struct err *err)
{
	show_wait("a restore or a backup", r);
	while (r->lock < 0) {
		set_flag(mark, FLAG_BACKGROUND, false);
		if (await_quiet(mark, err) != 0)
			return -1;
		set_flag(mark, FLAG_BACKGROUND, true);
		r->fault = BORG_OTHER;
		if (!is_wanted(mark) && repository_lock(r, false, err) != 0 &&
		    r->fault != BORG_LOCKED)
			return -1;
	}
	end_wait();
	return 0;
}

static int
open_mark(int *mark, struct repository *r, struct taskrun *t, struct err *err)
{
	*mark = -1;
	if (repository_select_own(r, t, err) != 0 ||
	    files_make_directories(r->cache, err) != 0)
		return -1;
	*mark = open(r->cache, O_RDONLY | O_CLOEXEC);
	return *mark >= 0 ? 0 : files_fail("lock", r->cache, err);
}

static int
lock_last(int mark, struct repository *r, struct err *err)
{
	set_flag(mark, FLAG_BACKGROUND, true);
	if (is_wanted(mark))
		return await_turn(mark, r, err);
	return repository_lock(r, false, err);
}

int
preempt_open_background(int *mark, struct repository *r, struct taskrun *t,
    struct err *err)
{
	return open_mark(mark, r, t, err) == 0 ? lock_last(*mark, r, err) : -1;
}

int
preempt_open_verification(int *mark, struct repository *r, struct taskrun *t,
    struct err *err)
{
	if (open_mark(mark, r, t, err) != 0)
		return -1;
	set_flag(*mark, FLAG_VERIFYING, true);
	if (!sees_flag(*mark, FLAG_VERIFYING))
		return lock_last(*mark, r, err);
	puts(PROGRESS_VERDICT " " BACKUPSTATE_BUSY);
	return err_set(err, ERR_FAILED,
	    "another job is verifying the backups of %s; see xendeck history",
	    repository_subject(t));
}

bool
preempt_is_verifying(struct taskrun *t)
{
	struct repository r;
	struct err ignored;
	int mark;
	bool is_verifying = open_mark(&mark, &r, t, &ignored) == 0 &&
	    sees_flag(mark, FLAG_VERIFYING);

	spawn_close_fd(&mark);
	return is_verifying;
}

/* borg's own lock may outlast the client, so a listing waits for its end. */
static void
await_borg(struct repository *r)
{
	struct err ignored;

	repository_run(r,
	    TOOL_ARGV("list", "--short", "--lock-wait=100", r->location), NULL,
	    NULL, CLAIM_MS, &ignored);
}

int
preempt_yield(int mark, struct repository *r, struct err *err)
{
	await_borg(r);
	repository_close(r);
	return await_turn(mark, r, err);
}

/* --- Scheduled backups --- */

struct scheduled {
	int mark;
	bool has_yielded;
};

static bool
must_yield(void *arg)
{
	struct scheduled *s = arg;

	s->has_yielded |= sees_flag(s->mark, FLAG_READER);
	return s->has_yielded;
}

static int
report_yield(struct taskrun *t, enum taskstep_id id, struct err *err)
{
	if (id == TASKSTEP_PRUNE) {
		printf("the backups of %s are in use, so a later backup "
		       "prunes them\n",
		    repository_subject(t));
		return 0;
	}
	puts(PROGRESS_VERDICT " " BACKUPSTATE_YIELDED);
	return err_set(err, ERR_FAILED,
	    "somebody is using the backups of %s, so this one comes later",
	    repository_subject(t));
}

/* Only those that use the repository. The others must thaw the VM and remove
 * its snapshots, all the more after an interruption. */
static bool
may_yield(enum taskstep_id id)
{
	return id == TASKSTEP_OPEN || id == TASKSTEP_STORE ||
	    id == TASKSTEP_COMMIT || id == TASKSTEP_PRUNE;
}

/* A commit is short, and all of its backup depends on it. So once it has begun,
 * the reader waits. */
int
preempt_run_step(enum taskstep_id id, taskrun_step *step, struct taskrun *t,
    struct err *err)
{
	struct scheduled s = { .mark = -1 };
	struct repository r;
	struct err ignored;
	int rc = -1;

	/* The step itself reports what is wrong with its repository. */
	if (!t->args.backup.can_wait || !may_yield(id) ||
	    open_mark(&s.mark, &r, t, &ignored) != 0)
		return step(t, err);
	set_flag(s.mark, FLAG_SCHEDULED, true);
	if (!must_yield(&s)) {
		if (id != TASKSTEP_COMMIT)
			tool_interrupt_also(must_yield, &s);
		rc = step(t, err);
		tool_interrupt_also(NULL, NULL);
		if (rc != 0 && s.has_yielded)
			await_borg(&r);
	}
	spawn_close_fd(&s.mark);
	return rc != 0 && s.has_yielded ? report_yield(t, id, err) : rc;
}
