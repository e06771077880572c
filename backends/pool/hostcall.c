/* Operations on hosts. They go through OpenSSH's ssh, apart from the console's
 * own connections, and share one login per host. */
#include "backends/pool/hostcall.h"

#include <string.h>

#include "backends/observe/link.h"
#include "backends/os/argvcopy.h"
#include "backends/ssh/sshbatch.h"
#include "core/config/poolkind.h"

enum { SSH_FAILED = 255 };

extern const char connect_sh[], host_drbd_sh[], host_iscsi_sh[], host_lvm_sh[],
    host_file_sh[], host_zfs_sh[], host_data_sh[], host_lvm_changes_sh[],
    host_move_sh[], host_record_sh[], host_update_sh[], host_sh[];

static bool
is_served(const char *path)
{
	return pooldriver_of(path)->access == POOL_SERVED;
}

/* What follows "DIRECTORY\t" in a line of that key; or NULL. */
static const char *
find_line(struct taskrun *t, const char *key, const char *path)
{
	const char *slash = strrchr(path, '/'), *at = t->args, *line;
	size_t n = slash != NULL ? (size_t)(slash - path) : 0;

	while ((line = taskrun_next(t, &at, key)) != NULL)
		if (strncmp(line, path, n) == 0 && line[n] == '\t')
			return line + n + 1;
	return NULL;
}

bool
hostcall_layer(const char *fields[HOSTCALL_FIELDS], struct taskrun *t,
    const char *path)
{
	const char *line = find_line(t, "layer", path);

	for (size_t i = 0; line != NULL && i < HOSTCALL_FIELDS; i++) {
		size_t n = strcspn(line, "\t");

		fields[i] = arena_strndup(&t->mem, line, n);
		line += n + (line[n] == '\t');
	}
	return line != NULL;
}

const char *const *
hostcall_words(struct taskrun *t, const char *text)
{
	const char **words =
	    arena_array(&t->mem, strlen(text) / 2 + 2, sizeof *words);
	char *rest = arena_strdup(&t->mem, text);

	for (size_t n = 0; (words[n] = strtok_r(rest, " ", &rest)) != NULL;)
		n++;
	return words;
}

const char *const *
hostcall_peers(struct taskrun *t, const char *path)
{
	const char *line = find_line(t, "peers", path);

	return hostcall_words(t, line != NULL ? line : "");
}

/* On its server, /dev/iscsi/PORTAL/NAME is the LV xdlun.NAME. */
static char **
add_words(char **argv, struct taskrun *t, const char *vg,
    const char *const *words)
{
	for (; *words != NULL; words++)
		argv = argvcopy_add(argv,
		    vg != NULL && is_served(*words) ?
			taskrun_text(t, "/dev/%s/xdlun.%s", vg,
			    strrchr(*words, '/') + 1) :
			*words);
	return argv;
}

char **
hostcall_command(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	static const char *const sudo[] = { "sudo", "-n", NULL };
	uint32_t i = conf_find_host(t->conf, host);
	const struct conf_host *h;
	char **argv, **ssh;

	if (i == CONF_NO_HOST || t->conf->hosts[i].transport == TRANSPORT_SIM) {
		err_set(err, ERR_FAILED, "%s is not a real host", host);
		return NULL;
	}
	h = &t->conf->hosts[i];
	argv = add_words(argvcopy_new(sudo + (conf_wants_sudo(h) ? 0 : 2)), t,
	    NULL, words);
	if (link_is_local(h))
		return argv;
	ssh = sshbatch_argv(h, t->ssh, (const char *const *)argv, err);
	argvcopy_free(argv);
	return ssh;
}

static char **
command_for(struct taskrun *t, const char *host, const char *vg,
    const char *const *words, struct err *err)
{
	const char *script = taskrun_text(t, "%s%s%s%s%s%s%s%s%s%s%s%s",
	    connect_sh, host_drbd_sh, host_iscsi_sh, host_lvm_sh,
	    host_lvm_changes_sh, host_file_sh, host_zfs_sh, host_data_sh,
	    host_move_sh, host_record_sh, host_update_sh, host_sh);
	char **there = add_words(argvcopy_new(TOOL_ARGV("sh", "-c", script,
				     "xendeck-host")),
	    t, vg, words);
	char **argv =
	    hostcall_command(t, host, (const char *const *)there, err);

	argvcopy_free(there);
	return argv;
}

int
hostcall_start(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	const char *layer[HOSTCALL_FIELDS] = { NULL };
	char **argv;
	int rc;

	*tool = TOOL_NONE;
	if (words[1] != NULL && is_served(words[1])) {
		if (!hostcall_layer(layer, t, words[1]))
			return err_set(err, ERR_FAILED,
			    "no storage server offers %s", words[1]);
		host = layer[1];
	}
	argv = command_for(t, host, layer[0], words, err);
	if (argv == NULL)
		return -1;
	rc = tool_start(tool, host, (const char *const *)argv, mode, err);
	argvcopy_free(argv);
	return rc;
}

const char *
hostcall_with(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	const char *answer = NULL;
	struct tool tool;
	struct buf out;

	buf_init(&out, TOOL_OUTPUT_MAX);
	if (hostcall_start(&tool, t, host, words, SPAWN_PIPES, err) == 0) {
		tool.insist = how.insist;
		tool.stall_ms += how.more_ms + how.bytes / HOSTCALL_BYTES_MS;
		if (tool_talk(&tool, how.input, &out, err) == 0)
			answer = out.len == 0 ?
			    "" :
			    arena_strndup(&t->mem, out.p,
				out.len - (out.p[out.len - 1] == '\n'));
		else if (err != NULL && tool.status == SSH_FAILED)
			err->kind = ERR_UNREACHABLE;
	}
	tool_free(&tool);
	buf_free(&out);
	return answer;
}

const char *
hostcall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_with(t, host, words, (struct hostcall_how){ 0 }, err);
}
