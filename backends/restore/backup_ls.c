/* Lists a directory of a backup. libguestfs takes seconds to start, and a
 * backup never changes. So each start also reads the directories below for a
 * moment, into a cache that holds the backup's ID and the inventory's lines. */
#include "backends/restore/backup_ls.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "backends/restore/backup_tree.h"
#include "backends/step/files.h"
#include "core/base/guestpath.h"
#include "core/base/mem.h"

#define HEADER "\tdirectory\t"

enum {
	FILES_MAX = 20000,
	AHEAD_MS = 3000,
	AHEAD_FILES = 500,
	CACHE_FULL = 32 << 20,
};

struct pending {
	const char *path; /* as it is typed */
	const char *real;
};

struct lister {
	struct taskrun *t;
	struct backup_tree tree;
	struct buf cache;
	struct pending *queue;
	size_t n, cap;
};

static const char *
header_of(struct taskrun *t, const char *path)
{
	return taskrun_text(t, "\n" HEADER "%s\t",
	    backup_tree_text(&t->mem, path));
}

static bool
print_cached(const struct lister *l, const char *path)
{
	const char *start = strstr(l->cache.p, header_of(l->t, path)), *end;

	if (start == NULL)
		return false;
	end = strstr(start + 1, "\n" HEADER);
	fwrite(start + 1, 1,
	    end != NULL ? (size_t)(end - start) : strlen(start + 1), stdout);
	return true;
}

static void
put_file(struct buf *out, const struct tree_file *f)
{
	buf_puts(out, "\tfile\t");
	guestpath_put(out, f->name);
	buf_printf(out,
	    "\t%" PRId64 "\t%" PRId64 "\t%" PRId64 "\t%" PRId64 "\t%" PRId64
	    "\t",
	    f->stat.mode, f->stat.uid, f->stat.gid, f->stat.size,
	    f->stat.mtime_s);
	guestpath_put(out, f->target);
	buf_puts(out, "\n");
}

static void
put_header(struct buf *out, struct taskrun *t, const char *path, size_t omitted)
{
	buf_printf(out, "%s%zu\n", header_of(t, path) + 1, omitted);
}

static void
enqueue(struct lister *l, const char *path, const char *real)
{
	l->queue = x_grow(l->queue, l->n, &l->cap, sizeof *l->queue);
	l->queue[l->n++] = (struct pending){ path, real };
}

static void
remember(struct lister *l, struct pending d, const struct tree_files *files)
{
	struct arena *mem = &l->t->mem;

	put_header(&l->cache, l->t, d.path, files->total - files->n);
	for (size_t i = 0; strcmp(d.path, "/") == 0 && i < l->tree.nothers; i++)
		put_file(&l->cache,
		    &(struct tree_file){ l->tree.others[i].path + 1,
			{ .mode = S_IFDIR | 0755 }, "" });
	for (const struct tree_file *f = files->v; f < files->v + files->n;
	     f++) {
		put_file(&l->cache, f);
		if (S_ISDIR(f->stat.mode))
			enqueue(l, backup_tree_join(mem, d.path, f->name),
			    backup_tree_join(mem, d.real, f->name));
	}
}

/* What fails or is large here is left for when it is asked for. */
static void
read_ahead(struct lister *l)
{
	int64_t until = tool_now_ms() + AHEAD_MS;

	for (size_t i = 0;
	     i < l->n && tool_now_ms() < until && l->cache.len < CACHE_FULL;
	     i++) {
		struct tree_files files;

		if (backup_tree_list(&l->tree, &files, &l->t->mem,
			l->queue[i].real, AHEAD_FILES, NULL) == 0 &&
		    files.n == files.total)
			remember(l, l->queue[i], &files);
	}
}

static void
print_one(struct taskrun *t, const char *path, struct tree_file file)
{
	const char *slash = strrchr(path, '/');
	struct buf out = BUF_INIT(TOOL_OUTPUT_MAX);

	put_header(&out, t,
	    arena_strndup(&t->mem, path,
		slash > path ? (size_t)(slash - path) : 1),
	    0);
	file.name = slash + 1;
	put_file(&out, &file);
	fputs(out.p, stdout);
	buf_free(&out);
}

static int
read_and_print(struct lister *l, struct repository *r, const char *id,
    const char *path, struct err *err)
{
	struct tree_files files;
	struct tree_file file;
	const char *real;
	size_t sound;

	if (backup_tree_open(&l->tree, r, id, path, err) != 0 ||
	    backup_tree_find(&l->tree, &file, &real, err) != 0)
		return -1;
	if (!S_ISDIR(file.stat.mode)) {
		print_one(l->t, path, file);
		return 0;
	}
	if (backup_tree_list(&l->tree, &files, &l->t->mem, real, FILES_MAX,
		err) != 0)
		return -1;
	remember(l, (struct pending){ path, real }, &files);
	print_cached(l, path);
	if (backup_tree_check(&l->tree, err) != 0)
		return -1;
	sound = l->cache.len;
	read_ahead(l);
	if (backup_tree_check(&l->tree, NULL) == 0)
		sound = l->cache.len;
	files_write(repository_cache_file(r, "files"), l->cache.p, sound, NULL);
	return 0;
}

static void
load_cache(struct lister *l, const struct repository *r, const char *id)
{
	const char *first = taskrun_text(l->t, "%s\n", id);

	buf_init(&l->cache, BUF_UNLIMITED);
	if (files_read(&l->cache, repository_cache_file(r, "files"), NULL) ==
		0 &&
	    l->cache.len > 0 && l->cache.len < CACHE_FULL &&
	    strncmp(l->cache.p, first, strlen(first)) == 0)
		return;
	buf_clear(&l->cache);
	buf_puts(&l->cache, first);
}

int
backup_ls(struct repository *r, const char *id, struct err *err)
{
	struct lister l = { .t = r->t };
	char path[GUESTPATH_MAX + 2];
	int rc = 0;

	if (guestpath_read(path, r->t->args.path, err) != 0)
		return -1;
	load_cache(&l, r, id);
	if (!print_cached(&l, path) &&
	    (rc = repository_lock(r, false, err)) == 0) {
		rc = read_and_print(&l, r, id, path, err);
		backup_tree_close(&l.tree);
		backup_mount_judge(&l.tree.store, id);
		if (r->fault == BORG_DAMAGED)
			puts("\tdamaged");
		repository_close(r);
	}
	buf_free(&l.cache);
	x_free(l.queue);
	return rc;
}
