/* Where a host under `ha enable` keeps its settings and journal, and the files
 * that show the journal's rank and that guard runs here. They decide nothing
 * about where guard runs: Pacemaker does. */
#define _GNU_SOURCE
#include "backends/journal/local_state.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backends/journal/journal.h"
#include "backends/os/clock.h"
#include "backends/step/files.h"
#include "core/base/mem.h"

int
local_state_init(struct local_state *s, struct err *err)
{
	const char *root = getenv("UPDATE_ROOT");
	char *journal = journal_default_path(err);

	if (journal == NULL)
		return -1;
	s->folder = (struct config_folder){ .path = s->path };
	snprintf(s->path, sizeof s->path, "%s" CONF_HA_FOLDER,
	    root != NULL ? root : "");
	snprintf(s->file, sizeof s->file, "%s/" CONF_HA_FILE, s->path);
	snprintf(s->journal, sizeof s->journal, "%s", journal);
	snprintf(s->history, sizeof s->history, "%s-history", journal);
	x_free(journal);
	return 0;
}

static const char *
path_of(char out[PATH_MAX], const struct local_state *s, const char *name)
{
	snprintf(out, PATH_MAX, "%s-ha-%s", s->journal, name);
	return out;
}

int64_t
local_state_stored_rank(const struct local_state *s)
{
	char path[PATH_MAX];
	int64_t rank = 0;
	struct buf text = BUF_INIT(32);

	if (files_read(&text, path_of(path, s, "rank"), NULL) == 0 &&
	    text.len > 0)
		rank = strtoll(text.p, NULL, 10);
	buf_free(&text);
	return rank > 0 && rank < LOCAL_STATE_GUARD / 2 ? rank : 0;
}

int64_t
local_state_copy_rank(int64_t term, int64_t serial)
{
	return term * LOCAL_STATE_TERM + serial % (LOCAL_STATE_TERM - 1);
}

/* A higher term, or the last rank of this one, is of the host's own making. */
bool
local_state_is_copy_since(int64_t rank, int64_t least)
{
	const int64_t next_term =
	    (least / LOCAL_STATE_TERM + 1) * LOCAL_STATE_TERM;

	return rank >= least && rank < next_term - 1;
}

int64_t
local_state_rank(const struct local_state *s)
{
	struct flock lock = { .l_type = F_WRLCK };
	char path[PATH_MAX];
	int fd = open(path_of(path, s, "guard"), O_RDONLY | O_CLOEXEC);
	bool runs = fd >= 0 && fcntl(fd, F_OFD_GETLK, &lock) == 0 &&
	    lock.l_type != F_UNLCK;

	if (fd >= 0)
		close(fd);
	return runs ? LOCAL_STATE_GUARD : local_state_stored_rank(s);
}

int
local_state_set_rank(const struct local_state *s, int64_t rank, struct err *err)
{
	char path[PATH_MAX], text[32];

	snprintf(text, sizeof text, "%" PRId64 "\n", rank);
	return files_write(path_of(path, s, "rank"), text, strlen(text), err);
}

int
local_state_claim(const struct local_state *s, struct err *err)
{
	char path[PATH_MAX];
	int fd = open(path_of(path, s, "guard"),
	    O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0)
		return files_fail("open", path, err);
	if (fcntl(fd, F_OFD_SETLK, &(struct flock){ .l_type = F_WRLCK }) == 0)
		return 0;
	close(fd);
	return err_set(err, ERR_REFUSED, "guard runs on this host already");
}

/* Guard's notices make a new copy every 10 seconds. */
static bool
is_being_copied(const struct local_state *s, int64_t rank)
{
	enum { SILENCE_S = 25 };
	char path[PATH_MAX];
	struct stat st;

	return rank % LOCAL_STATE_TERM != LOCAL_STATE_TERM - 1 &&
	    stat(path_of(path, s, "rank"), &st) == 0 &&
	    llabs(clock_wall_s() - st.st_mtime) < SILENCE_S;
}

static bool
leads_term(int64_t rank)
{
	return rank == LOCAL_STATE_GUARD || rank % LOCAL_STATE_TERM == 0;
}

int
local_state_admit(struct err *err)
{
	struct local_state s;
	int64_t rank;

	if (local_state_init(&s, err) != 0)
		return -1;
	rank = local_state_rank(&s);
	if (!leads_term(rank) && is_being_copied(&s, rank))
		return err_set(err, ERR_REFUSED,
		    "guard runs on another host, or did until a moment ago; "
		    "start xendeck again");
	return 0;
}

int
local_state_begin_term(struct err *err)
{
	struct local_state s;
	int64_t rank;

	if (local_state_init(&s, err) != 0)
		return -1;
	rank = local_state_rank(&s);
	if (leads_term(rank))
		return 0;
	return local_state_set_rank(&s,
	    (rank / LOCAL_STATE_TERM + 1) * LOCAL_STATE_TERM, err);
}
