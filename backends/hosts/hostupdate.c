/* Updating and rebooting an empty host. */
#include "backends/hosts/hostupdate.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "core/base/uuid.h"
#include "core/model/slowboot.h"

enum {
	COMMAND_MS = 2 * 60 * 60 * 1000,
	LOCK_S = 30 * 60,
	RETRY_MS = 3000,
};

static const char own_boot_id[] = "/proc/sys/kernel/random/boot_id";

static void
read_uuid_file(char out[UUID_STR], const char *path)
{
	FILE *f = fopen(path, "re");

	if (f == NULL || fgets(out, UUID_STR, f) == NULL)
		out[0] = '\0';
	if (f != NULL)
		fclose(f);
}

/* Tests set UPDATE_GUEST_ROOT. */
void
hostupdate_list(void)
{
	const char *root = getenv("UPDATE_GUEST_ROOT");
	char path[PATH_MAX], id[UUID_STR];

	read_uuid_file(id, own_boot_id);
	printf("\tupdate\tboot\t%s\n", id);
	snprintf(path, sizeof path, "%s/sys/hypervisor/uuid",
	    root != NULL ? root : "");
	read_uuid_file(id, path);
	printf("\tupdate\tguest\t%s\n", id);
}

/* Writes `mark` there, for its `hostname`. Without `mark` it removes it. */
int
hostupdate_step_mark(struct taskrun *t, struct err *err)
{
	const char *answer = hostcall(t, t->args.host,
	    TOOL_ARGV("update_mark", t->args.update.hostname,
		t->args.update.mark),
	    err);

	return answer != NULL ? 0 : -1;
}

/* apt's own timeout covers only dpkg's locks, not those of its package lists
 * and its cache. */
static int
await_apt(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host, *holder;
	int64_t began = tool_now_ms();
	bool noted = false;

	while ((holder = hostcall(t, host, TOOL_ARGV("apt_holder"), err)) !=
		NULL &&
	    holder[0] != '\0') {
		if (tool_now_ms() - began > LOCK_S * INT64_C(1000))
			return err_set(err, ERR_FAILED,
			    "%.100s still has apt's lock after %d minutes",
			    holder, LOCK_S / 60);
		if (!noted) {
			const char *note = taskrun_text(t,
			    "waiting for %.100s, which has apt's lock", holder);

			puts(note);
			fflush(stdout);
			hostcall(t, host, TOOL_ARGV("update_note", note), NULL);
			noted = true;
		}
		if (tool_sleep(RETRY_MS, err) != 0)
			return -1;
	}
	if (holder != NULL && noted)
		puts("apt's lock is free");
	return holder != NULL ? 0 : -1;
}

/* A package manager must not be interrupted. */
static int
run_apt(struct taskrun *t, const char *command, bool needs_empty,
    struct err *err)
{
	const char *answer;

	if (await_apt(t, err) != 0)
		return -1;
	answer = hostcall_with(t, t->args.host,
	    TOOL_ARGV("update", command, taskrun_text(t, "%d", LOCK_S),
		needs_empty ? "empty" : "any"),
	    (struct hostcall_how){ .insist = true, .more_ms = COMMAND_MS },
	    err);
	if (answer == NULL)
		return -1;
	if (strcmp(answer, "updated") != 0)
		return err_set(err, ERR_FAILED, "the command gave no result");
	return 0;
}

/* Waits for apt's locks, and runs the shell line `command` there, to its end.
 * It refuses a host that has guests. */
int
hostupdate_step_run(struct taskrun *t, struct err *err)
{
	return run_apt(t, t->args.update.command, true, err);
}

/* The same while its guests still run. */
int
hostupdate_step_fetch(struct taskrun *t, struct err *err)
{
	return run_apt(t, t->args.update.command, false, err);
}

/* dpkg first finishes what a power cut has interrupted. */
int
hostupdate_install(struct taskrun *t, const char *packages, struct err *err)
{
	return run_apt(t,
	    taskrun_text(t,
		"dpkg --configure -a; apt-get update && apt-get -y --no-remove "
		"install %s",
		packages),
	    false, err);
}

bool
hostupdate_is_own_boot(const char *id)
{
	char own[UUID_STR];

	read_uuid_file(own, own_boot_id);
	return strcmp(id, own) == 0;
}

static const char *
boot_id(struct taskrun *t, struct err *err)
{
	const char *id = hostcall(t, t->args.host, TOOL_ARGV("boot_id"), err);

	if (id != NULL && id[0] == '\0') {
		err_set(err, ERR_FAILED, "it reports no boot ID");
		return NULL;
	}
	return id;
}

/* Reboots it, waits until it accepts a login after a new boot, and writes
 * `mark`. It refuses a host that has guests, or that is this machine. */
int
hostupdate_step_reboot(struct taskrun *t, struct err *err)
{
	const char *before = boot_id(t, err), *now = NULL;
	int64_t began = tool_now_ms();
	int64_t boot_ms =
	    slowboot_limit_ms(t->conf, conf_find_host(t->conf, t->args.host));

	if (before == NULL)
		return err_because(err, BECAUSE_UNTOUCHED);
	if (hostupdate_is_own_boot(before))
		return err_set(err, ERR_REFUSED,
		    "xendeck runs on it and cannot outlast its reboot; run "
		    "this on another machine");
	/* The reboot may end the connection before the answer is out. */
	if (hostcall(t, t->args.host, TOOL_ARGV("restart"), err) == NULL &&
	    err->kind != ERR_UNREACHABLE)
		return -1;
	while (tool_now_ms() - began < boot_ms) {
		if (tool_sleep(RETRY_MS, err) != 0)
			return -1;
		now = boot_id(t, NULL);
		if (now != NULL && strcmp(now, before) != 0) {
			printf("it is back after %d s\n",
			    (int)((tool_now_ms() - began) / 1000));
			return t->args.update.mark[0] != '\0' ?
			    hostupdate_step_mark(t, err) :
			    0;
		}
	}
	return err_set(err, ERR_FAILED, "it %s within %d minutes (boot_grace)",
	    now != NULL ? "did not reboot" : "did not come back",
	    (int)(boot_ms / 60000));
}
