/* Builds the table of a command such as `volume list`. */
#include "tui/call/listing.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "core/base/format.h"
#include "core/base/mem.h"
#include "core/base/utf8.h"
#include "tui/term/text.h"

void
listing_free(struct listing *l)
{
	x_free(l->rows);
	arena_free(&l->mem);
	*l = (struct listing){ .rows = NULL };
}

void
listing_row(struct listing *l)
{
	const struct listing_row *last = l->n > 0 ? &l->rows[l->n - 1] : NULL;
	bool inner = last != NULL && (last->heading != NULL || last->inner);

	*X_APPEND(l->rows, l->n, l->cap) =
	    (struct listing_row){ .inner = inner };
}

void
listing_heading(struct listing *l, const char *text)
{
	l->rows[l->n - 1].heading = arena_strdup(&l->mem, text);
	l->rows[l->n - 1].inner = false;
}

void
listing_detail(struct listing *l, const char *fmt, ...)
{
	char text[2048];

	FORMAT_ARGS(text, fmt);
	l->rows[l->n - 1].detail = arena_strdup(&l->mem, text);
}

void
listing_about(struct listing *l, const struct subject *about)
{
	l->rows[l->n - 1].about = (struct subject){
		.kind = about->kind,
		.cluster = arena_strdup(&l->mem, about->cluster),
		.host = arena_strdup(&l->mem, about->host),
		.vm = arena_strdup(&l->mem, about->vm),
		.pool = arena_strdup(&l->mem, about->pool),
		.template = arena_strdup(&l->mem, about->template),
		.volume = arena_strdup(&l->mem, about->volume),
		.backup = arena_strdup(&l->mem, about->backup),
		.store = arena_strdup(&l->mem, about->store),
		.network = arena_strdup(&l->mem, about->network),
		.iso = arena_strdup(&l->mem, about->iso),
		.device = arena_strdup(&l->mem, about->device),
		.file = arena_strdup(&l->mem, about->file),
		.job = arena_strdup(&l->mem, about->job),
		.setting = arena_strdup(&l->mem, about->setting),
		.opens = about->opens,
	};
}

void
listing_remedy(struct listing *l, const char *command)
{
	if (command[0] != '\0')
		l->rows[l->n - 1].remedy = arena_strdup(&l->mem, command);
}

void
listing_style(struct listing *l, enum style style)
{
	struct listing_row *r = &l->rows[l->n - 1];

	r->styles[r->n - 1] = (uint8_t)style;
}

void
listing_alert(struct listing *l, bool alert)
{
	l->rows[l->n - 1].alert = alert;
}

void
listing_number(struct listing *l, const char *text, const char *suffix,
    double number)
{
	struct listing_row *r = &l->rows[l->n - 1];

	if (l->widths[r->n] < utf8_columns(text))
		l->widths[r->n] = utf8_columns(text);
	r->suffixes[r->n] = number >= 0 ? suffix : NULL;
	r->numbers[r->n] = number;
	if (suffix != NULL)
		l->units[r->n] = suffix;
	r->cells[r->n++] = arena_strdup(&l->mem, text);
}

void
listing_text(struct listing *l, const char *text)
{
	listing_number(l, text, NULL, 0);
}

void
listing_integer(struct listing *l, int64_t n)
{
	char text[TEXT_MAX];

	snprintf(text, sizeof text, "%lld", (long long)n);
	listing_number(l, n >= 0 ? text : "", "", (double)n);
}

void
listing_duration(struct listing *l, int64_t ms)
{
	char text[TEXT_MAX];

	text_uptime(text, ms / 1000);
	listing_number(l, ms >= 0 ? text : "", "_ms", (double)ms);
}

void
listing_size(struct listing *l, int64_t kb)
{
	char text[TEXT_MAX];

	text_kib(text, kb);
	listing_number(l, text + strspn(text, " "), "_kb", (double)kb);
}

static void
add_member(struct listing *l, const char *name, const char *value)
{
	struct listing_row *r = &l->rows[l->n - 1];
	char *all = x_asprintf("%s, \"%s\": %s",
	    r->typed != NULL ? r->typed : "", name, value);

	r->typed = arena_strdup(&l->mem, all);
	x_free(all);
}

void
listing_json_bool(struct listing *l, const char *name, bool value)
{
	add_member(l, name, value ? "true" : "false");
}

void
listing_json_word(struct listing *l, const char *name, const char *word)
{
	char *value = x_asprintf("\"%s\"", word);

	add_member(l, name, value);
	x_free(value);
}

void
listing_json_number(struct listing *l, const char *name, int64_t value)
{
	char text[TEXT_MAX];

	snprintf(text, sizeof text, "%lld", (long long)value);
	if (value >= 0 && value != INT64_MAX)
		add_member(l, name, text);
}

/* Appends the gap and the cell or title. Returns the gap to the next column. */
static int
put_cell(struct buf *out, int gap, const struct listing *l,
    const struct listing_row *row, size_t i)
{
	const char *text = row != NULL ? row->cells[i] : l->columns[i];
	int title = (int)strlen(l->columns[i]);

	buf_printf(out, "%*s", gap, "");
	for (const char *s = text; *s != '\0'; s++)
		buf_printf(out, "%c",
		    row != NULL ? *s : toupper((unsigned char)*s));
	return (l->widths[i] > title ? l->widths[i] : title) -
	    utf8_columns(text) + 2;
}

/* Skips the columns that no row has a text in, and ends without blanks. */
static void
put_chosen(struct buf *out, const struct listing *l,
    const struct listing_row *row)
{
	int gap = 0;

	for (const char *const *name = l->in_text; *name != NULL; name++) {
		size_t i = 0;
		int title = (int)strlen(*name);

		while (strcmp(l->columns[i], *name) != 0)
			i++;
		if (l->widths[i] == 0 && l->n > 0)
			continue;
		if (row == NULL || (i < row->n && row->cells[i][0] != '\0'))
			gap = put_cell(out, gap, l, row, i);
		else
			gap +=
			    (l->widths[i] > title ? l->widths[i] : title) + 2;
	}
}

void
listing_line(struct buf *out, const struct listing *l,
    const struct listing_row *row)
{
	int gap = 0;

	if (l->in_text != NULL) {
		put_chosen(out, l, row);
		return;
	}
	for (size_t i = 0; l->columns[i] != NULL && (row == NULL || i < row->n);
	     i++)
		if (l->shown == 0 || i < l->shown ||
		    (l->shows_last && l->columns[i + 1] == NULL))
			gap = put_cell(out, gap, l, row, i);
}
