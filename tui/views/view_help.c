/* Help, made from the keymap, the columns and the words of states: the keys of
 * the view it was called from come first, and the rest is behind a key. */
#include <stdio.h>
#include <string.h>

#include "core/actions/action.h"
#include "core/base/mem.h"
#include "tui/call/noun.h"
#include "tui/call/usage.h"
#include "tui/table/table.h"
#include "tui/views/help_card.h"
#include "tui/views/view.h"

struct help {
	struct doc *d;
	const struct frame *f;
	char title[80]; /* of the section, until it has an entry */
	bool *shown;    /* by binding: a search finds each key once */
	bool all;       /* else it has to fit one screen */
};

static void
section(struct help *h, const char *title)
{
	snprintf(h->title, sizeof h->title, "%s", title);
}

static void
entry(struct help *h, const char *label, const char *text)
{
	char line[600];

	snprintf(line, sizeof line, "%s %s", label, text);
	if (!words_occur(h->f->ui->help_search, line))
		return;
	if (h->title[0] != '\0')
		doc_title(h->d, h->title);
	h->title[0] = '\0';
	if (strlen(label) >= DOC_LABEL) {
		doc_text(h->d, 1, STYLE_LABEL, label);
		label = "";
	}
	doc_fact(h->d, label, STYLE_NORMAL, text);
}

static void
key(struct help *h, const struct binding *b)
{
	bool *shown = &h->shown[b - h->f->keys->v];
	char keys[64];

	if (b->help == NULL || (b->demo && !h->f->demo) ||
	    (b->key[0] == 0 && (b->contexts & CTX_VIEW) == 0) ||
	    (*shown && h->f->ui->help_search[0] != '\0'))
		return;
	if (keymap_is_of_past(b) && h->f->ui->time.mode == TIME_NOW &&
	    h->f->ui->help_search[0] == '\0')
		return;
	*shown = true;
	keymap_keys(keys, sizeof keys, b);
	if (b->key[0] == 0)
		snprintf(keys, sizeof keys, ":%s", b->name);
	entry(h, keys, b->help);
}

static bool
is_common(const struct binding *b)
{
	return (b->contexts & CTX_VIEW) == CTX_VIEW;
}

static void
common_keys(struct help *h)
{
	section(h, "Keys: Everywhere");
	for (size_t i = 0; i < h->f->keys->n; i++)
		if (is_common(&h->f->keys->v[i]))
			key(h, &h->f->keys->v[i]);
}

/* Two keys that undo each other, on one line. */
static void
key_pair(struct help *h, const char *one, const char *other, const char *text)
{
	char a[KEYMAP_NAME], b[KEYMAP_NAME], keys[2 * KEYMAP_NAME];

	snprintf(keys, sizeof keys, "%s %s", keymap_first(a, h->f->keys, one),
	    keymap_first(b, h->f->keys, other));
	entry(h, keys, text);
}

static void
keys_of_rows(struct help *h, bool folds)
{
	key_pair(h, "list-sort-next", "list-invert",
	    "sort by the next column; reverse the order");
	if (!folds)
		return;
	key_pair(h, "list-unfold", "list-fold", "unfold or fold the row");
	key_pair(h, "list-unfold-all", "list-fold-all", "unfold or fold all rows");
}

static void
keys_of(struct help *h, const struct keymap_context *c)
{
	snprintf(h->title, sizeof h->title, "Keys: %s", c->title);
	for (size_t i = 0; i < h->f->keys->n; i++)
		if ((h->f->keys->v[i].contexts & (unsigned)c->ctx) != 0 &&
		    ((c->ctx & CTX_VIEW) == 0 || !is_common(&h->f->keys->v[i])) &&
		    (h->all || !keymap_is_of_rows(&h->f->keys->v[i])))
			key(h, &h->f->keys->v[i]);
	if (!h->all && (c->ctx & CTX_ROWS) != 0)
		keys_of_rows(h, c->ctx != CTX_FORECAST);
}

static void
keys_named(struct help *h, const char *const *names)
{
	for (; *names != NULL; names++)
		key(h, keymap_named(h->f->keys, *names));
}

/* A command's table brings its own keys. */
static void
keys_of_list(struct help *h)
{
	const struct sheet_list *list = &h->f->ui->list;

	snprintf(h->title, sizeof h->title, "Keys: %s", list->call.verb->name);
	if (sheet_is_browser(&list->call)) {
		entry(h, "Enter", "open a directory, or copy a file out");
		entry(h, "Left", "to the directory above; also Backspace");
		key_pair(h, "list-fold-all", "list-unfold-all",
		    "the same path, one backup earlier or later");
	}
	if (list->table.has_axis) {
		key_pair(h, "side-left", "side-right",
		    "choose an earlier or a later point");
		entry(h, "Enter", "its files, a copy of it, or the rewind to it");
		entry(h, "u", "undo the last rewind, restore or rollback");
	}
	for (const struct listing_key *k = list->table.keys;
	     k != NULL && k->key != 0; k++) {
		const struct verb *v = noun_command(h->f->nouns, k->command);

		entry(h, (char[]){ k->key, '\0' }, v != NULL ? v->help : k->label);
	}
	keys_named(h, (const char *const[]){ "actions", "search", NULL });
	keys_of_rows(h, !list->table.has_axis && !sheet_is_browser(&list->call));
	keys_named(h, (const char *const[]){ "command", "close", NULL });
}

static void
commands(struct help *h)
{
	section(h, "Commands, after :");
	FOR_EACH_VERB (v, h->f->nouns) {
		char text[400], usage[USAGE_MAX];

		if (!verb_in_console(v) || v->help == NULL)
			continue;
		usage_on_line(usage, v);
		snprintf(text, sizeof text, "%.200s%s%s", usage,
		    usage[0] != '\0' ? ": " : "", v->help);
		entry(h, v->name, text);
	}
	entry(h, "NAME", "go to that host, cluster or VM (VMs also by UUID)");
	entry(h, "", "Every key action is also a command, such as :tree; Tab "
	    "shows all names.");
}

static void
states(struct help *h)
{
	static const struct {
		const char *word, *means;
	} words[] = {
		{ "live", "the host's metrics are current; with a * there is a "
		    "note about how it is watched, see its details" },
		{ "stale 12s", "no metrics for that long; its VMs are shown as "
		    "they were, marked with the age: run? 12s" },
		{ "DOWN 3m", "no link; its VMs may still be running" },
		{ "OFF", "its fence device has verified that, or an operator "
		    "has confirmed it" },
		{ "down", "the VM's host is proven to be off" },
		{ "REFUSED", "the link needs attention: changed host key or "
		    "access denied; the reason is shown beside it" },
		{ "->host", "the VM is migrating to that host" },
		{ "gone", "it vanished a moment ago: reboots, moves or "
		    "stopped" },
		{ "stopped", "defined on that host, not running" },
		{ "!! TWICE", "two domains claim its UUID: it runs twice, and "
		    "its disks may be in danger" },
		{ "! TWICE?", "the same, but one host's metrics are old" },
		{ "! row", "it has an alarm (tab 5 lists all); a dot instead: "
		    "acknowledged" },
		{ "! 2 NAMES", "another running VM in the cluster has that "
		    "name" },
	};

	section(h, "States");
	for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
		entry(h, words[i].word, words[i].means);
}

static void
figures(struct help *h)
{
	section(h, "Metrics");
	entry(h, "VMs 29+6?/41", "in the top line: 29 run, 6 "
	    "more did when their host was last seen, 41 are known");
	entry(h, "CPU%", "of a host: of all its processors; "
	    "of a VM: of one processor, so 4 vCPUs can reach 400");
	entry(h, "CPU", "its use as a share of all its processors or vCPUs");
	entry(h, "PROTECTED", "yes, or the worst gap in its backups and failover");
	entry(h, "vCPU", "of a VM; of a host or cluster, those of all its VMs");
	entry(h, "MEMORY", "used/total of a host; of a VM "
	    "what it has, and /maximum where that is more");
	entry(h, "rx tx rd wr", "bytes per second as the VM "
	    "sees them: received, sent, read, written");
	entry(h, "!97.3", "90 per cent of its limit or more; "
	    "memory then has its ! in place of the /");
	entry(h, "-", "not known");
	entry(h, "!host", "under HOME: the VM is not at its "
	    "home host");
	section(h, "Columns");
	for (size_t i = 0; i < table_ncolumns; i++)
		entry(h, table_columns[i].title,
		    table_columns[i].name);
}

static void
reader_note(struct doc *d)
{
	doc_title(d, "Screen-reader mode");
	doc_text(d, 1, STYLE_NORMAL, "Each line describes one row. The cursor "
	    "is on the selected row, and only that row shows metrics. The last "
	    "line reports events and the result of each key. The rest of the "
	    "screen changes only when you press a key; r refreshes it. Switch "
	    "with :set reader off, --reader, or reader in the configuration.");
	doc_blank(d);
}

/* All but the keys of the context `first`. */
static void
the_rest(struct help *h, size_t first, bool home)
{
	common_keys(h);
	if (home) {
		states(h);
		figures(h);
	}
	commands(h);
	for (size_t i = 0; i < keymap_ncontexts; i++)
		if (i != first)
			keys_of(h, &keymap_contexts[i]);
	if (!home) {
		states(h);
		figures(h);
	}
	section(h, "Terminals");
	entry(h, "F-keys", "if the terminal takes them, use the letter beside them");
	entry(h, "Shift", "with it, the terminal itself selects and copies by "
	    "mouse; :set mouse off does that without Shift");
}

static void
help_build(struct doc *d, const struct frame *f, const struct layer *l)
{
	bool all = l->more || f->ui->help_search[0] != '\0';
	struct help h = { d, f, "", x_calloc(f->keys->n, sizeof *h.shown), all };
	size_t n = keymap_ncontexts, first = n;
	enum context ctx = views[l->about_view]->ctx;

	for (size_t i = 0; i < n && l->about_view != VIEW_LIST; i++)
		if (keymap_contexts[i].ctx == ctx)
			first = i;
	if (f->ui->reader && f->ui->help_search[0] == '\0')
		reader_note(d);
	if (all && ctx == CTX_HOME) {
		section(&h, "Start here");
		keys_named(&h, (const char *const[]){ "actions", "new-vm",
		    "storage", "backups", NULL });
	}
	if (!all && (ctx == CTX_HOME || ctx == CTX_DETAIL))
		help_card(d, f, ctx);
	else if (first < n)
		keys_of(&h, &keymap_contexts[first]);
	else if (l->about_view == VIEW_LIST)
		keys_of_list(&h);
	if (all)
		the_rest(&h, first, ctx == CTX_HOME);
	else if (f->ui->reader)
		keys_named(&h, (const char *const[]){ "all-help", NULL });
	if (d->y == 0)
		doc_text(d, 1, STYLE_FAINT, "Nothing matches.");
	x_free(h.shown);
}

static void
help_title(char *out, size_t size, const struct frame *f,
    const struct layer *l)
{
	(void)l;
	snprintf(out, size, "xendeck %s%s%s", XENDECK_VERSION,
	    f->ui->help_search[0] != '\0' ? ", help on: " : ", help",
	    f->ui->help_search);
}

const struct view view_help = {
	.name = "help",
	.ctx = CTX_HELP,
	.build = help_build,
	.title = help_title,
};
