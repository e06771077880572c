/* The lock beside the journal that a cluster's guard holds, even one that only
 * monitors and so writes no notices. */
#include "tui/guard/guardlock.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "core/base/cksum.h"
#include "core/base/mem.h"
#include "tui/session/wiring.h"
#include "tui/term/service.h"

/* To be freed. The name's checksum keeps any cluster name out of the path. */
static char *
path_of(const struct conf *conf, uint32_t cluster, struct err *err)
{
	const char *name = conf->clusters[cluster].name;
	char *journal = wiring_journal_path(conf, err), *path;
	char sum[CKSUM_TEXT];

	if (journal == NULL)
		return NULL;
	cksum_text(sum, name, strlen(name));
	path =
	    x_asprintf("%s-guard-%.*s", journal, (int)strcspn(sum, " "), sum);
	x_free(journal);
	return path;
}

int
guardlock_take(const struct conf *conf, uint32_t cluster, struct err *err)
{
	char *path = path_of(conf, cluster, err);
	struct err why;
	int fd;

	if (path == NULL)
		return -1;
	fd = service_lock(path, &why);
	if (fd < 0)
		err_set(err, why.kind, "guard of cluster %s: %.300s",
		    conf->clusters[cluster].name, why.msg);
	else
		wiring_share_file(fd, path);
	x_free(path);
	return fd;
}

static bool
is_held(const struct conf *conf, uint32_t cluster)
{
	struct flock lock = { .l_type = F_WRLCK };
	struct err err;
	char *path = path_of(conf, cluster, &err);
	int fd = path != NULL ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	bool held;

	x_free(path);
	if (fd < 0)
		return false;
	held = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	close(fd);
	return held;
}

bool
guardlock_all_held(const struct conf *conf)
{
	for (uint32_t i = 0; i < conf->nclusters; i++)
		if (conf->clusters[i].role == ROLE_XEN && !is_held(conf, i))
			return false;
	return true;
}
