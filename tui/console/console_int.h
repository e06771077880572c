#ifndef TUI_CONSOLE_INT_H
#define TUI_CONSOLE_INT_H

#include <stdbool.h>
#include <stdint.h>

#include "core/alarms/alarm.h"
#include "tui/session/admitting.h"
#include "tui/console/app.h"
#include "tui/guard/guarding.h"
#include "tui/session/historyin.h"
#include "tui/session/timelines.h"
#include "tui/term/canvas.h"
#include "tui/console/console.h"
#include "tui/session/earlier.h"
#include "tui/session/editing.h"
#include "tui/session/foresight.h"
#include "tui/console/folding.h"
#include "tui/console/guide.h"
#include "tui/console/lasthour.h"
#include "tui/console/keep.h"
#include "tui/console/poolread.h"
#include "tui/term/signals.h"
#include "tui/term/term.h"
#include "tui/console/travel.h"

/* What the console's own files share; nobody else includes this. */

struct console {
	const struct console_opts *o;
	struct terminal *term;
	struct signals signals;
	struct loop loop; /* the backends and the signals */
	struct app app;
	struct keep keep;
	struct alarms *alarms;
	struct editing editing;
	struct travel travel;
	struct foresight foresight;
	struct historyin history_in;
	struct timelines timelines;
	struct lasthour lasthour;
	struct folding folding;
	struct earlier earlier;
	bool shows_jobs; /* so it has been asked for */
	uint64_t shown_earlier;
	struct poolread poolread;
	struct admitting admitting;
	struct guarding guarding; /* of the demo */
	struct guide guide;       /* likewise */
	struct mono guard_due;
	int64_t first_rank;       /* of this host's journal, with ha = "hosts" */
	bool is_left_behind;      /* guard runs on another host */
	bool outdated;            /* the settings need a new session */
	struct beside *planner, *reporter;
	struct canvas canvas;
	struct mono last_key, last_frame;
	int64_t frame_cost_ms; /* that it took to make it */
	int64_t shown_second;
	uint64_t shown_guest; /* vmcon_changes */
	struct mono rang;
	uint32_t query;   /* of the journal, the last */
	uint32_t past;    /* and the one for app.past */
	uint64_t shown_generation, shown_changes, shown_jobs, shown_prospects;
	bool dirty;       /* a key or a resize: show soon */
	int end;          /* exit code + 1 once it is known, */
	struct err why;   /* and why, if there is something to say */
};

/* --- What keys ask for (console_do.c) --------------------------------------------- */

/* Does what is in app.fx. */
void console_do(struct console *c, struct mono now, int64_t wall_ms);
/* To the size that the terminal has now. */
void console_resize(struct console *c);
/* Back to the shell, until that brings the console to the front again. */
void console_suspend(struct console *c);

/* Lends the terminal to a program: at most WORDS_MAX words, then NULL. */
void console_lend(struct console *c, const char *const *words);

/* Starts app.fx.report (console_report.c). */
void console_report(struct console *c);

/* --- Jobs, plans and alarms (console_work.c) -------------------------------------- */

/* Hears from now on what jobs and the journal have to say. */
void console_work_listen(struct console *c);
/* What app.fx wants of them. */
void console_work_do(struct console *c);
/* The same for the plan on the screen, which wants it without a key, too. */
void console_work_plan(struct console *c);
/* Each turn. Both lower *deadline. */
void console_work_turn(struct console *c, struct mono *deadline);
void console_work_alarms(struct console *c, struct mono now, int64_t wall_ms,
    struct mono *deadline);

/* --- The screen (console_show.c) -------------------------------------------------- */

/* Whether there is something new to show; lowers *when to the moment from
 * which it may be. */
bool console_due(struct console *c, struct mono now, int64_t wall_ms,
    struct mono *when);
void console_show(struct console *c, struct mono now, int64_t wall_ms);

/* console_settings.c */
void console_settings_open(struct console *c);
void console_settings_turn(struct console *c, struct mono now);

#endif
