/* The tools behind the task steps: their own, and those of the pool drivers.
 * Each command is a part of what runs there, word for word. */
#include "core/commands/preview_task.h"

#include <string.h>

#include "core/commands/task.h"
#include "core/commands/taskstep.h"
#include "core/config/poolkind.h"

static bool
has(const char *args, const char *key)
{
	char value[TASK_VALUE];

	return task_get(value, args, key) != NULL;
}

static bool
has_value(const char *args, const char *key, const char *wanted)
{
	char value[TASK_VALUE];

	task_get(value, args, key);
	return strcmp(value, wanted) == 0;
}

static bool
is_raw(const char *args, const char *key)
{
	return !has(args, key) || has_value(args, key, "raw");
}

static const struct pooldriver *
driver_for(const char *args, const char *key)
{
	char path[TASK_VALUE];

	task_get(path, args, key);
	return pooldriver_of(path);
}

/* Without a size if an image decides it later. */
static void
put_sized(struct buf *out, const char *args,
    const struct pooldriver_command *command)
{
	char kb[TASK_VALUE];

	task_get(kb, args, "kb");
	buf_puts(out, command->words);
	if (command->size_option != NULL && kb[0] != '\0' &&
	    strcmp(kb, "0") != 0)
		buf_printf(out, " %s%s%s", command->size_option, kb,
		    command->size_unit);
	buf_puts(out, " ...");
}

static void
put_create(struct buf *out, const char *args)
{
	const struct pooldriver *d = driver_for(args, "path");

	if (d->files && !is_raw(args, "format"))
		buf_puts(out, "qemu-img create ...");
	else if (d->create_sparse.words != NULL &&
	    !has_value(args, "thin", "-"))
		put_sized(out, args, &d->create_sparse);
	else
		put_sized(out, args, &d->create);
}

static void
put_resize(struct buf *out, const char *args)
{
	const struct pooldriver *d = driver_for(args, "path");

	if (d->files && !is_raw(args, "format"))
		buf_puts(out, "qemu-img resize ...");
	else
		put_sized(out, args, &d->resize);
}

static void
put_copy(struct buf *out, const char *args)
{
	bool streams = has(args, "on_host") || is_raw(args, "format");

	if (has(args, "vdev"))
		buf_puts(out, "borg extract --stdout ...");
	else
		buf_puts(out, streams ? "dd ...; cksum" : "qemu-nbd ...");
}

static void
put_prepare(struct buf *out, const char *args)
{
	if (has_value(args, "kind", "template"))
		buf_puts(out, "cp --reflink=auto ...");
	else if (has_value(args, "kind", "seed"))
		buf_puts(out, "genisoimage ...");
	else if (has_value(args, "kind", "swap"))
		buf_puts(out, "mkswap ...");
}

static void
put_clean(struct buf *out, const char *args)
{
	if (has(args, "snap"))
		buf_puts(out, driver_for(args, "snap")->remove_snapshot);
}

static void
put_tool(struct buf *out, enum taskstep_id id, const char *args)
{
	switch (id) {
	case TASKSTEP_PREPARE: put_prepare(out, args); break;
	case TASKSTEP_CREATE: put_create(out, args); break;
	case TASKSTEP_COPY:
	case TASKSTEP_IDENTITY: put_copy(out, args); break;
	case TASKSTEP_CLONE:
	case TASKSTEP_SNAPSHOT:
		buf_puts(out, driver_for(args, "path")->snapshot);
		break;
	case TASKSTEP_KEEP:
	case TASKSTEP_RENAME:
		buf_puts(out, driver_for(args, "path")->rename);
		break;
	case TASKSTEP_PATCH: buf_puts(out, "dd ...; cksum"); break;
	case TASKSTEP_REMOVE:
		buf_puts(out, driver_for(args, "path")->remove);
		break;
	case TASKSTEP_RESIZE: put_resize(out, args); break;
	case TASKSTEP_ROLLBACK:
		buf_puts(out, driver_for(args, "path")->rollback);
		break;
	case TASKSTEP_SNAPSHOT_VM:
		buf_puts(out, driver_for(args, "snap_of")->snapshot);
		break;
	case TASKSTEP_STORE:
	case TASKSTEP_COMMIT: buf_puts(out, "borg create ..."); break;
	case TASKSTEP_VERIFY: buf_puts(out, "borg check ..."); break;
	case TASKSTEP_PRUNE:
	case TASKSTEP_FORGET: buf_puts(out, "borg delete ..."); break;
	case TASKSTEP_GET_SETTINGS:
	case TASKSTEP_EXTRACT:
		buf_puts(out, "borg extract --stdout ...");
		break;
	case TASKSTEP_GET_FILES: buf_puts(out, "borg mount ..."); break;
	case TASKSTEP_KEY: buf_puts(out, "borg key export ..."); break;
	case TASKSTEP_BOOT: buf_puts(out, "xl create ..."); break;
	case TASKSTEP_CLEAN: put_clean(out, args); break;
	case TASKSTEP_TEST_END: buf_puts(out, "xl destroy ..."); break;
	case TASKSTEP_TEST_BEGIN:
	case TASKSTEP_PIN:
	case TASKSTEP_LIST:
	case TASKSTEP_SNAPSHOT_CHECK:
	case TASKSTEP_DISCARD_NEW:
	case TASKSTEP_TEMPLATE_BUILD:
	case TASKSTEP_TEMPLATE_PUBLISH:
	case TASKSTEP_TEMPLATE_DELETE:
	case TASKSTEP_ISO_FETCH:
	case TASKSTEP_ISO_COPY:
	case TASKSTEP_ISO_DELETE:
	case TASKSTEP_PCI:
	case TASKSTEP_OPEN:
	case TASKSTEP_PRECOPY:
	case TASKSTEP_CATCH_UP:
	case TASKSTEP_SWITCH:
	case TASKSTEP_MIGRATE:
	case TASKSTEP_REPLICATE:
	case TASKSTEP_PROMOTE:
	case TASKSTEP_DEMOTE:
	case TASKSTEP_REPLICA_DROP:
	case TASKSTEP_COPY_CLAIM:
	case TASKSTEP_COPY_OUTDATE:
	case TASKSTEP_COPY_UPDATE:
	case TASKSTEP_COPY_RETIRE:
	case TASKSTEP_COPY_SETTLE:
	case TASKSTEP_UPDATE_MARK:
	case TASKSTEP_UPDATE_EMPTY:
	case TASKSTEP_UPDATE_RUN:
	case TASKSTEP_UPDATE_REBOOT:
	case TASKSTEP_UPDATE_CHECK:
	case TASKSTEP_UPDATE_RETURN:
	case TASKSTEP_UPDATE_REPORT:
	case TASKSTEP_HOST_SETUP:
	case TASKSTEP_HOST_TRUST:
	case TASKSTEP_HOST_REVOKE:
	case TASKSTEP_HA_SETUP:
	case TASKSTEP_UPDATE_HAND_OVER:
	case TASKSTEP_RESUME:
	case TASKSTEP_SETTLE: break;
	}
}

void
preview_task_tool(struct buf *out, const struct request *r)
{
	const struct taskstep *step = taskstep_named(r->arg2);

	if (step != NULL)
		put_tool(out, taskstep_id(step), r->body);
}
