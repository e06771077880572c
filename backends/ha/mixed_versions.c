/* Lets a host with an older Pacemaker rejoin, as Debian 12 beside 13 must.
 *
 * Pacemaker admits no node whose feature set is below that of its coordinator,
 * the DC, which also writes its feature set into the CIB. So once the newer
 * host has run alone, it must stop until the older one leads, and take over
 * that host's CIB. Corosync and the VMs keep running. */
#include "backends/ha/mixed_versions.h"

#include <string.h>

#include "backends/hosts/servercall.h"
#include "backends/journal/journal.h"
#include "backends/journal/local_state.h"
#include "backends/step/tool.h"
#include "core/base/str.h"

enum { POLL_MS = 2000, JOBS_MS = 60000, LEAD_MS = 120000 };

struct yielding {
	struct hostexec self, peer;
	struct arena mem;
	struct err *err;
};

static const char *
call(struct yielding *y, struct hostexec to, const char *const *words)
{
	return servercall_with(&y->mem, to, words, NULL, 0, y->err);
}

static bool
is_kept_out(struct yielding *y)
{
	const char *ours = call(y, y->self, TOOL_ARGV("ha_feature_set"));

	return ours != NULL && ours[0] != '\0' &&
	    str_same(call(y, y->peer, TOOL_ARGV("ha_is_kept_out", ours)),
		"yes");
}

/* They would not outlast guard's move. */
static bool
runs_jobs(void)
{
	const struct ledger_filter recent = { .only_open = true };
	struct ledger_job *v;
	struct err ignored = { 0 };
	struct local_state s;
	bool runs = false;
	size_t n;

	if (local_state_init(&s, NULL) != 0 ||
	    local_state_rank(&s) != LOCAL_STATE_GUARD)
		return false;
	if (journal_read(s.journal, &recent, &v, &n, &ignored) != 0)
		return true;
	for (size_t i = 0; i < n; i++)
		runs |= v[i].live && v[i].ended_ms == 0;
	journal_read_free(v, n);
	return runs;
}

static int
await_idle(struct err *err)
{
	for (int64_t end = tool_now_ms() + JOBS_MS; runs_jobs();
	     tool_sleep(POLL_MS, NULL))
		if (tool_now_ms() > end)
			return err_set(err, ERR_FAILED, "jobs are running");
	return 0;
}

static int
take_cib(struct yielding *y)
{
	int64_t end = tool_now_ms() + LEAD_MS;
	const char *cib;

	while ((cib = call(y, y->peer, TOOL_ARGV("ha_joined_cib"))) == NULL) {
		if (tool_now_ms() > end)
			return -1;
		tool_sleep(POLL_MS, NULL);
	}
	if (servercall_with(&y->mem, y->self, TOOL_ARGV("ha_put_cib"), cib,
		strlen(cib), y->err) == NULL)
		return -1;
	return 0;
}

static int
step_aside(struct yielding *y)
{
	int rc =
	    call(y, y->self, TOOL_ARGV("ha_pause")) != NULL ? take_cib(y) : -1;

	return call(y, y->self, TOOL_ARGV("ha_unpause")) != NULL ? rc : -1;
}

int
mixed_versions_yield(const struct conf *conf, uint32_t peer, struct err *err)
{
	struct yielding y = { HOSTEXEC_AT(conf, conf_self(conf)),
		HOSTEXEC_AT(conf, peer), .err = err };
	int rc = 0;

	if (is_kept_out(&y))
		rc = await_idle(err) == 0 ? step_aside(&y) : -1;
	arena_free(&y.mem);
	return rc;
}
