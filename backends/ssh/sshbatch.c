/* One unattended run of OpenSSH's ssh, for tasks and checks. */
#include "backends/ssh/sshbatch.h"

#include <glob.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/argvcopy.h"
#include "backends/os/spawn.h"
#include "backends/ssh/sshargs.h"
#include "backends/ssh/sshcipher.h"
#include "core/base/mem.h"
#include "core/base/quote.h"

static char **
through_ssh(const struct conf_host *h, const char *directory,
    const char *options, const char *line)
{
	bool unshared =
	    directory != NULL && strcmp(directory, SSHBATCH_UNSHARED) == 0;
	char *socket = unshared ? NULL : sshargs_socket(directory, h), **argv;
	struct sshargs a;

	sshargs_init(&a);
	sshargs_add_words(&a, options);
	sshargs_add_words(&a, SSHOPTS_PATIENT SSHOPTS_PLAIN);
	sshargs_add_words(&a, sshcipher_options(h->ssh_config));
	if (unshared)
		sshargs_add_words(&a, SSHOPTS_UNSHARED);
	if (socket != NULL) {
		sshargs_add_words(&a, SSHOPTS_SHARED);
		sshargs_add_owned(&a, "-S", socket);
	}
	if (h->key != NULL)
		sshargs_add(&a, "-i", h->key);
	if (h->known_hosts != NULL)
		sshargs_add_owned(&a, "-o",
		    sshargs_path("UserKnownHostsFile", h->known_hosts));
	sshargs_route(&a, h);
	sshargs_address(&a, h);
	sshargs_add(&a, line, NULL);
	argv = argvcopy_new(a.v);
	sshargs_free(&a);
	return argv;
}

/* It is one argument, which Linux limits to 128 KiB. */
enum { LINE_BYTES = 124 * 1024 };

char **
sshbatch_argv(const struct conf_host *h, struct sshbatch how,
    const char *const *argv, struct err *err)
{
	char **ssh = NULL;
	struct buf line = BUF_INIT(LINE_BYTES);

	if (how.lead != NULL)
		buf_puts(&line, how.lead);
	if (quote_for_login(&line, argv) == 0)
		ssh = through_ssh(h, how.directory,
		    how.options != NULL ? how.options : "", line.p);
	else
		err_set(err, ERR_USAGE, "the command is too long");
	buf_free(&line);
	return ssh;
}

static void
stop_master(const char *socket)
{
	const char *const argv[] = { "ssh", "-F", "none", "-S", socket, "-O",
		"exit", "master", NULL };
	struct spawn s;
	int status;

	if (spawn_exec(&s, argv, SPAWN_QUIET, NULL) != 0)
		return;
	for (int i = 0; i < 200 && !spawn_reap(&s, &status); i++)
		poll(NULL, 0, 5);
	spawn_end(&s);
	unlink(socket);
}

void
sshbatch_close(const char *directory)
{
	char *pattern = x_asprintf("%s/ssh.*", directory);
	glob_t found;

	if (glob(pattern, 0, NULL, &found) == 0) {
		for (size_t i = 0; i < found.gl_pathc; i++)
			stop_master(found.gl_pathv[i]);
		globfree(&found);
	}
	rmdir(directory);
	x_free(pattern);
}
