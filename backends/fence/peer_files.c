/* Names and dates this host's files about its peers. */
#include "backends/fence/peer_files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/journal/local_state.h"
#include "backends/os/clock.h"
#include "backends/step/files.h"

static const char *const names[] = {
	[PEER_DEVICE] = "device",
	[PEER_SWITCHING] = "switching",
	[PEER_CUTTING] = "cutting",
	[PEER_CUT] = "cut",
	[PEER_OFF] = "off",
	[PEER_UNFENCED] = "unfenced",
};

int
peer_files_path(char out[PATH_MAX], enum peer_file which,
    const struct conf_host *h, struct err *err)
{
	struct local_state s;

	if (local_state_init(&s, err) != 0)
		return -1;
	snprintf(out, PATH_MAX, "%s-ha-%s-%s", s.journal, names[which],
	    h->name);
	return 0;
}

int
peer_files_read(struct buf *out, enum peer_file which,
    const struct conf_host *h, struct err *err)
{
	char path[PATH_MAX];

	if (peer_files_path(path, which, h, err) != 0)
		return -1;
	if (access(path, F_OK) != 0 && errno == ENOENT)
		return 0;
	return files_read(out, path, err);
}

void
peer_files_put(enum peer_file which, const struct conf_host *h,
    const char *text)
{
	char path[PATH_MAX];
	int fd;

	if (peer_files_path(path, which, h, NULL) != 0 ||
	    (fd = open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC,
		 0600)) < 0)
		return;
	dprintf(fd, "%s", text);
	futimens(fd, NULL);
	close(fd);
}

void
peer_files_touch(enum peer_file which, const struct conf_host *h)
{
	peer_files_put(which, h, "");
}

int64_t
peer_files_age_s(enum peer_file which, const struct conf_host *h)
{
	char path[PATH_MAX];
	struct stat st;

	if (peer_files_path(path, which, h, NULL) != 0 ||
	    stat(path, &st) != 0 || st.st_mtime > clock_wall_s())
		return INT64_MAX;
	return clock_wall_s() - st.st_mtime;
}
