/* The table of task steps. */
#include "core/commands/taskstep.h"

#include <stdio.h>
#include <string.h>

#include "core/commands/task.h"

static const struct taskstep steps[] = {
	[TASKSTEP_LIST] = { "list", "" },
	[TASKSTEP_PREPARE] = { "prepare", "token file kind", .slow = true,
	    .here = true },
	[TASKSTEP_CREATE] = { "create", "token host path kb thin",
	    .slow = true },
	[TASKSTEP_COPY] = { "copy", "token host path", .slow = true },
	[TASKSTEP_CLONE] = { "clone", "host path from_path kb", .slow = true },
	[TASKSTEP_KEEP] = { "keep", "host path to" },
	[TASKSTEP_PATCH] = { "patch", "token host path file template" },
	[TASKSTEP_IDENTITY] = { "identity", "token host path" },
	[TASKSTEP_SNAPSHOT_CHECK] = { "snapshot_check", "host" },
	[TASKSTEP_RENAME] = { "rename", "token host path to" },
	[TASKSTEP_REMOVE] = { "remove", "host path" },
	[TASKSTEP_RESIZE] = { "resize", "host path kb" },
	[TASKSTEP_SNAPSHOT] = { "snapshot", "host path to" },
	[TASKSTEP_ROLLBACK] = { "rollback", "host path snapshot" },
	[TASKSTEP_DISCARD_NEW] = { "discard_new", "host", .retried = true },
	[TASKSTEP_TEMPLATE_BUILD] = { "template_build", "token", .slow = true,
	    .here = true },
	[TASKSTEP_TEMPLATE_PUBLISH] = { "template_publish", "token name",
	    .here = true },
	[TASKSTEP_TEMPLATE_DELETE] = { "template_delete", "name",
	    .here = true },
	[TASKSTEP_ISO_FETCH] = { "iso_fetch", "token source", .slow = true,
	    .here = true },
	[TASKSTEP_ISO_COPY] = { "iso_copy", "token host path", .slow = true },
	[TASKSTEP_ISO_DELETE] = { "iso_delete", "host path" },
	[TASKSTEP_PCI] = { "pci", "host device change" },
	[TASKSTEP_OPEN] = { "open", "token vm def_host def", .slow = true,
	    .here = true },
	[TASKSTEP_SNAPSHOT_VM] = { "snapshot_vm", "token host snap_of snap",
	    .slow = true },
	[TASKSTEP_STORE] = { "store", "token host vm vdev", .slow = true },
	[TASKSTEP_COMMIT] = { "commit", "token vm", .here = true },
	[TASKSTEP_VERIFY] = { "verify", "vm", .slow = true, .here = true },
	[TASKSTEP_PRUNE] = { "prune", "vm", .slow = true, .here = true },
	[TASKSTEP_FORGET] = { "forget", "vm backup", .here = true },
	[TASKSTEP_EXTRACT] = { "extract", "vm", .slow = true, .here = true },
	[TASKSTEP_GET_FILES] = { "get_files", "vm", .slow = true,
	    .here = true },
	[TASKSTEP_KEY] = { "key", "vm", .here = true },
	[TASKSTEP_BOOT] = { "boot", "host test_vm text seconds", .slow = true },
	[TASKSTEP_TEST_BEGIN] = { "test_begin", "token host test_vm",
	    .retried = true },
	[TASKSTEP_TEST_END] = { "test_end", "host test_vm", .retried = true },
	[TASKSTEP_PIN] = { "pin", "vm backup", .here = true },
	[TASKSTEP_GET_SETTINGS] = { "get_settings", "cluster file",
	    .here = true },
	[TASKSTEP_PRECOPY] = { "precopy", "token source target mirror",
	    .slow = true },
	[TASKSTEP_CATCH_UP] = { "catch_up", "token source target mirror",
	    .slow = true },
	[TASKSTEP_SWITCH] = { "switch", "token source target mirror",
	    .slow = true },
	[TASKSTEP_MIGRATE] = { "migrate", "token source target mirror" },
	[TASKSTEP_REPLICATE] = { "replicate", "token source target vm disk",
	    .slow = true },
	[TASKSTEP_PROMOTE] = { "promote", "host vm", .slow = true },
	[TASKSTEP_DEMOTE] = { "demote", "host vm" },
	[TASKSTEP_REPLICA_DROP] = { "replica_drop", "host" },
	[TASKSTEP_COPY_CLAIM] = { "copy_claim", "host about" },
	[TASKSTEP_COPY_OUTDATE] = { "copy_outdate", "host about successor" },
	[TASKSTEP_COPY_UPDATE] = { "copy_update", "host about" },
	[TASKSTEP_COPY_RETIRE] = { "copy_retire", "host about" },
	[TASKSTEP_COPY_SETTLE] = { "copy_settle", "host about" },
	[TASKSTEP_UPDATE_MARK] = { "update_mark", "host" },
	[TASKSTEP_UPDATE_EMPTY] = { "update_empty", "host", .slow = true },
	[TASKSTEP_UPDATE_RUN] = { "update_run", "host", .slow = true },
	[TASKSTEP_UPDATE_REBOOT] = { "update_reboot", "host", .slow = true },
	[TASKSTEP_UPDATE_CHECK] = { "update_check", "host", .slow = true },
	[TASKSTEP_UPDATE_RETURN] = { "update_return", "host", .slow = true },
	[TASKSTEP_UPDATE_REPORT] = { "update_report", "host" },
	[TASKSTEP_HOST_SETUP] = { "host_setup", "host part", .slow = true,
	    .attended = true },
	[TASKSTEP_HOST_TRUST] = { "host_trust", "host peer", .slow = true,
	    .attended = true },
	[TASKSTEP_HOST_REVOKE] = { "host_revoke", "host peer" },
	[TASKSTEP_HA_SETUP] = { "ha_setup", "host part", .slow = true,
	    .attended = true },
	[TASKSTEP_UPDATE_HAND_OVER] = { "update_hand_over", "host peer" },
	[TASKSTEP_RESUME] = { "resume", "" },
	[TASKSTEP_SETTLE] = { "settle", "", .retried = true },
	[TASKSTEP_CLEAN] = { "clean", "", .retried = true },
};

const struct taskstep *
taskstep_named(const char *name)
{
	for (size_t i = 0; name != NULL && i < sizeof steps / sizeof *steps;
	     i++)
		if (strcmp(steps[i].name, name) == 0)
			return &steps[i];
	return NULL;
}

const struct taskstep *
taskstep_at(size_t i)
{
	return i < sizeof steps / sizeof *steps ? &steps[i] : NULL;
}

enum taskstep_id
taskstep_id(const struct taskstep *step)
{
	return (enum taskstep_id)(step - steps);
}

const struct taskstep *
taskstep_check(const char *name, const char *args, struct err *err)
{
	const struct taskstep *step = taskstep_named(name);
	char key[TASK_VALUE], value[TASK_VALUE];

	if (step == NULL) {
		err_set(err, ERR_FAILED,
		    "another version of xendeck planned this job; run its "
		    "command again");
		return NULL;
	}
	for (const char *s = step->keys; *s != '\0'; s += strspn(s, " ")) {
		snprintf(key, sizeof key, "%.*s", (int)strcspn(s, " "), s);
		s += strlen(key);
		task_get(value, args, key);
		if (value[0] == '\0') {
			err_set(err, ERR_FAILED,
			    "the step %s lacks its value for %.40s", name, key);
			return NULL;
		}
	}
	return step;
}
