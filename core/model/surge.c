/* The judge of surges, and the text of a backup's record. That is a list such
 * as
 * "change:524288:1048576:3600,surge,held:1799150400,burst:1799154000:524288".
 */
#include "core/model/surge.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/base/str.h"

enum { HOUR_S = 3600, DAY_S = 24 * HOUR_S };

enum {
	LARGE_KB = 1 << 20,  /* or half of a small VM's data, */
	LEAST_KB = 64 << 10, /* but at least this */
	DATA_PART = 5,       /* a surge is at least a fifth of the data */
	TRACE_PART = 100,    /* and its beginning a hundredth */
	STEADY_PART = 25,    /* one that lasts, in each backup */
	TIMES_USUAL = 10,
	TIMES_BUSY = 3,  /* for a VM that changes much anyway, or after a gap */
	USUAL_LEAST = 2, /* figures that make a usual */
	USUAL_MOST = 32,
	RECURS_S = 8 * DAY_S,
	RECURS_SLACK_S = 2 * HOUR_S, /* for summer time, and a late backup */
};

/* --- The text --- */

/* Whether the item has that name, and then exactly n numbers. */
static bool
read_item(int64_t *v, size_t n, const char *item, const char *name)
{
	enum { DIGITS_MAX = 13 }; /* so that no product overflows */
	const char *at = str_after(item, name);

	for (size_t i = 0; at != NULL && i < n; i++) {
		size_t digits = *at == ':' ? strspn(at + 1, "0123456789") : 0;

		if (digits == 0 || digits > DIGITS_MAX)
			return false;
		v[i] = strtoll(at + 1, NULL, 10);
		at += 1 + digits;
	}
	return at != NULL && strcspn(at, ", ") == 0;
}

static void
add_burst(struct surge_record *r, struct surge_burst b)
{
	if (r->nbursts == SURGE_BURSTS)
		memmove(r->bursts, r->bursts + 1, --r->nbursts * sizeof b);
	r->bursts[r->nbursts++] = b;
}

/* The first point always stays. Of the further ones, the oldest gives way. */
static void
add_hold(struct surge_record *r, int64_t at_s)
{
	if (r->held_s == 0) {
		r->held_s = at_s;
		return;
	}
	if (r->nfurther == SURGE_FURTHER)
		memmove(r->further_s, r->further_s + 1,
		    --r->nfurther * sizeof at_s);
	r->further_s[r->nfurther++] = at_s;
}

void
surge_read(struct surge_record *r, const char *text)
{
	int64_t v[3];

	*r = (struct surge_record){ .is_known = false };
	do {
		if (read_item(v, 3, text, "change")) {
			r->is_known = true;
			r->kb = v[0];
			r->data_kb = v[1];
			r->span_s = v[2];
		} else if (read_item(v, 0, text, "surge")) {
			r->kind = SURGE_FOUND;
		} else if (read_item(v, 0, text, "explained")) {
			r->kind = SURGE_EXPLAINED;
		} else if (read_item(v, 1, text, "held")) {
			add_hold(r, v[0]);
		} else if (read_item(v, 2, text, "burst")) {
			add_burst(r, (struct surge_burst){ v[0], v[1] });
		}
		text += strcspn(text, ", ");
	} while (*text++ == ',');
}

void
surge_put(struct buf *out, const struct surge_record *r)
{
	if (r->is_known)
		buf_printf(out, "change:%" PRId64 ":%" PRId64 ":%" PRId64,
		    r->kb, r->data_kb, r->span_s);
	else
		buf_puts(out, "unknown");
	if (r->kind != SURGE_NONE)
		buf_puts(out, r->kind == SURGE_FOUND ? ",surge" : ",explained");
	if (r->held_s != 0)
		buf_printf(out, ",held:%" PRId64, r->held_s);
	for (size_t i = 0; i < r->nfurther; i++)
		buf_printf(out, ",held:%" PRId64, r->further_s[i]);
	for (size_t i = 0; i < r->nbursts; i++)
		buf_printf(out, ",burst:%" PRId64 ":%" PRId64,
		    r->bursts[i].at_s, r->bursts[i].kb);
}

const char *
surge_id(char out[SURGE_ID], int64_t at_s)
{
	const time_t when = at_s;
	struct tm tm = { 0 };

	gmtime_r(&when, &tm);
	strftime(out, SURGE_ID, "%Y%m%dT%H%M%SZ", &tm);
	return out;
}

/* --- What is usual --- */

static int64_t
least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

static int64_t
most(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

static bool
is_plain(const struct surge_record *r)
{
	return r->is_known && r->kind == SURGE_NONE;
}

/* The change of v[i], less what its disks have grown. */
static int64_t
change_kb(const struct surge_point *v, size_t i)
{
	return most(0, v[i].r.kb - most(0, v[i].size_kb - v[i - 1].size_kb));
}

/* The most that a change may be, judged by one earlier record. A longer span
 * allows for more. A shorter one allows for no less, as writes come in bursts.
 */
static int64_t
limit_by(const struct surge_record *r, int64_t span_s, int64_t data_kb)
{
	double spans = (double)span_s / (double)most(r->span_s, 1);
	double busy_kb = TIMES_BUSY * (double)r->kb * (spans > 1 ? spans : 1);

	if (busy_kb >= (double)data_kb)
		return INT64_MAX;
	return most((int64_t)busy_kb, least(TIMES_USUAL * r->kb, data_kb / 2));
}

/* Whether that change exceeds the limits of more than three quarters of the
 * recent ones of those n backups. So working hours count as usual. */
static bool
is_unusual(const struct surge_point *v, size_t n, int64_t kb, int64_t span_s,
    int64_t data_kb)
{
	size_t known = 0, exceeded = 0;

	while (n-- > 0 && known < USUAL_MOST)
		if (is_plain(&v[n].r)) {
			known++;
			exceeded += kb > limit_by(&v[n].r, span_s, data_kb);
		}
	return known >= USUAL_LEAST && 4 * exceeded > 3 * known;
}

/* Whether v[i] changed enough to be one part of a surge. */
static bool
is_raised(const struct surge_point *v, size_t i, size_t nusual)
{
	const struct surge_record *r = &v[i].r;

	return is_plain(r) && change_kb(v, i) >= r->data_kb / TRACE_PART &&
	    is_unusual(v, nusual, change_kb(v, i), r->span_s, r->data_kb);
}

static bool
is_large(int64_t kb, int64_t data_kb)
{
	return kb >= data_kb / DATA_PART &&
	    kb >= most(LEAST_KB, least(LARGE_KB, data_kb / 2));
}

/* The sum of those changes, if each may be part of one surge; else 0. It has
 * filled the whole span of all but the outer two. */
static int64_t
run_kb(const struct surge_point *v, size_t first, size_t last)
{
	int64_t kb = 0;

	for (size_t i = first; i <= last; i++) {
		if (!is_raised(v, i, first) ||
		    (i > first && i < last &&
			change_kb(v, i) < v[i].r.data_kb / STEADY_PART))
			return 0;
		kb += change_kb(v, i);
	}
	return kb;
}

/* Returns the size of the surge that ends with v[last], or 0. It may have begun
 * one backup or up to a day earlier; *first is where. A long one must be
 * larger, since a day of work adds up too. */
static int64_t
find_surge(size_t *first, const struct surge_point *v, size_t last)
{
	const int64_t data_kb = v[last].r.data_kb;
	int64_t kb, recent_kb;

	*first = last > 1 ? last - 1 : last;
	while (*first > 1 && v[last].at_s - v[*first - 1].at_s < DAY_S)
		--*first;
	while ((kb = run_kb(v, *first, last)) == 0 && *first < last)
		++*first;
	recent_kb =
	    *first < last ? change_kb(v, last - 1) + change_kb(v, last) : kb;
	return is_large(kb >= data_kb / 2 ? kb : recent_kb, data_kb) ? kb : 0;
}

/* --- What is known of earlier surges --- */

/* Whether a surge of about that size came at this time of an earlier day. */
static bool
recurs(const struct surge_record *r, struct surge_burst now)
{
	for (size_t i = 0; i < r->nbursts; i++) {
		int64_t s = now.at_s - r->bursts[i].at_s + RECURS_SLACK_S;

		if (s >= DAY_S && s % DAY_S <= INT64_C(2) * RECURS_SLACK_S &&
		    2 * now.kb <= 3 * r->bursts[i].kb)
			return true;
	}
	return false;
}

/* An acknowledgement that is dated in the future covers only points that are,
 * or a wrong clock would silence all later surges. */
bool
surge_is_acked(int64_t held_s, int64_t acked_s, int64_t now_s)
{
	return held_s < acked_s &&
	    (acked_s <= now_s + HOUR_S || held_s > now_s);
}

/* Whoever goes back has not accepted the recent surges, so they are forgotten.
 */
static void
inherit(struct surge_point *p, const struct surge_point *before,
    struct surge_news news)
{
	const struct surge_record *was = &before->r;

	p->r.span_s = most(0, p->at_s - before->at_s);
	if (was->held_s != 0 &&
	    !surge_is_acked(was->held_s, news.acked_s, p->at_s))
		p->r.held_s = was->held_s;
	for (size_t i = 0; i < was->nfurther; i++)
		if (was->further_s[i] != p->r.held_s &&
		    !surge_is_acked(was->further_s[i], news.acked_s, p->at_s))
			add_hold(&p->r, was->further_s[i]);
	if (news.reverted_s >= before->at_s && news.reverted_s <= p->at_s) {
		p->r.kind = SURGE_EXPLAINED;
		return;
	}
	for (size_t i = 0; i < was->nbursts; i++)
		if (p->at_s - was->bursts[i].at_s <= RECURS_S)
			add_burst(&p->r, was->bursts[i]);
}

void
surge_judge(struct surge_point *v, size_t n, struct surge_news news)
{
	struct surge_point *p = &v[n - 1];
	struct surge_burst burst = { p->at_s, 0 };
	bool is_new;
	size_t good;

	p->r.held_s = news.held_s;
	if (n == 1)
		return;
	inherit(p, p - 1, news);
	if ((burst.kb = find_surge(&good, v, n - 1)) == 0)
		return;
	is_new = !recurs(&p->r, burst);
	p->r.kind = is_new || p->r.held_s != 0 ? SURGE_FOUND : SURGE_EXPLAINED;
	add_burst(&p->r, burst);
	for (good--; good > 0 && v[good].is_damaged;)
		good--;
	/* The held surge may only go on. Or another store has shown this one,
	 * with more frequent backups. */
	if (p->r.held_s != 0 &&
	    (v[good].r.kind == SURGE_FOUND || v[good].at_s <= p->r.held_s))
		return;
	if (is_new && !surge_is_acked(v[good].at_s, news.acked_s, p->at_s))
		add_hold(&p->r, v[good].at_s);
}

/* After the clock was set back, later backups have earlier times too. */
void
surge_mark(bool *held, const struct surge_point *v, size_t n, int64_t held_s)
{
	size_t end = 0;

	for (size_t i = 0; i < n; i++)
		if (v[i].at_s <= held_s &&
		    (end == 0 || v[end - 1].at_s != held_s))
			end = i + 1;
	while (held_s != 0 && end-- > 0) {
		held[end] = true;
		if (!v[end].is_damaged)
			break;
	}
}
