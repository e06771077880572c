/* Commands that join two hosts. */
#define _GNU_SOURCE /* strcasestr */
#include "backends/pool/hostpair.h"

#include <inttypes.h>
#include <string.h>

#include "backends/os/argvcopy.h"
#include "backends/pool/hostcall.h"
#include "core/base/hash.h"
#include "core/base/quote.h"
#include "core/base/sshopts.h"

#define UNLIMITED (SIZE_MAX / 4)
/* Before an ssh whose output goes to another program. */
#define SKIP_LOGIN TOOL_ARGV("sh", "-c", skip_login_sh, TOOL_MARK)

extern const char prefer_aes_sh[], skip_login_sh[];

static bool
is_one_host(struct taskrun *t)
{
	return strcmp(t->args.source, t->args.target) == 0;
}

bool
hostpair_is_carried(struct taskrun *t)
{
	return !is_one_host(t) && t->args.move.login[0] == '\0';
}

const char *const *
hostpair_join(struct taskrun *t, const char *const *a, const char *const *b)
{
	size_t first = argvcopy_count(a), second = argvcopy_count(b);
	const char **all =
	    arena_array(&t->mem, first + second + 1, sizeof *all);

	memcpy(all, a, first * sizeof *all);
	memcpy(all + first, b, second * sizeof *all);
	return all;
}

static const char *
quoted(struct taskrun *t, const char *const *argv,
    int (*quote)(struct buf *out, const char *const argv[]))
{
	struct buf line = BUF_INIT(UNLIMITED);
	const char *text;

	quote(&line, argv);
	text = arena_strdup(&t->mem, line.p);
	buf_free(&line);
	return text;
}

const char *
hostpair_quote(struct taskrun *t, const char *const *argv)
{
	return quoted(t, argv, quote_argv);
}

/* The options and the address. Guard's rounds share a login, for which they
 * would otherwise pay more than for their data. A first copy has one of its
 * own. Ours come after the user's options, as ssh takes the first value. */
static const char *
login_of(struct taskrun *t)
{
	const char *login = t->args.move.login;
	const char *address = strrchr(login, ' ');

	if (!t->args.replica.scheduled || t->args.replica.first ||
	    address == NULL)
		return login;
	return taskrun_text(t, "%.*s" SSHOPTS_ROUNDS "%016" PRIx64 "%s",
	    (int)(address - login), login,
	    hash_more(HASH_START, login, strlen(login)), address);
}

/* Whether the options of migration_ssh may choose a cipher. */
static bool
may_choose_cipher(struct taskrun *t)
{
	const char *const *words = hostcall_words(t, t->args.move.login);

	for (; *words != NULL; words++)
		if (strcasestr(*words, "Ciphers") != NULL ||
		    ((*words)[0] == '-' && strpbrk(*words, "cF") != NULL &&
			(*words)[1] != 'o'))
			return true;
	return false;
}

/* The words of a login at the other host, up to ssh's further options. */
static const char *const *
begin_ssh(struct taskrun *t)
{
	if (may_choose_cipher(t))
		return hostpair_join(t, SKIP_LOGIN, TOOL_ARGV("ssh"));
	return hostpair_join(t,
	    TOOL_ARGV("sh", "-c",
		taskrun_text(t, "%s%s", prefer_aes_sh, skip_login_sh),
		TOOL_MARK),
	    hostcall_words(t, "ssh" SSHOPTS_AES));
}

/* As for xl migrate: no prompt, and a dead link ends it within half a minute.
 */
const char *const *
hostpair_reach(struct taskrun *t, const char *const *argv)
{
	const char *const *ssh;

	if (is_one_host(t))
		return hostpair_join(t, argv, TOOL_ARGV(NULL));
	ssh = hostcall_words(t,
	    taskrun_text(t, "-T" SSHOPTS_PEER " %s", login_of(t)));
	return hostpair_join(t, hostpair_join(t, begin_ssh(t), ssh),
	    TOOL_ARGV(taskrun_text(t, TOOL_OPENING "%s",
		quoted(t, argv, quote_for_login))));
}

const char *
hostpair_line(struct taskrun *t, const char *host, const char *const *argv,
    struct err *err)
{
	char **words = hostexec_argv(HOSTEXEC_OF(t, host), argv, err);
	const char *line;

	if (words == NULL)
		return NULL;
	argv = (const char *const *)words;
	if (strcmp(argv[0], "ssh") == 0)
		argv = hostpair_join(t, SKIP_LOGIN, argv);
	line = hostpair_quote(t, argv);
	argvcopy_free(words);
	return line;
}
