/* Starts the task scripts, and gives them their way to the hosts. Bulk data
 * goes through OpenSSH's ssh, apart from the console's own connections. */
#include "backends/task/taskexec.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/observe/link.h"
#include "backends/os/argvcopy.h"
#include "backends/ssh/sshargs.h"
#include "core/base/mem.h"
#include "core/base/quote.h"
#include "core/commands/task.h"

extern const char task_sh[], image_sh[], guest_sh[], volumes_sh[], store_sh[],
    backup_sh[];
extern const char host_lvm_sh[], host_file_sh[], host_zfs_sh[], host_sh[];

static char **
join(const char *const *head, char *const *tail)
{
	char **argv = argvcopy_new(head);

	for (; *tail != NULL; tail++)
		argv = argvcopy_add(argv, *tail);
	return argv;
}

static int
become(char **argv, struct err *err)
{
	execvp(argv[0], argv);
	err_set(err, ERR_FAILED, "cannot run %s: %s", argv[0], strerror(errno));
	argvcopy_free(argv);
	return -1;
}

static void
put_directory(struct buf *b, const char *key, const char *set,
    const char *state, const char *name)
{
	if (set != NULL)
		task_put(b, key, set);
	else
		task_putf(b, key, "%s/%s", state, name);
}

int
taskexec_task(const struct conf *conf, const char *state, char *const *argv,
    struct err *err)
{
	char *script = x_asprintf("%s%s%s%s%s%smain \"$@\"", task_sh, image_sh,
	    guest_sh, volumes_sh, store_sh, backup_sh);
	char **words = join((const char *const[]){ "bash", "-c", script,
				"xendeck-task", NULL },
	    argv);
	char *program = realpath("/proc/self/exe", NULL),
	     *file = realpath(conf->file, NULL);
	struct buf b;

	buf_init(&b, TASK_MAX);
	task_put(&b, "program", program);
	task_put(&b, "conf", file);
	task_put(&b, "state", state);
	put_directory(&b, "templates", conf->templates, state, "templates");
	put_directory(&b, "store", conf->backup_store, state, "backups");
	task_put(&b, "passphrase_file", conf->backup_passphrase_file);
	task_put(&b, "on_host", conf->backup_on_host ? "yes" : NULL);
	task_putf(&b, "percent", "%d", conf->snapshot_percent);
	if (conf->backup_kb_s > 0)
		task_putf(&b, "bandwidth", "%" PRId64 "K", conf->backup_kb_s);
	words = argvcopy_add(words, b.p);
	buf_free(&b);
	free(program);
	free(file);
	x_free(script);
	return become(words, err);
}

static char **
through_ssh(const struct conf_host *h, const char *directory, const char *line)
{
	enum {
		SOCKET_DIRECTORY_MAX = 70
	}; /* of the 108 bytes of a socket's path */
	static const char *const options[] = { "BatchMode=yes",
		"StrictHostKeyChecking=yes", "ConnectTimeout=30",
		"ServerAliveInterval=10", "ServerAliveCountMax=6",
		"ClearAllForwardings=yes", "ForwardAgent=no", "ForwardX11=no",
		"RequestTTY=no", "RemoteCommand=none", "LogLevel=ERROR" };
	struct sshargs a;
	char **argv;

	sshargs_init(&a);
	for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
		sshargs_add(&a, "-o", options[i]);
	if (strlen(directory) + strlen(h->name) <= SOCKET_DIRECTORY_MAX &&
	    strpbrk(directory, "%$") == NULL &&
	    strpbrk(h->name, "%$/") == NULL) {
		sshargs_add(&a, "-o", "ControlMaster=auto");
		sshargs_add(&a, "-o", "ControlPersist=30");
		sshargs_add_owned(&a, "-S",
		    x_asprintf("%s/ssh.%s", directory, h->name));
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

int
taskexec_host(const struct conf_host *h, const char *directory,
    char *const *argv, struct err *err)
{
	char *script = x_asprintf("%s%s%s%s", host_lvm_sh, host_file_sh,
	    host_zfs_sh, host_sh);
	const char *const head[] = { "sudo", "-n", "sh", "-c", script,
		"xendeck-host", NULL };
	char **words = join(head + (conf_wants_sudo(h) ? 0 : 2), argv);
	struct buf line;
	int rc;

	x_free(script);
	if (link_is_local(h))
		return become(words, err);
	buf_init(&line, TASK_MAX);
	if (quote_for_login(&line, (const char *const *)words) == 0)
		rc = become(through_ssh(h, directory, line.p), err);
	else
		rc = err_set(err, ERR_USAGE, "the command is too long");
	argvcopy_free(words);
	buf_free(&line);
	return rc;
}
