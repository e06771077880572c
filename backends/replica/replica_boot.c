/* A boot file that cannot be copied fails no round, as the disks matter more.
 * The host then reports it as missing, and that is a gap in the protection. */
#include "backends/replica/replica_boot.h"

#include <stdio.h>
#include <string.h>

#include "backends/pool/bootfile.h"
#include "backends/pool/hostcall.h"
#include "core/base/str.h"
#include "core/pools/bootcopy.h"
#include "core/xen/defread.h"

/* Returns the path at which the replica's host has the same content; NULL and
 * why. */
static const char *
send_copy(const struct record *x, const struct disk *file, struct err *err)
{
	char path[DISK_PATH_MAX];
	const struct disk copy = { x->host, path, "raw" };
	const char *sum;
	int rc;

	if (bootfile_check_size(x->t, file, err) != 0)
		return NULL;
	sum = hostcall(x->t, file->host, TOOL_ARGV("sum", file->path), err);
	if (sum == NULL)
		return NULL;
	if (str_same(sum,
		hostcall(x->t, x->host, TOOL_ARGV("sum", file->path), NULL)))
		return arena_strdup(&x->t->mem, file->path);
	bootcopy_path(path, x->t->conf, file->path, sum);
	rc = bootfile_exists(x->t, &copy, err);
	if (rc == 0) {
		struct source *from = disk_source(x->t, file, err);

		rc = from != NULL ? bootfile_put(x->t, from, sum, &copy, err) :
				    -1;
		mover_free_source(from);
	}
	return rc < 0 ? NULL : arena_strdup(&x->t->mem, path);
}

static const char *
last_copy(const struct record *x, const struct need *n)
{
	struct def was;

	def_read(&was, &x->t->mem, x->r.def_text, strlen(x->r.def_text));
	for (size_t i = 0; i < was.nneeds; i++) {
		const char *path = was.needs[i].path;

		if (was.needs[i].kind == n->kind &&
		    bootcopy_is(x->t->conf, path) &&
		    str_same(str_base_name(path), str_base_name(n->path)))
			return path;
	}
	return NULL;
}

/* NULL: the definition keeps its path. */
static const char *
find_copy(const struct record *x, const char *source, const struct need *n)
{
	const char *copy;
	struct err why;

	if (!needs_is_carried(n))
		return NULL;
	if (source == NULL)
		return last_copy(x, n);
	copy = send_copy(x, &(struct disk){ source, n->path, "raw" }, &why);
	if (copy != NULL)
		return strcmp(copy, n->path) != 0 ? copy : NULL;
	printf("warning: cannot copy its %s to %s: %s\n", needs_noun(n),
	    x->host, why.msg);
	return last_copy(x, n);
}

const char *
replica_boot_carry(const struct record *replica, const char *source,
    const char *text)
{
	struct arena *mem = &replica->t->mem;
	struct buf changed;
	struct def d;
	int rc;

	def_read(&d, mem, text, strlen(text));
	buf_init(&changed, DEFS_FILE_MAX);
	rc = buf_puts(&changed, text);
	for (size_t i = 0; rc == 0 && i < d.nneeds; i++) {
		const char *copy = find_copy(replica, source, &d.needs[i]);

		if (copy != NULL)
			rc = bootcopy_use(&changed, &d.needs[i], copy, NULL);
	}
	if (rc == 0)
		text = arena_strdup(mem, changed.p);
	buf_free(&changed);
	return text;
}
