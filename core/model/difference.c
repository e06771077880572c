/* The report of a difference, and its sentence. A report is one line:
 *
 *	SECONDS KIND SIDE KIB PLACES OFFSET OFFSET OFFSET DISK HOST PEER POINT
 *	1769824800 0 1 4096 1 8192 0 0 root alpha beta db-differed
 *
 * The journal stores it, so the numbers of kinds and sides never change. A dash
 * stands for no name. */
#include "core/model/difference.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "core/base/buf.h"
#include "core/base/str.h"
#include "core/base/units.h"

static void
set_name(char out[DIFFERENCE_NAME], const char *name)
{
	snprintf(out, DIFFERENCE_NAME, "%s",
	    name != NULL && name[0] != '\0' ? name : "-");
	for (char *s = out; *s != '\0'; s++)
		if (*s <= ' ' || *s > '~')
			*s = '?';
}

struct difference
difference_new(enum difference_kind kind, int64_t at_s, const char *disk,
    const char *host, const char *peer)
{
	struct difference d = { .at_s = at_s, .kind = kind, .point = "" };

	set_name(d.disk, disk);
	set_name(d.host, host);
	set_name(d.peer, peer);
	return d;
}

void
difference_add(struct difference *d, struct range r)
{
	if (d->places < DIFFERENCE_OFFSETS)
		d->offsets_kb[d->places] = r.offset / 1024;
	d->places++;
	d->kb += (r.bytes + 1023) / 1024;
}

/* --- The report --- */

const char *
difference_format(char out[DIFFERENCE_REPORT], const struct difference *d)
{
	snprintf(out, DIFFERENCE_REPORT,
	    "%" PRId64 " %d %d %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64
	    " %" PRId64 " %s %s %s %s",
	    d->at_s, (int)d->kind, (int)d->bad, d->kb, d->places,
	    d->offsets_kb[0], d->offsets_kb[1], d->offsets_kb[2], d->disk,
	    d->host, d->peer, d->point[0] != '\0' ? d->point : "-");
	return out;
}

/* Returns what follows; NULL if `at` is NULL or has no such name. */
static const char *
read_name(char out[DIFFERENCE_NAME], const char *at)
{
	size_t n = at != NULL ? strcspn(at, " ") : 0;

	if (n == 0 || n >= DIFFERENCE_NAME || at[n] != ' ')
		return NULL;
	memcpy(out, at, n);
	out[n] = '\0';
	return at + n + 1;
}

bool
difference_parse(struct difference *d, const char *report)
{
	const int64_t latest_s = INT64_C(1) << 37;
	int64_t kind = 0, side = 0;
	const char *at;

	*d = (struct difference){ .point = "" };
	at = ranges_number(&d->at_s, report, ' ');
	at = ranges_number(&side, ranges_number(&kind, at, ' '), ' ');
	at = ranges_number(&d->places, ranges_number(&d->kb, at, ' '), ' ');
	for (size_t i = 0; i < DIFFERENCE_OFFSETS; i++)
		at = ranges_number(&d->offsets_kb[i], at, ' ');
	at = read_name(d->peer, read_name(d->host, read_name(d->disk, at)));
	if (at == NULL || at[0] == '\0' ||
	    strlen(report) >= DIFFERENCE_REPORT || d->at_s == 0 ||
	    d->at_s >= latest_s || kind >= DIFFERENCE_KINDS ||
	    side >= DIFFERENCE_SIDES)
		return false;
	d->kind = (enum difference_kind)kind;
	d->bad = (enum difference_side)side;
	d->point = str_same(at, "-") ? "" : at;
	return true;
}

/* --- The sentence --- */

static void
put_places(struct buf *out, const struct difference *d)
{
	char size[UNITS_TEXT];

	buf_printf(out, " within %s", units_text_kb(size, d->kb));
	for (int64_t i = 0; i < d->places && i < DIFFERENCE_OFFSETS; i++) {
		const int64_t kb = d->offsets_kb[i];

		buf_printf(out, "%s %" PRId64 " %s", i > 0 ? "," : " at offset",
		    kb % 1024 == 0 ? kb / 1024 : kb,
		    kb % 1024 == 0 ? "MiB" : "KiB");
	}
	if (d->places > DIFFERENCE_OFFSETS)
		buf_printf(out, " and %" PRId64 " more",
		    d->places - DIFFERENCE_OFFSETS);
}

/* Backups are read on the VM's host, so they are weaker witnesses for it. */
static void
put_hosts(struct buf *out, const struct difference *d)
{
	const bool is_host = d->bad == DIFFERENCE_HOST;
	const char *copy = d->kind == DIFFERENCE_MIRROR ? "mirror" : "replica";

	buf_printf(out, "%s on %s and its %s on %s differed", d->disk, d->host,
	    copy, d->peer);
	put_places(out, d);
	if (d->bad != DIFFERENCE_EITHER)
		buf_printf(out,
		    ". A backup agrees with %s, so the data on %s has gone "
		    "bad%s",
		    is_host ? d->peer : d->host, is_host ? d->host : d->peer,
		    is_host ? "" : ", unless that backup has the damage too");
	else
		buf_printf(out, ". Either %s or %s has damaged that data%s",
		    d->host, d->peer,
		    d->kind == DIFFERENCE_MIRROR ?
			", or the guest changed it during a write, as in swap" :
			"");
	if (d->point[0] != '\0')
		buf_printf(out, ". The %s's version is kept as %s", copy,
		    d->point);
}

static void
put_backup(struct buf *out, const struct difference *d)
{
	buf_printf(out, "the backup of %s differs from the disk on %s", d->disk,
	    d->host);
	put_places(out, d);
	buf_puts(out,
	    ". Either the disk has decayed, or its pool has not reported a "
	    "write");
	if (d->point[0] != '\0')
		buf_printf(out, ". Backup %s has the earlier version",
		    d->point);
}

static void
put_base(struct buf *out, const struct difference *d)
{
	buf_printf(out, "a restore found the snapshot of %s on %s damaged",
	    d->disk, d->host);
	put_places(out, d);
	buf_puts(out,
	    ", by its backup's checksums. Either the pool has decayed, also "
	    "beneath the disk, or something has written to that snapshot");
}

const char *
difference_describe(char out[NOTICE_TEXT], const struct difference *d)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);

	if (d->kind == DIFFERENCE_BACKUP)
		put_backup(&text, d);
	else if (d->kind == DIFFERENCE_BASE)
		put_base(&text, d);
	else if (d->kind != DIFFERENCE_EARLIER)
		put_hosts(&text, d);
	else
		buf_printf(&text,
		    "an earlier comparison found a difference that no write "
		    "explains, so either copy may be damaged%s%s",
		    d->point[0] != '\0' ? ". The other version is in " : "",
		    d->point);
	snprintf(out, NOTICE_TEXT, "%s", text.p);
	buf_free(&text);
	return out;
}
