/* The notify protocol is one datagram, which systemd documents as stable so
 * that programs need not link libsystemd. */
#include "tui/term/service.h"

#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "tui/term/statefile.h"

void
service_notify(const char *state)
{
	const char *path = getenv("NOTIFY_SOCKET");
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	size_t n = path != NULL ? strlen(path) : 0;
	int fd;

	if (n == 0 || n >= sizeof to.sun_path)
		return;
	memcpy(to.sun_path, path, n + 1);
	if (path[0] == '@')
		to.sun_path[0] = '\0';
	fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return;
	sendto(fd, state, strlen(state), MSG_NOSIGNAL,
	    (const struct sockaddr *)&to,
	    (socklen_t)(offsetof(struct sockaddr_un, sun_path) + n));
	close(fd);
}

int
service_lock(const char *path, struct err *err)
{
	struct flock lock = { .l_type = F_WRLCK };
	int fd;

	if (statefile_make_dirs(path, err) != 0)
		return -1;
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0660);

	if (fd < 0)
		return err_set(err, ERR_FAILED, "cannot open %s: %s", path,
		    strerror(errno));
	if (fcntl(fd, F_SETLK, &lock) == 0)
		return fd;
	fcntl(fd, F_GETLK, &lock);
	close(fd);
	return err_set(err, ERR_REFUSED, "it already runs as process %ld",
	    (long)lock.l_pid);
}
