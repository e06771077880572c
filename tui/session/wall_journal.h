#ifndef TUI_WALL_JOURNAL_H
#define TUI_WALL_JOURNAL_H

#include "core/alarms/alarm.h"
#include "core/model/model.h"
#include "core/base/mono.h"
#include "core/jobs/oath.h"
#include "core/jobs/onlooker.h"

/* What the wall hears of operators through their journal, and makes of it:
 * alarms that are known, hosts that are kept empty, VMs that somebody swore to
 * run on a dead host no more. */

struct wall_journal {
	struct model *model;
	struct alarms *alarms;
	enum onlook_state *state; /* gets that of the journal; or NULL */
	struct oaths oaths;
	unsigned news; /* counts what wants a new frame */
};

/* All three must outlive it. */
void wall_journal_init(struct wall_journal *h, struct model *m,
    struct alarms *a, enum onlook_state *state);
void wall_journal_free(struct wall_journal *h);

/* For wiring_onlook. */
struct onlooker wall_journal_ears(struct wall_journal *h);

/* Each turn. */
void wall_journal_turn(struct wall_journal *h, struct mono now);

#endif
