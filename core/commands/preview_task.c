/* The tools behind the storage steps: their own, and those of the pool drivers.
 * Each command is a part of what runs there, word for word. */
#include "core/commands/preview_task.h"

#include <string.h>

#include "core/commands/task.h"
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
put_snapshot(struct buf *out, const char *args)
{
	buf_puts(out, driver_for(args, "path")->snapshot);
}

static void
put_snapshots(struct buf *out, const char *args)
{
	buf_puts(out, driver_for(args, "snap_of")->snapshot);
}

static void
put_rename(struct buf *out, const char *args)
{
	buf_puts(out, driver_for(args, "path")->rename);
}

static void
put_remove(struct buf *out, const char *args)
{
	buf_puts(out, driver_for(args, "path")->remove);
}

static void
put_rollback(struct buf *out, const char *args)
{
	buf_puts(out, driver_for(args, "path")->rollback);
}

/* Each row has a function or one command. */
static const struct row {
	const char *step;
	void (*put)(struct buf *out, const char *args);
	const char *command;
} rows[] = {
	{ "prepare", .put = put_prepare },
	{ "create", .put = put_create },
	{ "copy", .put = put_copy },
	{ "resize", .put = put_resize },
	{ TASK_CLEAN, .put = put_clean },
	{ "clone", .put = put_snapshot },
	{ "snapshot", .put = put_snapshot },
	{ "snapshot_vm", .put = put_snapshots },
	{ "rename", .put = put_rename },
	{ "keep", .put = put_rename },
	{ "patch", .command = "dd ...; cksum" },
	{ "identity", .put = put_copy },
	{ "remove", .put = put_remove },
	{ "rollback", .put = put_rollback },
	{ "store", .command = "borg create ..." },
	{ "commit", .command = "borg create ..." },
	{ "verify", .command = "borg check ..." },
	{ "prune", .command = "borg delete ..." },
	{ "forget", .command = "borg delete ..." },
	{ "extract", .command = "borg extract --stdout ..." },
	{ "get_files", .command = "borg mount ..." },
	{ "key", .command = "borg key export ..." },
	{ "boot", .command = "xl create ..." },
};

void
preview_task_tool(struct buf *out, const struct request *r)
{
	const struct row *row = rows, *end = rows + sizeof rows / sizeof *rows;

	while (row < end && strcmp(row->step, r->arg2) != 0)
		row++;
	if (row == end)
		return;
	if (row->put != NULL)
		row->put(out, r->body);
	else
		buf_puts(out, row->command);
}
