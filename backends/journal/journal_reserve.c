/* Room on the journal's disk for the day when there is none: a file that is given
 * away then, so that what has been begun gets its end written down, and what was
 * cancelled stays cancelled. Nothing is begun on what it leaves. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/journal/journal_db.h"
#include "core/base/mem.h"

/* Some hundred outcomes, each with the pages that it touches. */
enum { RESERVE = 1024 * 1024 };

static char *
path_of(const struct journal_db *d)
{
	return x_asprintf("%s-reserve", d->path);
}

/* 0, or why it cannot be. */
static int
make(const char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC |
	    O_NOFOLLOW, 0660), why;

	if (fd < 0)
		return errno;
	why = posix_fallocate(fd, 0, RESERVE);
	close(fd);
	if (why != 0)
		unlink(path);
	return why;
}

int
journal_db_reserve(const struct journal_db *d, struct err *err)
{
	char *path;
	int why;

	if (d->memory)
		return 0;
	path = path_of(d);
	why = make(path);
	x_free(path);
	/* Whatever else is wrong is no reason to do nothing. */
	return why == ENOSPC || why == EDQUOT ? journal_db_full(d, err) : 0;
}

bool
journal_db_give_reserve(const struct journal_db *d)
{
	char *path = path_of(d);
	bool gave = !d->memory && unlink(path) == 0;

	x_free(path);
	return gave;
}
