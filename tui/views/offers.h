#ifndef TUI_OFFERS_H
#define TUI_OFFERS_H

#include "tui/views/ui.h"

/* The keys that are worth showing now, the most useful first. */

struct offer {
	uint32_t key;
	const char *label; /* "": it shares the next one's */
	enum offer_need {
		OFFER_OPTIONAL,
		OFFER_NEEDED, /* it leads to those that have no room */
		OFFER_HELP,
		OFFER_WAY_OUT,
	} need;
};

enum { OFFERS_MAX = 32 };

struct offers {
	struct offer v[OFFERS_MAX];
	size_t n;
};

void offers_collect(struct offers *o, const struct frame *f);

#endif
