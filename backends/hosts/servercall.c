/* Runs server.sh. It is apart from the pool drivers, which every storage step
 * sends. */
#include "backends/hosts/servercall.h"

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"

extern const char survey_sh[], ha_sh[], server_sh[];

static char **
command_for(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	char **there = argvcopy_new(TOOL_ARGV("sh", "-c",
	    taskrun_text(t, "%s%s%s", survey_sh, ha_sh, server_sh),
	    "xendeck-setup"));
	char **argv;

	for (; *words != NULL; words++)
		there = argvcopy_add(there, *words);
	argv = hostcall_command(t, host, (const char *const *)there, err);
	argvcopy_free(there);
	return argv;
}

const char *
servercall_with(struct taskrun *t, const char *host, const char *const *words,
    const void *input, size_t n, struct err *err)
{
	char **argv = command_for(t, host, words, err);
	struct tool tool = TOOL_NONE;
	const char *answer = NULL;
	struct buf out;

	buf_init(&out, HOSTSETUP_MAX);
	if (argv != NULL &&
	    tool_start(&tool, host, (const char *const *)argv, SPAWN_PIPES,
		err) == 0 &&
	    (n == 0 || tool_write(&tool, input, n, err) == 0) &&
	    tool_finish(&tool, &out, err) == 0)
		answer = out.len == 0 ?
		    "" :
		    arena_strndup(&t->mem, out.p,
			out.len - (out.p[out.len - 1] == '\n'));
	else if (tool.status == TOOL_SSH_FAILED)
		err->kind = ERR_UNREACHABLE;
	tool_free(&tool);
	buf_free(&out);
	argvcopy_free(argv);
	return answer;
}

const char *
servercall(struct taskrun *t, const char *host, const char *const *words,
    struct err *err)
{
	return servercall_with(t, host, words, NULL, 0, err);
}

static int
survey(struct server *s, struct taskrun *t, const char *host,
    const char *const *words, struct err *err)
{
	const char *text = servercall(t, host, words, err);

	if (text == NULL)
		return -1;
	if (server_read(s, &t->mem, taskrun_text(t, "%s\n", text), err) != 0)
		return err_prefix(err, "%s", host);
	return 0;
}

int
servercall_survey(struct server *s, struct taskrun *t, const char *host,
    struct err *err)
{
	return survey(s, t, host,
	    TOOL_ARGV("survey", s->goal.disk != NULL ? s->goal.disk : ""), err);
}

int
servercall_survey_ha(struct server *s, struct taskrun *t, const char *host,
    const char *peer, struct err *err)
{
	return survey(s, t, host, TOOL_ARGV("ha_survey", peer), err);
}
