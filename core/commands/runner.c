/* Names, and several runners as one. See runner.h. */
#include "core/commands/runner.h"

#include <string.h>

bool
run_is_id(const char *id)
{
	size_t n = strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-");

	return n > 0 && n <= RUN_ID_MAX && id[n] == '\0';
}

int
runners_start(const struct runners *rs, const struct run *run,
    struct mono now)
{
	for (size_t i = 0; i < rs->n; i++)
		if (rs->v[i]->ops->local == run->local &&
		    rs->v[i]->ops->start(rs->v[i], run, now) == 0)
			return 0;
	return -1;
}

int
runners_attach(const struct runners *rs, const struct run *run,
    struct mono now)
{
	for (size_t i = 0; i < rs->n; i++)
		if (rs->v[i]->ops->local == run->local &&
		    rs->v[i]->ops->attach(rs->v[i], run->host, run->id,
		    run->boot_id, now) == 0)
			return 0;
	return -1;
}

int
runners_cancel(const struct runners *rs, const struct run *run)
{
	for (size_t i = 0; i < rs->n; i++)
		if (rs->v[i]->ops->local == run->local &&
		    rs->v[i]->ops->cancel(rs->v[i], run->host, run->id) == 0)
			return 0;
	return -1;
}

/* Only one of them has the host; to the others this is nothing. */
void
runners_forget(const struct runners *rs, const struct run *run)
{
	for (size_t i = 0; i < rs->n; i++)
		if (rs->v[i]->ops->local == run->local)
			rs->v[i]->ops->forget(rs->v[i], run->host, run->id);
}

void
runners_tick(const struct runners *rs, struct mono now,
    struct mono *deadline)
{
	for (size_t i = 0; i < rs->n; i++)
		rs->v[i]->ops->tick(rs->v[i], now, deadline);
}

bool
runners_busy(const struct runners *rs)
{
	for (size_t i = 0; i < rs->n; i++)
		if (!rs->v[i]->ops->local && rs->v[i]->ops->busy(rs->v[i]))
			return true;
	return false;
}

void
runners_free(struct runners *rs)
{
	for (size_t i = 0; i < rs->n; i++)
		rs->v[i]->ops->free(rs->v[i]);
	*rs = (struct runners){ .n = 0 };
}
