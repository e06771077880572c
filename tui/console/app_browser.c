/* Going to another directory runs `backup ls` again, with another path. */
#include "tui/console/app_browser.h"

#include <stdio.h>
#include <string.h>

#include "tui/console/app_sheet.h"
#include "tui/console/command_verb.h"

static void
go_to(struct app *a, const char *path)
{
	struct verb_call *now = &a->ui.list.call;
	struct verb_call call = { .verb = now->verb, .options = now->options };

	now->options = (struct words){ .v = NULL };
	words_add(&call.args, now->args.v[0]);
	words_add(&call.args, path);
	app_list_show(a, &call);
}

static void
go_up(struct app *a)
{
	struct sheet_list *s = &a->ui.list;
	char bytes[GUESTPATH_MAX + 2], *slash;
	struct buf path;

	if (s->call.args.n < 2)
		return;
	buf_init(&path, 4 * sizeof bytes);
	if (guestpath_read(bytes, s->call.args.v[1], NULL) == 0)
		guestpath_put(&path, bytes);
	else
		buf_puts(&path, "/?");
	snprintf(bytes, sizeof bytes, "%s", path.p);
	slash = strrchr(path.p, '/');
	slash[slash == path.p] = '\0';
	go_to(a, path.p);
	memcpy(s->left, bytes, sizeof s->left);
	buf_free(&path);
}

/* The row names the backup, so a newer one cannot slip in on the way down. */
static void
open_row(struct app *a)
{
	struct sheet_list *s = &a->ui.list;
	const struct subject *row;

	if (s->row >= s->table.n)
		return;
	row = &s->table.rows[s->row].about;
	if (!row->opens) {
		command_choose(a, verb_match(a->verbs, "backup get", NULL));
		return;
	}
	if (verb_call_option(&s->call, "--backup") == NULL) {
		words_add(&s->call.options, "--backup");
		words_add(&s->call.options, row->backup);
	}
	go_to(a, row->file);
}

bool
app_browser_key(struct app *a, const struct binding *b, uint32_t key)
{
	struct sheet_list *s = &a->ui.list;

	if (!sheet_is_browser(&s->call))
		return false;
	if (key == KEYC_ENTER || (b != NULL && b->cmd == CMD_SIDE_RIGHT)) {
		open_row(a);
	} else if (key == KEYC_BACKSPACE ||
	    (b != NULL && b->cmd == CMD_SIDE_LEFT)) {
		go_up(a);
	} else {
		return false;
	}
	return true;
}

void
app_browser_settle(struct sheet_list *s)
{
	for (size_t i = 0; s->left[0] != '\0' && i < s->table.n; i++)
		if (strcmp(s->table.rows[i].about.file, s->left) == 0)
			s->row = i;
	s->left[0] = '\0';
}
