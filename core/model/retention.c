/* The rule of pruning. Each part can only raise a backup's worth, so no hold or
 * promise takes a place from the counts. */
#include "core/model/retention.h"

#include <assert.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/mem.h"
#include "core/config/conf_schema.h"
#include "core/model/surgestate.h"

enum { HOUR_S = 3600, DAY_S = 24 * HOUR_S };

enum {
	/* An attack may have filled the pool before any backup has shown it.
	 * The clean state is then among these. */
	LATEST_S = 12 * HOUR_S,
	BEFORE_BURST_S = DAY_S,
	BURST_KEPT_S = 7 * DAY_S,
};

struct entry {
	const struct surge_point *p;
	enum retention_worth *worth;
	int64_t periods[RETENTION_RULES];
	bool is_counted; /* by a rule of this pass */
};

int
retention_read(struct retention *r, const char *keep, struct err *err)
{
	static const char *const options[RETENTION_RULES] = { "--keep-last=",
		"--keep-hourly=", "--keep-daily=", "--keep-weekly=",
		"--keep-monthly=" };
	static const char within[] = "--keep-within=";
	const char *at = strstr(keep, within);

	*r = (struct retention){ .within_hours = -1 };
	if (at != NULL)
		r->within_hours = strtol(at + strlen(within), NULL, 10);
	for (enum retention_rule i = 0; i < RETENTION_RULES; i++) {
		if ((at = strstr(keep, options[i])) == NULL)
			return err_set(err, ERR_USAGE, "missing %s",
			    options[i]);
		r->counts[i] = strtol(at + strlen(options[i]), NULL, 10);
	}
	return 0;
}

/* The hours have a promise of their own. */
static long
default_count(enum retention_rule rule)
{
	struct conf_backup b = { .match = NULL };

	conf_section_defaults(CONF_BACKUP, &b);
	return (const long[RETENTION_RULES]){ b.keep_last, LONG_MAX,
		b.keep_daily, b.keep_weekly, b.keep_monthly }[rule];
}

void
retention_promise(struct surge_record *record, const struct retention *r)
{
	static_assert((int)SURGE_COUNTS == (int)RETENTION_RULES, "one each");

	for (enum retention_rule i = 0; i < RETENTION_RULES; i++)
		record->counts[i] = r->counts[i];
	/* That count then follows the schedule, which may stop by itself. */
	if (record->hours > 0)
		record->counts[RETENTION_HOURLY] = 0;
}

bool
retention_recall(struct retention *r, const struct surge_point *v, size_t n,
    int64_t since_s)
{
	bool is_longer = false;

	for (const struct surge_point *p = v; p < v + n; p++) {
		if (p->at_s <= since_s)
			continue;
		for (enum retention_rule i = 0; i < RETENTION_RULES; i++)
			if (p->r.counts[i] > r->counts[i]) {
				r->counts[i] = (long)p->r.counts[i];
				is_longer = true;
			}
		if (r->within_hours >= 0 && p->r.hours > r->within_hours) {
			r->within_hours = (long)p->r.hours;
			is_longer = true;
		}
	}
	return is_longer;
}

static void
number_periods(struct entry *e, const struct retention *r)
{
	const time_t when = e->p->at_s;
	struct tm tm = { 0 };
	int64_t year, day;

	(r->calendar != NULL ? r->calendar : gmtime_r)(&when, &tm);
	year = tm.tm_year + INT64_C(1899);
	day = year * 365 + year / 4 - year / 100 + year / 400 + tm.tm_yday;
	e->periods[RETENTION_LAST] = when;
	e->periods[RETENTION_HOURLY] =
	    when - tm.tm_min * INT64_C(60) - tm.tm_sec;
	e->periods[RETENTION_DAILY] = day;
	e->periods[RETENTION_WEEKLY] = day - (tm.tm_wday + 6) % 7;
	e->periods[RETENTION_MONTHLY] = year * 12 + tm.tm_mon;
}

static void
raise_to(enum retention_worth *worth, enum retention_worth least)
{
	if (*worth < least)
		*worth = least;
}

static bool
ends_period(const struct entry *e, size_t n, size_t i, enum retention_rule rule)
{
	return i + 1 == n || e[i].periods[rule] != e[i + 1].periods[rule];
}

/* Whether no later backup of its period is a scheduled one. A person's backup
 * takes no promise from the one before it, which may be the last good one. */
static bool
ends_schedule(const struct entry *e, size_t n, size_t i,
    enum retention_rule rule)
{
	while (!ends_period(e, n, i, rule))
		if (!e[++i].p->r.is_manual)
			return false;
	return true;
}

/* Returns the last time for which the backup stands. An idle one has the
 * promises of all the hours that have needed none of their own. */
static int64_t
stands_until_s(const struct entry *e, size_t n, size_t i)
{
	const struct surge_point *p = e[i].p;
	const int64_t gap_s = i + 1 < n ? e[i + 1].p->at_s - p->at_s : 0;

	if (!surge_is_idle(&p->r) || gap_s <= HOUR_S)
		return p->at_s;
	return p->at_s + (gap_s < SURGE_IDLE_S ? gap_s : SURGE_IDLE_S);
}

static int64_t
age_s(const struct entry *e, size_t n, size_t i)
{
	return llabs(e[n - 1].p->at_s - stands_until_s(e, n, i));
}

/* Of a backup that stays for its hour. The last of a day will be a daily one.
 */
static enum retention_worth
worth_of_hour(const struct entry *e, size_t n, size_t i)
{
	return age_s(e, n, i) <= LATEST_S ||
		ends_period(e, n, i, RETENTION_DAILY) ?
	    RETENTION_FIRM :
	    RETENTION_HOUR;
}

/* A rule of borg-prune(1): it keeps the newest backup of each period, until it
 * has kept that many which no earlier rule keeps, or else the oldest too. borg
 * cannot do this itself, because it orders archives by the clock.
 * Returns the index of the last one that it has looked at, or n. */
static size_t
apply_count(struct entry *e, size_t n, enum retention_rule rule, long count)
{
	size_t i = n;

	while (count > 0 && i > 0) {
		i--;
		if (e[i].is_counted || (i > 0 && !ends_period(e, n, i, rule)))
			continue;
		e[i].is_counted = true;
		count--;
		raise_to(e[i].worth,
		    rule == RETENTION_HOURLY ? worth_of_hour(e, n, i) :
					       RETENTION_FIRM);
	}
	return i;
}

/* A person's backup stays as long as the daily one of its day, and so does the
 * scheduled one whose place it has taken. */
static void
keep_manual(const struct entry *e, size_t n, size_t oldest_daily)
{
	size_t i = oldest_daily;

	while (i > 0 && i < n && !ends_period(e, n, i - 1, RETENTION_DAILY))
		i--;
	for (; i < n; i++)
		if (e[i].p->r.is_manual ||
		    ends_schedule(e, n, i, RETENTION_DAILY))
			*e[i].worth = RETENTION_FIRM;
}

/* The counts, and then the promises. */
static void
apply_rules(struct entry *e, size_t n, const struct retention *r)
{
	for (enum retention_rule rule = 0; rule < RETENTION_RULES; rule++) {
		const size_t oldest = apply_count(e, n, rule, r->counts[rule]);

		if (rule == RETENTION_DAILY)
			keep_manual(e, n, oldest);
	}
	for (size_t i = 0; i < n; i++) {
		const int64_t hours =
		    r->within_hours >= 0 ? r->within_hours : e[i].p->r.hours;

		if (age_s(e, n, i) / HOUR_S < hours &&
		    ends_schedule(e, n, i, RETENTION_HOURLY))
			raise_to(e[i].worth, worth_of_hour(e, n, i));
	}
}

/* The burst itself stays too, since it alone has the record. */
static void
keep_before_bursts(const struct entry *e, size_t n)
{
	for (size_t burst = 0; burst < n; burst++) {
		const struct surge_point *p = e[burst].p;

		if (!p->r.is_excused || age_s(e, n, burst) > BURST_KEPT_S)
			continue;
		*e[burst].worth = RETENTION_FIRM;
		if (burst > 0)
			*e[burst - 1].worth = RETENTION_FIRM;
		for (size_t i = burst; i-- > 0 &&
		     llabs(p->at_s - stands_until_s(e, n, i)) <=
			 BEFORE_BURST_S;)
			raise_to(e[i].worth, RETENTION_SPARE);
	}
}

/* The newest backup's own holds count too, as the journal may be another one.
 * If the clock was set back, backups from before a hold have later times. */
static void
keep_held(enum retention_worth *worth, const struct surge_point *v, size_t n,
    const struct retention *r)
{
	int64_t until_s = r->hold_s;
	bool is_held = false;
	struct surgestate own;

	if (surgestate_of_points(&own, v, n, r->acked_s, r->now_s) &&
	    surgestate_until_s(&own) > until_s)
		until_s = surgestate_until_s(&own);
	for (size_t i = 0; i < own.nholds; i++)
		if (own.holds[i].at_s > until_s)
			until_s = own.holds[i].at_s;
	for (size_t i = n; until_s != 0 && i-- > 0;) {
		is_held |= v[i].at_s <= until_s;
		if (is_held)
			raise_to(&worth[i], RETENTION_HELD);
	}
}

/* A damaged backup may yet be healed, so it keeps its place. But it takes none
 * from a good one, so the rules are applied again without the damaged ones. */
static void
judge_by(enum retention_worth *worth, const struct surge_point *v, size_t n,
    const struct retention *r)
{
	struct entry *e = x_calloc(n + 1, sizeof *e);
	size_t ngood = 0;

	for (size_t i = 0; i < n; i++) {
		worth[i] = v[i].is_kept ? RETENTION_FIRM : RETENTION_EXPIRED;
		e[i] = (struct entry){ &v[i], .worth = &worth[i] };
		number_periods(&e[i], r);
	}
	apply_rules(e, n, r);
	keep_before_bursts(e, n);
	for (size_t i = 0; i < n; i++)
		if (!v[i].is_damaged) {
			e[ngood] = e[i];
			e[ngood++].is_counted = false;
		}
	apply_rules(e, ngood, r);
	if (ngood > 0)
		*e[ngood - 1].worth = RETENTION_FIRM;
	keep_held(worth, v, n, r);
	x_free(e);
}

/* Replaces each default count that the record exceeds. Returns whether any. */
static bool
take_promise(struct retention *r, const struct surge_record *record)
{
	bool any = false;

	for (enum retention_rule i = 0; i < RETENTION_RULES; i++)
		if (record->counts[i] > r->counts[i] &&
		    r->counts[i] == default_count(i)) {
			r->counts[i] = (long)record->counts[i];
			any = true;
		}
	return any;
}

/* The newest promise of each count holds for its backup and those before it. */
static void
keep_promised(enum retention_worth *worth, const struct surge_point *v,
    size_t n, const struct retention *r)
{
	struct retention promised = *r;

	for (size_t covered = n; covered > 0; covered--) {
		enum retention_worth *longer;

		if (!take_promise(&promised, &v[covered - 1].r))
			continue;
		longer = x_calloc(n, sizeof *longer);
		judge_by(longer, v, n, &promised);
		for (size_t i = 0; i < covered; i++)
			raise_to(&worth[i], longer[i]);
		x_free(longer);
	}
}

void
retention_judge(enum retention_worth *worth, const struct surge_point *v,
    size_t n, const struct retention *r)
{
	judge_by(worth, v, n, r);
	keep_promised(worth, v, n, r);
}

size_t
retention_give_up(enum retention_worth *worth, size_t n)
{
	enum retention_worth least = RETENTION_HOUR;
	size_t count = 0, left;

	for (size_t i = 0; i < n; i++)
		if (worth[i] == RETENTION_SPARE)
			least = RETENTION_SPARE;
	for (size_t i = 0; i < n; i++)
		count += worth[i] == least;
	left = count = (count + 1) / 2;
	for (size_t i = 0; i < n && left > 0; i++)
		if (worth[i] == least) {
			worth[i] = RETENTION_EXPIRED;
			left--;
		}
	return count;
}
