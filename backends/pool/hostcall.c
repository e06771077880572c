/* The operations of host.sh. A step sends the drivers once, to a shell that
 * then takes its requests. */
#include "backends/pool/hostcall.h"

#include <poll.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/step/stepwait.h"
#include "core/base/items.h"
#include "core/base/quote.h"
#include "core/config/poolkind.h"

extern const char connect_sh[], host_drbd_sh[], host_iscsi_sh[], host_lvm_sh[],
    host_mirror_sh[], host_file_sh[], host_zfs_sh[], host_data_sh[],
    host_lvm_changes_sh[], host_lvm_stamp_sh[], host_move_sh[],
    host_record_sh[], host_update_sh[], host_lock_sh[], host_test_sh[],
    host_heal_sh[], host_iso_sh[], host_pci_sh[], host_store_sh[], needs_sh[],
    host_crypt_sh[], sharemounts_sh[], host_sh[];

static const char *const drivers[] = { connect_sh, host_drbd_sh, host_iscsi_sh,
	host_lvm_sh, host_mirror_sh, host_lvm_changes_sh, host_lvm_stamp_sh,
	host_file_sh, host_zfs_sh, host_data_sh, host_move_sh, host_record_sh,
	host_update_sh, host_lock_sh, host_test_sh, host_heal_sh, host_iso_sh,
	host_pci_sh, host_store_sh, host_crypt_sh, needs_sh, sharemounts_sh,
	host_sh, NULL };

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

void
hostcall_split(const char **fields, size_t n, struct taskrun *t,
    const char *line)
{
	for (size_t i = 0; i < n; i++, line = items_next(line, "\t"))
		fields[i] = arena_strndup(&t->mem, line, strcspn(line, "\t"));
}

bool
hostcall_layer(const char *fields[HOSTCALL_FIELDS], struct taskrun *t,
    const char *path)
{
	const char *line = find_line(t->args.volume.layers, path);

	if (line != NULL)
		hostcall_split(fields, HOSTCALL_FIELDS, t, line);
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

/* As one line, it needs no further shell to decode it after the login. */
const char *
hostcall_script(struct taskrun *t, const char *text, const char *lead)
{
	struct buf line = BUF_INIT(TOOL_OUTPUT_MAX);

	quote_as_line(&line, text, lead);
	text = arena_strdup(&t->mem, line.p);
	buf_free(&line);
	return text;
}

bool
hostcall_is_off(const struct taskrun *t, const char *host)
{
	const struct step_texts off = t->args.recovery.off;

	for (size_t i = 0; i < off.n; i++)
		if (strcmp(off.v[i], host) == 0)
			return true;
	return false;
}

/* Returns the words for the host that does the operation, which becomes *host.
 * For argvcopy_free; or NULL and why. */
static char **
route(struct taskrun *t, const char **host, const char *const *words,
    struct err *err)
{
	const char *layer[HOSTCALL_FIELDS] = { NULL };
	char **argv;

	if (words[1] != NULL && is_served(words[1])) {
		if (!hostcall_layer(layer, t, words[1])) {
			err_set(err, ERR_FAILED, "no storage server offers %s",
			    words[1]);
			return NULL;
		}
		*host = layer[1];
	}
	if (hostcall_is_off(t, *host)) {
		err_set(err, ERR_UNREACHABLE, "%s is off", *host);
		return NULL;
	}
	/* On its server, /dev/iscsi/PORTAL/NAME is the LV xdlun.NAME. */
	for (argv = argvcopy_new(TOOL_ARGV(NULL)); *words != NULL; words++)
		argv = argvcopy_add(argv,
		    layer[0] != NULL && is_served(*words) ?
			taskrun_text(t, "/dev/%s/xdlun.%s", layer[0],
			    strrchr(*words, '/') + 1) :
			*words);
	return argv;
}

int
hostcall_begin(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	char **routed = route(t, &host, words, err);
	int rc = -1;

	*tool = TOOL_NONE;
	if (routed != NULL)
		rc = hostexec_script(tool, HOSTEXEC_OF(t, host), drivers,
		    (const char *const *)routed, mode, err);
	argvcopy_free(routed);
	return rc;
}

int
hostcall_start(struct tool *tool, struct taskrun *t, const char *host,
    const char *const *words, enum spawn_mode mode, struct err *err)
{
	if (hostcall_begin(tool, t, host, words, mode, err) != 0)
		return -1;
	return tool_await_mark(tool, err);
}

struct hostshell *
hostcall_ask(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	char **routed = route(t, &host, words, err);
	struct hostshell *s = routed != NULL ?
	    hostshell_on(HOSTEXEC_OF(t, host), drivers, err) :
	    NULL;

	if (s != NULL)
		hostshell_send(s, (const char *const *)routed, how);
	argvcopy_free(routed);
	return s;
}

/* Returns as hostshell_finish does. */
static int
read_answer(const char **answer, struct taskrun *t, const char *host,
    struct hostshell *s, struct err *err)
{
	const char *line;
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);
	int rc = 0;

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
hostcall_once(struct taskrun *t, const char *host, const char *const *words,
    struct hostcall_how how, struct err *err)
{
	struct hostshell *s = hostcall_ask(t, host, words, how, err);
	const char *answer = NULL;

	if (s != NULL)
		read_answer(&answer, t, host, s, err);
	return answer;
}

const char *
hostcall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return hostcall_with(t, host, words, (struct hostcall_how){ 0 }, err);
}
