/* Narrows a list to the rows that a command is about, as `store list` does with
 * the settings. */
#include "tui/call/row_filter.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"

static size_t
find_column(const struct listing *l, const char *name)
{
	size_t i = 0;

	while (l->columns[i] != NULL && strcmp(l->columns[i], name) != 0)
		i++;
	return i;
}

void
row_filter_keep(struct listing *l, const char *column, const char *pattern)
{
	size_t at, n = 0;

	if (l->columns == NULL)
		return;
	at = find_column(l, column);
	for (size_t i = 0; i < l->n; i++)
		if (at < l->rows[i].n &&
		    (strcmp(pattern, l->rows[i].cells[at]) == 0 ||
			globs_fits(pattern, l->rows[i].cells[at])))
			l->rows[n++] = l->rows[i];
	l->n = n;
	l->folded = false;
}

void
row_filter_named(struct listing *l, const char *column,
    const struct verb_call *call)
{
	if (call->args.n == 0)
		return;
	row_filter_keep(l, column, call->args.v[0]);
	if (l->n == 0 && l->note[0] == '\0')
		snprintf(l->note, sizeof l->note, "no %s is called '%.100s'",
		    column, call->args.v[0]);
}
