#ifndef TUI_STATSVIEW_H
#define TUI_STATSVIEW_H

#include "core/base/mono.h"
#include "tui/table/chart.h"

/* The state of the screen with the graphs of the past. */
struct statsview {
	struct timeline_want want;
	const char *period; /* "day", which moves with the clock; or NULL */
	struct timeline *timeline; /* NULL until it has been read */
	struct mono due;           /* when it is to be read again */
	int64_t cursor;            /* as in struct chart */
	size_t selected;
	int vcpus; /* as in struct chart */
};

/* How it is drawn in that room. */
struct chart statsview_chart(const struct statsview *v, struct rect body);

#endif
