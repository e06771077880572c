/* Reads and writes the journal's notices about a VM's differences. Those of the
 * first and the latest one have "COUNT HELD-SECONDS REPORT". An acknowledgement
 * has the date of the latest difference that it has shown. */
#include <inttypes.h>
#include <stdio.h>

#include "core/base/str.h"
#include "core/model/difference.h"

static const enum notice_kind kinds[] = { NOTICE_DIFFERENCE,
	NOTICE_DIFFERENCE_LATEST };

struct entry {
	int64_t count, held_s;
	struct difference d;
};

static bool
read_entry(struct entry *e, const struct notice *n)
{
	const char *report = n != NULL ?
	    ranges_number(&e->held_s, ranges_number(&e->count, n->text, ' '),
		' ') :
	    NULL;

	return report != NULL && difference_parse(&e->d, report);
}

static void
write_entry(enum notice_kind kind, uint32_t cluster, const char *vm,
    const struct entry *e, const struct notice_sink *to)
{
	char report[DIFFERENCE_REPORT], text[NOTICE_TEXT];

	snprintf(text, sizeof text, "%" PRId64 " %" PRId64 " %s", e->count,
	    e->held_s, difference_format(report, &e->d));
	to->put(to->arg,
	    &(struct notice){ kind, cluster, vm, text,
		e->d.at_s * 1000 + NOTICE_LASTING_MS });
}

static int64_t
acked_s(const struct model *m, uint32_t cluster, const char *vm)
{
	const struct notice *n =
	    notice_find(m, NOTICE_DIFFERENCE_ACK, cluster, vm);

	return n != NULL ? notice_at_ms(n) / 1000 : 0;
}

bool
difference_state_of(struct difference_state *s, const struct model *m,
    uint32_t cluster, const char *vm)
{
	*s = (struct difference_state){ .n = 0 };
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		struct entry e;

		if (!read_entry(&e, notice_find(m, kinds[i], cluster, vm)) ||
		    e.d.at_s <= acked_s(m, cluster, vm))
			continue;
		/* An acknowledgement of only the first one starts a new row. */
		s->count = s->n > 0 ? e.count : 1;
		s->held_s = s->n > 0 ? e.held_s : e.d.at_s;
		s->v[s->n++] = e.d;
	}
	return s->n > 0;
}

bool
difference_is_open_in(const struct model *m, uint32_t cluster)
{
	struct difference_state s;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DIFFERENCE, n)) != NULL;)
		if (n->cluster == cluster &&
		    difference_state_of(&s, m, cluster, n->name))
			return true;
	return false;
}

struct difference_news
difference_news(const struct model *m, uint32_t cluster, const char *vm)
{
	const int64_t acked = acked_s(m, cluster, vm);
	struct difference_state s;

	if (!difference_state_of(&s, m, cluster, vm))
		return (struct difference_news){ 0, acked, acked };
	return (struct difference_news){ s.held_s, s.v[s.n - 1].at_s, acked };
}

/* Two hosts may differ every week, and have both versions themselves. */
static bool
extends_hold(const struct difference *d, const struct difference_state *s)
{
	return s->count < DIFFERENCE_KEPT ||
	    (d->kind != DIFFERENCE_REPLICA && d->kind != DIFFERENCE_MIRROR);
}

/* A new one is dated after all others, whatever the clock says, so that no
 * earlier acknowledgement covers it. */
void
difference_put(const struct model *m, uint32_t cluster, const char *vm,
    struct difference d, const struct notice_sink *to)
{
	const int64_t latest_s = difference_news(m, cluster, vm).latest_s;
	struct difference_state s;

	if (d.at_s <= latest_s) {
		if (d.kind == DIFFERENCE_EARLIER)
			return;
		d.at_s = latest_s + 1;
	}
	if (!difference_state_of(&s, m, cluster, vm)) {
		write_entry(NOTICE_DIFFERENCE, cluster, vm,
		    &(struct entry){ 1, d.at_s, d }, to);
		to->put(to->arg,
		    &(struct notice){
			NOTICE_DIFFERENCE_LATEST, cluster, vm, "", 0 });
		return;
	}
	if (s.n == 1)
		write_entry(NOTICE_DIFFERENCE, cluster, vm,
		    &(struct entry){ 1, s.held_s, s.v[0] }, to);
	write_entry(NOTICE_DIFFERENCE_LATEST, cluster, vm,
	    &(struct entry){
		s.count + 1, extends_hold(&d, &s) ? d.at_s : s.held_s, d },
	    to);
}

void
difference_forget_point(const struct model *m, uint32_t cluster,
    const char *point, const struct notice_sink *to)
{
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
		struct notice n = { kinds[i], cluster, .name = "" };
		struct entry e;

		while (notice_step(m, &n)) {
			if (!read_entry(&e, &n) || !str_same(e.d.point, point))
				continue;
			e.d.point = "";
			write_entry(n.kind, cluster, n.name, &e, to);
		}
	}
}
