/* Operations on hosts. They go through OpenSSH's ssh, apart from the console's
 * own connections, and share one login per host. A step sends the drivers
 * once, to a shell that then takes its requests. */
#include "backends/pool/hostcall.h"

#include <poll.h>
#include <string.h>

#include "backends/observe/link.h"
#include "backends/os/argvcopy.h"
#include "backends/ssh/sshbatch.h"
#include "backends/step/stepwait.h"
#include "core/base/quote.h"
#include "core/config/poolkind.h"

extern const char connect_sh[], host_drbd_sh[], host_iscsi_sh[], host_lvm_sh[],
    host_file_sh[], host_zfs_sh[], host_data_sh[], host_lvm_changes_sh[],
    host_move_sh[], host_record_sh[], host_update_sh[], host_lock_sh[],
    host_test_sh[], host_iso_sh[], host_pci_sh[], host_sh[];

enum { RETRY_MS = 1000 };

static bool
is_served(const char *path)
{
	return pooldriver_of(path)->access == POOL_SERVED;
}

/* What follows "DIRECTORY\t" in a line of that key; or NULL. */
static const char *
find_line(struct step_texts lines, const char *path)
{
	const char *slash = strrchr(path, '/');
	size_t n = slash != NULL ? (size_t)(slash - path) : 0;

	for (size_t i = 0; i < lines.n; i++)
		if (strncmp(lines.v[i], path, n) == 0 && lines.v[i][n] == '\t')
			return lines.v[i] + n + 1;
	return NULL;
}

bool
hostcall_layer(const char *fields[HOSTCALL_FIELDS], struct taskrun *t,
    const char *path)
{
	const char *line = find_line(t->args.volume.layers, path);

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
	const char *line = find_line(t->args.volume.sharers, path);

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

/* As one line, it needs no further shell to decode it after the login. */
const char *
hostcall_script(struct taskrun *t, const char *text, const char *lead)
{
	struct buf line;

	buf_init(&line, TOOL_OUTPUT_MAX);
	quote_as_line(&line, text, lead);
	text = arena_strdup(&t->mem, line.p);
	buf_free(&line);
	return text;
}

static bool
uses_sudo(const struct taskrun *t, const char *host)
{
	uint32_t i = conf_find_host(t->conf, host);

	return i != CONF_NO_HOST && conf_wants_sudo(&t->conf->hosts[i]);
}

static const char *
join_drivers(struct taskrun *t)
{
	static const char *const parts[] = { connect_sh, host_drbd_sh,
		host_iscsi_sh, host_lvm_sh, host_lvm_changes_sh, host_file_sh,
		host_zfs_sh, host_data_sh, host_move_sh, host_record_sh,
		host_update_sh, host_lock_sh, host_test_sh, host_iso_sh,
		host_pci_sh, host_sh };
	const char *script;
	struct buf all;

	buf_init(&all, TOOL_OUTPUT_MAX);
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		buf_puts(&all, parts[i]);
	script = arena_strdup(&t->mem, all.p);
	buf_free(&all);
	return script;
}

/* sudo logs its command line, so there the drivers lead standard input. That
 * costs a process. A script that is cut short only defines functions. */
static int
start_drivers(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	const char *script = join_drivers(t);
	bool as_input = uses_sudo(t, host);
	const char *loader = as_input ?
	    taskrun_text(t,
		"eval \"$(dd bs=%zu count=1 iflag=fullblock status=none)\"",
		strlen(script)) :
	    taskrun_text(t, "eval \"$(printf %%b '%s')\"",
		hostcall_script(t, script, "\\0"));
	char **there = add_words(argvcopy_new(TOOL_ARGV("sh", "-c", loader,
				     "xendeck-host")),
	    t, NULL, words);
	char **argv =
	    hostcall_command(t, host, (const char *const *)there, err);
	int rc = -1;

	if (argv != NULL)
		rc = tool_start(tool, host, (const char *const *)argv, mode,
		    err);
	/* The recovery after a cancel needs its shell too. */
	tool->insist = true;
	if (rc == 0 && as_input)
		rc = tool_write(tool, script, strlen(script), err);
	tool->insist = false;
	argvcopy_free(argv);
	argvcopy_free(there);
	return rc;
}

/* Returns the words for the host that does the operation, which becomes *host.
 * For argvcopy_free; or NULL and why. */
static char **
route(struct taskrun *t, const char **host, const char *const *words,
    struct err *err)
{
	const char *layer[HOSTCALL_FIELDS] = { NULL };

	if (words[1] != NULL && is_served(words[1])) {
		if (!hostcall_layer(layer, t, words[1])) {
			err_set(err, ERR_FAILED, "no storage server offers %s",
			    words[1]);
			return NULL;
		}
		*host = layer[1];
	}
	return add_words(argvcopy_new(TOOL_ARGV(NULL)), t, layer[0], words);
}

int
hostcall_start(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	char **routed = route(t, &host, words, err);
	int rc = -1;

	*tool = TOOL_NONE;
	if (routed != NULL)
		rc = start_drivers(tool, t, host, (const char *const *)routed,
		    mode, err);
	argvcopy_free(routed);
	return rc;
}

static struct hostshell *
shell_on(struct taskrun *t, const char *host, struct err *err)
{
	struct hostshell *s = hostshell_idle(host);
	struct tool tool = TOOL_NONE;
	char mark[HOSTSHELL_MARK];

	if (s != NULL)
		return s;
	hostshell_draw_mark(mark);
	if (start_drivers(&tool, t, host, TOOL_ARGV("serve", mark), SPAWN_PIPES,
		err) == 0)
		return hostshell_new(host, mark, &tool);
	tool_free(&tool);
	return NULL;
}

static void
release(void *lock)
{
	poollock_release(lock);
}

struct hostshell *
hostcall_ask(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	char **routed = route(t, &host, words, err);
	struct hostshell *s = routed != NULL ? shell_on(t, host, err) : NULL;

	if (s != NULL)
		hostshell_send(s,
		    &(struct hostshell_request){
			.words = (const char *const *)routed,
			.input = how.input,
			.insist = how.insist,
			.stall_ms = TOOL_STALL_MS + how.more_ms +
			    how.bytes / HOSTCALL_BYTES_MS,
			.on_slow = how.lock != NULL ? release : NULL,
			.arg = how.lock });
	argvcopy_free(routed);
	return s;
}

/* Returns as hostshell_finish does. */
static int
read_answer(const char **answer, struct taskrun *t, const char *host,
    struct hostshell *s, struct err *err)
{
	const char *line;
	struct buf out;
	int rc = 0;

	buf_init(&out, TOOL_OUTPUT_MAX);
	while (rc == 0 && (line = hostshell_line(s)) != NULL)
		rc = buf_printf(&out, "%s\n", line);
	if (rc != 0) {
		hostshell_abandon(s);
		err_set(err, ERR_FAILED, "%s: its output is too long", host);
	} else if ((rc = hostshell_finish(s, err)) == 0) {
		*answer = out.len == 0 ?
		    "" :
		    arena_strndup(&t->mem, out.p, out.len - 1);
	}
	buf_free(&out);
	return rc;
}

/* Makes the calls that are due. Those that find a lock taken stay so; returns
 * whether there is one. */
static bool
try_calls(struct taskrun *t, struct hostcall *calls, bool *due, size_t n)
{
	struct hostshell **shells = arena_array(&t->mem, n, sizeof *shells);
	bool any = false;

	for (size_t i = 0; i < n; i++)
		if (due[i])
			shells[i] = hostcall_ask(t, calls[i].host,
			    calls[i].words, calls[i].how, &calls[i].err);
	for (size_t i = 0; i < n; i++) {
		due[i] = shells[i] != NULL &&
		    read_answer(&calls[i].answer, t, calls[i].host, shells[i],
			&calls[i].err) == HOSTSHELL_BUSY;
		any |= due[i];
	}
	return any;
}

int
hostcall_all(struct taskrun *t, struct hostcall *calls, size_t n,
    struct err *err)
{
	int64_t end = tool_now_ms() + HOSTCALL_LOCK_MS;
	bool *due = arena_array(&t->mem, n, sizeof *due);

	for (size_t i = 0; i < n; i++) {
		calls[i].answer = NULL;
		due[i] = true;
	}
	while (try_calls(t, calls, due, n) && tool_now_ms() < end)
		poll(NULL, 0, RETRY_MS);
	stepwait_end();
	for (size_t i = 0; i < n; i++)
		if (calls[i].answer == NULL) {
			if (err != NULL)
				*err = calls[i].err;
			return -1;
		}
	return 0;
}

const char *
hostcall_with(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	struct hostcall call = { host, words, .how = how };

	hostcall_all(t, &call, 1, err);
	return call.answer;
}

const char *
hostcall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_with(t, host, words, (struct hostcall_how){ 0 }, err);
}
