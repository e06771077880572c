/* Runs server.sh. It is apart from the pool drivers, which every storage step
 * sends. */
#include "backends/hosts/servercall.h"

#include "core/base/mem.h"

extern const char survey_sh[], grub_sh[], uplink_sh[], ha_sh[], mirror_sh[],
    store_sh[], guestlogs_sh[], server_sh[];

const char *
servercall_with(struct arena *mem, struct hostexec to, const char *const *words,
    const void *input, size_t n, struct err *err)
{
	struct tool tool;
	const char *answer = NULL;
	struct buf out = BUF_INIT(HOSTSETUP_MAX);

	if (hostexec_script(&tool, to,
		TOOL_ARGV(survey_sh, grub_sh, uplink_sh, ha_sh, mirror_sh,
		    store_sh, guestlogs_sh, server_sh),
		words, SPAWN_PIPES, err) == 0 &&
	    tool_write(&tool, input, n, err) == 0 &&
	    tool_finish(&tool, &out, err) == 0)
		answer = out.len == 0 ?
		    "" :
		    arena_strndup(mem, out.p,
			out.len - (out.p[out.len - 1] == '\n'));
	else if (tool.status == TOOL_SSH_FAILED)
		err->kind = ERR_UNREACHABLE;
	tool_free(&tool);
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
servercall_survey(struct server *s, struct arena *mem, struct hostexec to,
    const char *peer, struct err *err)
{
	const char *disk = s->goal.disk != NULL ? s->goal.disk : "";
	const char *text = servercall_with(mem, to,
	    peer != NULL ? TOOL_ARGV("ha_survey", peer) :
			   TOOL_ARGV("survey", disk),
	    NULL, 0, err);
	char *lines;
	int rc;

	if (text == NULL)
		return -1;
	lines = x_asprintf("%s\n", text);
	rc = server_read(s, mem, arena_strdup(mem, lines), err);
	x_free(lines);
	return rc == 0 ? 0 : err_prefix(err, "%s", to.host);
}
