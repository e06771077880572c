/* Moves guard to another host through Pacemaker, once no job runs. */
#include "backends/ha/move_guard.h"

#include <stdio.h>

#include "backends/fence/peer_routes.h"
#include "backends/step/tool.h"
#include "core/model/pacemaker.h"

enum { LOOK_MS = 3000, JOBS_HOURS = 12, MOVE_MS = 10 * 60 * 1000 };

/* The new guard could not see which VMs they work on. */
static int
await_jobs(const struct local_state *s, struct err *err)
{
	struct journal_copy *journal = journal_copy_open(s->journal, err);
	int64_t end = tool_now_ms() + JOBS_HOURS * INT64_C(3600000);
	int64_t running = journal != NULL ? 1 : -1;

	puts("Waiting for the running jobs.");
	fflush(stdout);
	while (running > 0 && tool_now_ms() < end &&
	    tool_sleep(LOOK_MS, err) == 0)
		running = journal_copy_running(journal, err);
	journal_copy_close(journal);
	if (running > 0)
		return err_set(err, ERR_FAILED, "jobs still run after %d hours",
		    JOBS_HOURS);
	return (int)running;
}

/* The constraint expires if this process dies. */
int
move_guard_here(const struct local_state *s, const struct conf *conf,
    struct err *err)
{
	const char *name = conf->hosts[conf_self(conf)].name;
	int64_t end;

	if (await_jobs(s, err) != 0)
		return -1;
	if (local_state_rank(s) == LOCAL_STATE_GUARD)
		return 0;
	if (tool_run(TOOL_ARGV("crm_resource", "-r", PACEMAKER_GUARD, "--move",
			 "--node", name, "--lifetime=PT15M"),
		NULL, NULL, 0, err) != 0)
		return -1;
	for (end = tool_now_ms() + MOVE_MS;
	     local_state_rank(s) != LOCAL_STATE_GUARD && tool_now_ms() < end;)
		tool_sleep(LOOK_MS, NULL);
	if (tool_run(TOOL_ARGV("crm_resource", "-r", PACEMAKER_GUARD, "--clear",
			 "--node", name),
		NULL, NULL, 0, err) != 0)
		return -1;
	if (local_state_rank(s) != LOCAL_STATE_GUARD)
		return err_set(err, ERR_FAILED,
		    "Pacemaker did not move guard here; see xendeck ha status");
	return 0;
}

/* systemd refuses a second unit of that name while the first one waits. */
static void
ask(void *routes, int fd)
{
	(void)fd;
	peer_routes_run(routes,
	    TOOL_ARGV("systemd-run", "--quiet", "--collect",
		"--unit=xendeck-take-guard", "-p", "User=root", "env",
		"xendeck", "ha-node", "take-guard"),
	    NULL, &(struct err){ 0 });
}

void
move_guard_to(const struct conf *conf, uint32_t host)
{
	struct peer_routes routes;
	struct spawn child;

	peer_routes_find(&routes, conf, host);
	spawn_reap_ended();
	if (spawn_fork(&child, ask, &routes, NULL) == 0)
		spawn_leave(&child);
}
