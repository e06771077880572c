/* How an entry of the event log looks. */
#include "tui/term/text.h"
#include "tui/views/view.h"

enum style
log_level_style(enum note_level level)
{
	switch (level) {
	case NOTE_ALARM: return STYLE_ALARM;
	case NOTE_WARNING: return STYLE_WARN;
	case NOTE_INFO: break;
	}
	return STYLE_NORMAL;
}

const char *
log_level_mark(enum note_level level)
{
	return level == NOTE_ALARM ? "!!" : level == NOTE_WARNING ? "! " : "  ";
}

void
log_draw_line(struct canvas *c, struct rect r, const struct frame *f,
    const struct log_entry *e)
{
	char when[TEXT_MAX];

	text_when(when, e->wall_ms, f->wall_ms);
	canvas_text(c, r.x, r.y, 3, log_level_style(e->level),
	    log_level_mark(e->level));
	canvas_text(c, r.x + 3, r.y, 14, STYLE_FAINT, when);
	canvas_text(c, r.x + 15, r.y, r.w - 15,
	    e->level == NOTE_ALARM ? STYLE_HIGH : log_level_style(e->level),
	    e->text);
}
