/* The tools behind the task steps: their own, and those of the pool drivers.
 * Each command is a part of what runs there, word for word. */
#include "core/commands/preview_task.h"

#include <inttypes.h>
#include <string.h>

#include "core/commands/taskstep.h"
#include "core/config/poolkind.h"

static bool
is_raw(const struct stepargs *a)
{
	return a->format[0] == '\0' || strcmp(a->format, "raw") == 0;
}

/* Without a size if an image decides it later. */
static void
put_sized(struct buf *out, const struct stepargs *a,
    const struct pooldriver_command *command)
{
	buf_puts(out, command->words);
	if (command->size_option != NULL && a->kb != 0)
		buf_printf(out, " %s%" PRId64 "%s", command->size_option, a->kb,
		    command->size_unit);
	buf_puts(out, " ...");
}

static void
put_create(struct buf *out, const struct stepargs *a)
{
	const struct pooldriver *d = pooldriver_of(a->path);

	if (d->files && !is_raw(a))
		buf_puts(out, "qemu-img create ...");
	else if (d->create_sparse.words != NULL &&
	    strcmp(a->volume.thin, "-") != 0)
		put_sized(out, a, &d->create_sparse);
	else
		put_sized(out, a, &d->create);
}

static void
put_resize(struct buf *out, const struct stepargs *a)
{
	const struct pooldriver *d = pooldriver_of(a->path);

	if (d->files && !is_raw(a))
		buf_puts(out, "qemu-img resize ...");
	else
		put_sized(out, a, &d->resize);
}

static void
put_copy(struct buf *out, const struct stepargs *a)
{
	bool streams = a->volume.on_host || is_raw(a);

	if (a->backup.vdev[0] != '\0')
		buf_puts(out, "borg extract --stdout ...");
	else
		buf_puts(out, streams ? "dd ...; cksum" : "qemu-nbd ...");
}

static void
put_prepare(struct buf *out, const struct stepargs *a)
{
	if (strcmp(a->image.kind, "template") == 0)
		buf_puts(out, "cp --reflink=auto ...");
	else if (strcmp(a->image.kind, "seed") == 0)
		buf_puts(out, "genisoimage ...");
	else if (strcmp(a->image.kind, "swap") == 0)
		buf_puts(out, "mkswap ...");
}

static void
put_tool(struct buf *out, enum taskstep_id id, const struct stepargs *a)
{
	const struct pooldriver *d =
	    pooldriver_of(a->snap.disks.n > 0 && a->path[0] == '\0' ?
		    a->snap.disks.v->from :
		    a->path);

	if (id == TASKSTEP_PREPARE)
		put_prepare(out, a);
	else if (id == TASKSTEP_CREATE)
		put_create(out, a);
	else if (id == TASKSTEP_COPY || id == TASKSTEP_IDENTITY ||
	    id == TASKSTEP_OVERWRITE)
		put_copy(out, a);
	else if (id == TASKSTEP_RESIZE)
		put_resize(out, a);
	else if (id == TASKSTEP_CLONE || id == TASKSTEP_SNAPSHOT ||
	    id == TASKSTEP_SNAPSHOT_VM)
		buf_puts(out, d->snapshot);
	else if (id == TASKSTEP_KEEP || id == TASKSTEP_RENAME)
		buf_puts(out, d->rename);
	else if (id == TASKSTEP_REMOVE)
		buf_puts(out, d->remove);
	else if (id == TASKSTEP_ROLLBACK)
		buf_puts(out, d->rollback);
	else if (id == TASKSTEP_CLEAN && a->snap.disks.n > 0 &&
	    !a->volume.is_new)
		buf_puts(out, d->remove_snapshot);
	else if (tasksteps[id].tool != NULL)
		buf_puts(out, tasksteps[id].tool);
}

void
preview_task_tool(struct buf *out, const struct request *r)
{
	struct arena mem = { NULL };
	const struct stepargs a = stepcodec_read(&mem, r->body);

	put_tool(out, taskstep_of(r)->id, &a);
	arena_free(&mem);
}
