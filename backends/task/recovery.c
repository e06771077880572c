/* The steps that end a task. They decide from what the hosts show now, and may
 * run any number of times, at any later date.
 *
 * Recovery never destroys what a VM may have written. It renames a volume only
 * if it has the identity that the task noted, and removes only volumes with the
 * task's token in their names, and those of its own test VM. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backends/pool/diskvols.h"
#include "backends/pool/volume.h"
#include "backends/replica/arrival.h"
#include "backends/replica/handover.h"
#include "backends/replica/mirrorend.h"
#include "backends/replica/mirrorswitch.h"
#include "backends/step/files.h"
#include "backends/step/taskrun.h"
#include "backends/task/lostnotes.h"
#include "backends/task/templates.h"
#include "backends/task/volumes.h"
#include "backends/upkeep/restoretest_boot.h"
#include "core/pools/marks.h"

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
has_moved(bool *moved, const char **id, struct taskrun *t,
    const struct renamed_volume *m, struct err *err)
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
take_back(struct taskrun *t, const struct renamed_volume *v, size_t n,
    struct err *err)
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
reattach(struct taskrun *t, const struct renamed_volume *m, struct err *err)
{
	if (volume_reattach(t, m->host, m->from, err) != 0)
		return -1;
	return m->to[0] != '\0' ? volume_reattach(t, m->host, m->to, err) : 0;
}

/* For the old disks of a VM that has moved: under their own names, nothing
 * would show that they are left over. A repair may come much later, so it needs
 * the identities from the plan. */
static void
try_forward(struct taskrun *t, const struct renamed_volume *v, size_t n)
{
	const struct step_texts ids = t->args.recovery.forward;
	struct err ignored;
	struct look old;

	for (const struct renamed_volume *m = v; m < v + n && m < v + ids.n;
	     m++) {
		const char *id = ids.v[m - v];

		if (volume_look(&old, t, m->host, m->from, "raw", &ignored) !=
		    0)
			return;
		if (!old.present)
			continue;
		if (id[0] != '\0' ? strcmp(id, old.id) != 0 :
				    t->args.recovery.repair)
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
	const struct renamed_volume *v = t->args.recovery.renames.v;
	size_t n = t->args.recovery.renames.n, last = n;
	bool complete = false;
	const char *id;
	int rc = 0;

	if (t->args.recovery.repair && lostnotes_recover(t, err) != 0)
		return -1;
	try_forward(t, v, n);
	while (last > 0 && v[last - 1].to[0] == '\0')
		last--;
	if (last > 0)
		rc = has_moved(&complete, &id, t, &v[last - 1], err);
	if (rc == 0 && !complete)
		rc = take_back(t, v, last, err);
	for (size_t i = 0; rc == 0 && i < n; i++)
		rc = reattach(t, &v[i], err);
	/* Old volumes come first, if any were set aside. */
	if (rc == 0 && last > 0 &&
	    (complete || strstr(v->from, "/xdtmp.") == NULL))
		puts(complete ? "all volumes have their new names" :
				"the old volumes have their names");
	return rc;
}

/* Unless the task's renames are complete, takes them back. */
int
recovery_step_settle(struct taskrun *t, struct err *err)
{
	if (t->args.mirror.ends)
		return mirrorend_settle(t, err);
	if (t->args.mirror.disks.n > 0)
		return mirrorswitch_settle(t, err);
	return t->args.move.label[0] != '\0' ? handover_settle(t, err) :
					       settle_renames(t, err);
}

static int
remove_test_disks(struct taskrun *t, struct err *err)
{
	const char *host = t->args.host;

	for (size_t i = 0; i < t->args.test.disks.n; i++) {
		const char *scratch = t->args.test.disks.v[i].from;
		const char *path = t->args.test.disks.v[i].to, *id;
		bool ours = false;

		if (volumes_renamed(t, host, scratch, &id, err) != 0 ||
		    (id != NULL && is_at(&ours, t, host, path, id, err) != 0) ||
		    (ours && volume_remove(t, host, path, id, err) != 0))
			return -1;
	}
	return 0;
}

static int
remove_scratch(struct taskrun *t, struct err *err)
{
	const char *mark = taskrun_text(t, "/xdtmp.%s..", t->args.token);

	if (t->args.move.disks.n > 0 && handover_clean(t, err) != 0)
		return -1;
	for (size_t i = 0; i < t->args.recovery.scratch.n; i++)
		if (strstr(t->args.recovery.scratch.v[i], mark) != NULL &&
		    volume_remove(t, t->args.host,
			t->args.recovery.scratch.v[i], NULL, err) != 0)
			return -1;
	return 0;
}

/* While backups fail, the base of the last good one grows with each write. In a
 * pool without room for a base it goes, or else at the next attempt. */
static void
relieve_full_pools(struct taskrun *t)
{
	for (size_t i = 0; i < t->args.backup.tracked.n; i++) {
		const struct tracked_disk *d = &t->args.backup.tracked.v[i];
		struct diskvols s;
		struct err why;

		if (d->base[0] == '\0' &&
		    (diskvols_read(&s, t, t->args.host, d->path, &why) != 0 ||
			diskvols_sweep(&s, t, MARKS_BACKUP, NULL, NULL, &why) !=
			    0))
			printf("the last backup's snapshot is left: %s\n",
			    why.msg);
	}
}

/* Of a mirror's two hosts, either may be down.
 * Removes what only the task ever used. */
int
recovery_step_clean(struct taskrun *t, struct err *err)
{
	int rc = t->args.move.disks.n > 0 ? movecopy_clean(t, err) : 0;
	const char *path;

	if (t->args.mirror.ends)
		rc = mirrorend_clean(t, err);
	else if (t->args.mirror.disks.n > 0)
		rc = mirrorswitch_clean(t, err);
	if (restoretest_end(t, err) != 0 || remove_test_disks(t, err) != 0 ||
	    remove_scratch(t, err) != 0 || rc != 0)
		return -1;
	relieve_full_pools(t);
	path = t->args.part;
	if (path[0] != '\0' && files_remove_tree(path, err) != 0)
		return -1;
	if (t->args.recovery.draft && templates_discard(t, err) != 0)
		return -1;
	taskrun_remove_directory(t);
	return 0;
}

/* Both, for the move that the record on the step's host shows as open. */
int
recovery_step_arrival(struct taskrun *t, struct err *err)
{
	bool open, same;

	if (arrival_resume(&open, &same, t, err) != 0)
		return -1;
	if (!open)
		return 0;
	if (t->args.mirror.ends)
		return mirrorend_settle(t, err);
	if (t->args.mirror.disks.n > 0)
		return mirrorswitch_repair(t, err);
	if (handover_reconstruct(t, same, err) != 0 ||
	    handover_settle(t, err) != 0)
		return -1;
	/* `doctor` finds what is left on the source when that is back. */
	if (hostcall_is_off(t, t->args.source))
		return remove_scratch(t, err);
	return recovery_step_clean(t, err);
}
