/* Runs core/commands/debt.sh on a host. These runs are no job's steps, and in
 * no journal: each may be repeated. */
#include "core/jobs/debtfile.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "core/commands/debtsteps.h"

enum { LIMIT_MS = 20000, PAUSE_MS = 2000 };

extern const char debt_sh[];

static void
fail(struct debtfile *f, const char *why, struct mono now)
{
	if (why != NULL)
		snprintf(f->why, sizeof f->why, "%s", why);
	f->has_failed = true;
	f->run[0] = '\0';
	f->until = mono_add_ms(now, PAUSE_MS);
}

bool
debtfile_turn(struct debtfile *f, const struct runners *runners,
    struct mono now, struct mono *deadline)
{
	if (f->run[0] != '\0' && mono_reached(f->until, now)) {
		runners_cancel(runners,
		    &(struct run){ .id = f->run, .host = f->host });
		fail(f, "it does not answer", now);
	}
	if (mono_reached(f->until, now))
		return true;
	mono_lower(deadline, f->until);
	return false;
}

void
debtfile_send(struct debtfile *f, const struct runners *runners,
    const char *run, enum debtfile_how how, const struct debt *d,
    struct mono now)
{
	static const char *const words[] = { [DEBTFILE_WRITE] = "update",
		[DEBTFILE_TAKE] = "take",
		[DEBTFILE_REMOVE] = "remove" };
	const bool creates = how == DEBTFILE_WRITE && f->has < 0;
	struct buf text = BUF_INIT(DEBT_MAX - 64);
	char version[24];
	const char *const argv[] = { "sh", "-c", debt_sh, "xendeck-debt",
		creates ? "create" : words[how], d->id, version, NULL };

	f->how = how;
	f->sent = debt_version(d);
	snprintf(version, sizeof version, "%" PRId64,
	    how == DEBTFILE_TAKE ? f->has : f->sent);
	snprintf(f->run, sizeof f->run, "%s", run);
	snprintf(f->why, sizeof f->why, "its script has failed");
	f->until = mono_add_ms(now, LIMIT_MS);
	debt_write(&text, d);
	if (text.overflowed)
		fail(f, "the job has too many disks", now);
	else if (runners_start(runners,
		     &(struct run){ run, f->host, argv, text.p, text.len,
			 .domid = REQUEST_NO_DOMID },
		     now) != 0)
		fail(f, "it is not connected", now);
	buf_free(&text);
}

bool
debtfile_news(struct debtfile *f, const struct runners *runners,
    const struct run_news *n, struct mono now)
{
	const int status = n->what == RUN_ENDED ? n->status : -1;

	if (f->run[0] == '\0' || strcmp(f->run, n->id) != 0)
		return false;
	if (n->what == RUN_OUTPUT && n->n > 1)
		utf8_clean(f->why, sizeof f->why, n->text,
		    n->n - (n->text[n->n - 1] == '\n'));
	if (n->what == RUN_OUTPUT || n->what == RUN_STARTED)
		return true;
	runners_forget(runners, &(struct run){ .id = f->run, .host = f->host });
	f->is_refused = status == DEBT_EXIT_OUTRANKED;
	f->is_forbidden = status == DEBT_EXIT_FORBIDDEN;
	if (status != 0) {
		fail(f, n->why, now);
		return true;
	}
	f->has = f->sent;
	f->is_removed = f->how == DEBTFILE_REMOVE;
	f->has_failed = false;
	f->run[0] = '\0';
	f->until = now;
	return true;
}
