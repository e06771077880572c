/* A note that libssh2 has failed at a host for a reason that only a connection
 * shows, such as the server's ciphers. sshd bans an address for repeating that,
 * so the next commands go straight to ssh. The note is the target of a symbolic
 * link, which appears whole and is safe to create in /tmp. */
#include "backends/ssh/sshmemo.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/os/clock.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"

enum { KEEP_S = 300, TEXT_MAX = 1024 };

static char *
path_of(const char *known_as)
{
	const char *base = getenv("XDG_RUNTIME_DIR");
	char *path;

	if (base == NULL || *base != '/')
		base = "/tmp";
	path = x_asprintf("%s/xendeck-needs-ssh.%u.%s", base,
	    (unsigned)geteuid(), known_as);
	for (char *c = path + strlen(base) + 1; *c != '\0'; c++)
		if (*c == '/')
			*c = '_';
	return path;
}

void
sshmemo_put(const char *known_as, const char *why)
{
	char *path = path_of(known_as);

	(void)!symlink(why, path);
	x_free(path);
}

bool
sshmemo_get(const char *known_as, char *why, size_t size)
{
	char *path = path_of(known_as), text[TEXT_MAX];
	struct stat st;
	ssize_t n = 0;

	if (lstat(path, &st) == 0 && st.st_uid == geteuid()) {
		if (llabs((long long)(clock_wall_s() - st.st_mtime)) < KEEP_S)
			n = readlink(path, text, sizeof text);
		else
			unlink(path);
	}
	if (n > 0)
		utf8_clean(why, size, text, (size_t)n);
	x_free(path);
	return n > 0;
}
