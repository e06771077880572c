/* Boots a restored copy, and judges it. A cancel, a fault of the host or a
 * test that has to give way shows nothing about the backup, and has no verdict.
 */
#include "backends/upkeep/restoretest_boot.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/os/clock.h"
#include "backends/pool/changes.h"
#include "backends/pool/diskvols.h"
#include "backends/pool/guests.h"
#include "backends/pool/volume.h"
#include "backends/repository/repository.h"
#include "backends/upkeep/backup_verify.h"
#include "backends/upkeep/restoretest_checks.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/model/backupstate.h"
#include "core/pools/marks.h"
#include "core/pools/vmdisk.h"
#include "core/xen/defread.h"
#include "core/xen/progress.h"
#include "core/xen/xlwords.h"

enum { POLL_MS = 3000 };

/* `word` may be NULL. */
static const char *
call(struct taskrun *t, const char *operation, const char *word,
    struct err *err)
{
	return hostcall(t, t->args.host,
	    TOOL_ARGV(operation, t->args.test.vm, word), err);
}

/* --- The beginning --- */

/* A round marks the copies only when all are whole. */
static int
find_round(char time[MARKS_TIME], const struct diskvols *v, size_t n,
    struct err *err)
{
	for (size_t i = v->n; i-- > 0;) {
		size_t have = 0;

		marks_time(time, v->v[i].name);
		while (have < n && diskvols_round(&v[have], time, NULL) != NULL)
			have++;
		if (have == n)
			return 0;
	}
	return err_set(err, ERR_FAILED, "the replica has no complete round");
}

/* If a round removes a mark meanwhile, the step is repeated. */
static int
clone_replica(struct taskrun *t, struct err *err)
{
	const struct path_pair *clones = t->args.test.clones.v;
	const char *host = t->args.host;
	size_t n = t->args.test.clones.n;
	struct diskvols *v = arena_array(&t->mem, n, sizeof *v);
	char time[MARKS_TIME];

	for (size_t i = 0; i < n; i++)
		if (diskvols_read(&v[i], t, host, clones[i].from, err) != 0)
			return -1;
	if (n > 0 && find_round(time, v, n, err) != 0)
		return -1;
	for (size_t i = 0; i < n; i++) {
		const char *path = clones[i].to;

		if (volume_remove(t, host, path, NULL, err) != 0 ||
		    volume_change(t, host,
			TOOL_ARGV("cow",
			    diskvols_round(&v[i], time, NULL)->path, path),
			HOSTCALL_INSIST, err) != 0)
			return -1;
	}
	return 0;
}

/* Notes the time, and clones a replica's disks. */
int
restoretest_step_begin(struct taskrun *t, struct err *err)
{
	if (taskrun_note(t, "test began",
		taskrun_text(t, "%lld", (long long)clock_wall_s()), err) != 0)
		return -1;
	return clone_replica(t, err);
}

/* --- The end --- */

/* The domain may end by itself meanwhile, so only the last look counts. */
static int
destroy(struct taskrun *t, struct err *err)
{
	const char *name = t->args.test.vm, *host = t->args.host;
	struct err why = { .msg = "xl reported no error" };
	struct guest g;

	if (guests_look(&g, t, host, name, err) != 0)
		return -1;
	if (!g.present)
		return 0;
	hostcall(t, host, TOOL_ARGV("destroy", g.domid), &why);
	if (guests_look(&g, t, host, name, err) != 0)
		return -1;
	return g.present ? err_set(err, ERR_FAILED, "%s was not destroyed: %s",
			       name, why.msg) :
			   0;
}

/* The step "boot" must find it closed, not ended, or it would blame the guest.
 * The NICs leave their namespace only with the domain. */
int
restoretest_end(struct taskrun *t, struct err *err)
{
	const char *answer;

	if (t->args.test.vm[0] == '\0')
		return 0;
	if (call(t, "test_close", NULL, err) == NULL || destroy(t, err) != 0 ||
	    (answer = call(t, "test_remove", NULL, err)) == NULL)
		return -1;
	return strcmp(answer, "removed") == 0 ?
	    0 :
	    err_set(err, ERR_FAILED, "the network namespace %s was not removed",
		t->args.test.vm);
}

/* Ends a test without its job, and removes each `leftover`. */
int
restoretest_step_end(struct taskrun *t, struct err *err)
{
	int rc = restoretest_end(t, err);

	for (size_t i = 0; rc == 0 && i < t->args.test.leftovers.n; i++)
		rc = volume_remove(t, t->args.host, t->args.test.leftovers.v[i],
		    NULL, err);
	return rc;
}

/* --- The verdict --- */

/* The bytes of a control sequence (ECMA-48, 5.4) at s; or 0. */
static size_t
sequence_length(const char *s)
{
	size_t n = 2;

	if (s[0] != '\033' || s[1] != '[')
		return 0;
	n += strspn(s + n, "0123456789;:<=>?! ");
	return n + (s[n] != '\0');
}

const char *
restoretest_tail(char out[RESTORETEST_TAIL], const char *console)
{
	const char *gap = "";
	struct buf line;

	buf_init(&line, SIZE_MAX / 4);
	buf_puts(&line, "");
	for (const char *s = console; *s != '\0'; s++) {
		if (sequence_length(s) > 0) {
			s += sequence_length(s) - 1;
		} else if (*s > ' ' && *s <= '~') {
			buf_printf(&line, "%s%c", line.len > 0 ? gap : "", *s);
			gap = "";
		} else if (*s == '\n' || gap[0] == '\0') {
			gap = *s == '\n' ? " | " : " ";
		}
	}
	if (line.len >= RESTORETEST_TAIL)
		buf_drop(&line, line.len - RESTORETEST_TAIL + 1);
	snprintf(out, RESTORETEST_TAIL, "%s", line.p);
	buf_free(&line);
	return out;
}

static const char *
subject_of(struct taskrun *t)
{
	if (t->args.backup.id[0] == '\0')
		return taskrun_text(t, "the replica of %s", t->args.vm);
	return taskrun_text(t, "backup %s of %s", t->args.backup.id,
	    repository_subject(t));
}

/* Always -1, as are the next two. */
static int
record_failure(struct taskrun *t, const char *verdict, struct err *err)
{
	if (t->args.backup.id[0] != '\0')
		backup_verify_record_test(t, false, verdict, NULL);
	printf(PROGRESS_VERDICT " %s\n", verdict);
	return err_set(err, ERR_FAILED, "the test %s", verdict);
}

/* xl create takes from the backup only what the copy boots. Any other cause,
 * such as a lack of memory, is the host's. */
static int
fail_to_start(struct taskrun *t, const char *log, struct err *err)
{
	char cause[TOOL_CAUSE] = "xl reported no cause";

	xlwords_explain(cause, sizeof cause, log);
	cause[strcspn(cause, "\t")] = '\0';
	if (strstr(log, "kernel") == NULL && strstr(log, "ramdisk") == NULL &&
	    strstr(log, "bootloader") == NULL)
		return err_set(err, ERR_FAILED, "%s did not start the copy: %s",
		    t->args.host, cause);
	return record_failure(t,
	    taskrun_text(t, "%s: the copy did not start: %s",
		backupstate_results[BACKUPSTATE_FAILED], cause),
	    err);
}

static int
fail(struct taskrun *t, const char *why, struct err *err)
{
	const char *console =
	    destroy(t, err) == 0 ? call(t, "test_console", NULL, err) : NULL;
	const char *verdict = taskrun_text(t, "%s: %.200s",
	    backupstate_results[BACKUPSTATE_FAILED], why);
	char tail[RESTORETEST_TAIL];

	if (console == NULL)
		return -1;
	if (*restoretest_tail(tail, console) != '\0')
		verdict =
		    taskrun_text(t, "%s; its console ends: %s", verdict, tail);
	return record_failure(t, verdict, err);
}

static const char *
duration_of(struct taskrun *t)
{
	char text[UNITS_TEXT];
	const char *began;
	int64_t seconds;

	if (taskrun_recall(t, "test began", &began, NULL) != 0 || began == NULL)
		return "";
	seconds = clock_wall_s() - strtoll(began, NULL, 10);
	return seconds < 0 ?
	    "" :
	    taskrun_text(t, ", in %s", units_text_age(text, seconds * 1000));
}

static int
conclude(struct taskrun *t, const struct restoretest_checks *c, struct err *err)
{
	const char *answered = restoretest_checks_names(c, TESTCHECK_ANSWERED),
		   *unusable = restoretest_checks_names(c, TESTCHECK_UNUSABLE);
	const char *made = t->args.backup.id[0] != '\0' ? "restored" : "cloned",
		   *verdict;

	if (answered[0] == '\0' && c->missing != NULL)
		return err_set(err, ERR_FAILED,
		    "%s lacks the plugin of the check %s; install it there",
		    t->args.host, c->missing);
	if (answered[0] != '\0')
		verdict = taskrun_text(t, "%s: %s and answered %.150s%s",
		    backupstate_results[BACKUPSTATE_PASSED], made, answered,
		    duration_of(t));
	else
		verdict = taskrun_text(t,
		    "%s: %s and used its disk%s; it has no known address "
		    "to ask",
		    backupstate_results[BACKUPSTATE_STARTED], made,
		    duration_of(t));
	if (unusable[0] != '\0')
		verdict = taskrun_text(t, "%s; could not ask %.100s", verdict,
		    unusable);
	if (t->args.backup.id[0] != '\0' &&
	    backup_verify_record_test(t, true, verdict, err) != 0)
		return -1;
	printf(PROGRESS_VERDICT " %s\n", verdict);
	printf("%s boots; the test %s\n", subject_of(t), verdict);
	return 0;
}

/* For a copy that may never have been reached. */
static const char *
hint_of(const struct restoretest_checks *c, const struct testcheck *open)
{
	if (restoretest_checks_find(c, TESTCHECK_ANSWERED) != NULL ||
	    strstr(open->last.output, "refused") != NULL)
		return "";
	return c->net.lacks_dhcp ?
	    "; DHCP needs dnsmasq-base, a routed guest xendeck_gateway" :
	    "; a routed guest needs xendeck_gateway";
}

static const char *
why_late(struct taskrun *t, const struct restoretest_checks *c)
{
	const struct testcheck *open =
	    restoretest_checks_find(c, TESTCHECK_OPEN);

	if (open == NULL)
		return taskrun_text(t,
		    "the copy gave no sign of life within %s s",
		    taskrun_decimal(t, t->args.test.seconds));
	return taskrun_text(t,
	    "the copy did not answer %.50s within %s s (%.60s)%s",
	    restoretest_checks_names(c, TESTCHECK_OPEN),
	    taskrun_decimal(t, t->args.test.seconds), open->last.output,
	    hint_of(c, open));
}

/* What the copy writes takes space in its pool. */
static int
check_pools(struct taskrun *t, const struct def *d, struct err *err)
{
	int64_t percent = t->args.volume.fill_percent;
	char path[DISK_PATH_MAX];

	for (size_t i = 0; percent > 0 && i < d->ndisks; i++)
		if (vmdisk_is_own(&d->disks[i]) &&
		    vmdisk_path(path, &d->disks[i], NULL) == 0 &&
		    changes_check(t, t->args.host, path, percent, err) != 0)
			return -1;
	return 0;
}

static int
judge(struct taskrun *t, struct restoretest_checks *c, const char *domid,
    struct err *err)
{
	int64_t end = tool_now_ms() + t->args.test.seconds * 1000;
	struct def d;

	def_read(&d, &t->mem, t->args.test.text, strlen(t->args.test.text));
	do {
		const char *state = restoretest_checks_run(c, err) == 0 ?
		    call(t, "test_state", domid, err) :
		    NULL;

		if (state == NULL)
			return -1;
		if (strcmp(state, "ended") == 0)
			return fail(t, "the copy crashed or stopped", err);
		if (strcmp(state, "closed") == 0)
			return err_set(err, ERR_FAILED,
			    "the test gave way to a failover or to "
			    "maintenance");
		if (strcmp(state, "runs") != 0 && strcmp(state, "writes") != 0)
			return err_set(err, ERR_FAILED,
			    "the test gave no result");
		if (restoretest_checks_find(c, TESTCHECK_OPEN) == NULL &&
		    (restoretest_checks_find(c, TESTCHECK_ANSWERED) != NULL ||
			c->missing != NULL || strcmp(state, "writes") == 0))
			return conclude(t, c, err);
		if (tool_now_ms() >= end)
			return fail(t, why_late(t, c), err);
	} while (check_pools(t, &d, err) == 0 && tool_sleep(POLL_MS, err) == 0);
	return -1;
}

/* Boots the definition `text` as `test_vm`, and records the result. */
int
restoretest_step_boot(struct taskrun *t, struct err *err)
{
	const char *nics = taskrun_decimal(t, t->args.test.nics), *domid;
	struct restoretest_checks checks;

	restoretest_checks_init(&checks, t);
	domid = hostcall_with(t, t->args.host,
	    TOOL_ARGV("test_boot", t->args.test.vm, nics),
	    (struct hostcall_how){ .input = t->args.test.text }, err);
	if (domid == NULL)
		return -1;
	if (str_begins(domid, "refused"))
		return fail_to_start(t, domid + strlen("refused"), err);
	if (domid[0] == '\0')
		return err_set(err, ERR_FAILED, "the copy did not start");
	if (checks.net.n > 0 &&
	    restoretest_net_configure(&checks.net, err) != 0)
		return -1;
	return judge(t, &checks, domid, err);
}
