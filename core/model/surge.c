/* The judge of surges. It decides which change is worth a mail. Whatever it
 * decides, core/model/retention.h keeps the backups from before that change. */
#include "core/model/surge.h"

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

/* The VM's data, as it was before any fall that its change includes. */
static int64_t
data_kb_of(const struct surge_record *r)
{
	return most(r->data_kb, r->kb);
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
 * recent ones of those n backups. So working hours count as usual. An idle hour
 * counts as a backup without a change, also one just before v[n]. */
static bool
is_unusual(const struct surge_point *v, size_t n, int64_t kb, int64_t span_s,
    int64_t data_kb)
{
	size_t known = 0, exceeded = 0;

	for (; n > 0 && known < USUAL_MOST; n--) {
		const struct surge_record *r = &v[n - 1].r;
		const size_t idle =
		    (size_t)least(v[n].r.idle, USUAL_MOST - (int64_t)known);

		known += idle;
		exceeded += kb > 0 && data_kb > 0 ? idle : 0;
		if (is_plain(r) && known < USUAL_MOST) {
			known++;
			exceeded += kb > limit_by(r, span_s, data_kb);
		}
	}
	return known >= USUAL_LEAST && 4 * exceeded > 3 * known;
}

/* Whether v[i] changed enough to be one part of a surge. */
static bool
is_raised(const struct surge_point *v, size_t i, size_t nusual)
{
	const struct surge_record *r = &v[i].r;

	return is_plain(r) && change_kb(v, i) >= r->data_kb / TRACE_PART &&
	    is_unusual(v, nusual, change_kb(v, i), r->span_s, data_kb_of(r));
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
	const int64_t data_kb = data_kb_of(&v[last].r);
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

/* An outage after an idle backup counts too. That can only make the judge
 * stricter, and so needs no record of which hours were checked. */
static int64_t
count_idle_hours(const struct surge_point *p, const struct surge_point *before,
    struct surge_news news)
{
	const int64_t gap_s = p->at_s - before->at_s;

	if (!news.is_hourly || !surge_is_idle(&before->r) ||
	    gap_s > SURGE_IDLE_S + HOUR_S)
		return 0;
	return most(0, (gap_s - HOUR_S / 2) / HOUR_S);
}

/* Whoever goes back has not accepted the recent surges, so they are forgotten.
 */
static void
inherit(struct surge_point *p, const struct surge_point *before,
    struct surge_news news)
{
	const struct surge_record *was = &before->r;

	p->r.idle = count_idle_hours(p, before, news);
	p->r.span_s = most(0, p->at_s - before->at_s - p->r.idle * HOUR_S);
	for (size_t i = 0; i < was->nholds; i++)
		if (!surge_is_acked(was->holds_s[i], news.acked_s, p->at_s))
			surge_add_hold(&p->r, was->holds_s[i]);
	for (size_t i = 0; p->r.back_s == 0 && i < was->nbursts; i++)
		if (p->at_s - was->bursts[i].at_s <= RECURS_S)
			surge_add_burst(&p->r, was->bursts[i]);
}

/* How much data has gone, beyond what the disks have shrunk. */
static int64_t
fall_kb(const struct surge_point *p, const struct surge_point *before)
{
	if (!p->r.is_known || p->r.packed > before->r.packed)
		return 0;
	return most(0,
	    before->r.data_kb - p->r.data_kb -
		most(0, before->size_kb - p->size_kb));
}

/* Whether v[i] goes on with a burst of the backup before it. */
static bool
goes_on(const struct surge_point *v, size_t i)
{
	return i > 0 && v[i - 1].r.kind != SURGE_NONE && v[i].r.back_s == 0 &&
	    v[i].r.span_s <= RECURS_SLACK_S;
}

bool
surge_has_gone_back(const struct surge_point *v, size_t n,
    struct surge_news news)
{
	return news.reverted_s >= v[n - 2].at_s &&
	    news.reverted_s <= v[n - 1].at_s;
}

/* 0.5.0 did not record the point. It had advised the held one. */
size_t
surge_base(const struct surge_point *v, size_t n, struct surge_news news)
{
	const int64_t to_s =
	    news.restored_s != 0 ? news.restored_s : news.held_s;
	size_t i = n - 2;

	while (surge_has_gone_back(v, n, news) && to_s != 0 && i > 0 &&
	    v[i].at_s > to_s)
		i--;
	return i;
}

void
surge_judge(struct surge_point *v, size_t n, struct surge_news news)
{
	struct surge_point *p = &v[n - 1];
	struct surge_record *r = &p->r;
	struct surge_burst burst = { p->at_s, 0 };
	size_t first, good;

	if (n > 1) {
		good = surge_base(v, n, news);
		r->back_s = surge_has_gone_back(v, n, news) ? v[good].at_s : 0;
		r->kb += fall_kb(p, &v[good]);
		inherit(p, p - 1, news);
	}
	if (r->nholds == 0)
		surge_add_hold(r, news.held_s);
	if (n == 1 || (burst.kb = find_surge(&first, v, n - 1)) == 0)
		return;
	/* A job's amount is excused once, and not in each of its hours. */
	if (goes_on(v, first) && r->nbursts > 0)
		burst.kb += r->bursts[r->nbursts - 1].kb;
	r->is_excused = recurs(r, burst);
	r->kind =
	    r->is_excused && r->nholds == 0 ? SURGE_EXPLAINED : SURGE_FOUND;
	surge_add_burst(r, burst);
	while (first > 1 && goes_on(v, first) && v[first - 1].r.is_excused)
		first--;
	for (good = first - 1; good > 0 && v[good].is_damaged;)
		good--;
	/* An open surge may only go on, or another store has shown this one. */
	r->is_excused |= surge_is_acked(v[good].at_s, news.acked_s, p->at_s) ||
	    (r->nholds > 0 &&
		(goes_on(v, first) ||
		    v[good].at_s <= r->holds_s[r->nholds - 1]));
	if (!r->is_excused)
		surge_add_hold(r, v[good].at_s);
}
