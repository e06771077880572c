/* Locks of shared pools, on the admin machine. */
#include "backends/pool/poollock.h"

#include <inttypes.h>
#include <string.h>

#include "backends/pool/hostcall.h"
#include "backends/step/files.h"
#include "backends/step/stepwait.h"
#include "core/base/hash.h"
#include "core/config/poolkind.h"

enum { QUIET_MS = 2000, TICK_MS = 20 };

bool
poollock_is_needed(struct taskrun *t, const char *path)
{
	return pooldriver_of(path)->access != POOL_DIRECT ||
	    *hostcall_peers(t, path) != NULL;
}

/* A short wait is not worth a word. */
static int
await_lock(const char *directory, const char *what, struct err *err)
{
	int64_t since = tool_now_ms();
	bool told = false;
	struct err why;
	int fd;

	while ((fd = files_try_lock(directory, FILES_EXCLUSIVE, &why)) < 0 &&
	    why.kind == ERR_REFUSED && tool_sleep(TICK_MS, &why) == 0)
		if (!told && tool_now_ms() - since > QUIET_MS) {
			stepwait_begin(what, NULL);
			told = true;
		}
	stepwait_end();
	if (fd < 0 && err != NULL)
		*err = why;
	return fd;
}

int
poollock_take(struct poollock *lock, struct taskrun *t, const char *path,
    struct err *err)
{
	const char *pool, *directory;

	if (lock->pool >= 0 || !poollock_is_needed(t, path))
		return 0;
	pool =
	    arena_strndup(&t->mem, path, (size_t)(strrchr(path, '/') - path));
	directory = taskrun_text(t, "%s/pool-locks/%016" PRIx64, t->state,
	    hash_more(HASH_START, pool, strlen(pool)));
	if (files_make_directories(directory, err) != 0)
		return -1;
	lock->pool = await_lock(directory, pool, err);
	return lock->pool >= 0 ? 0 : -1;
}

void
poollock_release(struct poollock *lock)
{
	spawn_close_fd(&lock->pool);
}
