/* Keeps backups out of the reserve of core/base/headroom.h. A host's own store
 * is a thin volume in the VMs' pool, so its file system shows free space that
 * the pool may not have. */
#include "backends/repository/storeroom.h"

#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "backends/pool/spacewatch.h"
#include "backends/repository/borgcache.h"
#include "backends/step/tool.h"
#include "core/base/headroom.h"
#include "core/base/ranges.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/config/poolkind.h"
#include "core/hosts/hoststore.h"
#include "core/model/storestate.h"

static int
judge_system(struct taskrun *t, const char *machine, int64_t size_kb,
    int64_t free_kb, struct err *err)
{
	char left[UNITS_TEXT];

	if (free_kb > headroom_system_kb(size_kb))
		return 0;
	err_set(err, ERR_FAILED,
	    "the backup store %s is on the system disk of %s, which has only "
	    "%s free; free some space, or use another store",
	    taskrun_store_name(t), machine, units_text_kb(left, free_kb));
	return err_because(err, BECAUSE_IN_RESERVE);
}

/* The name of the pool ends with the line. */
static int
refuse_pool(struct taskrun *t, const char *pool, const char *machine,
    const char *what, struct err *err)
{
	err_set(err, ERR_FAILED,
	    "the backup store %s is in pool %.*s on %s, %s over %d %% full; "
	    "the rest is kept for the VMs. Extend that pool, or see what could "
	    "be freed: xendeck status",
	    taskrun_store_name(t), (int)strcspn(pool, "\n"), pool, machine,
	    what, HEADROOM_COPIES);
	return err_because(err, BECAUSE_IN_RESERVE);
}

/* The folders of the directory pools, and then NULL. `spare` empty places come
 * first. */
static const char **
pool_folders(struct taskrun *t, size_t spare)
{
	const struct conf *c = t->conf;
	const struct step_texts *found = &t->args.backup.pool_folders;
	const char **v =
	    arena_array(&t->mem, spare + found->n + c->npools + 1, sizeof *v);
	size_t n = spare;

	for (size_t i = 0; i < found->n; i++)
		v[n++] = found->v[i];
	for (size_t i = 0; i < c->npools; i++)
		if (poolkind_of(&c->pools[i])->driver->files)
			v[n++] = c->pools[i].location;
	v[n] = NULL;
	return v;
}

static bool
is_on_disk_of(const struct stat *folder, const char *path)
{
	struct stat other;

	return stat(path, &other) == 0 && other.st_dev == folder->st_dev;
}

/* As host_store.sh does on a host. */
static int
check_local(struct taskrun *t, struct err *err)
{
	const char *store = taskrun_store(t), *machine = "this machine";
	int64_t size_kb, free_kb;
	struct statvfs fs;
	struct stat folder;

	/* The backup itself reports a folder that it cannot read. */
	if (stat(store, &folder) != 0 || statvfs(store, &fs) != 0 ||
	    fs.f_blocks == 0)
		return 0;
	size_kb = (int64_t)(fs.f_blocks * fs.f_frsize / 1024);
	free_kb = (int64_t)(fs.f_bavail * fs.f_frsize / 1024);
	if (free_kb > headroom_pool_kb(size_kb))
		return 0;
	for (const char **pool = pool_folders(t, 0); *pool != NULL; pool++)
		if (is_on_disk_of(&folder, *pool))
			return refuse_pool(t, *pool, machine, "which is", err);
	if (is_on_disk_of(&folder, "/") || is_on_disk_of(&folder, "/var"))
		return judge_system(t, machine, size_kb, free_kb, err);
	return 0;
}

/* An answer of host_store.sh:
 *   pool 1048576 10485 10 vg/pool
 *   system 30832548 1572864
 *   none */
static int
judge_answer(struct taskrun *t, const char *host, const char *answer,
    struct err *err)
{
	int64_t size_kb, free_kb, metadata;
	const char *s = str_after(answer, "system ");

	if (strcmp(answer, "none") == 0)
		return 0;
	if (ranges_number(&free_kb, ranges_number(&size_kb, s, ' '), '\0') !=
	    NULL)
		return judge_system(t, host, size_kb, free_kb, err);
	s = ranges_number(&size_kb, str_after(answer, "pool "), ' ');
	s = ranges_number(&metadata, ranges_number(&free_kb, s, ' '), ' ');
	if (s == NULL)
		return err_set(err, ERR_FAILED,
		    "%s did not report the free space below the backup store "
		    "%s",
		    host, taskrun_store_name(t));
	if (free_kb > headroom_pool_kb(size_kb) && metadata < HEADROOM_COPIES)
		return 0;
	return refuse_pool(t, s, host,
	    metadata < HEADROOM_COPIES ? "which is" : "whose metadata is", err);
}

static int
check_host(struct taskrun *t, uint32_t host, const char *const *question,
    struct err *err)
{
	const char *name = t->conf->hosts[host].name;
	const char *answer = spacewatch_ask(t, name, question, err);

	if (answer == NULL)
		return err_prefix(err,
		    "cannot verify the free space of the backup store %s",
		    taskrun_store_name(t));
	return judge_answer(t, name, answer, err);
}

static int
check_store(struct taskrun *t, struct err *err)
{
	uint32_t host = confstore_host(t->conf, taskrun_store_name(t));
	struct confstore_url url;
	const char **question;

	if (host != CONF_NO_HOST)
		return check_host(t, host,
		    TOOL_ARGV("volume_space", HOSTSTORE_VOLUME), err);
	if (!confstore_read_url(&url, taskrun_store(t)))
		return check_local(t, err);
	host = storestate_server(t->conf, &url);
	if (host == MODEL_NONE)
		return 0;
	question = pool_folders(t, 2);
	question[0] = "folder_space";
	question[1] = url.path;
	return check_host(t, host, question, err);
}

int
storeroom_check(struct taskrun *t, struct err *err)
{
	return borgcache_check(t, err) != 0 ? -1 : check_store(t, err);
}

bool
storeroom_is_in_reserve(struct taskrun *t)
{
	struct err why = { 0 };

	return check_store(t, &why) != 0 && why.reason == BECAUSE_IN_RESERVE;
}
