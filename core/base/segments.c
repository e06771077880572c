/* The text has a line each for the disk's size, whole_s, the mark and its
 * identity, then "READ_S CRC DATA" for each segment, then its own checksum. */
#include "core/base/segments.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/base/str.h"

/* Each costs borg some time, changed or not. */
int64_t
segments_bytes_for(int64_t disk_bytes)
{
	return disk_bytes > INT64_C(64) << 30 ? 4 << 20 : 1 << 20;
}

static int64_t
count_for(int64_t disk_bytes)
{
	int64_t bytes = segments_bytes_for(disk_bytes);

	return (disk_bytes + bytes - 1) / bytes;
}

int
segments_init(struct segments *s, int64_t disk_bytes, struct err *err)
{
	*s = (struct segments){ .disk_bytes = disk_bytes,
		.bytes = segments_bytes_for(disk_bytes) };
	if (disk_bytes <= 0 || count_for(disk_bytes) > SEGMENTS_MAX) {
		err_set(err, ERR_FAILED,
		    "a disk of that size needs incremental = false");
		return -1;
	}
	s->n = (size_t)count_for(disk_bytes);
	s->v = x_calloc(s->n, sizeof *s->v);
	return 0;
}

void
segments_free(struct segments *s)
{
	x_free(s->v);
	*s = (struct segments){ .v = NULL };
}

bool
segments_grow(struct segments *s, int64_t disk_bytes)
{
	struct segments grown;

	if (disk_bytes < s->disk_bytes ||
	    segments_bytes_for(disk_bytes) != s->bytes ||
	    segments_init(&grown, disk_bytes, NULL) != 0)
		return false;
	memcpy(grown.v, s->v, s->n * sizeof *s->v);
	x_free(s->v);
	s->v = grown.v;
	s->n = grown.n;
	s->disk_bytes = disk_bytes;
	return true;
}

int64_t
segments_of_file(const char *path)
{
	const char *name = str_base_name(path);

	if (strspn(name, "0123456789") != SEGMENTS_DIGITS ||
	    (name[SEGMENTS_DIGITS] != '\0' &&
		!str_same(name + SEGMENTS_DIGITS, "." SEGMENTS_ZEROS)))
		return -1;
	return strtoll(name, NULL, 10);
}

/* An entry has the file's time, size and path:
 *
 *	1769824800 1048576 var/lib/xendeck/backup-cache/c/db/xvda/00000007
 *
 * The empty file after the last segment ends the listing. */
const char *
segments_take_entry(struct segments *s, size_t *listed, const char *entry)
{
	int64_t time_s, bytes, number;
	const char *path =
	    ranges_number(&bytes, ranges_number(&time_s, entry, ' '), ' ');

	if (path == NULL)
		return NULL;
	number = segments_of_file(path);
	if (number < (int64_t)*listed || number > (int64_t)s->n)
		return NULL;
	*listed = (size_t)number + 1;
	if (*listed > s->n)
		return bytes == 0 ? path : NULL;
	s->v[number] = (struct segment){ .read_s = time_s, .data = true };
	return bytes == segments_length(s, (size_t)number) ? path : NULL;
}

/* Returns what follows; NULL if `at` is NULL or something else. */
static const char *
read_name(char out[SEGMENTS_NAME], const char *at)
{
	size_t n = at != NULL ? strcspn(at, "\n") : 0;

	if (n == 0 || n >= SEGMENTS_NAME || at[n] != '\n')
		return NULL;
	memcpy(out, at, n);
	out[n] = '\0';
	return at + n + 1;
}

int
segments_read(struct segments *s, const char *text, struct err *err)
{
	char sum[CKSUM_TEXT];
	int64_t bytes, crc, data;
	const char *at = ranges_number(&bytes, text, '\n');

	*s = (struct segments){ .v = NULL };
	if (count_for(bytes) > (int64_t)strlen(text) ||
	    segments_init(s, bytes, NULL) != 0)
		at = NULL;
	at = ranges_number(&s->whole_s, at, '\n');
	at = read_name(s->mark_id, read_name(s->mark, at));
	for (size_t i = 0; at != NULL && i < s->n; i++) {
		at = ranges_number(&s->v[i].read_s, at, ' ');
		at = ranges_number(&data, ranges_number(&crc, at, ' '), '\n');
		s->v[i].crc = (uint32_t)crc;
		s->v[i].data = data != 0;
	}
	if (at != NULL)
		cksum_text(sum, text, (size_t)(at - text));
	if (at == NULL || strcmp(at, sum) != 0)
		return err_set(err, ERR_FAILED,
		    "the record of the last backup is damaged");
	return 0;
}

void
segments_put(struct buf *out, const struct segments *s)
{
	char sum[CKSUM_TEXT];
	size_t start = out->len;

	buf_printf(out, "%" PRId64 "\n%" PRId64 "\n%s\n%s\n", s->disk_bytes,
	    s->whole_s, s->mark, s->mark_id);
	for (size_t i = 0; i < s->n; i++)
		buf_printf(out, "%" PRId64 " %" PRIu32 " %d\n", s->v[i].read_s,
		    s->v[i].crc, s->v[i].data);
	cksum_text(sum, out->p + start, out->len - start);
	buf_puts(out, sum);
}

int64_t
segments_length(const struct segments *s, size_t index)
{
	int64_t left = s->disk_bytes - (int64_t)index * s->bytes;

	return left < s->bytes ? left : s->bytes;
}

int64_t
segments_newest_s(const struct segments *s)
{
	int64_t newest = 0;

	for (size_t i = 0; i < s->n; i++)
		newest = s->v[i].read_s > newest ? s->v[i].read_s : newest;
	return newest;
}

void
segments_data(struct ranges *out, const struct segments *s)
{
	*out = (struct ranges){ .disk_bytes = s->disk_bytes };
	for (size_t i = 0; i < s->n; i++)
		if (s->v[i].data)
			ranges_append(out, (int64_t)i * s->bytes, s->bytes);
}

void
segments_cover(struct ranges *out, const struct segments *s,
    const struct ranges *changed)
{
	int64_t done = 0;

	*out = (struct ranges){ .disk_bytes = s->disk_bytes };
	for (const struct range *r = changed->v;
	     r != NULL && r < changed->v + changed->n; r++) {
		int64_t from = r->offset / s->bytes * s->bytes;
		int64_t to =
		    (r->offset + r->bytes + s->bytes - 1) / s->bytes * s->bytes;

		from = from > done ? from : done;
		ranges_append(out, from, to - from);
		done = to;
	}
}

/* Zeros are added by the run, as each addition takes a thousand steps. */
void
segments_add_sum(struct cksum_state *sum, const struct segments *s,
    struct range r)
{
	struct cksum_state next = { 0 };

	for (int64_t at = r.offset; at < r.offset + r.bytes; at += s->bytes) {
		size_t i = (size_t)(at / s->bytes);

		next.crc = s->v[i].crc;
		next.bytes += (uint64_t)segments_length(s, i);
		if (next.crc != 0) {
			cksum_append(sum, &next);
			next.bytes = 0;
		}
	}
	cksum_append(sum, &(struct cksum_state){ 0, next.bytes });
}

void
segments_sum(char out[CKSUM_TEXT], const struct segments *s)
{
	struct cksum_state all = { 0 };

	segments_add_sum(&all, s, (struct range){ 0, s->disk_bytes });
	cksum_format(out, &all);
}
