#ifndef TUI_CHART_H
#define TUI_CHART_H

#include "core/monitor/timeline.h"
#include "tui/term/text.h"
#include "tui/widgets/doc.h"

/* A timeline as graphs over one time axis, for the console and the shell. */

#define CHART_NO_DATA                                                          \
	"Nothing was recorded in this period. Statistics are recorded while "  \
	"guard runs: start it with xendeck ha enable, or with systemctl "      \
	"enable --now xendeck-guard."

/* What one graph shows. */
struct chart_metric {
	const char *label;
	const char *name, *peak_name, *suffix; /* of its columns in a table */
	void (*words)(char out[TEXT_MAX], int64_t value);
	const char *unit; /* after those words */
};

/* By enum stats_metric. */
const struct chart_metric *chart_metrics(enum stats_kind kind);
/* A pool's size has no graph of its own. */
size_t chart_count(enum stats_kind kind);

struct chart {
	const struct timeline *timeline;
	int width;
	int lines;       /* of bars, in each graph */
	int64_t cursor;  /* a time; 0: the captions sum up the whole period */
	size_t selected; /* a graph; STATS_METRICS: none */
	bool alone;      /* only that one is drawn */
	int vcpus; /* of a VM, whose CPU is then a share of these; 0: unknown */
};

/* The slots in the cursor's column, or all of them. */
struct timeline_range chart_range(const struct chart *c);
/* "2026-11-20 02:35 to 02:55" */
void chart_period(char *out, size_t size, const struct chart *c);
/* "VM web1" */
void chart_subject(char *out, size_t size, const struct timeline_want *w);

/* Each graph has a caption. Then come two lines for the axis. */
void chart_put(struct doc *d, const struct chart *c);
/* A line for each of the last `most` marks in chart_range, or of earlier ones
 * if the cursor is on one of those. */
void chart_put_marks(struct doc *d, const struct chart *c, size_t most);
void chart_put_legend(struct doc *d);

#endif
