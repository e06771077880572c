/* The first screen of the help: groups of keys, side by side. */
#include "tui/views/help_card.h"

#include "tui/term/input.h"

enum { GROUP_KEYS = 8, KEY_W = 6, LEAST_W = 20, MOST_W = 32 };

static const struct group {
	const char *title;
	struct {
		const char *binding, *text;
	} keys[GROUP_KEYS];
} groups[] = {
	{ "A VM",
	    { { "start", "start" }, { "shutdown", "shut down" },
		{ "reboot", "reboot" }, { "migrate", "migrate" },
		{ "console", "console" }, { "vnc", "VNC screen" },
		{ "edit", "edit xl.cfg" }, { "back-up", "back up" } } },
	{ "Any row",
	    { { "actions", "all actions" }, { "open", "details" },
		{ "graphs", "older graphs" }, { "history", "past jobs" },
		{ "mark", "mark several" }, { "copy", "copy its name" },
		{ "filter", "filter" }, { "next-trouble", "next problem" } } },
	{ "Hosts",
	    { { "fail-over", "fail over" }, { "plan", "evacuate, ..." },
		{ "console", "shell" }, { "xen-log", "Xen's log" },
		{ "reconnect", "reconnect" }, { "services", "checks" },
		{ "new-vm", "create a VM" } } },
	{ "The tree",
	    { { "left", "fold" }, { "right", "unfold" },
		{ "tree", "tree or list" }, { "sort", "sort" },
		{ "more-columns", "more columns" },
		{ "dormant", "stopped VMs" } } },
	{ "The past",
	    { { "pause", "freeze" }, { "step-back", "step back" },
		{ "previous-event", "last event" },
		{ "go-to-time", "go to a time" }, { "now", "back to now" } } },
	{ "Everywhere",
	    { { "tab-vms", "first tab ..." }, { "tab-rules", "last tab" },
		{ "command", "a command" }, { "back", "back" },
		{ "quit", "quit" } } },
};

enum { GROUPS = sizeof groups / sizeof groups[0] };

/* False if it has no key there. */
static bool
name_key(char name[16], const struct frame *f, const char *binding,
    enum context ctx)
{
	const struct binding *b = keymap_named(f->keys, binding);

	input_key_name(name, keymap_shown(b));
	return (b->contexts & (unsigned)ctx) != 0 && b->key[0] != 0 &&
	    (!keymap_is_of_past(b) || f->ui->time.mode != TIME_NOW);
}

/* Returns its lines. */
static int
put_group(struct doc *d, int x, int w, const struct group *g,
    const struct frame *f, enum context ctx)
{
	int n = 0;

	for (int i = 0; i < GROUP_KEYS && g->keys[i].binding != NULL; i++) {
		char name[16];

		if (!name_key(name, f, g->keys[i].binding, ctx))
			continue;
		n++;
		canvas_text(&d->c, x + 1, d->y + n, KEY_W, STYLE_LABEL, name);
		canvas_text(&d->c, x + 1 + KEY_W, d->y + n, w - 1 - KEY_W,
		    STYLE_NORMAL, g->keys[i].text);
	}
	if (n == 0)
		return 0;
	canvas_text(&d->c, x + 1, d->y, w - 1, STYLE_TITLE, g->title);
	return n + 1;
}

/* For a screen reader, a group is a sentence. */
static void
speak_group(struct doc *d, const struct group *g, const struct frame *f,
    enum context ctx)
{
	struct buf text = BUF_INIT(1000);

	for (int i = 0; i < GROUP_KEYS && g->keys[i].binding != NULL; i++) {
		char name[16];

		if (!name_key(name, f, g->keys[i].binding, ctx))
			continue;
		if (text.len == 0)
			buf_printf(&text, "%s:", g->title);
		buf_printf(&text, " %s %s;", name, g->keys[i].text);
	}
	doc_lines(d, 1, STYLE_NORMAL, text.p);
	buf_free(&text);
}

void
help_card(struct doc *d, const struct frame *f, enum context ctx)
{
	int across = d->c.w >= 3 * LEAST_W ? 3 : 2;
	int w = d->c.w / across < MOST_W ? d->c.w / across : MOST_W;

	for (int i = 0; d->spoken && i < GROUPS; i++)
		speak_group(d, &groups[i], f, ctx);
	for (int i = 0; !d->spoken && i < GROUPS;) {
		int most = 0;

		doc_need(d, GROUP_KEYS + 1);
		for (int column = 0; column < across && i < GROUPS; i++) {
			int lines =
			    put_group(d, column * w, w, &groups[i], f, ctx);

			column += lines > 0;
			most = lines > most ? lines : most;
		}
		for (int y = 0; y <= most; y++)
			doc_blank(d);
	}
}
