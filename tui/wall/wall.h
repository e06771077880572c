#ifndef TUI_WALL_H
#define TUI_WALL_H

#include <stdbool.h>
#include <stdint.h>

#include "core/alarms/alarm.h"
#include "core/model/model.h"
#include "core/jobs/onlooker.h"
#include "core/planner/prospect.h"
#include "tui/term/canvas.h"

/* The wall screen without terminal, clock and backends: it is looked at from
 * afar and never touched, so it has no selection and no keys; all it remembers
 * is which page it shows. */

struct wall {
	const struct model *model;
	const struct alarms *alarms;
	const struct prospects *prospects; /* if hosts die; NULL: not known */
	struct history *hours; /* each host's CPU in the last hour; or NULL */
	bool demo, ascii;
	char quit_hint;      /* the key that the footer names; or 0 */
	char notice[2][80];  /* lines over the footer, */
	struct mono notice_until; /* for so long */
	enum onlook_state journal; /* of what operators do */
	int64_t page_ms;     /* how long a page is shown */
	int w, h;
	struct mono now, started;
	int64_t wall_ms;
	size_t page;
	struct mono turn;    /* when the next page is due */
};

enum { WALL_PAGE_MS = 10000 };

void wall_init(struct wall *w, const struct model *m,
    const struct alarms *a, struct mono now);
void wall_resize(struct wall *w, int width, int height);
/* Time passes: pages turn. */
void wall_tick(struct wall *w, struct mono now, int64_t wall_ms);
/* Shows an answer to a key for some seconds. The second line may be empty. */
void wall_notify(struct wall *w, struct mono now, const char *first,
    const char *second);
void wall_draw(const struct wall *w, struct canvas *c);

/* Silence of all hosts after which the screen says nothing but that. */
int64_t wall_silence_ms(const struct model *m);

#endif
