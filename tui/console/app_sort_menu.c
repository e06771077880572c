/* Typing in the menu of the columns to sort by. */
#include "tui/console/app_sort_menu.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "tui/console/app_cmd.h"
#include "tui/table/table.h"
#include "tui/term/input.h"
#include "tui/views/view.h"

/* The first one whose name begins so, else the first that has these words; or
 * table_ncolumns. */
static size_t
find_sort_column(const char *typed)
{
	size_t found = table_ncolumns;

	for (size_t i = 0; i < table_ncolumns; i++) {
		const struct column *c = &table_columns[i];

		if (c->key == NULL)
			continue;
		if (strncasecmp(c->name, typed, strlen(typed)) == 0)
			return i;
		if (found == table_ncolumns &&
		    (words_occur(typed, c->name) ||
			words_occur(typed, c->title)))
			found = i;
	}
	return found;
}

/* Typing selects a column. As first letters, j, k and the like stay keys. */
bool
app_sort_menu_key(struct app *a, uint32_t key)
{
	char *text = a->ui.menu_typed;
	size_t n = strlen(text);

	if (ui_context(&a->ui) != CTX_MENU || a->ui.menu != MENU_SORT)
		return false;
	if (key == KEYC_BACKSPACE)
		n -= n > 0;
	else if (key >= 0x7f || (!isalpha((int)key) && key != ' ') ||
	    (n == 0 && keymap_find(&a->keys, CTX_MENU, key, a->demo) != NULL))
		return false;
	else if (n + 1 < sizeof a->ui.menu_typed)
		text[n++] = (char)key;
	text[n] = '\0';
	if (n > 0 && find_sort_column(text) < table_ncolumns)
		a->ui.menu_at = find_sort_column(text);
	reader_touch(a, true);
	return true;
}
