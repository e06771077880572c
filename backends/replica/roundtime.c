#include "backends/replica/roundtime.h"

#include <time.h>

#include "core/storage/backup.h"

static void
set_mark(struct roundtime *time, time_t seconds)
{
	struct tm tm;

	strftime(time->mark, sizeof time->mark, "%Y%m%dT%H%M%SZ",
	    gmtime_r(&seconds, &tm));
}

static void
pass_mark(struct roundtime *time, const char *mark)
{
	if (backup_id_ms(mark) >= backup_id_ms(time->mark))
		set_mark(time, (time_t)(backup_id_ms(mark) / 1000 + 1));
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
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	time->ms = (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
	set_mark(time, now.tv_sec);
	pass_mark(time, t->args.copy.newest_mark);
}

void
roundtime_pass(struct roundtime *time, const struct replica_disk *d)
{
	pass_marks(time, &d->here);
	pass_marks(time, &d->there);
}
