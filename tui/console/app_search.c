/* Searches the list or the text that is on top. */
#include "tui/console/app_search.h"

#include <stdio.h>
#include <string.h>

#include "core/base/utf8.h"
#include "tui/console/app_cmd.h"
#include "tui/console/app_rows.h"
#include "tui/views/listview.h"
#include "tui/widgets/found.h"

enum { CONTEXT_LINES = 2 }; /* stay above a line that was found */

void
cmd_search(struct app *a)
{
	a->ui.filter_typing = a->ui.searching = true;
	lineedit_start(&a->ui.line, "", LISTSTATE_SEARCH);
	app_search_end(a);
}

/* Scrolls to the first match that is `skip` or more lines from the last one,
 * round the ends of the text. */
static void
find_line(struct app *a, bool forward, int skip)
{
	const struct frame f = app_frame(a);
	struct layer *l = app_layer(a);
	int found = -1;
	struct doc d;

	doc_init(&d, a->w, a->ascii);
	d.page = app_layout(a).body.h;
	d.spoken = a->ui.reader;
	views[l->view]->build(&d, &f, l);
	for (int i = skip; i < d.y + skip && found < 0; i++) {
		int y = ((int)l->list.at + (forward ? i : d.y - i)) % d.y;

		if (found_in_line(&d.c, y, l->list.search))
			found = y;
	}
	doc_free(&d);
	if (found < 0) {
		app_say(a, STYLE_WARN, "No line has \"%s\".", l->list.search);
		return;
	}
	l->list.at = (size_t)found;
	l->top = found;
	if (d.page > 2 * CONTEXT_LINES)
		l->top = found > CONTEXT_LINES ? found - CONTEXT_LINES : 0;
}

bool
app_search_end(struct app *a)
{
	struct layer *l = app_layer(a);

	if (l->list.search[0] == '\0')
		return false;
	l->list.search[0] = '\0';
	if (listview_is(l->view))
		app_rows_reveal(a);
	return true;
}

void
app_search(struct app *a, const char *words)
{
	struct layer *l = app_layer(a);

	words += strspn(words, " ");
	if (!listview_is(l->view) && views[l->view]->build == NULL) {
		app_say(a, STYLE_WARN,
		    "This searches a list or a text, such as the log.");
		return;
	}
	if (words[0] == '\0') {
		app_search_end(a);
		return;
	}
	utf8_clean(l->list.search, sizeof l->list.search, words, strlen(words));
	l->list.at = 0;
	if (listview_is(l->view))
		app_rows_to_match(a);
	else
		find_line(a, true, 0);
}

static void
find_again(struct app *a, bool forward)
{
	struct layer *l = app_layer(a);
	char key[KEYMAP_NAME];

	if (l->list.search[0] == '\0')
		app_say(a, STYLE_STATUS, "Press %s to search first.",
		    keymap_first(key, &a->keys, "search"));
	else if (listview_is(l->view))
		app_rows_move(a, forward ? 1 : -1);
	else
		find_line(a, forward, 1);
}

void
cmd_found_next(struct app *a)
{
	find_again(a, true);
}

void
cmd_found_prev(struct app *a)
{
	find_again(a, false);
}
