#ifndef TUI_ALARMS_H
#define TUI_ALARMS_H

#include <stdbool.h>
#include <stddef.h>

#include "core/alarms/alarm.h"
#include "tui/term/style.h"
#include "tui/views/ui.h"

/* What those files share that show alarms. */

enum { ALARMS_SHOWN_MAX = ALARMS_LIVE_MAX + ALARMS_ENDED_MAX };

/* What the view lists, in its order. */
size_t alarms_shown(const struct frame *f,
    const struct alarm *v[ALARMS_SHOWN_MAX]);
/* The one of them with that id; or NULL. */
const struct alarm *alarms_listed(const struct frame *f, uint64_t id);

enum style alarm_style(const struct alarm *x);
const char *alarm_mark(const struct alarm *x); /* "!!", "! ", "  " */

/* All about one, and what to do, a sentence a line. */
struct buf;
void alarm_explain(struct buf *out, const struct alarm *x, const struct frame *f);

/* The same for the list, which has its sentence and other keys. */
void alarm_advise(struct buf *out, const struct alarm *x, const struct frame *f);

/* How long an alarm may be silenced, as a menu. */
struct silence {
	const char *text;
	int64_t ms; /* 0: until it ends */
};

extern const struct silence alarms_silences[];
extern const size_t alarms_nsilences;

#endif
