#ifndef TUI_METER_H
#define TUI_METER_H

#include "core/model/history.h"
#include "tui/term/canvas.h"

/* Bars and plots, for the console and the wall. A negative part is unknown. */

struct meter {
	const char *label; /* at most 4 columns */
	enum style style;
	int64_t part, whole;
	const char *figure; /* at most 9 columns */
};

/* A resource's own style, or that of a warning from 90 per cent on. */
enum style meter_style(enum style resource, int64_t part, int64_t whole);
void meter_bar(struct canvas *c, struct rect r, enum style style, int64_t part,
    int64_t whole);
/* The label, the bar and the figure. It applies meter_style. */
void meter_line(struct canvas *c, struct rect r, const struct meter *m);
/* HISTORY_LEN values across r, with the newest at the right and `full` at the
 * top. A column shows the highest of its values. */
void meter_plot(struct canvas *c, struct rect r, enum style style,
    const struct history *h, int64_t full);

#endif
