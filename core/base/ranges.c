/* Lists of changed ranges. A list that is cut short would lose a guest's
 * writes, so anything but a complete answer is an error. */
#include "core/base/ranges.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"

enum { DIGITS_MAX = 18 }; /* two such numbers add up without overflow */

const char *
ranges_number(int64_t *out, const char *s, char separator)
{
	size_t n = s != NULL ? strspn(s, "0123456789") : 0;

	*out = 0;
	if (n == 0 || n > DIGITS_MAX || s[n] != separator)
		return NULL;
	*out = strtoll(s, NULL, 10);
	return s + n + 1;
}

static bool
is_end(const char *s)
{
	return s != NULL && strcmp(s, "end") == 0;
}

static int
incomplete(struct err *err)
{
	return err_set(err, ERR_FAILED,
	    "the host's list of changed blocks is incomplete");
}

static void
add(struct ranges *r, int64_t from, int64_t to)
{
	if (to > r->disk_bytes)
		to = r->disk_bytes;
	if (from >= to)
		return;
	*X_APPEND(r->v, r->n, r->cap) = (struct range){ from, to - from };
}

static int64_t
end_of(const struct range *r)
{
	return r->offset + r->bytes;
}

static int
by_offset(const void *x, const void *y)
{
	const struct range *a = x, *b = y;

	return (a->offset > b->offset) - (a->offset < b->offset);
}

static bool
is_sorted(const struct ranges *r)
{
	for (size_t i = 1; i < r->n; i++)
		if (r->v[i].offset < r->v[i - 1].offset)
			return false;
	return true;
}

/* qsort needs the list's memory once more, and most lists come sorted. */
static void
merge(struct ranges *r)
{
	size_t last = 0;

	if (r->n == 0)
		return;
	if (!is_sorted(r))
		qsort(r->v, r->n, sizeof *r->v, by_offset);
	for (size_t i = 1; i < r->n; i++) {
		struct range *kept = &r->v[last];
		int64_t end = end_of(&r->v[i]);

		if (r->v[i].offset > end_of(kept))
			r->v[++last] = r->v[i];
		else if (end > end_of(kept))
			kept->bytes = end - kept->offset;
	}
	r->n = last + 1;
}

/* Adds each part of `data` to one list: within a hole, or outside of all. */
static void
split(struct ranges *within, struct ranges *outside, const struct ranges *data,
    const struct ranges *holes)
{
	size_t next = 0;

	for (size_t i = 0; i < data->n; i++)
		for (int64_t at = data->v[i].offset;
		     at < end_of(&data->v[i]);) {
			int64_t to = end_of(&data->v[i]), edge = to;
			bool inside = false;

			while (next < holes->n && end_of(&holes->v[next]) <= at)
				next++;
			if (next < holes->n) {
				const struct range *hole = &holes->v[next];

				inside = hole->offset <= at;
				edge = inside ? end_of(hole) : hole->offset;
			}
			to = edge < to ? edge : to;
			add(inside ? within : outside, at, to);
			at = to;
		}
}

void
ranges_widen(struct ranges *r, int64_t grain)
{
	for (size_t i = 0; i < r->n; i++) {
		int64_t from = r->v[i].offset / grain * grain;
		int64_t to = (end_of(&r->v[i]) + grain - 1) / grain * grain;

		r->v[i] = (struct range){ from,
			(to < r->disk_bytes ? to : r->disk_bytes) - from };
	}
	merge(r);
}

static bool
read_size(int64_t *bytes, struct ranges_input in)
{
	return ranges_number(bytes, in.next(in.arg), '\0') != NULL;
}

/* `line` is the one after the last of the list. */
static bool
has_ended(const char *line, struct ranges_input in)
{
	return is_end(line) && in.next(in.arg) == NULL;
}

static bool
take_range(struct ranges *written, struct ranges *holes, const char *line)
{
	static const char hole_mark[] = "free ";
	bool hole = strncmp(line, hole_mark, strlen(hole_mark)) == 0;
	int64_t offset, bytes;

	line =
	    ranges_number(&offset, line + (hole ? strlen(hole_mark) : 0), ' ');
	if (ranges_number(&bytes, line, '\0') == NULL)
		return false;
	ranges_append(hole ? holes : written, offset, bytes);
	return true;
}

int
ranges_read(struct ranges *r, struct ranges *after, const struct ranges *before,
    struct ranges_input in, struct err *err)
{
	struct ranges holes = { .v = NULL }, unwanted;
	const char *line = read_size(&holes.disk_bytes, in) ? "" : NULL;
	size_t n = 0;

	*r = unwanted = holes;
	while (line != NULL && (line = in.next(in.arg)) != NULL &&
	    n <= RANGES_MAX && take_range(r, &holes, line))
		n = r->n + holes.n;
	merge(&holes);
	if (after != NULL) {
		*after = unwanted;
		ranges_unite(after, r);
	}
	split(r, after != NULL ? after : &unwanted, before, &holes);
	ranges_free(&holes);
	ranges_free(&unwanted);
	ranges_widen(r, RANGES_GRAIN);
	if (after != NULL)
		merge(after);
	if (n > RANGES_MAX)
		return err_set(err, ERR_FAILED,
		    "the host lists over %d changed ranges", RANGES_MAX);
	return has_ended(line, in) ? 0 : incomplete(err);
}

int
ranges_compare(struct ranges *r, struct ranges_input source,
    struct ranges_input copy, struct err *err)
{
	int64_t copy_bytes;
	bool copy_goes_on = true;

	*r = (struct ranges){ .v = NULL };
	if (!read_size(&r->disk_bytes, source) || !read_size(&copy_bytes, copy))
		return incomplete(err);
	for (int64_t at = 0; at < r->disk_bytes; at += RANGES_SUM_BYTES) {
		const char *sum = source.next(source.arg);
		const char *other = copy_goes_on ? copy.next(copy.arg) : "";

		if (sum == NULL || is_end(sum) || other == NULL)
			return incomplete(err);
		copy_goes_on = copy_goes_on && !is_end(other);
		if (!copy_goes_on || strcmp(sum, other) != 0)
			ranges_append(r, at, RANGES_SUM_BYTES);
	}
	return has_ended(source.next(source.arg), source) ? 0 : incomplete(err);
}

int
ranges_whole(struct ranges *r, int64_t disk_bytes)
{
	*r = (struct ranges){ .disk_bytes = disk_bytes };
	if (disk_bytes < 0)
		return -1;
	add(r, 0, disk_bytes);
	return 0;
}

void
ranges_append(struct ranges *r, int64_t offset, int64_t bytes)
{
	int64_t end = offset + bytes;

	if (r->n > 0 && end_of(&r->v[r->n - 1]) == offset)
		offset = r->v[--r->n].offset;
	add(r, offset, end);
}

void
ranges_unite(struct ranges *r, const struct ranges *other)
{
	for (size_t i = 0; i < other->n; i++)
		add(r, other->v[i].offset, end_of(&other->v[i]));
	merge(r);
}

void
ranges_split(struct ranges *within, struct ranges *outside,
    const struct ranges *r, const struct ranges *other)
{
	*within = *outside = (struct ranges){ .disk_bytes = r->disk_bytes };
	split(within, outside, r, other);
}

void
ranges_keep_from(struct ranges *r, int64_t offset)
{
	size_t n = r->n;

	r->n = 0;
	for (size_t i = 0; i < n; i++)
		add(r, r->v[i].offset > offset ? r->v[i].offset : offset,
		    end_of(&r->v[i]));
}

int64_t
ranges_bytes(const struct ranges *r)
{
	int64_t sum = 0;

	for (size_t i = 0; i < r->n; i++)
		sum += r->v[i].bytes;
	return sum;
}

void
ranges_free(struct ranges *r)
{
	x_free(r->v);
	*r = (struct ranges){ .v = NULL };
}
