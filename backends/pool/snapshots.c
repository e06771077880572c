/* Snapshots of one instant. A note is made before the guest is frozen or
 * paused, so that a later step can undo either after any crash.
 *
 * The other hosts of a shared group keep the disks active, so that a failover
 * can start the VM at any moment. They write nothing while it runs here, which
 * snapshots_check verifies. */
#include "backends/pool/snapshots.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/disk.h"
#include "backends/pool/guests.h"
#include "backends/pool/hostpair.h"
#include "backends/pool/iscsi.h"
#include "backends/pool/volume.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/base/str.h"
#include "core/config/poolkind.h"
#include "core/model/backupstate.h"
#include "core/xen/progress.h"

/* A mirrored VM with a failed disk runs on the peer of the host that is read.
 */
static const char *
guest_host(const struct taskrun *t)
{
	bool is_backup = t->args.backup.records[0] != '\0';

	return is_backup && t->args.source[0] != '\0' ? t->args.source :
							t->args.host;
}

/* name: freeze or thaw. A cancel does not interrupt it. */
static int
run_hook(struct taskrun *t, const char *name, const char *command,
    struct err *err)
{
	struct tool hook;
	int rc;

	setenv("XENDECK_VM", t->args.vm, 1);
	setenv("XENDECK_HOST", guest_host(t), 1);
	rc = tool_start(&hook,
	    taskrun_text(t, "the %s hook of %s failed", name, t->args.vm),
	    TOOL_ARGV("timeout", "-k", "5", "120", "sh", "-c", command),
	    SPAWN_PIPES, err);
	hook.insist = true;
	if (rc == 0)
		rc = tool_finish(&hook, NULL, err);
	tool_free(&hook);
	return rc;
}

/* Whether the domain that the plan was made for is still there after that
 * operation. */
static int
find_domain(struct guest *g, struct taskrun *t, const char *op, struct err *err)
{
	if (guests_ask(g, t, guest_host(t),
		TOOL_ARGV(op, t->args.vm, taskrun_decimal(t, t->args.domid)),
		err) != 0)
		return -1;
	g->present = strcmp(g->domid, taskrun_decimal(t, t->args.domid)) == 0;
	return 0;
}

static int
unpause(struct taskrun *t, struct err *err)
{
	const char *paused;
	struct guest g;

	if (taskrun_recall(t, "paused", &paused, err) != 0)
		return -1;
	if (paused == NULL)
		return 0;
	if (t->args.replica.follows) /* only the note has its domain */
		t->args.domid = strtoll(paused, NULL, 10);
	if (find_domain(&g, t, "resume", err) != 0)
		return -1;
	if (g.present && g.paused)
		return err_set(err, ERR_FAILED, "%s is still paused",
		    t->args.vm);
	taskrun_forget(t, "paused");
	return 0;
}

/* The hook may fail for ever, as after a thaw by hand, so a repair tries it
 * only once. */
static int
thaw(struct taskrun *t, struct err *err)
{
	const char *frozen;
	struct err why;

	if (taskrun_recall(t, "frozen", &frozen, err) != 0)
		return -1;
	if (frozen == NULL)
		return 0;
	if (t->args.recovery.repair)
		taskrun_forget(t, "frozen");
	if (run_hook(t, "thaw", t->args.snap.thaw, &why) != 0)
		return err_set(err, ERR_FAILED,
		    "%.400s; it may still be frozen", why.msg);
	taskrun_forget(t, "frozen");
	return 0;
}

/* The guest may be reachable for its hook although its host is not.
 * Unpauses and thaws the guest, if that step has left it otherwise. */
int
snapshots_step_resume(struct taskrun *t, struct err *err)
{
	int rc = unpause(t, err);

	return thaw(t, rc == 0 ? err : NULL) != 0 ? -1 : rc;
}

/* A hook that failed half way may have frozen something, or nothing. */
static int
freeze(struct taskrun *t, struct err *err)
{
	if (taskrun_note(t, "frozen", "", err) != 0)
		return -1;
	if (run_hook(t, "freeze", t->args.snap.freeze, err) == 0)
		return 0;
	run_hook(t, "thaw", t->args.snap.thaw, NULL);
	taskrun_forget(t, "frozen");
	return -1;
}

const char *
snapshots_percent(struct taskrun *t)
{
	return taskrun_decimal(t,
	    t->args.snap.percent > 0 ? t->args.snap.percent :
				       t->conf->snapshot_percent);
}

static int
take_each(struct taskrun *t, const char *host, const char *const *pairs,
    struct err *err)
{
	const char *percent = snapshots_percent(t);

	for (; *pairs != NULL; pairs += 2)
		if (hostcall_with(t, host,
			TOOL_ARGV("snapshot", pairs[0], pairs[1], percent),
			HOSTCALL_INSIST, err) == NULL)
			return -1;
	return 0;
}

/* Where another machine takes some, the guest's host holds the pause in a shell
 * of its own. Returns the answer that snapshot_all would give, or NULL and why.
 */
static const char *
take_while_held(struct taskrun *t, const char *host, const char *const *hold,
    const char *const *pairs, struct err *err)
{
	char line[sizeof "paused\n"] = ""; /* or "expired" */
	const char *answer = NULL;
	struct tool holder;
	struct buf out;
	int rc =
	    hostcall_start(&holder, t, guest_host(t), hold, SPAWN_PIPES, err);
	bool paused;

	buf_init(&out, TOOL_CAUSE);
	if (rc == 0 && tool_read(&holder, line, sizeof line - 1, err) < 0)
		rc = -1;
	paused = strcmp(line, "paused\n") == 0;
	if (rc == 0 && paused)
		rc = take_each(t, host, pairs, err);
	if (rc == 0 && tool_talk(&holder, paused ? "\n" : NULL, &out, err) == 0)
		answer = paused && out.len > 0 ?
		    arena_strndup(&t->mem, out.p, out.len - 1) :
		    arena_strdup(&t->mem, line);
	spawn_close_fd(&holder.child.in);
	tool_free(&holder);
	buf_free(&out);
	return answer;
}

static int
read_outcome(int64_t *paused_ms, struct taskrun *t, const char *host,
    const char *answer, struct err *err)
{
	static const char taken[] = "taken ";

	if (answer == NULL)
		return -1;
	if (strcmp(answer, "expired") == 0)
		return err_set(err, ERR_FAILED,
		    "the snapshots took over %g s, so %s unpaused the VM, and "
		    "they "
		    "are discarded. Reduce the host's load, or raise max_pause "
		    "in "
		    "the storage settings",
		    (double)t->conf->max_pause_ms / 1000, host);
	if (strncmp(answer, taken, strlen(taken)) != 0 ||
	    ranges_number(paused_ms, answer + strlen(taken), '\0') == NULL)
		return err_set(err, ERR_FAILED, "%s did not take the snapshots",
		    host);
	return 0;
}

static int
take_all(int64_t *paused_ms, struct taskrun *t, const char *const *pairs,
    bool pause, struct err *err)
{
	const char *host = t->args.host;
	const char *domid = taskrun_decimal(t, t->args.domid);
	const char *limit = taskrun_text(t, "%" PRId64 ".%03" PRId64,
	    t->conf->max_pause_ms / 1000, t->conf->max_pause_ms % 1000);
	const char *percent = snapshots_percent(t);
	const char *const *words = hostpair_join(t,
	    TOOL_ARGV("snapshot_all", domid, pause ? limit : "run", percent),
	    pairs);
	const char *answer;
	bool served = strcmp(guest_host(t), host) != 0;

	if (pause && taskrun_note(t, "paused", domid, err) != 0)
		return -1;
	for (const char *const *path = pairs; *path != NULL; path += 2)
		served |= iscsi_vm(t, *path) != NULL;
	if (served && !pause)
		return take_each(t, host, pairs, err);
	if (served)
		answer = take_while_held(t, host,
		    TOOL_ARGV("hold_paused", domid, limit), pairs, err);
	else
		answer = hostcall_with(t, host, words, HOSTCALL_INSIST, err);
	return read_outcome(paused_ms, t, guest_host(t), answer, err);
}

/* After a failure: gives the verdict that no further attempt would succeed. */
static void
report_no_reflinks(struct taskrun *t, const char *const *pairs)
{
	struct err ignored;

	for (; *pairs != NULL; pairs += 2)
		if (!str_begins(pairs[0], "/dev/") &&
		    str_same(hostcall(t, t->args.host,
				 TOOL_ARGV("reflinks", pairs[0], pairs[1]),
				 &ignored),
			"no")) {
			puts(PROGRESS_VERDICT " " NOTICE_NO_SNAPSHOT);
			return;
		}
}

static const char *
job_of(struct taskrun *t)
{
	if (t->args.replica.host[0] != '\0')
		return "round";
	if (t->args.volume.is_new)
		return "snapshot";
	return t->args.snap.cloned ? "copy" : "backup";
}

/* The ID of a domain that is gone may be another VM's by now. A scheduled
 * backup that reads only changes is simply repeated. */
static int
check_domain(struct guest *g, struct taskrun *t, const char *op,
    struct err *err)
{
	if (find_domain(g, t, op, err) != 0)
		return -1;
	if (g->present)
		return 0;
	if (t->args.backup.can_wait &&
	    t->args.backup.tracked.n >= t->args.snap.disks.n)
		puts(PROGRESS_VERDICT " " BACKUPSTATE_YIELDED);
	return err_set(err, ERR_FAILED, "%s restarted or moved during the %s",
	    t->args.vm, job_of(t));
}

static bool
has_hooks(struct taskrun *t)
{
	return t->args.snap.freeze[0] != '\0' || t->args.snap.thaw[0] != '\0';
}

/* No other job's long change may keep the guest frozen, or a pool locked. */
static int
await_volumes(struct taskrun *t, const char *const *pairs, struct err *err)
{
	struct look v;

	for (; *pairs != NULL; pairs += 2)
		if ((has_hooks(t) || poollock_is_needed(t, *pairs)) &&
		    volume_look(&v, t, t->args.host, *pairs, "raw", err) != 0)
			return -1;
	return 0;
}

/* One job's thaw must not end another's freeze. Returns the descriptor. */
static int
lock_hooks(struct taskrun *t, struct err *err)
{
	const char *vm = t->args.vm;
	const char *lock = taskrun_text(t, "%s/pool-locks/hooks.%016" PRIx64,
	    t->state, hash_more(HASH_START, vm, strlen(vm)));

	return files_make_directories(lock, err) == 0 ?
	    files_lock(lock, true, err) :
	    -1;
}

/* A guest that the operator has paused stays so. The plan cannot tell, as it
 * may have seen the pause of another job. */
static int
take_locked(int64_t *paused_ms, struct taskrun *t, const char *const *pairs,
    struct err *err)
{
	struct guest g = { .present = false };
	int rc = 0, lock = -1;

	if (has_hooks(t) && (lock = lock_hooks(t, err)) < 0)
		return -1;
	if (t->args.snap.pause)
		rc = check_domain(&g, t, "domain_alone", err);
	if (rc == 0 && has_hooks(t))
		rc = freeze(t, err);
	if (rc == 0)
		rc = take_all(paused_ms, t, pairs, g.present && !g.paused, err);
	if (snapshots_step_resume(t, rc == 0 ? err : NULL) != 0)
		rc = -1;
	if (rc != 0 && t->args.domid != 0)
		report_no_reflinks(t, pairs);
	spawn_close_fd(&lock);
	return rc;
}

/* The pools are locked in one order, so that two jobs cannot block each other.
 */
int
snapshots_take(int64_t *paused_ms, struct taskrun *t, const char *const *pairs,
    struct err *err)
{
	const char **pools;
	struct poollock *locks;
	size_t n = 0, held = 0;
	int rc = await_volumes(t, pairs, err);

	*paused_ms = 0;
	while (pairs[2 * n] != NULL)
		n++;
	pools = arena_array(&t->mem, n + 1, sizeof *pools);
	locks = arena_array(&t->mem, n + 1, sizeof *locks);
	for (size_t i = 0; i < n; i++)
		pools[i] = arena_strndup(&t->mem, pairs[2 * i],
		    (size_t)(strrchr(pairs[2 * i], '/') + 1 - pairs[2 * i]));
	qsort(pools, n, sizeof *pools, str_compare);
	for (size_t i = 0; rc == 0 && i < n; i++)
		if (i == 0 || strcmp(pools[i], pools[i - 1]) != 0) {
			locks[held] = POOLLOCK_NONE;
			rc = poollock_take(&locks[held++], t, pools[i], err);
		}
	if (rc == 0)
		rc = take_locked(paused_ms, t, pairs, err);
	while (held > 0)
		poollock_release(&locks[--held]);
	return rc;
}

/* Freezes the guest, takes each `snap` of its `snap_of`, and thaws it. The
 * operator's snapshots outlast the job, so the other hosts give up the disks.
 */
int
snapshots_step_take(struct taskrun *t, struct err *err)
{
	const char *const *pairs = TOOL_ARGV(NULL);
	int64_t ms;

	for (size_t i = 0; i < t->args.snap.assumed_raw.n; i++)
		if (hostcall(t, t->args.host,
			TOOL_ARGV("is_raw", t->args.snap.assumed_raw.v[i]),
			err) == NULL)
			return -1;
	for (size_t i = 0; i < t->args.snap.disks.n; i++)
		pairs = hostpair_join(t, pairs,
		    TOOL_ARGV(t->args.snap.disks.v[i].from,
			t->args.snap.disks.v[i].to));
	for (const char *const *p = pairs; t->args.volume.is_new && *p != NULL;
	     p += 2)
		if (volume_release(t, t->args.host, *p, err) != 0)
			return -1;
	if (snapshots_take(&ms, t, pairs, err) != 0)
		return -1;
	if (ms > 0)
		printf("paused %s for %.2f s to snapshot its disks\n",
		    t->args.vm, (double)ms / 1000);
	return 0;
}

/* Whether what the backup has read is still of one instant: the snapshots are
 * valid and the domain is the same, or the `idle` disks of a stopped VM are. */
int
snapshots_check(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host;
	struct guest g;
	struct look v;

	if (tool_check_cancel(err) != 0)
		return -1;
	for (size_t i = 0; i < t->args.snap.idle.n; i++)
		if (disk_check_idle(t,
			&(struct disk){ host, t->args.snap.idle.v[i], "raw" },
			err) != 0)
			return -1;
	for (size_t i = 0; i < t->args.snap.disks.n; i++) {
		const char *path = t->args.snap.disks.v[i].to;

		if (volume_look(&v, t, host, path, "raw", err) != 0)
			return -1;
		if (!v.present)
			return err_set(err, ERR_FAILED,
			    "%s vanished during the %s", path, job_of(t));
		if (t->args.volume.snapshot[0] != '\0' &&
		    pooldriver_of(path)->needs_newest &&
		    hostcall(t, host,
			TOOL_ARGV("may_roll_back", t->args.snap.disks.v[i].from,
			    path),
			err) == NULL)
			return -1;
		if (!v.valid && t->args.volume.snapshot[0] != '\0')
			return err_set(err, ERR_FAILED,
			    "%s overflowed during the shutdown, so no disk was "
			    "rolled back",
			    path);
		if (!v.valid && t->args.snap.percent > 0 &&
		    t->args.snap.percent < t->conf->snapshot_percent)
			return err_set(err, ERR_FAILED,
			    "the snapshot of this disk overflowed, as its pool "
			    "had space for only %s %% of it. "
			    "Free some space, or run: xendeck protect %s "
			    "--mode stop",
			    snapshots_percent(t), t->args.vm);
		if (!v.valid)
			return err_set(err, ERR_FAILED,
			    "the snapshot of this disk overflowed; raise "
			    "snapshot_percent, or free space in its pool");
	}
	return t->args.domid != 0 ? check_domain(&g, t, "domain", err) : 0;
}
