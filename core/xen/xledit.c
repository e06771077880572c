/* Splices at the places that the parser has found. A key may have several
 * statements: the last "=" and the "+=" after it make up its value. */
#include "core/xen/xledit.h"

#include <string.h>

#include "core/base/mem.h"

static int
splice(struct buf *text, struct xlcfg_span at, const char *with)
{
	struct buf now;

	buf_init(&now, text->max);
	if (text->overflowed ||
	    buf_printf(&now, "%.*s%s%s", (int)at.from, text->p, with,
		text->p + at.to) != 0) {
		buf_free(&now);
		return -1;
	}
	buf_free(text);
	*text = now;
	return 0;
}

static int
insert(struct buf *text, size_t at, const char *what)
{
	return splice(text, (struct xlcfg_span){ at, at }, what);
}

static size_t
blanks_before(const char *s, size_t at)
{
	while (at > 0 && (s[at - 1] == ' ' || s[at - 1] == '\t'))
		at--;
	return at;
}

static size_t
blanks_after(const char *s, size_t at)
{
	return at + strspn(s + at, " \t\r");
}

static bool
begins_line(const char *s, size_t at)
{
	at = blanks_before(s, at);
	return at == 0 || s[at - 1] == '\n';
}

/* Within a list: the next byte that is no blank, line end or comment. */
static size_t
next_token(const char *s, size_t at)
{
	for (;;) {
		at += strspn(s + at, " \t\r\f\n\\");
		if (s[at] != '#')
			return at;
		at += strcspn(s + at, "\n");
	}
}

/* A line that has nothing else goes too. */
static int
cut(struct buf *text, struct xlcfg_span at)
{
	const char *s = text->p;

	at.to = blanks_after(s, at.to);
	if (begins_line(s, at.from) && s[at.to] == '\n')
		at =
		    (struct xlcfg_span){ blanks_before(s, at.from), at.to + 1 };
	return splice(text, at, "");
}

/* The first statement that counts for the key; c->nstatements: none. */
static size_t
first_of(const struct xlcfg *c, const char *key)
{
	size_t first = c->nstatements;

	for (size_t i = 0; i < c->nstatements; i++) {
		const struct xlcfg_statement *s = &c->statements[i];

		if (strcmp(s->key, key) == 0 &&
		    (first == c->nstatements || !s->adds ||
			s->list != c->statements[first].list))
			first = i;
	}
	return first;
}

/* From the end, so that the places before it stay true. */
static int
cut_statements(struct buf *text, const struct xlcfg *c, const char *key,
    size_t first)
{
	for (size_t i = c->nstatements; i-- > first;) {
		const struct xlcfg_statement *s = &c->statements[i];
		size_t to = blanks_after(text->p, s->value.to);

		if (strcmp(s->key, key) == 0 &&
		    cut(text,
			(struct xlcfg_span){
			    s->from, to + (text->p[to] == ';') }) != 0)
			return -1;
	}
	return 0;
}

int
xledit_set(struct buf *text, const struct xlcfg *c, const char *key,
    const char *value)
{
	size_t first = first_of(c, key);
	bool ended = text->len == 0 || text->p[text->len - 1] == '\n';

	if (first == c->nstatements)
		return buf_printf(text, "%s%s = %s\n", ended ? "" : "\n", key,
		    value);
	if (cut_statements(text, c, key, first + 1) != 0)
		return -1;
	return splice(text, c->statements[first].value, value);
}

int
xledit_unset(struct buf *text, const struct xlcfg *c, const char *key)
{
	return cut_statements(text, c, key, 0);
}

/* Items on lines of their own get another line, after the last one's comment.
 */
static int
append_after(struct buf *text, const struct xlcfg_statement *list,
    const char *value)
{
	const struct xlcfg_span last = list->at[list->n - 1];
	const char *s = text->p;
	size_t indent = blanks_before(s, last.from);
	size_t next = next_token(s, last.to);
	size_t end = next + strcspn(s + next, "\n");
	bool comma = s[next] == ',';
	char *more;
	int rc;

	if (!comma)
		end = last.to + strcspn(s + last.to, "\n");
	if (!begins_line(s, last.from)) {
		more = x_asprintf(", %s", value);
		rc = insert(text, last.to, more);
	} else if (end >= list->value.to) {
		more = x_asprintf(",\n%.*s%s", (int)(last.from - indent),
		    s + indent, value);
		rc = insert(text, last.to, more);
	} else {
		more = x_asprintf("\n%.*s%s%s", (int)(last.from - indent),
		    s + indent, value, comma ? "," : "");
		rc = insert(text, end, more);
		if (rc == 0 && !comma)
			rc = insert(text, last.to, ",");
	}
	x_free(more);
	return rc;
}

int
xledit_append(struct buf *text, const struct xlcfg *c, const char *key,
    const char *value)
{
	const struct xlcfg_statement *last = NULL;
	char *list;
	int rc;

	for (size_t i = 0; i < c->nstatements; i++)
		if (strcmp(c->statements[i].key, key) == 0)
			last = &c->statements[i];
	if (last != NULL && last->list && last->n > 0)
		return append_after(text, last, value);
	if (last != NULL && last->list) {
		size_t at = last->value.from + 1;

		list =
		    x_asprintf(" %s%s", value, text->p[at] == ']' ? " " : "");
		rc = insert(text, at, list);
	} else {
		list = x_asprintf("[ %s ]", value);
		rc = xledit_set(text, c, key, list);
	}
	x_free(list);
	return rc;
}

/* Its comma goes with it. xl accepts a comma after the last item. */
static int
cut_item(struct buf *text, struct xlcfg_span at)
{
	const char *s = text->p;
	size_t next = next_token(s, at.to);
	size_t before = blanks_before(s, at.from);

	if (s[next] != ',' && s[before - 1] == ',')
		return splice(text, (struct xlcfg_span){ before - 1, at.to },
		    "");
	if (s[next] == ',' &&
	    splice(text, (struct xlcfg_span){ next, next + 1 }, "") != 0)
		return -1;
	return cut(text, at);
}

int
xledit_item(struct buf *text, const struct xlcfg *c, const char *key, size_t i,
    const char *value)
{
	for (size_t k = first_of(c, key); k < c->nstatements; k++) {
		const struct xlcfg_statement *s = &c->statements[k];

		if (strcmp(s->key, key) != 0 || !s->list)
			continue;
		if (i < s->n)
			return value != NULL ? splice(text, s->at[i], value) :
					       cut_item(text, s->at[i]);
		i -= s->n;
	}
	return 0;
}

int
xledit_quote(struct buf *out, const char *s)
{
	int rc = buf_puts(out, "\"");

	for (; rc == 0 && *s != '\0'; s++)
		rc = buf_printf(out, "%s%c",
		    *s == '"' || *s == '\\' ? "\\" : "", *s);
	return rc != 0 ? rc : buf_puts(out, "\"");
}
