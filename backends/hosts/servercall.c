/* Runs server.sh. It is apart from the pool drivers, which every storage step
 * sends. */
#include "backends/hosts/servercall.h"

#include "core/base/mem.h"
#include "core/commands/blockscript.h"

extern const char survey_sh[], grub_sh[], uplink_sh[], ha_sh[], mirror_sh[],
    store_sh[], guestlogs_sh[], programs_sh[], server_sh[];

static int
run(struct buf *out, struct hostexec to, const char *const *words,
    const void *input, size_t n, int64_t stall_ms, struct err *err)
{
	char *installer = blockscript_installer();
	struct tool tool;
	int rc = hostexec_script(&tool, to,
	    TOOL_ARGV(installer, survey_sh, grub_sh, uplink_sh, ha_sh,
		mirror_sh, store_sh, guestlogs_sh, programs_sh, server_sh),
	    words, SPAWN_PIPES, err);

	if (rc == 0)
		rc = tool_write(&tool, input, n, err);
	tool.stall_ms = stall_ms;
	if (rc == 0)
		rc = tool_finish(&tool, out, err);
	if (rc != 0 && tool.status == TOOL_SSH_FAILED)
		err->kind = ERR_UNREACHABLE;
	tool_free(&tool);
	x_free(installer);
	return rc;
}

int
servercall_raw(struct buf *out, struct hostexec to, const char *const *words,
    const struct buf *input, int64_t stall_ms, struct err *err)
{
	return run(out, to, words, input != NULL ? input->p : NULL,
	    input != NULL ? input->len : 0, stall_ms, err);
}

const char *
servercall_with(struct arena *mem, struct hostexec to, const char *const *words,
    const void *input, size_t n, struct err *err)
{
	const char *answer = NULL;
	struct buf out = BUF_INIT(HOSTSETUP_MAX);

	if (run(&out, to, words, input, n, TOOL_STALL_MS, err) == 0)
		answer = out.len == 0 ?
		    "" :
		    arena_strndup(mem, out.p,
			out.len - (out.p[out.len - 1] == '\n'));
	buf_free(&out);
	return answer;
}

const char *
servercall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return servercall_with(&t->mem, HOSTEXEC_OF(t, host), words, NULL, 0,
	    err);
}

int
servercall_facts(struct server *s, struct arena *mem, struct hostexec to,
    const char *const *words, struct err *err)
{
	const char *text = servercall_with(mem, to, words, NULL, 0, err);
	char *lines;
	int rc;

	if (text == NULL)
		return -1;
	lines = x_asprintf("%s\n", text);
	rc = server_read(s, mem, arena_strdup(mem, lines), err);
	x_free(lines);
	return rc == 0 ? 0 : err_prefix(err, "%s", to.host);
}

int
servercall_survey(struct server *s, struct arena *mem, struct hostexec to,
    const char *peer, struct err *err)
{
	const char *disk = s->goal.disk != NULL ? s->goal.disk : "";

	return servercall_facts(s, mem, to,
	    peer != NULL ? TOOL_ARGV("ha_survey", peer) :
			   TOOL_ARGV("survey", disk),
	    err);
}
