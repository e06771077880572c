#include "backends/replica/moveround.h"

#include "backends/pool/changes.h"
#include "backends/pool/volume.h"
#include "backends/replica/roundtime.h"
#include "core/base/str.h"

/* The replica keeps its definition, which must still fit. */
static bool
has_same_disks(const struct copyrecord *replica, const struct movecopy *m)
{
	for (size_t i = 0; i < m->n; i++)
		if (!copyrecord_has(&replica->disks, m->v[i].name))
			return false;
	return replica->mark[0] != '\0' && replica->disks.n == m->n;
}

static int
read_records(struct record *source, struct record *target,
    const struct movecopy *m, struct err *err)
{
	if (record_read_both(source, target, m->t, m->source, m->target, err) !=
	    0)
		return -1;
	if (source->r.role == COPYRECORD_CURRENT &&
	    has_same_disks(&target->r, m))
		return 0;
	return err_set(err, ERR_FAILED,
	    "the replica on %s has no round with the present disks; first run: "
	    "xendeck replicate %s --to %s",
	    m->target, m->t->args.about, m->target);
}

static int
fail_to_mark(const struct movecopy *m, struct err *err)
{
	const struct err why = *err;

	return err_set(err, why.kind,
	    "cannot take the snapshots that keep the last writes safe: %.150s. "
	    "Free some space, or first run: xendeck replica delete %s --on %s",
	    why.msg, m->t->args.about, m->target);
}

/* The path of a trial snapshot beside that disk. */
static const char *
trial_of(const struct movecopy *m, const char *disk)
{
	return movecopy_mark_path(m, disk, 0);
}

static int
remove_trials(const struct movecopy *m, const struct movecopy_disk *d,
    struct err *err)
{
	if (!d->tracked &&
	    volume_remove(m->t, m->source, trial_of(m, d->path), NULL, err) !=
		0)
		return -1;
	return volume_remove(m->t, m->target, trial_of(m, d->name), NULL, err);
}

/* The copy itself marks a disk that is tracked. */
static int
try_marks(const struct movecopy *m, const struct movecopy_disk *d,
    struct err *err)
{
	if ((!d->tracked &&
		changes_mark(m->t, m->source, d->path, trial_of(m, d->path),
		    err) != 0) ||
	    changes_mark(m->t, m->target, d->scratch, trial_of(m, d->name),
		err) != 0)
		return fail_to_mark(m, err);
	return remove_trials(m, d, err);
}

int
moveround_prepare(const struct movecopy *m, struct err *err)
{
	struct record source, target;

	if (read_records(&source, &target, m, err) != 0 ||
	    taskrun_note(m->t, "trial", "begun", err) != 0)
		return -1;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (try_marks(m, d, err) != 0)
			return -1;
	return taskrun_note(m->t, "trial", "ended", err);
}

int
moveround_clean(const struct movecopy *m, struct err *err)
{
	const char *trial;

	if (taskrun_recall(m->t, "trial", &trial, err) != 0)
		return -1;
	for (size_t i = 0; str_same(trial, "begun") && i < m->n; i++)
		if (remove_trials(m, &m->v[i], err) != 0)
			return -1;
	return 0;
}

static int
survey(struct replica_disk *v, struct roundtime *time, const struct movecopy *m,
    const struct record *target, struct err *err)
{
	roundtime_begin(time, m->t);
	for (size_t i = 0; i < m->n; i++) {
		if (replica_survey(&v[i], target, m->v[i].path, m->v[i].name,
			err) != 0)
			return -1;
		roundtime_pass(time, &v[i]);
	}
	return 0;
}

static int
mark_both(const struct movecopy *m, const struct movecopy_disk *d,
    const char *time, struct err *err)
{
	char mark[DISK_PATH_MAX], twin[DISK_PATH_MAX];

	marks_round_path(mark, d->path, time, m->target);
	marks_round_path(twin, d->name, time, m->source);
	if (changes_mark(m->t, m->source, d->path, mark, err) != 0)
		return -1;
	return changes_mark(m->t, m->target, d->scratch, twin, err);
}

/* They were listed before the new marks. The next round removes any that stay.
 */
static void
remove_old_marks(const struct replica_disk *d, const struct movecopy *m)
{
	struct err ignored = { 0 };

	replica_forget_base(m->t, d);
	diskvols_sweep(&d->here, m->t, MARKS_ROUND, m->target, NULL, &ignored);
	diskvols_sweep(&d->there, m->t, MARKS_ROUND, NULL, NULL, &ignored);
}

int
moveround_commit(const struct movecopy *m, struct err *err)
{
	struct replica_disk *v = arena_array(&m->t->mem, m->n + 1, sizeof *v);
	struct record source, target;
	struct roundtime time;
	int64_t ahead_ms;

	if (read_records(&source, &target, m, err) != 0 ||
	    record_read_clock(&ahead_ms, &target, err) != 0 ||
	    survey(v, &time, m, &target, err) != 0)
		return -1;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (mark_both(m, d, time.mark, err) != 0)
			return fail_to_mark(m, err);
	if (replica_check_claim(&target, "move", err) != 0)
		return -1;
	replica_take_round(&target, &source, time.mark);
	record_date(&target, time.ms, ahead_ms);
	if (record_write(&target, err) != 0)
		return -1;
	for (size_t i = 0; i < m->n; i++)
		remove_old_marks(&v[i], m);
	return 0;
}
