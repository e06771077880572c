/* Opens files on behalf of the user who ran sudo. That user may change a link
 * at any moment, so each check looks at the opened file and not at its path. */
#define _GNU_SOURCE /* O_PATH, getgrouplist, setgroups */
#include "backends/agent/caller.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <pwd.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "core/base/mem.h"

enum {
	NOBODY = 65534,
	GROUPS_MAX = 1024,
	READING = O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY,
};

struct identity {
	uid_t uid;
	gid_t gid, groups[GROUPS_MAX];
	int ngroups;
};

struct caller {
	struct identity user, own;
	char xen_folder[PATH_MAX]; /* without links; "" if it is absent */
};

static uid_t
parse_uid(const char *text)
{
	char *end;
	unsigned long long uid = strtoull(text, &end, 10);

	return end != text && *end == '\0' && uid < (uid_t)-1 ? (uid_t)uid :
								NOBODY;
}

static void
find_user(struct identity *user, uid_t uid)
{
	const struct passwd *pw = getpwuid(uid);

	user->uid = uid;
	user->gid = pw != NULL ? pw->pw_gid : NOBODY;
	user->ngroups = GROUPS_MAX;
	if (pw == NULL ||
	    getgrouplist(pw->pw_name, user->gid, user->groups, &user->ngroups) <
		0)
		user->ngroups = 0;
}

struct caller *
caller_new(const char *sudo_uid, const char *xen_folder)
{
	struct caller *c;

	if (sudo_uid == NULL || parse_uid(sudo_uid) == 0 || geteuid() != 0)
		return NULL;
	c = x_calloc(1, sizeof *c);
	find_user(&c->user, parse_uid(sudo_uid));
	c->own.gid = getegid();
	c->own.ngroups = getgroups(GROUPS_MAX, c->own.groups);
	if (c->own.ngroups < 0)
		c->own.ngroups = 0;
	if (realpath(xen_folder, c->xen_folder) == NULL)
		c->xen_folder[0] = '\0';
	return c;
}

void
caller_free(struct caller *c)
{
	x_free(c);
}

/* Only root may change groups, so the user ID changes last. */
static bool
become(const struct identity *who)
{
	return seteuid(0) == 0 &&
	    setgroups((size_t)who->ngroups, who->groups) == 0 &&
	    setegid(who->gid) == 0 && seteuid(who->uid) == 0;
}

static int
open_as_user(const struct caller *c, const char *path)
{
	bool is_user = become(&c->user);
	int fd = is_user ? open(path, READING) : -1;
	int error = is_user ? errno : EACCES;

	/* If this fails, the next call to Xen fails and ends the agent. */
	become(&c->own);
	errno = error;
	return fd;
}

/* To open a device, or to read from /proc or /sys, can change the host. Those
 * file systems have no blocks. */
static bool
is_stored(int fd, const struct stat *st)
{
	struct statvfs fs;

	return S_ISREG(st->st_mode) && fstatvfs(fd, &fs) == 0 &&
	    fs.f_blocks > 0;
}

/* Whether the file behind a link in /proc/self/fd lies in Xen's folder, and
 * only root can have put it there. */
static bool
is_in_xen_folder(const struct caller *c, const char *link)
{
	char real[PATH_MAX], *slash;
	ssize_t n = readlink(link, real, sizeof real - 1);
	struct stat st;

	if (n <= 0)
		return false;
	real[n] = '\0';
	if ((slash = strrchr(real, '/')) == NULL)
		return false;
	*slash = '\0';
	return strcmp(real, c->xen_folder) == 0 && stat(real, &st) == 0 &&
	    st.st_uid == 0 && (st.st_mode & (S_IWGRP | S_IWOTH)) == 0;
}

static int
open_as_root(const struct caller *c, const char *path, enum caller_right *right)
{
	int found = open(path, O_PATH | O_CLOEXEC), fd = -1;
	char link[32];
	struct stat st;

	snprintf(link, sizeof link, "/proc/self/fd/%d", found);
	if (found >= 0 && fstat(found, &st) == 0 && is_stored(found, &st)) {
		*right = is_in_xen_folder(c, link) ? CALLER_IN_XEN :
						     CALLER_ELSEWHERE;
		if (*right == CALLER_IN_XEN || st.st_uid == 0)
			fd = open(link, READING);
	}
	if (found >= 0)
		close(found);
	errno = EACCES;
	return fd;
}

int
caller_open(const struct caller *c, const char *path, enum caller_right *right)
{
	int fd = c != NULL ? open_as_user(c, path) : open(path, READING);

	*right = CALLER_MAY_READ;
	if (c == NULL || fd >= 0 || errno != EACCES)
		return fd;
	return open_as_root(c, path, right);
}
