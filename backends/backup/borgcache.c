/* Bounds borg's cache. Once another machine has written to a repository, borg
 * keeps an index of each archive in chunks.archive.d, so that part grows with
 * the number of backups. It only speeds up the next such change of writers. A
 * file in the place of that folder switches it off: see "The borg cache eats
 * way too much disk space" in borg's FAQ. host_data.sh does the same on a host.
 */
#include "backends/backup/borgcache.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/backup/repository.h"
#include "backends/step/files.h"

enum { INDEXES_MAX_BYTES = 256 << 20 /* of all repositories */ };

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
