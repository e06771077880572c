/* Draws a command's table. */
#include "tui/views/listview.h"

size_t
sheet_first_row(size_t at, size_t n, int h)
{
	size_t rows = h > 0 ? (size_t)h : 0;

	if (n <= rows || at < rows / 2)
		return 0;
	return at - rows / 2 < n - rows ? at - rows / 2 : n - rows;
}

static const char *
note_of(const struct sheet_list *s)
{
	const struct listing *t = &s->table;
	bool browser = sheet_is_browser(&s->call);

	if (s->waits && t->columns == NULL)
		return browser ?
		    "Opening the backup; this can take a minute ..." :
		    "Reading ...";
	if (t->has_axis && t->note[0] == '\0')
		return "There are no VMs and no backups yet.";
	if (t->n == 0 && t->note[0] == '\0')
		return browser ? "This directory is empty." :
				 "There are none yet.";
	return t->note;
}

/* A screen reader has no key bar, so the last line has the keys. */
static void
draw_list(struct canvas *c, const struct layout *l, const struct frame *f)
{
	const struct sheet_list *s = &f->ui->list;
	struct rect r = l->body;

	if (!listview_draw(c, l, f))
		canvas_text(c, r.x + 1, r.y, r.w - 2,
		    s->table.note[0] != '\0' ? STYLE_WARN : STYLE_FAINT,
		    note_of(s));
	if (f->ui->reader && r.h > 2)
		keybar_draw(c, (struct rect){ r.x, r.y + r.h - 1, r.w, 1 }, f);
}

const struct view view_list = {
	.name = "list", .ctx = CTX_OUTPUT, .draw = draw_list
};
