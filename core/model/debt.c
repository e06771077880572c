/* The text of a debt. Its lines have the form of a host's set-up facts, so
 * observers pass them on as they are. The text is untrusted. With tabs:
 *
 *	debt format 1
 *	debt version 3
 *	debt id 7f3a2c91-12-4
 *	debt state held
 *	debt vm web
 *	debt disks unsettled
 *	debt recovery step=settle
 *	debt written 1767225600
 *
 * Only the host's script reads the version. */
#include "core/model/debt.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/str.h"
#include "core/base/utf8.h"

#define LEAD       "debt\t"
#define FIRST_LINE LEAD "format\t"
#define SERIAL_MAX INT64_C(1000000000)

enum { WORD_MAX = 400 };

enum shape {
	SHAPE_WORD,  /* one line, which is cleaned for the screen */
	SHAPE_LINES, /* a text of several lines */
	SHAPE_NUMBER,
};

#define AT(member) offsetof(struct debt, member)

static const struct field {
	const char *key;
	enum shape shape;
	size_t offset;
} fields[] = {
	{ "id", SHAPE_WORD, AT(id) },
	{ "serial", SHAPE_NUMBER, AT(serial) },
	{ "job", SHAPE_WORD, AT(job) },
	{ "title", SHAPE_WORD, AT(title) },
	{ "made", SHAPE_NUMBER, AT(made_s) },
	{ "machine", SHAPE_WORD, AT(machine) },
	{ "machine-boot", SHAPE_WORD, AT(machine_boot) },
	{ "vm", SHAPE_WORD, AT(vm) },
	{ "host", SHAPE_WORD, AT(host) },
	{ "witness", SHAPE_WORD, AT(witness) },
	{ "boot", SHAPE_WORD, AT(boot_id) },
	{ "domid", SHAPE_NUMBER, AT(domid) },
	{ "changes", SHAPE_NUMBER, AT(changes) },
	{ "point", SHAPE_WORD, AT(point) },
	{ "token", SHAPE_WORD, AT(token) },
	{ "recovery", SHAPE_LINES, AT(recovery) },
	{ "rest", SHAPE_LINES, AT(rest) },
};

#define FOR_EACH_FIELD(f)                                                      \
	for (const struct field *f = fields;                                   \
	     f < fields + sizeof fields / sizeof *fields; f++)

static const char *const states[DEBT_STATES] = { "held", "due", "left",
	"paid" };
static const char *const disks[DEBT_DISKS] = { "whole", "unsettled", "mixed" };
static const char *const owed[DEBT_OWED] = { "nothing", "start", "restore" };

static const char **
text_at(struct debt *d, const struct field *f)
{
	return (const char **)(void *)((char *)d + f->offset);
}

static int64_t *
number_at(struct debt *d, const struct field *f)
{
	return (int64_t *)(void *)((char *)d + f->offset);
}

void
debt_init(struct debt *d)
{
	*d = (struct debt){ .serial = 0 };
	FOR_EACH_FIELD(f)
	if (f->shape != SHAPE_NUMBER)
		*text_at(d, f) = "";
}

int64_t
debt_version(const struct debt *d)
{
	return (int64_t)d->state * SERIAL_MAX + d->serial;
}

struct debt
debt_copy(const struct debt *d, struct arena *a)
{
	struct debt copy = *d;

	FOR_EACH_FIELD(f)
	if (f->shape != SHAPE_NUMBER)
		*text_at(&copy, f) = arena_strdup(a, *text_at(&copy, f));
	return copy;
}

/* --- Reading --- */

/* The value of the next line with that key, from *line to the debt's end; or
 * NULL. It ends with its line. */
static const char *
next_value(const char **line, const char *end, const char *key)
{
	while (*line < end) {
		const char *rest = str_after(*line + strlen(LEAD), key);

		*line = str_next_line(*line);
		if (rest != NULL && *rest == '\t')
			return rest + 1;
	}
	return NULL;
}

static const char *
read_word(struct arena *a, const char *line, const char *end, const char *key)
{
	const char *value = next_value(&line, end, key);
	char clean[WORD_MAX] = "";

	if (value != NULL)
		utf8_clean(clean, sizeof clean, value, strcspn(value, "\n"));
	return arena_strdup(a, clean);
}

static const char *
read_lines(struct arena *a, const char *line, const char *end, const char *key)
{
	char *text = arena_alloc(a, (size_t)(end - line) + 1), *to = text;
	const char *value;

	while ((value = next_value(&line, end, key)) != NULL) {
		size_t n = strcspn(value, "\n");

		memcpy(to, value, n);
		to += n;
		*to++ = '\n';
	}
	return text;
}

/* 0 for one that is negative, or too large to calculate with. */
static int64_t
number_of(const char *word)
{
	int64_t n = strtoll(word, NULL, 10);

	return n > 0 && n < INT64_MAX / 4000 ? n : 0;
}

/* n if the word is none of them. */
static unsigned
index_of(const char *word, const char *const *words, unsigned n)
{
	unsigned i = 0;

	while (i < n && strcmp(words[i], word) != 0)
		i++;
	return i;
}

/* It becomes part of a file's name. */
static bool
is_id(const char *id)
{
	size_t n = strspn(id, "abcdefghijklmnopqrstuvwxyz0123456789-");

	return n > 0 && n < DEBT_ID && id[n] == '\0';
}

int
debt_read(struct debt *d, struct arena *a, const char **text)
{
	const char *first, *end;

	while (**text != '\0' && !str_begins(*text, FIRST_LINE))
		*text = str_next_line(*text);
	if (**text == '\0')
		return 0;
	first = *text;
	for (end = str_next_line(first);
	     str_begins(end, LEAD) && !str_begins(end, FIRST_LINE);)
		end = str_next_line(end);
	*text = end;
	debt_init(d);
	if (!str_begins(first, FIRST_LINE "1\n") || end - first > DEBT_MAX)
		return -1;
	FOR_EACH_FIELD(f)
	if (f->shape == SHAPE_NUMBER)
		*number_at(d, f) = number_of(read_word(a, first, end, f->key));
	else
		*text_at(d, f) = f->shape == SHAPE_WORD ?
		    read_word(a, first, end, f->key) :
		    read_lines(a, first, end, f->key);
	d->state =
	    index_of(read_word(a, first, end, "state"), states, DEBT_STATES);
	d->disks =
	    index_of(read_word(a, first, end, "disks"), disks, DEBT_DISKS);
	d->owed = index_of(read_word(a, first, end, "owed"), owed, DEBT_OWED);
	d->written_s = number_of(read_word(a, first, end, "written"));
	return uuid_parse(&d->uuid, read_word(a, first, end, "uuid")) == 0 &&
		is_id(d->id) && d->vm[0] != '\0' && d->serial < SERIAL_MAX &&
		d->state < DEBT_STATES && d->disks < DEBT_DISKS &&
		d->owed < DEBT_OWED ?
	    1 :
	    -1;
}

/* --- Writing --- */

static void
put_text(struct buf *out, const struct field *f, const char *text)
{
	for (; *text != '\0'; text = str_next_line(text)) {
		buf_printf(out, LEAD "%s\t%.*s\n", f->key,
		    (int)strcspn(text, "\n"), text);
		if (f->shape == SHAPE_WORD)
			break;
	}
}

void
debt_write(struct buf *out, const struct debt *d)
{
	struct debt members = *d;
	char uuid[UUID_STR];

	uuid_format(uuid, &d->uuid);
	buf_printf(out, FIRST_LINE "1\n" LEAD "version\t%" PRId64 "\n",
	    debt_version(d));
	buf_printf(out, LEAD "state\t%s\n" LEAD "disks\t%s\n", states[d->state],
	    disks[d->disks]);
	buf_printf(out, LEAD "owed\t%s\n" LEAD "uuid\t%s\n", owed[d->owed],
	    uuid);
	FOR_EACH_FIELD(f)
	if (f->shape == SHAPE_NUMBER)
		buf_printf(out, LEAD "%s\t%" PRId64 "\n", f->key,
		    *number_at(&members, f));
	else
		put_text(out, f, *text_at(&members, f));
}
