#ifndef TUI_CONSOLE_LASTHOUR_H
#define TUI_CONSOLE_LASTHOUR_H

#include "core/model/recorded.h"
#include "tui/session/timelines.h"
#include "tui/views/ui.h"

/* Gives the model its recorded loads, until its own polls fill the graphs. Set
 * the first three members, and zero the rest. A replay has neither model nor
 * wiring. */
struct lasthour {
	struct model *model;
	const struct ui *ui;
	struct wiring *wiring;

	enum { LASTHOUR_NEW, LASTHOUR_SHOWN, LASTHOUR_OVER } stage;
	struct recorded recorded;
	struct timelines hosts, vm;
	int64_t to;        /* the hour's end, in Unix seconds */
	struct mono until; /* when the polls have pushed it out */
	uint32_t selected; /* VM; or MODEL_NONE */
	struct mono due;   /* when to read that VM */
	bool has_news;
};

/* Returns whether there is more to show; lowers *deadline. */
bool lasthour_turn(struct lasthour *h, struct mono now, int64_t wall_ms,
    struct mono *deadline);
void lasthour_close(struct lasthour *h);

#endif
