/* Any text as rows of statistics, which are then drawn at some width. */
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "tui/table/chart.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	struct timeline *t =
	    timeline_new(&(struct timeline_want){ .to = 600 }, 600);
	const struct chart c = { t, 1 + (int)(n % 30), 2,
		.cursor = (int64_t)n };
	char *text = x_strndup((const char *)data, n), *rest = text, *line;
	struct stats_row row;
	struct doc d;

	while ((line = strtok_r(rest, "\n", &rest)) != NULL) {
		if (!stats_parse(&row, line))
			continue;
		if (stats_average(&row.sum) < 0)
			abort();
		stats_add(&t->slots[timeline_slot(t, row.at)][row.metric],
		    &row.sum);
	}
	doc_init(&d, c.width, true);
	chart_put(&d, &c);
	doc_free(&d);
	x_free(text);
	x_free(t);
	return 0;
}
