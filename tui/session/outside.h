#ifndef TUI_SESSION_OUTSIDE_H
#define TUI_SESSION_OUTSIDE_H

#include "core/config/confdoc.h"
#include "core/model/sightings.h"
#include "tui/session/session.h"

/* Offers the journal each start, stop and edit that a session sees. The journal
 * keeps those that none of its jobs has made, once. */

struct journal;

/* All zeroes: it does not watch. */
struct outside {
	struct session *s;
	struct journal *journal;
	struct sightings sightings;
	struct mono looked;
	struct confdoc
	    files;       /* of the configuration, as they were last valid */
	size_t renewals; /* s->nretired at that time */
};

void outside_begin(struct outside *o, struct session *s, struct journal *j);
void outside_end(struct outside *o);

/* Of each event before the model has it, and once per turn. */
void outside_take(struct outside *o, const struct event *e);
void outside_turn(struct outside *o);

#endif
