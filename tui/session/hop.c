/* Connects forwarded commands to backends/ha. */
#include "tui/session/hop.h"

#include <stdlib.h>

#include "backends/hasync/forward_command.h"
#include "backends/observe/link.h"
#include "backends/ssh/sshargs.h"
#include "tui/session/hanode.h"
#include "tui/term/words.h"

static enum forward_command_pace
pace_of(const struct hop *h)
{
	if (h->is_urgent)
		return FORWARD_COMMAND_URGENT;
	return h->is_brisk ? FORWARD_COMMAND_BRISK : FORWARD_COMMAND_PATIENT;
}

int
hop_find(struct hop *h, struct err *err)
{
	h->host = conf_self(h->conf);
	h->has_guard = h->host != CONF_NO_HOST && hanode_runs_guard();
	if (!h->has_guard)
		h->host = forward_command_find(h->conf, pace_of(h),
		    &h->has_guard, err);
	return h->host != CONF_NO_HOST ? 0 : -1;
}

int
hop_run(const struct hop *h, const char *const *words, bool reads,
    struct err *err)
{
	return forward_command_run(h->conf, h->host, words, reads, pace_of(h),
	    err);
}

void
hop_shell(struct words *out, const struct conf_host *host)
{
	const char *shell = getenv("SHELL");
	struct sshargs ssh;

	if (link_is_local(host)) {
		words_append(out, shell != NULL ? shell : "/bin/sh");
		return;
	}
	sshargs_init(&ssh);
	sshargs_host(&ssh, host);
	for (size_t i = 0; i < ssh.n; i++)
		words_append(out, ssh.v[i]);
	sshargs_free(&ssh);
}
