/* The table of storage steps, and the start of the process that runs one. */
#include "backends/task/taskexec.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/backup/backups.h"
#include "backends/backup/boottest.h"
#include "backends/os/groupdir.h"
#include "backends/pool/snapshots.h"
#include "backends/replica/handover.h"
#include "backends/replica/livemove.h"
#include "backends/replica/record_steps.h"
#include "backends/replica/replica_steps.h"
#include "backends/ssh/sshbatch.h"
#include "backends/task/hostupdate.h"
#include "backends/task/identity.h"
#include "backends/task/image.h"
#include "backends/task/listing.h"
#include "backends/task/newdisk.h"
#include "backends/task/patch.h"
#include "backends/task/recovery.h"
#include "backends/task/templates.h"
#include "backends/task/volumes.h"
#include "core/pools/copies.h"
#include "core/pools/replicate.h"

enum {
	EXIT_UNKNOWN = 255, /* the job engine takes it as it does a signal */
	RETRY_MS = 2000,
};

static const struct row {
	const char *name;
	taskrun_step *run;
	bool retried; /* once, since a fault may be brief */
} rows[] = {
	{ "list", listing_step, false },
	{ "prepare", image_step_prepare, false },
	{ "create", volumes_step_create, false },
	{ "copy", volumes_step_copy, false },
	{ "clone", volumes_step_clone, false },
	{ "keep", volumes_step_keep, false },
	{ "patch", patch_step, false },
	{ "identity", identity_step, false },
	{ "snapshot_check", snapshots_check, false },
	{ "rename", volumes_step_rename, false },
	{ "remove", volumes_step_remove, false },
	{ "resize", volumes_step_resize, false },
	{ "snapshot", volumes_step_snapshot, false },
	{ "rollback", volumes_step_rollback, false },
	{ "template_build", templates_step_build, false },
	{ "template_publish", templates_step_publish, false },
	{ "template_delete", templates_step_delete, false },
	{ "open", backups_step_open, false },
	{ "snapshot_vm", snapshots_step_take, false },
	{ "store", backups_step_store, false },
	{ "commit", backups_step_commit, false },
	{ "verify", backups_step_verify, false },
	{ "prune", backups_step_prune, false },
	{ "forget", backups_step_forget, false },
	{ "extract", backups_step_extract, false },
	{ "get_files", backups_step_get, false },
	{ "key", backups_step_key, false },
	{ "precopy", mirror_step_precopy, false },
	{ "catch_up", mirror_step_catch_up, false },
	{ "switch", handover_step_switch, false },
	{ "migrate", livemove_step, false },
	{ REPLICATE_ROUND, replica_step_round, false },
	{ REPLICATE_PROMOTE, replica_step_promote, false },
	{ REPLICATE_DEMOTE, replica_step_demote, false },
	{ REPLICATE_DROP, replica_step_drop, false },
	{ COPIES_CLAIM, record_step_claim, false },
	{ COPIES_UPDATE, record_step_update, false },
	{ COPIES_RETIRE, record_step_retire, false },
	{ COPIES_SETTLE, recovery_step_arrival, false },
	{ "update_mark", hostupdate_step_mark, false },
	{ "update_run", hostupdate_step_run, false },
	{ "update_reboot", hostupdate_step_reboot, false },
	{ "discard_new", newdisk_step_discard, true },
	{ "boot", boottest_step, false },
	{ TASK_RESUME, snapshots_step_resume, false },
	{ TASK_SETTLE, recovery_step_settle, true },
	{ TASK_CLEAN, recovery_step_clean, true },
};

static int
run(struct taskrun *t, const char *name, struct err *err)
{
	for (const struct row *r = rows; r < rows + sizeof rows / sizeof *r;
	     r++) {
		if (strcmp(r->name, name) != 0)
			continue;
		if (r->run(t, err) == 0)
			return 0;
		if (!r->retried || err->kind == ERR_UNREACHABLE ||
		    tool_sleep(RETRY_MS, NULL) != 0)
			return -1;
		return r->run(t, err);
	}
	return err_set(err, ERR_FAILED,
	    "another version of xendeck planned this job; run its command "
	    "again");
}

static void
set_up(struct taskrun *t)
{
	const char *path = getenv("PATH");
	const char *sockets = getenv(SSHBATCH_DIRECTORY);

	umask(077);
	/* Earlier versions made these private. The depths end above the files
	 * that a running step may be working on. */
	groupdir_share(t->state, "replica-cache", 3);
	groupdir_share(t->state, "backup-cache", 3);
	groupdir_share(t->state, "sources", 1);
	setenv("PATH",
	    taskrun_text(t, "%s:/usr/sbin:/sbin",
		path != NULL ? path : "/usr/bin:/bin"),
	    1);
	setenv("LC_ALL", "C.UTF-8", 1);
	setlocale(LC_CTYPE, "C.UTF-8"); /* for the names in archives */
	if (sockets != NULL && sockets[0] == '/')
		t->ssh = arena_strdup(&t->mem, sockets);
	tool_catch_signals();
}

/* The job engine names the step's own host. */
static const char *
without_host(struct taskrun *t, const char *message)
{
	const char *lead = taskrun_text(t, "%s: ", taskrun_arg(t, "host"));

	return message +
	    (strncmp(message, lead, strlen(lead)) == 0 ? strlen(lead) : 0);
}

int
taskexec_run(const struct conf *conf, const char *state, char *const *argv)
{
	struct taskrun t = { .conf = conf, .state = state };
	struct err err = { 0 };
	struct buf args;
	int rc;

	buf_init(&args, (size_t)2 * TASK_MAX);
	buf_puts(&args, "\n");
	for (size_t i = 1; argv[i] != NULL; i++)
		buf_printf(&args, "%s\n", argv[i]);
	t.args = args.p;
	set_up(&t);
	rc = run(&t, argv[0], &err);
	/* Another administrator's console may run the next step. */
	groupdir_share(taskrun_directory(&t), NULL, 0);
	fflush(stdout);
	if (rc != 0)
		fprintf(stderr, "%s\n", without_host(&t, err.msg));
	arena_free(&t.mem);
	buf_free(&args);
	return rc == 0 ? 0 : err.kind == ERR_UNKNOWN ? EXIT_UNKNOWN : 1;
}
