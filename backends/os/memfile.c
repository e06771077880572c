/* Files without a name, which vanish with their last descriptor. */
#define _GNU_SOURCE /* memfd_create */
#include "backends/os/memfile.h"

#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

enum { MEMFILE_MAX = 16 << 20 };

int
memfile_new(const char *const *texts)
{
	int fd = memfd_create("xendeck", MFD_CLOEXEC);

	for (; fd >= 0 && *texts != NULL; texts++)
		if (dprintf(fd, "%s%c", *texts, '\0') < 0) {
			close(fd);
			return -1;
		}
	return fd;
}

/* pread fails on a terminal or a pipe, where read would wait. */
int
memfile_take(struct buf *out)
{
	char block[BUFSIZ];
	ssize_t n;

	buf_init(out, MEMFILE_MAX);
	do
		n = pread(STDIN_FILENO, block, sizeof block, (off_t)out->len);
	while (n > 0 && buf_add(out, block, (size_t)n) == 0);
	if (n != 0 || out->len == 0 || out->p[out->len - 1] != '\0')
		return -1;
	return freopen("/dev/null", "r", stdin) != NULL ? 0 : -1;
}
