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
#include "backends/ssh/sshbatch.h"
#include "core/base/mem.h"
#include "core/commands/task.h"

extern const char task_sh[], image_sh[], guest_sh[], volumes_sh[], store_sh[],
    backup_sh[], layers_sh[];
extern const char host_lvm_sh[], host_file_sh[], host_zfs_sh[], host_drbd_sh[],
    host_iscsi_sh[], connect_sh[], host_sh[];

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
	char *script = x_asprintf("%s%s%s%s%s%s%smain \"$@\"", task_sh,
	    layers_sh, image_sh, guest_sh, volumes_sh, store_sh, backup_sh);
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

int
taskexec_host(const struct conf_host *h, const char *directory,
    char *const *argv, struct err *err)
{
	char *script = x_asprintf("%s%s%s%s%s%s%s", connect_sh, host_drbd_sh,
	    host_iscsi_sh, host_lvm_sh, host_file_sh, host_zfs_sh, host_sh);
	const char *const head[] = { "sudo", "-n", "sh", "-c", script,
		"xendeck-host", NULL };
	char **words = join(head + (conf_wants_sudo(h) ? 0 : 2), argv);
	char **ssh;

	x_free(script);
	if (link_is_local(h))
		return become(words, err);
	ssh = sshbatch_argv(h, directory, (const char *const *)words, err);
	argvcopy_free(words);
	return ssh != NULL ? become(ssh, err) : -1;
}
