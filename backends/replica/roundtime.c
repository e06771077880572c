#include "backends/replica/roundtime.h"

#include "backends/os/clock.h"
#include "core/base/utc.h"
#include "core/storage/backup.h"

static void
pass_mark(struct roundtime *time, const char *mark)
{
	if (backup_id_ms(mark) >= backup_id_ms(time->mark))
		utc_stamp(time->mark, backup_id_ms(mark) + 1000);
}

static void
pass_marks(struct roundtime *time, const struct diskvols *s)
{
	char mark[MARKS_TIME];

	for (size_t i = 0; i < s->n; i++)
		pass_mark(time, marks_time(mark, s->v[i].name));
}

void
roundtime_begin(struct roundtime *time, const struct taskrun *t)
{
	time->ms = clock_wall_ms();
	utc_stamp(time->mark, time->ms);
	pass_mark(time, t->args.copy.newest_mark);
}

void
roundtime_pass(struct roundtime *time, const struct replica_disk *d)
{
	pass_marks(time, &d->here);
	pass_marks(time, &d->there);
}
