/* The text of the weekly report. It has short lines and no table, as most read
 * it on a phone. Its length does not grow with the number of VMs. */
#include "core/doctor/weekly.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/window.h"
#include "core/base/words.h"
#include "core/model/lost.h"
#include "core/model/mirror.h"
#include "core/model/storestate.h"
#include "core/monitor/escalation.h"
#include "core/monitor/slowlog.h"
#include "core/monitor/weekly_time.h"
#include "core/pools/pool.h"
#include "core/protect/poolforecast.h"
#include "core/protect/replicaduty.h"
#include "core/protect/verdict.h"

enum { WEEK_MS = 7 * WINDOW_DAY_MS, MOST_POOLS = 8, MOST_INCIDENTS = 5 };

/* --- The history --- */

static bool
is_incident(const struct weekly_alarm *x)
{
	return str_begins(x->name, "incident/");
}

/* A warning that becomes an alarm begins a new span, but is as old as before.
 */
static bool
continues(const struct weekly_alarm *x, const struct span *s)
{
	enum { PAUSE_MS = 120000 };

	return str_same(x->name, s->name) && str_same(x->subject, s->subject) &&
	    str_same(x->cluster, s->cluster) &&
	    s->since_ms - x->seen_ms < PAUSE_MS;
}

void
weekly_recall(void *arg, const struct span *s)
{
	struct weekly *w = arg;
	struct weekly_alarm *x = w->npast > 0 ? &w->past[w->npast - 1] : NULL;
	const char *by = escalation_acked_by(s);

	if (span_is(s, SLOWLOG_SPAN)) {
		weekly_recall_slow(w, s);
		return;
	}
	if (x == NULL || !continues(x, s)) {
		if (x == NULL || !x->has_ended || is_incident(x))
			x = X_APPEND(w->past, w->npast, w->cap);
		*x = (struct weekly_alarm){ arena_strdup(&w->mem, s->cluster),
			arena_strdup(&w->mem, s->subject),
			arena_strdup(&w->mem, s->name),
			.since_ms = s->since_ms };
	}
	x->text = is_incident(x) ? arena_strdup(&w->mem, s->text) : "";
	x->acked_by = by != NULL ? arena_strdup(&w->mem, by) : NULL;
	x->seen_ms = s->seen_ms;
	x->has_ended = str_same(s->data, "ended");
}

void
weekly_free(struct weekly *w)
{
	x_free(w->past);
	x_free(w->slow);
	arena_free(&w->mem);
}

/* --- The copies --- */

/* One kind of copy, over all VMs that have it. */
struct copies {
	size_t n;
	int64_t worst_ms;
	const char *worst; /* that VM */
};

struct tally {
	size_t vms, protected_vms;
	size_t unseen; /* of those VMs: only the journal knows them */
	struct copies backups, replicas;
	size_t mirrors, synced_mirrors;
	const struct notice *test; /* the last restore test; or NULL */
};

static void
join(struct copies *c, const struct vm *vm, int64_t age_ms)
{
	if (age_ms == INT64_MAX)
		return;
	if (c->n++ == 0 || age_ms > c->worst_ms) {
		c->worst_ms = age_ms;
		c->worst = vm->name;
	}
}

static void
count_vm(struct tally *t, const struct model *m, const struct vm *vm)
{
	const struct notice *test =
	    notice_find(m, NOTICE_VERDICT, vm->cluster, vm->name);
	struct vm_verdict v;
	struct mirror mirror;

	verdict_of(&v, m, vm);
	t->vms++;
	t->protected_vms += verdict_worst(&v)->level == GAP_IS_CLOSED;
	join(&t->backups, vm, backupstate_newest_ms(m, vm));
	join(&t->replicas, vm, replicaduty_age_ms(m, vm, MODEL_NONE));
	if (mirror_of(&mirror, m, vm) != MIRROR_NONE) {
		t->mirrors++;
		t->synced_mirrors += mirror.state == MIRROR_LOSSLESS ||
		    mirror.state == MIRROR_UNFENCED;
	}
	if (test != NULL &&
	    (t->test == NULL || test->until_ms > t->test->until_ms))
		t->test = test;
}

/* The VMs that should run, but that no host reports, as theirs cannot be asked.
 */
static size_t
count_unseen(const struct model *m)
{
	const struct uuid any = { { 0 } };
	size_t count = 0;

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_WANTED, n)) != NULL;)
		count += model_find_vm(m, n->cluster, &any, n->name) == NULL &&
		    lost_find(m, n->cluster, n->name) == NULL;
	return count;
}

static struct tally
count_vms(const struct model *m)
{
	struct tally t = { .unseen = count_unseen(m) };

	t.vms = t.unseen;
	FOR_EACH_VM (vm, m)
		if (vm->defined || vm->ncopies > 0)
			count_vm(&t, m, vm);
	for (size_t i = 0; lost_stand_in(m, i) != NULL; i++)
		count_vm(&t, m, lost_stand_in(m, i));
	return t;
}

static void
put_copies(struct buf *out, const char *kind, const struct copies *c,
    const struct tally *t)
{
	char age[UNITS_TEXT];

	if (c->n == 0)
		buf_printf(out, "- %s: %s\n", kind,
		    t->unseen > 0 ? "unknown" : "none");
	else
		buf_printf(out, "- %s: %zu of %zu VM%s, at worst %s old (%s)\n",
		    kind, c->n, t->vms, words_plural(t->vms),
		    units_text_age(age, c->worst_ms), c->worst);
}

static void
put_test(struct buf *out, const struct notice *test, const struct model *m)
{
	char age[UNITS_TEXT] = "some time";
	int64_t ms;

	if (test == NULL) {
		buf_puts(out, "- Last restore test: never\n");
		return;
	}
	if ((ms = notice_since_ms(m, notice_at_ms(test))) != INT64_MAX)
		units_text_age(age, ms);
	buf_printf(out, "- Last restore test: %s %s, %s ago\n", test->name,
	    backupstate_results[backupstate_test_result(test->text)], age);
}

static void
put_protection(struct buf *out, const struct tally *t, const struct status *s)
{
	buf_puts(out, "\nProtection\n");
	for (const struct status_line *l = s->v; l < s->v + s->n; l++)
		if (l->topic == STATUS_HA && l->grade == GRADE_OK)
			buf_printf(out, "- HA %s\n", l->text);
	if (t->unseen > 0)
		buf_printf(out,
		    "- Not checked: %zu VM%s that no host reports\n", t->unseen,
		    words_plural(t->unseen));
	put_copies(out, "Backups", &t->backups, t);
	if (model_nhosts(s->m) > 1)
		put_copies(out, "Replicas", &t->replicas, t);
	if (t->mirrors > 0)
		buf_printf(out, "- Mirrors: %zu of %zu in sync\n",
		    t->synced_mirrors, t->mirrors);
	if (t->test != NULL || t->unseen == 0)
		put_test(out, t->test, s->m);
}

/* --- Space --- */

static double
used_share(const struct pool *p)
{
	return 1 - (double)p->free_kb / (double)p->size_kb;
}

static bool
is_shown(const struct pool *p, const struct model *m)
{
	return !inventory_holds_thin_pool(inventory_of(m), p) &&
	    p->size_kb > 0 && p->free_kb >= 0 && pool_is_first(m, p) &&
	    !pool_is_mirror(p);
}

static int
fullest_first(const void *x, const void *y)
{
	const struct pool *a = *(const struct pool *const *)x,
			  *b = *(const struct pool *const *)y;

	if (used_share(a) != used_share(b))
		return used_share(a) > used_share(b) ? -1 : 1;
	return (a > b) - (a < b);
}

static void
put_pool(struct buf *out, const struct pool *p, const struct model *m)
{
	int64_t days = poolforecast_days(m, p->host, p->name);
	char size[UNITS_TEXT], forecast[POOLFORECAST_TEXT];

	buf_printf(out, "- Pool %s on %s: %d %% full, %s free", p->name,
	    model_host(m, p->host)->name, (int)(100 * used_share(p) + 0.01),
	    units_text_kb(size, p->free_kb));
	if (days >= 0)
		buf_printf(out, ", %s", poolforecast_text(forecast, days));
	buf_puts(out, "\n");
}

static void
put_pools(struct buf *out, const struct model *m)
{
	const struct inventory *inv = inventory_of(m);
	const size_t size = sizeof(const struct pool *);
	const struct pool **v = x_calloc(inv->npools + 1, size);
	size_t n = 0;

	for (size_t i = 0; i < inv->npools; i++)
		if (is_shown(&inv->pools[i], m))
			v[n++] = &inv->pools[i];
	qsort(v, n, size, fullest_first);
	for (size_t i = 0; i < n && i < MOST_POOLS; i++)
		put_pool(out, v[i], m);
	if (n > MOST_POOLS)
		buf_printf(out, "- %zu more pool%s, none of them fuller\n",
		    n - MOST_POOLS, words_plural(n - MOST_POOLS));
	if (n == 0)
		buf_puts(out, "- Pools: none is listed\n");
	x_free(v);
}

static bool
is_in_use(const char *store, const struct model *m)
{
	FOR_EACH_VM (vm, m)
		if (backupstate_notice(m, NOTICE_BACKUP, vm, store) != NULL)
			return true;
	return false;
}

/* Only a job can look at a store, so its figures may be old. */
static void
put_store(struct buf *out, const char *store, const struct model *m)
{
	char size[UNITS_TEXT], age[UNITS_TEXT];
	struct storestate s;
	int64_t ms = storestate_room(&s, m, store);

	buf_printf(out, "- Store %s: ", store);
	if (ms == INT64_MAX) {
		buf_puts(out, "its free space is unknown\n");
		return;
	}
	buf_printf(out, "%" PRId64 " %% full, %s free", s.percent,
	    units_text_kb(size, s.free_kb));
	if (ms >= (int64_t)2 * WINDOW_DAY_MS)
		buf_printf(out, ", as of %s ago", units_text_age(age, ms));
	buf_puts(out, "\n");
}

static void
put_space(struct buf *out, const struct model *m)
{
	const struct confstore_list stores = confstore_all(model_conf(m));

	buf_puts(out, "\nSpace\n");
	put_pools(out, m);
	for (size_t i = 0; i < stores.n; i++)
		if (is_in_use(stores.v[i], m))
			put_store(out, stores.v[i], m);
}

/* --- The week --- */

/* The journal has it, or had it a moment ago. */
static bool
is_current(const struct weekly_alarm *x, const struct status *s)
{
	return incidents_find(alarms_incidents(s->alarms),
		   conf_find_cluster(model_conf(s->m), x->cluster),
		   strchr(x->name, '/') + 1) != NULL;
}

/* The history adds those that the journal lacks. */
static void
put_incidents(struct buf *out, const struct weekly *w)
{
	const struct model *m = w->status->m;
	const struct incidents *all = alarms_incidents(w->status->alarms);
	char title[INCIDENT_TEXT];
	size_t n = 0;

	buf_puts(out, "\nIncidents of the last 7 days\n");
	for (size_t i = 0; i < all->n; i++)
		if (notice_since_ms(m, all->v[i].found_ms) <= WEEK_MS &&
		    n++ < MOST_INCIDENTS)
			buf_printf(out, "- %s\n",
			    incident_title(title, &all->v[i], m));
	for (size_t i = w->npast; i-- > 0;) {
		const struct weekly_alarm *x = &w->past[i];
		char age[UNITS_TEXT];
		int64_t ms = notice_since_ms(m, x->since_ms);

		if (is_incident(x) && ms <= WEEK_MS &&
		    !is_current(x, w->status) && n++ < MOST_INCIDENTS)
			buf_printf(out, "- %s (%s ago)\n", x->text,
			    units_text_age(age, ms));
	}
	if (n > MOST_INCIDENTS)
		buf_printf(out, "- and %zu more: xendeck alarm history\n",
		    n - MOST_INCIDENTS);
	if (w->unread != NULL)
		buf_printf(out, "- some may be missing: %s\n", w->unread);
	else if (n == 0)
		buf_puts(out, "- none\n");
}

static bool
is_note(const struct status_line *l)
{
	return l->grade == GRADE_HINT && l->topic != STATUS_INCIDENTS &&
	    l->topic != STATUS_ALARMS && !str_same(l->kind, "maintenance");
}

static void
put_notes(struct buf *out, const struct status *s)
{
	size_t n = 0;

	for (const struct status_line *l = s->v; l < s->v + s->n; l++)
		if (is_note(l))
			buf_printf(out, "%s- %s\n",
			    n++ == 0 ? "\nHints of xendeck status\n" : "",
			    l->text);
}

static void
put_next(struct buf *out, const struct model *m)
{
	const struct conf *conf = model_conf(m);
	int64_t ms = weekly_time_next_ms(conf, model_wall_ms(m));
	char when[64] = "";
	struct tm tm;
	time_t s;

	if (ms == WEEKLY_NEVER) {
		buf_puts(out, "\nGuard sends no report: see weekly_report.");
		return;
	}
	if (!weekly_time_has_receiver(conf)) {
		buf_puts(out,
		    "\nNobody gets this report. Run: xendeck notify add --mail "
		    "ADDRESS");
		return;
	}
	s = (time_t)(ms / 1000 +
	    (conf->ahead_s != NULL ? conf->ahead_s(ms) : 0));
	if (gmtime_r(&s, &tm) != NULL)
		strftime(when, sizeof when, "%a %Y-%m-%d %H:%M", &tm);
	buf_printf(out,
	    "\nNext report: %s\nIf none comes, guard or its mail has failed.",
	    when);
}

/* --- All of it --- */

static void
put_verdict(struct buf *out, size_t problems, const struct tally *t,
    const struct status *s)
{
	if (problems > 0)
		buf_printf(out, "%zu problem%s", problems,
		    words_plural(problems));
	else if (s->count[GRADE_UNKNOWN] > 0)
		buf_puts(out, "State unknown");
	else if (t->protected_vms < t->vms)
		buf_puts(out, "No problem");
	else
		buf_puts(out, "All is well");
	buf_printf(out, ", %s%zu of %zu VM%s protected",
	    problems == 0 && t->protected_vms < t->vms ? "but " : "",
	    t->protected_vms, t->vms, words_plural(t->vms));
}

void
weekly_write(struct weekly *w)
{
	const struct status *s = w->status;
	const struct tally t = count_vms(s->m);
	struct buf out = BUF_INIT(BUF_UNLIMITED), open = out;

	buf_puts(&open, "");
	put_verdict(&out, weekly_put_open(&open, w), &t, s);
	w->title = arena_strdup(&w->mem, out.p);
	buf_printf(&out, ".\n%s", open.p);
	put_protection(&out, &t, s);
	put_space(&out, s->m);
	put_incidents(&out, w);
	weekly_put_slow(&out, w);
	put_notes(&out, s);
	put_next(&out, s->m);
	w->body = arena_strdup(&w->mem, out.p);
	buf_free(&open);
	buf_free(&out);
}
