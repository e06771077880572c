/* Pacemaker's fencer hands a fence to one of the hosts, and does not notice if
 * that host leaves. It waits for over 20 minutes then, in which Pacemaker
 * starts no guard and admits no host. A restart of the fencer fails the fence,
 * and Pacemaker asks again: fail_incompletable_fencing() in its
 * controld_fencing.c. */
#include "backends/ha/stalled_fence.h"

#include <syslog.h>

#include "backends/fence/peer_probe.h"
#include "backends/hosts/servercall.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

/* A fence that fails is repeated, with short gaps between the agent's runs. */
enum { LOOKS = 3, PAUSE_MS = 8000 };

static bool
answers(const char *expected, struct hostexec host, const char *const *words)
{
	struct arena mem = { NULL };
	struct err unknown = { 0 };
	bool does =
	    str_same(servercall_with(&mem, host, words, NULL, 0, &unknown),
		expected);

	arena_free(&mem);
	return does;
}

static bool
runs_no_agent(const struct conf *conf, uint32_t host)
{
	struct err unknown = { 0 };

	return conf_is_server(conf, host) ||
	    peer_probe_member(conf, host, &unknown) == 0 ||
	    answers("idle", HOSTEXEC_AT(conf, host), TOOL_ARGV("ha_fencer"));
}

static bool
is_stalled(const struct conf *conf)
{
	const uint32_t self = conf_self(conf);

	if (!answers("yes", HOSTEXEC_AT(conf, self),
		TOOL_ARGV("ha_awaits_fence", conf->hosts[self].name)))
		return false;
	for (uint32_t i = 0; i < conf->nhosts; i++)
		if (!runs_no_agent(conf, i))
			return false;
	return true;
}

void
stalled_fence_retry(const struct conf *conf)
{
	for (int look = 0; look < LOOKS; look++) {
		if (look > 0)
			tool_sleep(PAUSE_MS, NULL);
		if (!is_stalled(conf))
			return;
	}
	openlog("xendeck-fence", LOG_PID, LOG_DAEMON);
	syslog(LOG_WARNING, "no host carries out the pending fence: %s",
	    answers("ended", HOSTEXEC_AT(conf, conf_self(conf)),
		TOOL_ARGV("ha_end_fencer")) ?
		"Pacemaker will ask again" :
		"pacemaker-fenced could not be restarted");
}
