/* The tools behind the storage steps: their own, and those of the pool drivers.
 * Each command is a part of what runs there, word for word. */
#include "core/commands/preview_task.h"

#include <string.h>

#include "core/commands/task.h"

enum driver { DRIVER_LVM, DRIVER_ZFS, DRIVER_DRBD, DRIVER_FILE, DRIVERS };

static bool
begins(const char *s, const char *prefix)
{
	return strncmp(s, prefix, strlen(prefix)) == 0;
}

/* As drive() in host.sh. On its server, a LUN is an LV. */
static enum driver
driver_of(const char *path)
{
	if (begins(path, "/dev/zvol/"))
		return DRIVER_ZFS;
	if (begins(path, "/dev/drbd/by-res/"))
		return DRIVER_DRBD;
	return begins(path, "/dev/") ? DRIVER_LVM : DRIVER_FILE;
}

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

static enum driver
driver_for(const char *args, const char *key)
{
	char path[TASK_VALUE];

	task_get(path, args, key);
	return driver_of(path);
}

/* The option and its value, unless an image decides the size later. */
static void
put_size(struct buf *out, const char *args, const char *option,
    const char *unit)
{
	char kb[TASK_VALUE];

	task_get(kb, args, "kb");
	if (kb[0] != '\0' && strcmp(kb, "0") != 0)
		buf_printf(out, " %s%s%s", option, kb, unit);
	buf_puts(out, " ...");
}

static void
put_create(struct buf *out, const char *args)
{
	enum driver driver = driver_for(args, "path");

	if (driver == DRIVER_ZFS) {
		buf_puts(out, "zfs create -s");
		put_size(out, args, "-V ", "K");
	} else if (driver == DRIVER_DRBD) {
		buf_puts(out, "lvcreate ...; drbdadm up ...");
	} else if (driver == DRIVER_LVM) {
		buf_puts(out, "lvcreate");
		put_size(out, args,
		    has_value(args, "thin", "-") ? "-L " : "-V ", "k");
	} else if (is_raw(args, "format")) {
		buf_puts(out, "truncate");
		put_size(out, args, "-s ", "K");
	} else {
		buf_puts(out, "qemu-img create ...");
	}
}

static void
put_resize(struct buf *out, const char *args)
{
	enum driver driver = driver_for(args, "path");

	if (driver == DRIVER_ZFS) {
		buf_puts(out, "zfs set");
		put_size(out, args, "volsize=", "K");
	} else if (driver == DRIVER_DRBD) {
		buf_puts(out, "lvresize ...; drbdadm resize ...");
	} else if (driver == DRIVER_LVM) {
		buf_puts(out, "lvresize");
		put_size(out, args, "-L ", "k");
	} else if (is_raw(args, "format")) {
		buf_puts(out, "truncate");
		put_size(out, args, "-s ", "K");
	} else {
		buf_puts(out, "qemu-img resize ...");
	}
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

static const char *const removes[DRIVERS] = { "lvremove ...", "zfs destroy ...",
	"drbdadm down ...; lvremove ...", "rm ..." };

/* The snapshot of a DRBD resource is one of the LV below it. */
static void
put_clean(struct buf *out, const char *args)
{
	enum driver driver = driver_for(args, "snap");

	if (has(args, "snap"))
		buf_puts(out,
		    removes[driver == DRIVER_DRBD ? DRIVER_LVM : driver]);
}

static const char *const renames[DRIVERS] = { "lvrename ...", "zfs rename ...",
	"drbdadm down ...; drbdadm up ...", "mv -T ..." };
static const char *const snapshots[DRIVERS] = { "lvcreate -s ...",
	"zfs snapshot ...", "lvcreate -s ...", "cp --reflink=always ..." };
static const char *const rollbacks[DRIVERS] = { "lvconvert --merge ...",
	"zfs rollback ...", "", "mv -T ..." };

/* Each row has a function, or one command, or one per driver of that key. */
static const struct row {
	const char *step;
	void (*put)(struct buf *out, const char *args);
	const char *command;
	const char *key;
	const char *const *by_driver;
} rows[] = {
	{ "prepare", .put = put_prepare },
	{ "create", .put = put_create },
	{ "copy", .put = put_copy },
	{ "resize", .put = put_resize },
	{ TASK_CLEAN, .put = put_clean },
	{ "clone", .key = "path", .by_driver = snapshots },
	{ "snapshot", .key = "path", .by_driver = snapshots },
	{ "snapshot_vm", .key = "snap_of", .by_driver = snapshots },
	{ "rename", .key = "path", .by_driver = renames },
	{ "keep", .key = "path", .by_driver = renames },
	{ "patch", .command = "dd ...; cksum" },
	{ "identity", .put = put_copy },
	{ "remove", .key = "path", .by_driver = removes },
	{ "rollback", .key = "path", .by_driver = rollbacks },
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
	else if (row->command != NULL)
		buf_puts(out, row->command);
	else
		buf_puts(out, row->by_driver[driver_for(r->body, row->key)]);
}
