#include "backends/replica/moveround.h"

#include "backends/pool/changes.h"
#include "backends/replica/roundtime.h"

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
choose_time(struct roundtime *time, const struct movecopy *m,
    const struct record *target, struct err *err)
{
	struct replica_disk r;

	roundtime_begin(time, m->t);
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++) {
		if (replica_survey(&r, target, d->path, d->name, err) != 0)
			return -1;
		roundtime_pass(time, &r);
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

/* The next round removes the older marks, and those of a failed attempt. */
int
moveround_commit(const struct movecopy *m, struct err *err)
{
	struct record source, target;
	struct roundtime time;
	int64_t ahead_ms;

	if (record_read_both(&source, &target, m->t, m->source, m->target,
		err) != 0)
		return -1;
	if (source.r.role != COPYRECORD_CURRENT ||
	    !has_same_disks(&target.r, m))
		return 0;
	if (record_read_clock(&ahead_ms, &target, err) != 0 ||
	    choose_time(&time, m, &target, err) != 0)
		return -1;
	for (const struct movecopy_disk *d = m->v; d < m->v + m->n; d++)
		if (mark_both(m, d, time.mark, err) != 0)
			return -1;
	if (replica_check_claim(&target, "move", err) != 0)
		return -1;
	replica_take_round(&target, &source, time.mark);
	record_date(&target, time.ms, ahead_ms);
	return record_write(&target, err);
}
