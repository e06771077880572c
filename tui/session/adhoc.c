/* Runs without a configuration by generating one. It is a regular file, because
 * tasks, background jobs and the wall screen read it again. Its name is a hash
 * of its text, so consoles on different hosts never replace each other's. */
#include "tui/session/adhoc.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "tui/term/output.h"
#include "tui/term/statefile.h"

bool
adhoc_add_dom0(struct starter *s)
{
	struct utsname machine;
	struct buf caps = BUF_INIT(STATEFILE_MAX);
	bool dom0;

	statefile_read("/proc/xen/capabilities", &caps, NULL);
	dom0 = caps.len > 0 && strstr(caps.p, "control_d") != NULL;
	buf_free(&caps);
	if (dom0)
		starter_add_local(s,
		    uname(&machine) == 0 ? machine.nodename : NULL);
	return dom0;
}

char *
adhoc_write(const struct starter *s, struct err *err)
{
	char name[64], *path;
	struct buf text;

	starter_text(&text, s);
	snprintf(name, sizeof name, "hosts/%016" PRIx64 ".conf",
	    hash_more(HASH_START, text.p, text.len));
	path = statefile_path(name);
	if (path == NULL)
		err_set(err, ERR_CONF,
		    "cannot store the host list: set HOME or XDG_STATE_HOME");
	else if (statefile_write(path, &text, err) != 0)
		x_replace(&path, NULL);
	buf_free(&text);
	return path;
}

bool
adhoc_is_generated(const char *path)
{
	char *directory = statefile_path("hosts/");
	bool inside = path != NULL && directory != NULL &&
	    strncmp(path, directory, strlen(directory)) == 0;

	x_free(directory);
	return inside;
}

static int
create_file(const char *path, const struct buf *text, struct err *err)
{
	int fd;
	bool written;

	if (statefile_make_dirs(path, err) != 0)
		return -1;
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return err_set(err, ERR_FAILED, "cannot create %s: %s", path,
		    strerror(errno));
	written = output_write_all(fd, text->p, text->len);
	if (close(fd) == 0 && written)
		return 0;
	err_set(err, ERR_FAILED, "cannot write %s: %s", path, strerror(errno));
	unlink(path);
	return -1;
}

int
adhoc_save(const char *path, const struct starter *s, struct err *err)
{
	struct buf text;
	int rc;

	starter_text(&text, s);
	rc = create_file(path, &text, err);
	buf_free(&text);
	return rc;
}
