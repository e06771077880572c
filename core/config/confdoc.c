/* Edits the text of a configuration. libconfig cannot: it writes no comments.
 * Only tokens and brackets are known here; libconfig judges the result. */
#include "core/config/confdoc.h"

#include <ctype.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/config/conftoken.h"

enum { NESTING_MAX = 64 };

void
confdoc_add_file(struct confdoc *d, const char *path, const char *text)
{
	d->files = x_reallocarray(d->files, d->nfiles + 1, sizeof *d->files);
	d->files[d->nfiles++] = (struct confdoc_file){ x_strdup(path),
		x_strdup(text), x_strdup(text) };
}

void
confdoc_free(struct confdoc *d)
{
	for (size_t i = 0; i < d->nfiles; i++) {
		x_free(d->files[i].path);
		x_free(d->files[i].before);
		x_free(d->files[i].text);
	}
	x_free(d->files);
	x_free(d->v);
	*d = (struct confdoc){ .files = NULL };
}

/* --- Tokens --- */

static void
add_token(struct confdoc *d, char kind, size_t file, size_t from, size_t length)
{
	*X_APPEND(d->v, d->n, d->cap) =
	    (struct confdoc_token){ kind, file, from, from + length, 0 };
}

/* Returns the next file that has not been scanned. */
static size_t
scan_file(struct confdoc *d, size_t file)
{
	const char *text = d->files[file].text;
	const size_t n = strlen(text);
	size_t next = file + 1;
	struct conftoken t;

	for (size_t at = conftoken_mark(text, n); at < n; at += t.length) {
		t = conftoken_first(text + at, n - at);
		if (t.kind == CONFTOKEN_INCLUDE && next < d->nfiles)
			next = scan_file(d, next);
		else if (t.kind == CONFTOKEN_STRING)
			add_token(d, CONFDOC_STRING, file, at, t.length);
		else if (t.kind == CONFTOKEN_PUNCTUATION)
			add_token(d, text[at] == ':' ? '=' : text[at], file, at,
			    1);
		else if (t.kind != CONFTOKEN_BLANK &&
		    t.kind != CONFTOKEN_COMMENT)
			add_token(d, CONFDOC_WORD, file, at, t.length);
	}
	return next;
}

static bool
pair_brackets(struct confdoc *d)
{
	size_t open[NESTING_MAX], depth = 0;

	for (size_t i = 0; i < d->n; i++) {
		if (strchr("{([", d->v[i].kind) != NULL) {
			if (depth == NESTING_MAX)
				return false;
			open[depth++] = i;
		} else if (strchr("})]", d->v[i].kind) != NULL) {
			if (depth == 0 || d->v[i - 1].kind == '=')
				return false;
			d->v[open[--depth]].close = i;
		}
	}
	return d->v[0].close == d->n - 1;
}

int
confdoc_scan(struct confdoc *d, struct err *err)
{
	if (d->keeps_tokens)
		return 0;
	d->n = 0;
	add_token(d, '{', 0, 0, 0);
	scan_file(d, 0);
	add_token(d, '}', 0, strlen(d->files[0].text), 0);
	if (!pair_brackets(d))
		return err_set(err, ERR_CONF,
		    "%s has a syntax error; run: xendeck config check",
		    d->files[0].path);
	return 0;
}

/* --- Items --- */

static const char *
text_of(const struct confdoc *d, size_t token)
{
	return d->files[d->v[token].file].text + d->v[token].from;
}

static size_t
length_of(const struct confdoc *d, size_t token)
{
	return d->v[token].to - d->v[token].from;
}

size_t
confdoc_value(const struct confdoc *d, size_t item)
{
	return d->v[item].kind == CONFDOC_WORD && d->v[item + 1].kind == '=' ?
	    item + 2 :
	    item;
}

/* The token after it. Strings in a row are one value. */
static size_t
end_of_value(const struct confdoc *d, size_t item)
{
	size_t i = confdoc_value(d, item);

	if (d->v[i].close != 0)
		return d->v[i].close + 1;
	while (d->v[i].kind == CONFDOC_STRING &&
	    d->v[i + 1].kind == CONFDOC_STRING)
		i++;
	return i + 1;
}

static size_t
end_of_item(const struct confdoc *d, size_t item)
{
	size_t i = end_of_value(d, item);

	return i + (d->v[i].kind == ';' || d->v[i].kind == ',');
}

size_t
confdoc_first(const struct confdoc *d, size_t open)
{
	return open + 1 < d->v[open].close ? open + 1 : 0;
}

size_t
confdoc_next(const struct confdoc *d, size_t open, size_t item)
{
	size_t i = end_of_item(d, item);

	return i < d->v[open].close ? i : 0;
}

size_t
confdoc_member(const struct confdoc *d, size_t group, const char *name)
{
	size_t i = confdoc_first(d, group);

	while (i != 0 &&
	    (length_of(d, i) != strlen(name) ||
		!str_begins(text_of(d, i), name)))
		i = confdoc_next(d, group, i);
	return i;
}

/* One character of a string, as libconfig reads it. Returns the bytes taken. */
static size_t
unescape(char *c, const char *s)
{
	*c = s[0];
	if (s[0] == '\\' && (s[1] == '\\' || s[1] == '"')) {
		*c = s[1];
		return 2;
	}
	if (str_begins(s, "\\x") && isxdigit((unsigned char)s[2]) &&
	    isxdigit((unsigned char)s[3])) {
		*c = (char)strtol((char[]){ s[2], s[3], '\0' }, NULL, 16);
		return 4;
	}
	return 1;
}

void
confdoc_string(char *out, size_t size, const struct confdoc *d, size_t group,
    const char *name)
{
	size_t item = confdoc_member(d, group, name), n = 0;

	for (size_t i = confdoc_value(d, item); d->v[i].kind == CONFDOC_STRING;
	     i++)
		for (size_t at = 1; at + 1 < length_of(d, i) && n + 1 < size;)
			at += unescape(&out[n++], text_of(d, i) + at);
	out[n] = '\0';
}

void
confdoc_put_member(struct buf *out, const struct confdoc *d, size_t item)
{
	for (size_t i = item, end = end_of_value(d, item); i < end; i++) {
		buf_puts(out, i > item && d->v[i].kind != ',' ? " " : "");
		buf_add(out, text_of(d, i), length_of(d, i));
	}
	buf_puts(out, ";");
}

/* --- Edits. They go from back to front, so that offsets stay true. --- */

static void
splice(struct confdoc_file *f, size_t from, size_t to, const char *text)
{
	size_t n = strlen(text), rest = strlen(f->text + to) + 1;

	if (from + n > to)
		f->text = x_reallocarray(f->text, from + n + rest, 1);
	memmove(f->text + from + n, f->text + to, rest);
	memcpy(f->text + from, text,
	    n); /* NOLINT(bugprone-not-null-terminated-result) */
}

static size_t
line_start(const char *text, size_t at)
{
	while (at > 0 && text[at - 1] != '\n')
		at--;
	return at;
}

/* With the blanks that only served it, and with a line that is empty then. */
static void
erase_token(struct confdoc *d, size_t token)
{
	struct confdoc_file *f = &d->files[d->v[token].file];
	size_t from = d->v[token].from, to = d->v[token].to;

	to += strspn(f->text + to, " \t");
	if (f->text[to] == '\n' || str_begins(f->text + to, "\r\n")) {
		while (from > 0 && strchr(" \t", f->text[from - 1]) != NULL)
			from--;
		if (from == line_start(f->text, from))
			to += strcspn(f->text + to, "\n") + 1;
	}
	splice(f, from, to, "");
}

static int
erase(struct confdoc *d, size_t first, size_t end, size_t file, struct err *err)
{
	for (size_t i = first; i < end; i++)
		if (d->v[i].file != file)
			return err_set(err, ERR_FAILED,
			    "that continues in %s; change it in an editor",
			    d->files[d->v[i].file].path);
	while (end > first)
		erase_token(d, --end);
	return 0;
}

int
confdoc_replace_value(struct confdoc *d, size_t item, const char *text,
    struct err *err)
{
	size_t last = end_of_value(d, item) - 1;
	const struct confdoc_token *t = &d->v[last];

	splice(&d->files[t->file], t->from, t->to, text);
	if (erase(d, confdoc_value(d, item), last, t->file, err) != 0)
		return -1;
	return confdoc_scan(d, err);
}

/* A list's last element takes the comma before it along. */
int
confdoc_remove(struct confdoc *d, size_t item, struct err *err)
{
	size_t end = end_of_item(d, item);
	const struct confdoc_token *previous = &d->v[item - 1];

	if (erase(d, item, end, d->v[item].file, err) != 0)
		return -1;
	if (previous->kind == ',' && d->v[end].kind == ')' &&
	    d->v[end - 1].kind != ',')
		splice(&d->files[previous->file], previous->from, previous->to,
		    "");
	return confdoc_scan(d, err);
}

/* Where the next line begins, if only comments are before it; else 0. */
static size_t
next_free_line(const char *text, size_t at)
{
	const size_t n = strlen(text);

	while (at < n && text[at] != '\n') {
		const struct conftoken t = conftoken_first(text + at, n - at);

		if (t.kind != CONFTOKEN_BLANK && t.kind != CONFTOKEN_COMMENT)
			break;
		at += t.length;
	}
	return text[at] == '\n' ? at + 1 : 0;
}

/* That of the last item which begins a line, or else one level deeper than the
 * brackets. To be freed. */
static char *
indentation(const struct confdoc *d, size_t open)
{
	const char *text = d->files[d->v[open].file].text;
	const char *line = text + line_start(text, d->v[open].from);
	const char *deeper = open > 0 ? "\t" : "";

	for (size_t i = confdoc_first(d, open); i != 0;
	     i = confdoc_next(d, open, i)) {
		const char *own;

		if (d->v[i].file != d->v[open].file)
			continue;
		own = text + line_start(text, d->v[i].from);
		if (own + strspn(own, " \t") == text_of(d, i)) {
			line = own;
			deeper = "";
		}
	}
	return x_asprintf("%.*s%s", (int)strspn(line, " \t"), line, deeper);
}

/* With the file's kind of line ends. */
static void
insert_line(struct confdoc_file *f, size_t at, const char *indent,
    const char *text)
{
	const char *end = strstr(f->text, "\r\n") != NULL ? "\r\n" : "\n";
	struct buf lines = BUF_INIT(BUF_UNLIMITED);

	buf_puts(&lines, at > line_start(f->text, at) ? end : "");
	for (size_t n; *text != '\0'; text += n + (text[n] == '\n')) {
		n = strcspn(text, "\n");
		buf_printf(&lines, "%s%.*s%s", indent, (int)n, text, end);
	}
	splice(f, at, at, lines.p);
	buf_free(&lines);
}

/* It gets a line of its own where the text before it ends one. After an
 * @include it stays in the including file, since other places may include the
 * same. */
int
confdoc_insert(struct confdoc *d, size_t open, size_t before, const char *text,
    struct err *err)
{
	const struct confdoc_token *next =
	    &d->v[before != 0 ? before : d->v[open].close];
	const struct confdoc_token *previous = next - 1;
	struct confdoc_file *f = &d->files[next->file];
	bool list = d->v[open].kind == '(',
	     apart = previous->file != next->file;
	bool joins = list && previous->kind != '(' && previous->kind != ',';
	size_t line = open == 0 || apart ?
	    next->from :
	    next_free_line(f->text, previous->to);
	char *item = x_asprintf(" %s%s%s", joins && apart ? ", " : "", text,
	    list && before != 0 ? "," : "");
	char *indent = indentation(d, open);

	if (open == 0 || apart || line != 0)
		insert_line(f, line, indent, item + 1);
	else
		splice(f, previous->to, previous->to, item);
	if (joins && !apart)
		splice(f, previous->to, previous->to, ",");
	x_free(indent);
	x_free(item);
	return confdoc_scan(d, err);
}
