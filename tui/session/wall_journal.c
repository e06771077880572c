/* See wall_journal.h. */
#include "tui/session/wall_journal.h"

#include <stdio.h>

#include "tui/term/loop.h"

static void
take_alarm(void *arg, const struct alarm_record *r)
{
	struct wall_journal *h = arg;

	alarms_heard(h->alarms, r, loop_now(), loop_wall_ms());
	h->news++;
}

static void
swear(struct wall_journal *h, struct mono now)
{
	struct oath o;

	while (oaths_take(&h->oaths, h->model, now, &o))
		model_swear(h->model, o.host, o.vm, o.sworn_ms);
}

static void
take_oath(void *arg, const struct oath *o)
{
	struct wall_journal *h = arg;

	oaths_add(&h->oaths, o, loop_now());
	swear(h, loop_now());
	h->news++;
}

void
wall_journal_turn(struct wall_journal *h, struct mono now)
{
	struct alarm_record r;

	while (alarms_take_record(h->alarms, &r))
		; /* they are for those who write a journal */
	swear(h, now);
}

/* --- Hosts, and the journal itself ---------------------------------------- */

static void
take_maintained(void *arg, const struct maintenance_record *r)
{
	struct wall_journal *h = arg;

	model_maintain(h->model, r);
	h->news++;
}

static void
take_notice(void *arg, const struct notice *n)
{
	struct wall_journal *h = arg;

	notice_apply(h->model, n);
	h->news++;
}

/* Who acknowledges must know that it is not seen here. */
static void
take_state(void *arg, enum onlook_state state, const char *why)
{
	struct wall_journal *h = arg;
	char text[600];

	if (h->state != NULL)
		*h->state = state;
	notice_follow(h->model);
	h->news++;
	if (why == NULL)
		return;
	snprintf(text, sizeof text, "%s; operator actions are not shown",
	    why);
	model_apply(h->model, &(struct event){
	    .type = EVENT_NOTE,
	    .host = EVENT_NO_HOST,
	    .at = loop_now(),
	    .wall_ms = loop_wall_ms(),
	    .u.note = { NOTE_WARNING, text },
	});
}

/* --- All of it ------------------------------------------------------------ */

struct onlooker
wall_journal_ears(struct wall_journal *h)
{
	return (struct onlooker){ take_alarm, take_oath, take_maintained,
		take_state, h, take_notice };
}

void
wall_journal_init(struct wall_journal *h, struct model *m,
    struct alarms *a, enum onlook_state *state)
{
	*h = (struct wall_journal){ .model = m, .alarms = a, .state = state };
}

void
wall_journal_free(struct wall_journal *h)
{
	oaths_free(&h->oaths);
}
