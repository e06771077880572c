/* A list of problems in words: see openlist.h. */
#include "core/model/openlist.h"

#include <ctype.h>
#include <string.h>

#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/model/notice.h"

uint64_t
openlist_shape(const char *text, const char *subject, const char *store)
{
	size_t n = subject != NULL ? strlen(subject) : 0;
	uint64_t hash = HASH_START;

	if (store != NULL)
		hash = hash_more(hash, store, strlen(store));
	for (const char *s = text; *s != '\0'; s++)
		if (n > 0 && strncmp(s, subject, n) == 0 &&
		    !isalnum((unsigned char)s[n]) &&
		    (s == text || !isalnum((unsigned char)s[-1])))
			s += n - 1;
		else if (!isdigit((unsigned char)*s))
			hash = hash_more(hash, s, 1);
	return hash;
}

static size_t
most_rows(const struct openlist *l)
{
	return l->is_long ? 20 : 8;
}

struct openlist_row *
openlist_add(struct openlist *l, struct openlist_row row)
{
	for (size_t i = 0; row.subject != NULL && i < l->n; i++) {
		struct openlist_row *like = &l->v[i];

		if (like->shape != row.shape || like->subject == NULL ||
		    str_same(like->subject, row.subject))
			continue;
		if (like->nothers < OPENLIST_NAMES)
			like->others[like->nothers] = row.subject;
		like->nothers++;
		if (row.since_ms < like->since_ms)
			like->since_ms = row.since_ms;
		return NULL;
	}
	row.text = arena_strdup(&l->mem, row.text);
	*X_APPEND(l->v, l->n, l->cap) = row;
	return l->n <= most_rows(l) ? &l->v[l->n - 1] : NULL;
}

static void
put_row(struct buf *out, const struct openlist_row *row, bool is_long,
    const struct model *m)
{
	enum { NEW_MS = 120000 };
	int64_t ms = row->since_ms != 0 ? notice_since_ms(m, row->since_ms) : 0;
	size_t named = is_long ? row->nothers : words_named(row->nothers);
	char age[UNITS_TEXT];

	if (named > OPENLIST_NAMES)
		named = OPENLIST_NAMES;
	buf_puts(out, "- ");
	if (ms >= NEW_MS && ms != INT64_MAX)
		buf_printf(out, "For %s: ", units_text_age(age, ms));
	buf_puts(out, row->text);
	for (size_t i = 0; i < named; i++)
		buf_printf(out, "%s%s",
		    i == 0 ? ". Likewise " : words_between(i, row->nothers),
		    row->others[i]);
	if (named < row->nothers)
		buf_printf(out, " and %zu more", row->nothers - named);
	if (row->acked_by != NULL && row->acked_by[0] != '\0')
		buf_printf(out, " (acknowledged by %s)", row->acked_by);
	buf_puts(out, "\n");
}

void
openlist_finish(struct buf *out, struct openlist *l, const struct model *m)
{
	const char *advised = "";

	if (l->n > 0)
		buf_printf(out, "\n%s\n", l->heading);
	for (size_t i = 0; i < l->n && i < most_rows(l); i++) {
		const char *next = l->v[i].next;

		put_row(out, &l->v[i], l->is_long, m);
		if (next == NULL || next[0] == '\0' || str_same(next, advised))
			continue;
		buf_printf(out, "  Next: %s\n", next);
		advised = next;
	}
	if (l->n > most_rows(l))
		buf_printf(out, "- and %zu more: xendeck status\n",
		    l->n - most_rows(l));
	x_free(l->v);
	arena_free(&l->mem);
}
