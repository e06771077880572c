/* Narrows a list to the rows that a noun is about, as `store list` does with
 * the settings. Only the grammar writes these options, so no help shows them.
 */
#include "tui/call/row_filter.h"

#include <stdio.h>
#include <string.h>

#include "core/base/globs.h"

static const struct verb_option only = { "--only", NULL, "COLUMN=PATTERN",
	"keep the rows that match" };
static const struct verb_option named = { "--named", NULL, "COLUMN=PATTERN",
	"the same, and fail if none does" };

const struct verb_option *
row_filter_option(const char *name)
{
	if (strcmp(name, only.name) == 0)
		return &only;
	return strcmp(name, named.name) == 0 ? &named : NULL;
}

/* The number of columns if there is none of that name. */
static size_t
find_column(const struct listing *l, const char *name, size_t length)
{
	size_t i = 0;

	while (l->columns[i] != NULL &&
	    (strlen(l->columns[i]) != length ||
		strncmp(l->columns[i], name, length) != 0))
		i++;
	return i;
}

static void
keep_rows(struct listing *l, const char *filter, bool needs_one)
{
	size_t length = strcspn(filter, "="), n = 0;
	const char *pattern = filter + length + (filter[length] == '=');
	size_t column = find_column(l, filter, length);

	for (size_t i = 0; i < l->n; i++)
		if (column < l->rows[i].n &&
		    (strcmp(pattern, l->rows[i].cells[column]) == 0 ||
			globs_fits(pattern, l->rows[i].cells[column])))
			l->rows[n++] = l->rows[i];
	l->n = n;
	l->folded = false;
	if (n == 0 && needs_one && l->note[0] == '\0')
		snprintf(l->note, sizeof l->note, "no %.20s is called '%.100s'",
		    l->columns[column] != NULL ? l->columns[column] : "row",
		    pattern);
}

void
row_filter_apply(struct listing *l, const struct verb_call *call)
{
	if (l->columns != NULL && verb_call_flag(call, only.name))
		keep_rows(l, verb_call_option(call, only.name), false);
	if (l->columns != NULL && verb_call_flag(call, named.name))
		keep_rows(l, verb_call_option(call, named.name), true);
}
