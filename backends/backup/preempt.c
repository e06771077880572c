/* Lets restores preempt background work on a repository. Each side raises a
 * flag, and then looks at the other's. A flag is a read lock on one byte of the
 * repository's cache directory, so it ends with its process. */
#define _GNU_SOURCE
#include "backends/backup/preempt.h"

#include <fcntl.h>
#include <stdio.h>

#include "backends/step/files.h"

enum flag { FLAG_RESTORE, FLAG_BACKGROUND };

enum {
	TICK_MS = 50,
	QUIET_MS = 5000, /* longer than the pause between a restore's steps */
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

/* If this fails, the repository's lock refuses the caller, with its reason. */
int
preempt_claim(const struct repository *r)
{
	int fd = open(r->cache, O_RDONLY | O_CLOEXEC);
	int64_t end_ms = tool_now_ms() + CLAIM_MS;

	if (fd < 0)
		return -1;
	set_flag(fd, FLAG_RESTORE, true);
	while (sees_flag(fd, FLAG_BACKGROUND) && tool_now_ms() < end_ms &&
	    tool_sleep(TICK_MS, NULL) == 0)
		continue;
	return fd;
}

int
preempt_open(struct repository *r, struct taskrun *t, struct err *err)
{
	int claim, rc;

	if (repository_select_own(r, t, err) != 0)
		return -1;
	claim = preempt_claim(r);
	rc = repository_lock(r, false, err);
	if (rc == 0)
		set_flag(r->lock, FLAG_RESTORE, true);
	spawn_close_fd(&claim);
	return rc;
}

bool
preempt_is_due(int mark)
{
	return sees_flag(mark, FLAG_RESTORE);
}

static int
await_quiet(int mark, struct err *err)
{
	for (int64_t since = tool_now_ms(); tool_now_ms() - since < QUIET_MS;) {
		if (tool_sleep(TICK_MS, err) != 0)
			return -1;
		if (preempt_is_due(mark))
			since = tool_now_ms();
	}
	return 0;
}

/* A backup may take the repository meanwhile; this waits for that too. */
static int
await_turn(int mark, struct repository *r, struct err *err)
{
	printf("xendeck-waiting: a restore is reading the backups of %.120s\n",
	    r->t->args.vm);
	fflush(stdout);
	while (r->lock < 0) {
		set_flag(mark, FLAG_BACKGROUND, false);
		if (await_quiet(mark, err) != 0)
			return -1;
		set_flag(mark, FLAG_BACKGROUND, true);
		r->fault = BORG_OTHER;
		if (!preempt_is_due(mark) &&
		    repository_lock(r, false, err) != 0 &&
		    r->fault != BORG_LOCKED)
			return -1;
	}
	puts("xendeck-waiting:");
	fflush(stdout);
	return 0;
}

int
preempt_open_background(int *mark, struct repository *r, struct taskrun *t,
    struct err *err)
{
	*mark = -1;
	if (repository_select_own(r, t, err) != 0 ||
	    files_make_directories(r->cache, err) != 0)
		return -1;
	*mark = open(r->cache, O_RDONLY | O_CLOEXEC);
	if (*mark < 0)
		return files_fail("lock", r->cache, err);
	set_flag(*mark, FLAG_BACKGROUND, true);
	if (preempt_is_due(*mark))
		return await_turn(*mark, r, err);
	return repository_lock(r, false, err);
}

/* borg's own lock may outlast the client, so a listing waits for its end. */
int
preempt_yield(int mark, struct repository *r, struct err *err)
{
	repository_run(r,
	    TOOL_ARGV("list", "--short", "--lock-wait=100", r->location), NULL,
	    NULL, CLAIM_MS, err);
	repository_close(r);
	return await_turn(mark, r, err);
}
