/* The code of each task step, and the start of the process that runs one. */
#include "backends/task/taskexec.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/backup/backups.h"
#include "backends/backup/catalog.h"
#include "backends/backup/restoretest_boot.h"
#include "backends/ha/hasetup.h"
#include "backends/hosts/hostupdate.h"
#include "backends/hosts/peering.h"
#include "backends/hosts/serversetup.h"
#include "backends/os/groupdir.h"
#include "backends/pool/hostshell.h"
#include "backends/pool/snapshots.h"
#include "backends/replica/handover.h"
#include "backends/replica/livemove.h"
#include "backends/replica/record_steps.h"
#include "backends/replica/replica_steps.h"
#include "backends/ssh/sshbatch.h"
#include "backends/task/identity.h"
#include "backends/task/image.h"
#include "backends/task/isos.h"
#include "backends/task/listing.h"
#include "backends/task/newdisk.h"
#include "backends/task/passthrough.h"
#include "backends/task/patch.h"
#include "backends/task/recovery.h"
#include "backends/task/templates.h"
#include "backends/task/volumes.h"
#include "core/commands/task.h"
#include "core/commands/taskstep.h"

enum {
	EXIT_UNKNOWN = 255, /* the job engine takes it as it does a signal */
	RETRY_MS = 2000,
};

/* NULL: tui/cli/update_steps.c runs it, as it needs a session. */
static taskrun_step *
code_of(enum taskstep_id id)
{
	switch (id) {
	case TASKSTEP_LIST: return listing_step;
	case TASKSTEP_PREPARE: return image_step_prepare;
	case TASKSTEP_CREATE: return volumes_step_create;
	case TASKSTEP_COPY: return volumes_step_copy;
	case TASKSTEP_CLONE: return volumes_step_clone;
	case TASKSTEP_KEEP: return volumes_step_keep;
	case TASKSTEP_PATCH: return patch_step;
	case TASKSTEP_IDENTITY: return identity_step;
	case TASKSTEP_SNAPSHOT_CHECK: return snapshots_check;
	case TASKSTEP_RENAME: return volumes_step_rename;
	case TASKSTEP_REMOVE: return volumes_step_remove;
	case TASKSTEP_RESIZE: return volumes_step_resize;
	case TASKSTEP_SNAPSHOT: return volumes_step_snapshot;
	case TASKSTEP_ROLLBACK: return volumes_step_rollback;
	case TASKSTEP_DISCARD_NEW: return newdisk_step_discard;
	case TASKSTEP_TEMPLATE_BUILD: return templates_step_build;
	case TASKSTEP_TEMPLATE_PUBLISH: return templates_step_publish;
	case TASKSTEP_TEMPLATE_DELETE: return templates_step_delete;
	case TASKSTEP_ISO_FETCH: return isos_step_fetch;
	case TASKSTEP_ISO_COPY: return isos_step_copy;
	case TASKSTEP_ISO_DELETE: return isos_step_delete;
	case TASKSTEP_PCI: return passthrough_step;
	case TASKSTEP_OPEN: return backups_step_open;
	case TASKSTEP_SNAPSHOT_VM: return snapshots_step_take;
	case TASKSTEP_STORE: return backups_step_store;
	case TASKSTEP_COMMIT: return backups_step_commit;
	case TASKSTEP_VERIFY: return backups_step_verify;
	case TASKSTEP_PRUNE: return backups_step_prune;
	case TASKSTEP_FORGET: return backups_step_forget;
	case TASKSTEP_EXTRACT: return backups_step_extract;
	case TASKSTEP_GET_FILES: return backups_step_get;
	case TASKSTEP_KEY: return backups_step_key;
	case TASKSTEP_BOOT: return restoretest_step_boot;
	case TASKSTEP_TEST_BEGIN: return restoretest_step_begin;
	case TASKSTEP_TEST_END: return restoretest_step_end;
	case TASKSTEP_PIN: return backups_step_pin;
	case TASKSTEP_GET_SETTINGS: return catalog_step_get_settings;
	case TASKSTEP_PRECOPY: return movecopy_step_precopy;
	case TASKSTEP_CATCH_UP: return movecopy_step_catch_up;
	case TASKSTEP_SWITCH: return handover_step_switch;
	case TASKSTEP_MIGRATE: return livemove_step;
	case TASKSTEP_REPLICATE: return replica_step_round;
	case TASKSTEP_PROMOTE: return replica_step_promote;
	case TASKSTEP_DEMOTE: return replica_step_demote;
	case TASKSTEP_REPLICA_DROP: return replica_step_drop;
	case TASKSTEP_COPY_CLAIM: return record_step_claim;
	case TASKSTEP_COPY_OUTDATE: return record_step_outdate;
	case TASKSTEP_COPY_UPDATE: return record_step_update;
	case TASKSTEP_COPY_RETIRE: return record_step_retire;
	case TASKSTEP_COPY_SETTLE: return recovery_step_arrival;
	case TASKSTEP_UPDATE_MARK: return hostupdate_step_mark;
	case TASKSTEP_UPDATE_RUN: return hostupdate_step_run;
	case TASKSTEP_UPDATE_REBOOT: return hostupdate_step_reboot;
	case TASKSTEP_HOST_SETUP: return serversetup_step;
	case TASKSTEP_HOST_TRUST: return peering_step_trust;
	case TASKSTEP_HOST_REVOKE: return peering_step_revoke;
	case TASKSTEP_HA_SETUP: return hasetup_step;
	case TASKSTEP_UPDATE_HAND_OVER: return hasetup_step_hand_over;
	case TASKSTEP_RESUME: return snapshots_step_resume;
	case TASKSTEP_SETTLE: return recovery_step_settle;
	case TASKSTEP_CLEAN: return recovery_step_clean;
	case TASKSTEP_UPDATE_EMPTY:
	case TASKSTEP_UPDATE_CHECK:
	case TASKSTEP_UPDATE_RETURN:
	case TASKSTEP_UPDATE_REPORT: break;
	}
	return NULL;
}

static int
run(struct taskrun *t, const char *name, struct err *err)
{
	const struct taskstep *step = taskstep_check(name, t->args, err);
	taskrun_step *code = step != NULL ? code_of(taskstep_id(step)) : NULL;

	if (step == NULL)
		return -1;
	if (code == NULL)
		return err_set(err, ERR_FAILED, "%s needs a session", name);
	if (code(t, err) == 0)
		return 0;
	if (!step->retried || err->kind == ERR_UNREACHABLE ||
	    tool_sleep(RETRY_MS, NULL) != 0)
		return -1;
	return code(t, err);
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
	hostshell_end_all();
	/* Another administrator's console may run the next step. */
	groupdir_share(taskrun_directory(&t), NULL, 0);
	fflush(stdout);
	if (rc != 0)
		fprintf(stderr, "%s\n", without_host(&t, err.msg));
	arena_free(&t.mem);
	buf_free(&args);
	return rc == 0 ? 0 : err.kind == ERR_UNKNOWN ? EXIT_UNKNOWN : 1;
}
