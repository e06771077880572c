/* The record of expected backups, as text: "VERSION FORGOTTEN", and a word for
 * each backup. That is ID=PARTS, ID+PARTS if it is kept, or ID-VERSION if
 * xendeck has deleted it. The word @SECONDS dates the last removal. */
#include "backends/repository/expected.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/ranges.h"
#include "core/base/str.h"

enum { NUMBER_MAX = 999999999 };

struct expected_backup *
expected_entry(struct expected *e, const char *id)
{
	struct expected_backup b = { .parts = 0 };
	size_t low = 0, high = e->n;

	snprintf(b.id, sizeof b.id, "%s", id);
	while (low < high) {
		size_t middle = (low + high) / 2;
		int order = strcmp(e->v[middle].id, b.id);

		if (order == 0)
			return &e->v[middle];
		if (order < 0)
			low = middle + 1;
		else
			high = middle;
	}
	e->v = x_grow(e->v, e->n, &e->cap, sizeof *e->v);
	memmove(e->v + low + 1, e->v + low, (e->n++ - low) * sizeof *e->v);
	e->v[low] = b;
	return &e->v[low];
}

static long
number_of(const char *word)
{
	long n = strtol(word, NULL, 10);

	return n > 0 && n <= NUMBER_MAX ? n : 0;
}

static void
take_word(struct expected *e, const char *word)
{
	char id[EXPECTED_ID], kind[2], number[10];
	struct expected_backup *b;
	int64_t at_s;

	if (ranges_number(&at_s, str_after(word, "@"), '\0') != NULL)
		e->removed_s = at_s;
	if (sscanf(word, "%17[0-9TZ" EXPECTED_BEFORE "]%1[=+-]%9[0-9]", id,
		kind, number) != 3)
		return;
	b = expected_entry(e, id);
	b->is_kept = kind[0] == '+';
	if (kind[0] == '-')
		b->deleted = number_of(number);
	else
		b->parts = number_of(number);
}

void
expected_parse(struct expected *e, const char *text)
{
	char *copy = x_strdup(text), *rest = copy;

	*e = (struct expected){ .version = number_of(str_cut_word(&rest)) };
	e->forgotten = number_of(str_cut_word(&rest));
	while (*rest != '\0')
		take_word(e, str_cut_word(&rest));
	x_free(copy);
}

void
expected_print(struct buf *out, const struct expected *e, size_t most)
{
	buf_printf(out, "%ld %ld", e->version, e->forgotten);
	if (e->removed_s != 0)
		buf_printf(out, " @%" PRId64, e->removed_s);
	for (size_t i = 0; i < e->n; i++) {
		const struct expected_backup *b = &e->v[i];

		if (b->deleted != 0) {
			buf_printf(out, " %s-%ld", b->id, b->deleted);
		} else if (most > 0) {
			buf_printf(out, " %s%c%ld", b->id,
			    b->is_kept ? '+' : '=', b->parts);
			most--;
		}
	}
}

static void
drop_forgotten(struct expected *e)
{
	size_t n = 0;

	for (size_t i = 0; i < e->n; i++)
		if (e->v[i].deleted == 0 || e->v[i].deleted > e->forgotten)
			e->v[n++] = e->v[i];
	e->n = n;
}

/* A machine that has missed forgotten deletions cannot judge its old entries.
 * After a rollback, the repository's record may have the lower version, and
 * still have news. */
void
expected_merge(struct expected *own, const struct expected *stored)
{
	bool is_newer = stored->version > own->version;

	if (own->version < stored->forgotten)
		own->n = 0;
	for (size_t i = 0; i < stored->n; i++)
		if (is_newer || stored->v[i].deleted != 0)
			*expected_entry(own, stored->v[i].id) = stored->v[i];
	if (is_newer ? stored->removed_s != 0 :
		       stored->removed_s > own->removed_s)
		own->removed_s = stored->removed_s;
	if (is_newer) {
		own->version = stored->version;
		own->forgotten = stored->forgotten;
	}
	drop_forgotten(own);
}

void
expected_trim(struct expected *e, size_t most)
{
	for (;;) {
		long oldest = LONG_MAX;
		size_t n = 0;

		for (size_t i = 0; i < e->n; i++) {
			long version = e->v[i].deleted;

			n += version != 0;
			if (version != 0 && version < oldest)
				oldest = version;
		}
		if (n <= most)
			return;
		e->forgotten = oldest;
		drop_forgotten(e);
	}
}

void
expected_free(struct expected *e)
{
	x_free(e->v);
	*e = (struct expected){ 0 };
}
