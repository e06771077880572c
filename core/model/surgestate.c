/* A VM's open surges: in its backups' records, and in the journal's notices. */
#include "core/model/surgestate.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "core/base/utc.h"

enum { HOUR_S = 3600 };

/* When that notice began; 0 if there is none. */
static int64_t
seconds_of(const struct model *m, enum notice_kind kind, uint32_t cluster,
    const char *vm)
{
	const struct notice *n = notice_find(m, kind, cluster, vm);

	return n != NULL ? notice_at_ms(n) / 1000 : 0;
}

/* In a full list, the second gives way. */
static void
add_hold(struct surgestate *s, struct surgestate_hold h)
{
	if (s->nholds == SURGE_HOLDS)
		memmove(s->holds + 1, s->holds + 2,
		    (--s->nholds - 1) * sizeof h);
	s->holds[s->nholds++] = h;
	s->held_s = s->holds[0].good_s;
}

/* Returns whether any hold is left. */
static bool
drop_acked(struct surgestate *s, int64_t acked_s, int64_t now_s)
{
	const struct surgestate all = *s;

	s->nholds = 0;
	for (size_t i = 0; i < all.nholds; i++)
		if (!surge_is_acked(all.holds[i].at_s, acked_s, now_s))
			add_hold(s, all.holds[i]);
	if (s->nholds > 0 && s->holds[0].at_s != all.holds[0].at_s) {
		surge_id(s->id, s->held_s);
		s->kb = s->percent = 0;
	}
	return s->nholds > 0;
}

int64_t
surgestate_latest_s(const struct surgestate *s)
{
	return s->holds[s->nholds - 1].at_s;
}

/* A notice of 0.5.0 lacks that time, and the clock may have been set back. */
int64_t
surgestate_until_s(const struct surgestate *s)
{
	const int64_t latest_s = surgestate_latest_s(s);

	return s->found_s > latest_s ? s->found_s : latest_s + HOUR_S;
}

int64_t
surgestate_ack_ms(const struct surgestate *s, size_t i)
{
	const int64_t until_ms = surgestate_until_s(s) * 1000;

	if (i + 1 < s->nholds)
		return s->holds[i + 1].at_s * 1000;
	return until_ms < s->seen_ms ? until_ms : s->seen_ms;
}

/* --- The text --- */

/* Takes that prefix and a number, if both come next. */
static bool
take(int64_t *out, const char **at, const char *prefix)
{
	enum { DIGITS_MAX = 12 };
	const size_t len = strlen(prefix);
	const size_t digits = strncmp(*at, prefix, len) == 0 ?
	    strspn(*at + len, "0123456789") :
	    0;

	if (digits == 0 || digits > DIGITS_MAX)
		return false;
	*out = strtoll(*at + len, NULL, 10);
	*at += len + digits;
	return true;
}

/* 0.5.0 wrote 0 for no further hold. */
static bool
take_hold(struct surgestate *s, const char **at)
{
	struct surgestate_hold h;

	if (!take(&h.at_s, at, " "))
		return false;
	if (!take(&h.good_s, at, "="))
		h.good_s = h.at_s;
	if (h.at_s != 0)
		add_hold(s, h);
	return true;
}

/* Whether the report is well formed, and not wholly acknowledged. */
static bool
is_open(struct surgestate *s, const char *report, const struct model *m,
    uint32_t cluster, const char *vm)
{
	const size_t n = strspn(report, "0123456789TZ");
	const char *at = report + n;

	*s = (struct surgestate){ .held_s = 0 };
	if (n == 0 || n >= sizeof s->id || !take_hold(s, &at) ||
	    !take(&s->kb, &at, " ") || !take(&s->percent, &at, " "))
		return false;
	memcpy(s->id, report, n);
	while (take_hold(s, &at))
		continue;
	take(&s->found_s, &at, " /");
	return *at == '\0' &&
	    drop_acked(s, seconds_of(m, NOTICE_SURGE_ACK, cluster, vm),
		model_wall_ms(m) / 1000);
}

void
surgestate_print(struct buf *out, const struct surgestate *s)
{
	buf_puts(out, s->id);
	for (size_t i = 0; i < s->nholds; i++) {
		buf_printf(out, " %" PRId64, s->holds[i].at_s);
		if (s->holds[i].good_s != s->holds[i].at_s)
			buf_printf(out, "=%" PRId64, s->holds[i].good_s);
		if (i == 0)
			buf_printf(out, " %" PRId64 " %" PRId64, s->kb,
			    s->percent);
	}
	if (s->found_s != 0)
		buf_printf(out, " /%" PRId64, s->found_s);
}

/* --- In a repository --- */

/* The number of backups up to that time. After the clock was set back, later
 * backups have earlier times too. */
static size_t
count_up_to(const struct surge_point *v, size_t n, int64_t at_s)
{
	size_t end = 0;

	for (size_t i = 0; i < n; i++)
		if (v[i].at_s <= at_s && (end == 0 || v[end - 1].at_s != at_s))
			end = i + 1;
	return end;
}

void
surgestate_mark(bool *is_good, const struct surge_point *v, size_t n,
    int64_t good_s)
{
	for (size_t i = count_up_to(v, n, good_s); good_s != 0 && i-- > 0;) {
		is_good[i] = true;
		if (!v[i].is_damaged)
			break;
	}
}

/* Adds the hold, with what the backups after it show of its surge. */
static void
follow_hold(struct surgestate *s, const struct surge_point *v, size_t n,
    int64_t at_s)
{
	struct surgestate_hold h = { at_s, at_s };
	size_t i = count_up_to(v, n, at_s);
	int64_t kb = 0;

	if (i < n && v[i].r.back_s != 0)
		h.good_s = v[i].r.back_s;
	add_hold(s, h);
	for (; i < n && v[i].r.kind != SURGE_FOUND; i++)
		kb += v[i].r.kb;
	s->found_s = i < n ? v[i].at_s : 0;
	if (s->nholds == 1 && i < n && v[i].r.kb > 0) {
		const struct surge_record *r = &v[i].r;
		const int64_t all_kb = r->kb > r->data_kb ? r->kb : r->data_kb;

		s->kb = kb + r->kb < all_kb ? kb + r->kb : all_kb;
		s->percent = 100 * s->kb / all_kb;
	}
}

bool
surgestate_of_points(struct surgestate *s, const struct surge_point *v,
    size_t n, int64_t acked_s, int64_t now_s)
{
	*s = (struct surgestate){ .held_s = 0 };
	for (size_t i = 0; n > 0 && i < v[n - 1].r.nholds; i++)
		if (!surge_is_acked(v[n - 1].r.holds_s[i], acked_s, now_s))
			follow_hold(s, v, n, v[n - 1].r.holds_s[i]);
	surge_id(s->id, s->held_s);
	return s->nholds > 0;
}

/* --- In the journal --- */

bool
surgestate_of_notice(struct surgestate *s, const struct model *m,
    const struct notice *n)
{
	if (n == NULL || !is_open(s, n->text, m, n->cluster, n->name))
		return false;
	s->seen_ms = notice_at_ms(n);
	return true;
}

bool
surgestate_of(struct surgestate *s, const struct model *m, uint32_t cluster,
    const char *vm)
{
	return surgestate_of_notice(s, m,
	    notice_find(m, NOTICE_SURGE, cluster, vm));
}

struct surge_news
surgestate_news(const struct model *m, uint32_t cluster, const char *vm)
{
	const struct notice *to =
	    notice_find(m, NOTICE_REWOUND_TO, cluster, vm);
	const int64_t to_ms = to != NULL ? utc_text_ms(to->text) : 0;
	struct surgestate s;

	return (struct surge_news){
		.held_s =
		    surgestate_of(&s, m, cluster, vm) ? s.holds[0].at_s : 0,
		.acked_s = seconds_of(m, NOTICE_SURGE_ACK, cluster, vm),
		.reverted_s = seconds_of(m, NOTICE_REWOUND, cluster, vm),
		.restored_s = to_ms > 0 ? to_ms / 1000 : 0,
	};
}

/* A hold from before the latest surge was found is another store's view of a
 * known surge. Any later one is news. The date is later than every reported
 * hold, whatever the clock says, so that an acknowledgement can cover them. */
void
surgestate_put(const struct model *m, uint32_t cluster, const char *vm,
    const char *report, int64_t made_ms, const struct notice_sink *to)
{
	struct buf text = BUF_INIT(BUF_UNLIMITED);
	struct surgestate now, s;
	int64_t known_s;

	if (!is_open(&now, report, m, cluster, vm))
		return;
	if (made_ms < (surgestate_latest_s(&now) + 1) * 1000)
		made_ms = (surgestate_latest_s(&now) + 1) * 1000;
	if (!surgestate_of(&s, m, cluster, vm))
		s = now;
	known_s = surgestate_until_s(&s);
	for (size_t i = 0; i < now.nholds; i++)
		if (now.holds[i].at_s >= known_s) {
			add_hold(&s, now.holds[i]);
			s.found_s = now.found_s;
		}
	made_ms = s.seen_ms > made_ms ? s.seen_ms : made_ms;
	surgestate_print(&text, &s);
	to->put(to->arg,
	    &(struct notice){ NOTICE_SURGE, cluster, vm, text.p,
		made_ms + NOTICE_LASTING_MS });
	buf_free(&text);
}
