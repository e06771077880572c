/* Recovery never destroys what a VM may have written. It renames a volume only
 * if it has the identity that the task noted, and removes only volumes with the
 * task's token in their names, and those of its own test VM. */
#include "backends/task/recovery.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/backup/restoretest_boot.h"
#include "backends/pool/volume.h"
#include "backends/replica/arrival.h"
#include "backends/replica/handover.h"
#include "backends/step/files.h"
#include "backends/task/templates.h"
#include "backends/task/volumes.h"
#include "core/base/mem.h"

/* A change of the task. Only a rename has the last two. */
struct move {
	const char *host, *from;
	const char *to, *back; /* back: its name if this is taken back */
};

static size_t
read_moves(struct move **v, struct taskrun *t)
{
	const char *at = t->args, *host;
	size_t n = 0, cap = 0;

	*v = NULL;
	while ((host = taskrun_next(t, &at, "on")) != NULL) {
		struct move m = { .host = host };

		m.from = taskrun_next(t, &at, "from");
		m.to = taskrun_next(t, &at, "to");
		m.back = taskrun_next(t, &at, "back");
		if (m.back == NULL)
			break;
		*v = x_grow(*v, n, &cap, sizeof **v);
		(*v)[n++] = m;
	}
	return n;
}

static int
is_at(bool *yes, struct taskrun *t, const char *host, const char *path,
    const char *id, struct err *err)
{
	struct look v;

	if (volume_look(&v, t, host, path, "raw", err) != 0)
		return -1;
	*yes = v.present && strcmp(v.id, id) == 0;
	return 0;
}

/* Whether its volume has the new name. A DRBD pair that has one name on each
 * host gets the new one on both. *id: the volume's. */
static int
has_moved(bool *moved, const char **id, struct taskrun *t, const struct move *m,
    struct err *err)
{
	bool half = false;

	*moved = false;
	if (m->to[0] == '\0')
		return 0;
	if (volumes_renamed(t, m->host, m->from, id, err) != 0 ||
	    (*id != NULL && is_at(moved, t, m->host, m->to, *id, err) != 0) ||
	    (*moved && is_at(&half, t, m->host, m->from, *id, err) != 0))
		return -1;
	return half ? volume_rename(t, m->host, m->from, m->to, *id, err) : 0;
}

static int
take_back(struct taskrun *t, const struct move *v, size_t n, struct err *err)
{
	while (n-- > 0) {
		const char *id;
		bool moved;

		if (has_moved(&moved, &id, t, &v[n], err) != 0 ||
		    (moved &&
			volume_rename(t, v[n].host, v[n].to, v[n].back, id,
			    err) != 0))
			return -1;
	}
	return 0;
}

static int
reattach(struct taskrun *t, const struct move *m, struct err *err)
{
	if (volume_reattach(t, m->host, m->from, err) != 0)
		return -1;
	return m->to[0] != '\0' ? volume_reattach(t, m->host, m->to, err) : 0;
}

/* For the old disks of a VM that has moved: under their own names, nothing
 * would show that they are left over. A repair may come much later, so it needs
 * the identities from the plan. */
static void
try_forward(struct taskrun *t, const struct move *v, size_t n)
{
	const char *at = t->args, *id;
	struct err ignored;
	struct look old;

	for (const struct move *m = v;
	     m < v + n && (id = taskrun_next(t, &at, "forward")) != NULL; m++) {
		if (volume_look(&old, t, m->host, m->from, "raw", &ignored) !=
		    0)
			return;
		if (!old.present)
			continue;
		if (id[0] != '\0' ? strcmp(id, old.id) != 0 :
				    taskrun_has(t, "repair"))
			return;
		if (volumes_rename(t, m->host, m->from, m->to, old.id,
			&ignored) != 0)
			return;
	}
}

/* The renames ran in order, so the last one shows whether all did. */
static int
settle_renames(struct taskrun *t, struct err *err)
{
	struct move *v;
	size_t n = read_moves(&v, t), last = n;
	bool complete = false;
	const char *id;
	int rc = 0;

	try_forward(t, v, n);
	while (last > 0 && v[last - 1].to[0] == '\0')
		last--;
	if (last > 0)
		rc = has_moved(&complete, &id, t, &v[last - 1], err);
	if (rc == 0 && !complete)
		rc = take_back(t, v, last, err);
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = reattach(t, &v[i], err);
	if (rc == 0 && last > 0)
		puts(complete ? "all volumes have their new names" :
				"the old volumes have their names");
	x_free(v);
	return rc;
}

int
recovery_step_settle(struct taskrun *t, struct err *err)
{
	return taskrun_has(t, "label") ? handover_settle(t, err) :
					 settle_renames(t, err);
}

static int
remove_test_disks(struct taskrun *t, struct err *err)
{
	const char *host = taskrun_arg(t, "host"), *at = t->args, *scratch;

	while ((scratch = taskrun_next(t, &at, "test_scratch")) != NULL) {
		const char *path = taskrun_next(t, &at, "test_disk"), *id;
		bool ours = false;

		if (volumes_renamed(t, host, scratch, &id, err) != 0 ||
		    (id != NULL && path != NULL &&
			is_at(&ours, t, host, path, id, err) != 0) ||
		    (ours && volume_remove(t, host, path, id, err) != 0))
			return -1;
	}
	return 0;
}

static int
remove_scratch(struct taskrun *t, struct err *err)
{
	const char *mark =
	    taskrun_text(t, "/xdtmp.%s..", taskrun_arg(t, "token"));
	const char *at = t->args, *path;

	if (taskrun_has(t, "mirror") && handover_clean(t, err) != 0)
		return -1;
	while ((path = taskrun_next(t, &at, "scratch")) != NULL)
		if (strstr(path, mark) != NULL &&
		    volume_remove(t, taskrun_arg(t, "host"), path, NULL, err) !=
			0)
			return -1;
	return 0;
}

/* Of a mirror's two hosts, either may be down. */
int
recovery_step_clean(struct taskrun *t, struct err *err)
{
	int rc = taskrun_has(t, "mirror") ? movecopy_clean(t, err) : 0;
	const char *path;

	if (restoretest_end(t, err) != 0 || remove_test_disks(t, err) != 0 ||
	    remove_scratch(t, err) != 0 || rc != 0)
		return -1;
	path = taskrun_arg(t, "part");
	if (path[0] != '\0' && files_remove_tree(path, err) != 0)
		return -1;
	if (taskrun_has(t, "draft") && templates_discard(t, err) != 0)
		return -1;
	taskrun_remove_directory(t);
	return 0;
}

int
recovery_step_arrival(struct taskrun *t, struct err *err)
{
	bool open, same;

	if (arrival_resume(&open, &same, t, err) != 0)
		return -1;
	if (!open)
		return 0;
	if (handover_reconstruct(t, same, err) != 0 ||
	    handover_settle(t, err) != 0)
		return -1;
	return recovery_step_clean(t, err);
}
