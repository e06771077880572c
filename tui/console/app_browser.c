/* Going to another directory or backup runs `backup ls` again, with other
 * arguments. */
#include "tui/console/app_browser.h"

#include <stdio.h>
#include <string.h>

#include "core/base/str.h"
#include "core/model/inventory.h"
#include "tui/console/app_cmd.h"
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
		command_choose(a, noun_command(a->nouns, "backup get"));
		return;
	}
	if (verb_call_option(&s->call, "--backup") == NULL) {
		verb_call_add(&s->call, "--backup", row->backup);
	}
	go_to(a, row->file);
}

/* --- Other backups --- */

/* The option may be a day or a time, so only the listing has the ID. */
static const char *
shown_id(const struct sheet_list *s, const struct inventory *inv)
{
	return !s->waits && inv->manifest.found > 0 ?
	    inv->manifest.id :
	    verb_call_option(&s->call, "--backup");
}

/* Whether the ID lies on that side of the other one. IDs sort by time. */
static bool
is_beyond(const char *id, const char *other, bool earlier)
{
	return earlier ? strcmp(id, other) < 0 : strcmp(id, other) > 0;
}

/* The nearest ID on that side, in any of the listed stores; or NULL. */
static const char *
neighbour_of(const char *id, bool earlier, const struct inventory *inv)
{
	const struct manifest *x = &inv->manifest;
	const char *best = NULL;

	for (const struct backup *b = NULL;
	     (b = inventory_next_backup(inv, x->vm, b)) != NULL;)
		if (b->cluster == x->cluster && str_same(b->vm, x->vm) &&
		    is_beyond(b->id, id, earlier) &&
		    (best == NULL || is_beyond(best, b->id, earlier)))
			best = b->id;
	return best;
}

static void
set_backup(struct verb_call *call, const char *id)
{
	struct words options = { .v = NULL };

	for (size_t i = 0; i + 1 < call->options.n; i += 2)
		if (strcmp(call->options.v[i], "--backup") != 0) {
			words_append(&options, call->options.v[i]);
			words_append(&options, call->options.v[i + 1]);
		}
	words_append(&options, "--backup");
	words_append(&options, id);
	words_free(&call->options);
	call->options = options;
}

/* The earlier goal stays as long as the cursor does, so a backup that lacks it
 * is no detour. */
static struct sheet_sought
what_to_seek(const struct sheet_list *s)
{
	struct sheet_sought sought = s->sought;
	const char *file =
	    s->row < s->table.n ? s->table.rows[s->row].about.file : "";

	if (sought.directory[0] == '\0' ||
	    (!sought.is_new && !str_same(file, sought.found))) {
		snprintf(sought.file, sizeof sought.file, "%s", file);
		snprintf(sought.directory, sizeof sought.directory, "%s",
		    s->call.args.n > 1 ? s->call.args.v[1] : "/");
	}
	sought.is_new = true;
	return sought;
}

static void
step(struct app *a, bool earlier)
{
	const struct inventory *inv = inventory_of(a->model);
	struct sheet_list *s = &a->ui.list;
	const struct sheet_sought sought = what_to_seek(s);
	const char *id = shown_id(s, inv);

	if (id == NULL || inv->manifest.found != 1 ||
	    (s->waits && !s->sought.is_new)) {
		app_say(a, STYLE_WARN, "The backup is not open yet.");
	} else if ((id = neighbour_of(id, earlier, inv)) == NULL) {
		app_say(a, STYLE_STATUS, "This is the %s backup of %s.",
		    earlier ? "oldest" : "newest", inv->manifest.vm);
	} else {
		set_backup(&s->call, id);
		go_to(a, sought.directory);
		s->sought = sought;
	}
}

/* An error proves nothing. Only the listing of a parent shows that the
 * directory is absent. */
bool
app_browser_climb(struct app *a)
{
	const struct inventory *inv = inventory_of(a->model);
	struct sheet_list *s = &a->ui.list;
	const struct sheet_sought sought = s->sought;

	if (!sought.is_new || inv->directory != NULL ||
	    inv->manifest.found != 1 || inv->manifest.damaged ||
	    str_same(s->call.args.v[1], "/"))
		return false;
	go_up(a);
	s->sought = sought;
	return true;
}

/* Of the path that it has come from; else of the one that sorts next. */
static size_t
nearest_row(const struct listing *t, const char *path)
{
	size_t i = 0;

	for (size_t k = 0; k < t->n; k++)
		if (str_same(t->rows[k].about.file, path))
			return k;
	while (i + 1 < t->n && strcmp(t->rows[i].about.file, path) < 0)
		i++;
	return i;
}

static void
settle_sought(struct app *a)
{
	const struct inventory *inv = inventory_of(a->model);
	struct sheet_list *s = &a->ui.list;
	const bool has_climbed = s->left[0] != '\0';
	const char *path = has_climbed ? s->left : s->sought.file;
	const char *found;

	s->sought.is_new = false;
	s->row = nearest_row(&s->table, path);
	found = s->row < s->table.n ? s->table.rows[s->row].about.file : "";
	if (inv->directory != NULL && path[0] != '\0' &&
	    !str_same(found, path) && inv->omitted_files == 0)
		app_say(a, STYLE_WARN, "This backup has no %s.", path);
	else if (inv->directory != NULL && has_climbed)
		app_say(a, STYLE_WARN,
		    "%s cannot be listed in this backup; Enter shows why.",
		    path);
	snprintf(s->sought.found, sizeof s->sought.found, "%s", found);
	s->left[0] = '\0';
}

/* --- Keys --- */

bool
app_browser_key(struct app *a, const struct binding *b, uint32_t key)
{
	const struct binding *rows =
	    keymap_find(&a->keys, CTX_ALARMS, key, false);
	struct sheet_list *s = &a->ui.list;

	if (!sheet_is_browser(&s->call))
		return false;
	if (rows != NULL &&
	    (rows->cmd == CMD_ROWS_FOLD_ALL ||
		rows->cmd == CMD_ROWS_UNFOLD_ALL)) {
		step(a, rows->cmd == CMD_ROWS_FOLD_ALL);
		reader_touch(a, true);
	} else if (key == KEYC_ENTER ||
	    (b != NULL && b->cmd == CMD_SIDE_RIGHT)) {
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
app_browser_settle(struct app *a)
{
	struct sheet_list *s = &a->ui.list;

	if (s->sought.is_new) {
		settle_sought(a);
		return;
	}
	for (size_t i = 0; s->left[0] != '\0' && i < s->table.n; i++)
		if (strcmp(s->table.rows[i].about.file, s->left) == 0)
			s->row = i;
	s->left[0] = '\0';
}
