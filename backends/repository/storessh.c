/* The login to a backup store. Whatever ssh_config says, its server gets no
 * agent and no forwarding, and runs only our command.
 *
 * The steps of a command share one login for each server. Its socket is beside
 * those of the hosts, and ends with them. borg's ssh uses that login, but never
 * opens it: borg is ended with its whole process group, and a ProxyJump in that
 * group would take the login from all other steps. Without a master, that ssh
 * logs in by itself. */
#include "backends/repository/storessh.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/ssh/sshargs.h"
#include "backends/ssh/sshbatch.h"
#include "backends/ssh/sshcipher.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/sshopts.h"
#include "core/base/str.h"
#include "core/config/confstore.h"

#define SCHEME "ssh://"

enum { SILENCE_MS = 60 * 1000 };

/* Splits as borg does, by Python's shlex: quotes, but no expansions. */
static char **
split_command(const char *s)
{
	char **argv = argvcopy_new((const char *const[]){ NULL });
	char *word = x_malloc(strlen(s) + 1);

	for (s += strspn(s, " \t\n"); *s != '\0'; s += strspn(s, " \t\n")) {
		char quote = '\0', *end = word;

		for (; *s != '\0' &&
		     (quote != '\0' || strchr(" \t\n", *s) == NULL);
		     s++) {
			if (*s == quote)
				quote = '\0';
			else if (quote == '\0' && (*s == '\'' || *s == '"'))
				quote = *s;
			else if (*s == '\\' && s[1] != '\0' &&
			    (quote == '\0' ||
				(quote == '"' && strchr("\"\\", s[1]) != NULL)))
				*end++ = *++s;
			else
				*end++ = *s;
		}
		*end = '\0';
		argv = argvcopy_add(argv, word);
	}
	x_free(word);
	return argv;
}

/* Returns NULL if the user has set none. */
static const char *
users_command(void)
{
	const char *set = getenv("BORG_RSH");

	return set != NULL && set[0] != '\0' ? set : NULL;
}

/* Whether the command is ssh itself. A wrapper may not take its options. */
static bool
takes_options(const char *command)
{
	char **argv = split_command(command);
	bool is_ssh =
	    argv[0] != NULL && str_same(str_base_name(argv[0]), "ssh");

	argvcopy_free(argv);
	return is_ssh;
}

/* Whether the user's command leaves the sharing of logins to us. */
static bool
may_share(const char *command)
{
	return command == NULL ||
	    (takes_options(command) && strstr(command, "Control") == NULL &&
		strstr(command, " -S") == NULL);
}

/* Whether only this user can put a socket there. ssh fails if it is gone. */
static bool
is_private(const char *directory)
{
	struct stat st;

	return directory != NULL && directory[0] == '/' &&
	    strpbrk(directory, " \t\n'\"\\") == NULL &&
	    lstat(directory, &st) == 0 && S_ISDIR(st.st_mode) &&
	    st.st_uid == geteuid() && (st.st_mode & 077) == 0;
}

/* Returns the path of the shared login's socket; NULL if there can be none. It
 * goes by the server's name as written, and not by ssh's %C: two names for one
 * account may have keys with different forced commands. Only borg can read a
 * name with its placeholders. */
static char *
socket_of(const char *location)
{
	const char *directory = getenv(SSHBATCH_DIRECTORY);
	const char *server = location + strlen(SCHEME);
	size_t n = strcspn(server, "/");
	char name[32];

	if (!may_share(users_command()) || !is_private(directory) ||
	    memchr(server, '{', n) != NULL)
		return NULL;
	snprintf(name, sizeof name, "store.%016" PRIx64,
	    hash_more(HASH_START, server, n));
	return sshargs_socket(directory, &(struct conf_host){ .name = name });
}

/* sharing: the options for a shared login. The user's come first, and win. */
static char *
command_for(const char *location, const char *sharing)
{
	const char *set = users_command();
	struct buf line = BUF_INIT(BUF_UNLIMITED);
	char *socket;

	if (set != NULL && !takes_options(set))
		return x_strdup(set);
	if (set != NULL)
		buf_puts(&line, set);
	else
		buf_printf(&line, "ssh" SSHOPTS_PATIENT "%s",
		    sshcipher_options(NULL));
	buf_puts(&line, SSHOPTS_COMMAND_ONLY);
	if ((socket = socket_of(location)) != NULL)
		buf_printf(&line, "%s -S %s", sharing, socket);
	x_free(socket);
	return line.p;
}

char *
storessh_for_borg(const char *location)
{
	return command_for(location, SSHOPTS_JOIN);
}

static int
read_server(struct confstore_url *u, const char *location, struct err *err)
{
	int n = (int)strcspn(location + strlen(SCHEME), "/");
	char *top = x_asprintf(SCHEME "%.*s/", n, location + strlen(SCHEME));
	bool is_valid = confstore_read_url(u, top) && u->user[0] != '-' &&
	    u->server[0] != '-';

	x_free(top);
	u->path = NULL;
	return is_valid ?
	    0 :
	    err_set(err, ERR_FAILED, "expected ssh://USER@HOST/PATH, not %s",
		location);
}

int
storessh_start(struct tool *ssh, const char *location, const char *command,
    struct err *err)
{
	struct confstore_url u;
	char *line, **argv, port[16];
	int rc;

	*ssh = TOOL_NONE;
	if (read_server(&u, location, err) != 0)
		return -1;
	line = command_for(location, SSHOPTS_SHARED);
	argv = split_command(line);
	x_free(line);
	snprintf(port, sizeof port, "%d", (int)u.port);
	if (u.port != 0)
		argv = argvcopy_add(argvcopy_add(argv, "-p"), port);
	line = x_asprintf("%s%s%s", u.user, u.user[0] != '\0' ? "@" : "",
	    u.server);
	argv = argvcopy_add(argvcopy_add(argv, line), command);
	rc = tool_start(ssh, "the backup store is unreachable",
	    (const char *const *)argv, SPAWN_PIPES, err);
	ssh->stall_ms = SILENCE_MS;
	argvcopy_free(argv);
	x_free(line);
	return rc;
}

/* A master that was killed leaves its socket, which the next one replaces. */
static bool
has_master(const char *path)
{
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	bool listens;

	snprintf(to.sun_path, sizeof to.sun_path, "%s", path);
	listens =
	    fd >= 0 && connect(fd, (struct sockaddr *)&to, sizeof to) == 0;
	spawn_close_fd(&fd);
	return listens;
}

/* Only the login counts, since a restricted one may refuse the command. */
int
storessh_connect(const char *location, struct err *err)
{
	char *socket = socket_of(location);
	struct tool ssh = TOOL_NONE;
	int rc = 0;

	if (socket != NULL && !has_master(socket) &&
	    (storessh_start(&ssh, location, "true", err) != 0 ||
		tool_finish(&ssh, NULL, err) != 0) &&
	    (ssh.status < 0 ||
		(ssh.status == TOOL_SSH_FAILED && !has_master(socket))))
		rc = -1;
	tool_free(&ssh);
	x_free(socket);
	return rc;
}
