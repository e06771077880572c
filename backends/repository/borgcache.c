/* Bounds borg's cache. Once another machine has written to a repository, borg
 * keeps an index of each archive in chunks.archive.d, so that part grows with
 * the number of backups. It only speeds up the next such change of writers. A
 * file in the place of that folder switches it off: see "The borg cache eats
 * way too much disk space" in borg's FAQ. The rest grows with the data, and
 * borg would only build it again, so backups stop before it fills its disk.
 * host_data.sh does the same on a host. */
#include "backends/repository/borgcache.h"

#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backends/repository/repository.h"
#include "backends/step/files.h"
#include "core/base/headroom.h"
#include "core/base/units.h"

/* Of all repositories. */
enum {
	INDEXES_MAX_BYTES = 256 << 20,
	SMALL_BYTES = 256 << 20, /* whole caches, which may use the reserve */
};

static const char *
indexes_of(struct taskrun *t, const char *cache, const char *id)
{
	return taskrun_text(t, "%s/%s/chunks.archive.d", cache, id);
}

static int64_t
count_bytes(struct taskrun *t, const char *folder)
{
	struct repository_names files = { 0 };
	int64_t bytes = 0;
	struct stat file;

	repository_add_entries(&files, t, folder);
	for (size_t i = 0; i < files.n; i++)
		if (lstat(taskrun_text(t, "%s/%s", folder, files.v[i]),
			&file) == 0)
			bytes += file.st_size;
	return bytes;
}

void
borgcache_bound(struct taskrun *t, const char *id)
{
	const char *cache = borg_directory(t, BORG_CACHE), *own;
	struct repository_names all = { 0 }, files = { 0 };
	int64_t bytes = 0;

	if (cache == NULL || id[strspn(id, "0123456789abcdef")] != '\0')
		return;
	own = indexes_of(t, cache, id);
	repository_add_entries(&files, t, own);
	if (files.n == 0)
		return;
	repository_add_entries(&all, t, cache);
	for (size_t i = 0; i < all.n; i++)
		bytes += count_bytes(t, indexes_of(t, cache, all.v[i]));
	if (bytes <= INDEXES_MAX_BYTES)
		return;
	for (size_t i = 0; i < files.n; i++)
		unlink(taskrun_text(t, "%s/%s", own, files.v[i]));
	if (rmdir(own) == 0)
		files_write(own, "", 0, NULL);
}

int
borgcache_check(struct taskrun *t, struct err *err)
{
	const char *cache = borg_directory(t, BORG_CACHE);
	char size[UNITS_TEXT], left[UNITS_TEXT];
	struct repository_names all = { 0 };
	int64_t bytes = 0, free_kb;
	struct statvfs fs;

	/* borg itself reports a folder that it cannot use. */
	if (cache == NULL || statvfs(cache, &fs) != 0 || fs.f_blocks == 0)
		return 0;
	free_kb = (int64_t)(fs.f_bavail * fs.f_frsize / 1024);
	if (free_kb >
	    headroom_system_kb((int64_t)(fs.f_blocks * fs.f_frsize / 1024)))
		return 0;
	repository_add_entries(&all, t, cache);
	for (size_t i = 0; i < all.n; i++)
		bytes +=
		    count_bytes(t, taskrun_text(t, "%s/%s", cache, all.v[i])) +
		    count_bytes(t, indexes_of(t, cache, all.v[i]));
	if (bytes <= SMALL_BYTES)
		return 0;
	err_set(err, ERR_FAILED,
	    "borg's caches in %s take %s, and that disk has only %s free; free "
	    "some space, or move that folder to a larger disk and link to it",
	    cache, units_text_kb(size, bytes / 1024),
	    units_text_kb(left, free_kb));
	return err_because(err, BECAUSE_IN_RESERVE);
}
