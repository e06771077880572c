/* A step's arguments and notes. */
#include "backends/step/taskrun.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backends/os/groupdir.h"
#include "backends/step/files.h"
#include "core/base/hash.h"
#include "core/config/confstore.h"

const char *
taskrun_text(struct taskrun *t, const char *fmt, ...)
{
	va_list ap;
	size_t size;
	char *text;

	va_start(ap, fmt);
	size = (size_t)vsnprintf(NULL, 0, fmt, ap) + 1;
	va_end(ap);
	text = arena_alloc(&t->mem, size);
	va_start(ap, fmt);
	vsnprintf(text, size, fmt, ap);
	va_end(ap);
	return text;
}

const char *
taskrun_decimal(struct taskrun *t, int64_t n)
{
	return taskrun_text(t, "%" PRId64, n);
}

const char *
taskrun_directory(struct taskrun *t)
{
	return taskrun_text(t, "%s/task-%08llx", t->state,
	    strtoull(t->args.token, NULL, 16));
}

const char *
taskrun_path(struct taskrun *t, const char *name, struct err *err)
{
	const char *directory = taskrun_directory(t);

	if (groupdir_make(directory) == 0 || errno == EEXIST)
		return taskrun_text(t, "%s/%s", directory, name);
	files_fail("create", directory, err);
	return NULL;
}

void
taskrun_remove_directory(struct taskrun *t)
{
	files_remove_tree(taskrun_directory(t), NULL);
}

static const char *
note_path(struct taskrun *t, const char *key)
{
	return taskrun_text(t, "%s/note.%016" PRIx64, taskrun_directory(t),
	    hash_more(HASH_START, key, strlen(key)));
}

int
taskrun_note(struct taskrun *t, const char *key, const char *value,
    struct err *err)
{
	if (taskrun_path(t, "", err) == NULL)
		return -1;
	return files_write(note_path(t, key), value, strlen(value), err);
}

int
taskrun_recall(struct taskrun *t, const char *key, const char **value,
    struct err *err)
{
	const char *path = note_path(t, key);
	struct buf b = BUF_INIT(TASK_MAX);
	int rc;

	*value = NULL;
	if (access(path, F_OK) != 0 && errno == ENOENT)
		return 0;
	rc = files_read(&b, path, err);
	if (rc == 0)
		*value = arena_strdup(&t->mem, b.len > 0 ? b.p : "");
	buf_free(&b);
	return rc;
}

void
taskrun_forget(struct taskrun *t, const char *key)
{
	unlink(note_path(t, key));
}

const char *
taskrun_templates(struct taskrun *t)
{
	return t->conf->templates != NULL ?
	    t->conf->templates :
	    taskrun_text(t, "%s/templates", t->state);
}

const char *
taskrun_store_name(struct taskrun *t)
{
	return t->args.backup.store[0] != '\0' ? t->args.backup.store :
						 CONFSTORE_MAIN;
}

const char *
taskrun_store(struct taskrun *t)
{
	const char *name = taskrun_store_name(t);
	const char *location = confstore_location(t->conf, name);

	if (location != NULL)
		return confstore_from_here(t->conf, location);
	return confstore_is_main(name) ?
	    taskrun_text(t, "%s/backups", t->state) :
	    "";
}

const char *
taskrun_store_cache(struct taskrun *t)
{
	const char *name = taskrun_store_name(t);

	if (confstore_is_main(name))
		return taskrun_text(t, "%s/backup-cache", t->state);
	if (confstore_is_location(name))
		name = taskrun_text(t, "_%016" PRIx64,
		    hash_more(HASH_START, name, strlen(name)));
	return taskrun_text(t, "%s/backup-cache.%s", t->state, name);
}

int
taskrun_make_store(struct taskrun *t, const char *path, struct err *err)
{
	if (files_make_directories(dirname(arena_strdup(&t->mem, path)), err) !=
	    0)
		return -1;
	if (groupdir_make_like(path, t->state) != 0 && errno != EEXIST)
		return files_fail("create", path, err);
	return 0;
}
