/* The part of the weekly report that lists what is wrong. Each alarm is in it,
 * and each problem of the status that no alarm says already. */
#include <ctype.h>
#include <string.h>

#include "core/alarms/alarm_advice.h"
#include "core/base/hash.h"
#include "core/base/mem.h"
#include "core/base/str.h"
#include "core/base/units.h"
#include "core/base/words.h"
#include "core/doctor/weekly.h"

enum { MOST_ITEMS = 8, SENTENCE = 700 };

/* Alarms that differ only in their subject and figures share an item, unless
 * they are about different stores. */
struct item {
	uint64_t shape;
	const struct alarm *first, *others[4];
	size_t nothers;
	int64_t since_ms;     /* of the oldest */
	const char *acked_by; /* or NULL */
	bool is_known;        /* acknowledged, silenced or on hold */
};

struct items {
	const struct weekly *w;
	const struct alarm *alarms[ALARMS_LIVE_MAX];
	size_t nalarms;
	struct item *v;
	size_t n, cap;
};

/* Returns what the history has of an alarm that goes on; or NULL. */
static const struct weekly_alarm *
find_past(const struct weekly *w, const struct alarm *x)
{
	const char *cluster =
	    model_conf(w->status->m)->clusters[x->cluster].name;
	const char *detail =
	    x->service != NULL ? x->service->check->name : x->item;

	for (size_t i = w->npast; i-- > 0;) {
		const struct weekly_alarm *p = &w->past[i];
		const char *rest = str_after(p->name, alarm_kind_name(x->kind));

		if (rest != NULL && !p->has_ended &&
		    str_same(p->subject, x->name) &&
		    str_same(p->cluster, cluster) &&
		    (detail != NULL ? str_same(str_after(rest, "/"), detail) :
				      *rest == '\0'))
			return p;
	}
	return NULL;
}

static uint64_t
shape_of(const struct alarm *x)
{
	size_t n = x->name != NULL ? strlen(x->name) : 0;
	uint64_t hash = HASH_START;
	char text[SENTENCE];

	if (x->gap != GAP_NONE && x->item != NULL)
		hash = hash_more(hash, x->item, strlen(x->item));
	alarm_sentence(x, text, sizeof text);
	for (const char *s = text; *s != '\0'; s++)
		if (n > 0 && strncmp(s, x->name, n) == 0 &&
		    !isalnum((unsigned char)s[n]) &&
		    (s == text || !isalnum((unsigned char)s[-1])))
			s += n - 1;
		else if (!isdigit((unsigned char)*s))
			hash = hash_more(hash, s, 1);
	return hash;
}

static struct item
item_of(const struct weekly *w, const struct alarm *x)
{
	const struct weekly_alarm *past = find_past(w, x);
	struct item it = { shape_of(x), x, .since_ms = x->since_wall_ms };

	if (past != NULL && past->since_ms < it.since_ms)
		it.since_ms = past->since_ms;
	if (x->acked)
		it.acked_by = x->acked_by;
	else if (past != NULL)
		it.acked_by = past->acked_by;
	it.is_known =
	    it.acked_by != NULL || x->silenced || x->kind == ALARM_HA_HOLD;
	return it;
}

static void
add_alarm(struct items *all, const struct alarm *x)
{
	const struct item new = item_of(all->w, x);

	for (size_t i = 0; x->name != NULL && i < all->n; i++) {
		struct item *it = &all->v[i];

		if (it->shape != new.shape || it->is_known != new.is_known ||
		    str_same(it->first->name, x->name))
			continue;
		if (it->nothers < sizeof it->others / sizeof it->others[0])
			it->others[it->nothers] = x;
		it->nothers++;
		if (new.since_ms < it->since_ms)
			it->since_ms = new.since_ms;
		return;
	}
	*X_APPEND(all->v, all->n, all->cap) = new;
}

/* A host in maintenance has its own line, from the first day on. */
static void
collect(struct items *all)
{
	const struct alarms *a = all->w->status->alarms;
	size_t n = alarms_list(a, all->alarms, ALARMS_LIVE_MAX);

	for (size_t i = 0; i < n; i++) {
		const struct alarm *x = all->alarms[i];

		if (x->state != ALARM_ACTIVE || !x->on || alarm_is_past(x) ||
		    x->kind == ALARM_MAINTENANCE)
			continue;
		all->alarms[all->nalarms++] = x;
		if (!alarm_is_folded(x))
			add_alarm(all, x);
	}
}

/* --- The lines of the status --- */

static bool
is_of_topic(const struct alarm *x, enum status_topic topic)
{
	if (topic == STATUS_HOSTS)
		return x->kind == ALARM_HOST_DOWN ||
		    x->kind == ALARM_HOST_REFUSED;
	if (topic == STATUS_VMS)
		return alarm_down_vm(x) != NULL;
	return topic == STATUS_PROTECTION &&
	    (x->kind == ALARM_BACKUP || x->kind == ALARM_REPLICA ||
		x->kind == ALARM_SNAPSHOT || x->kind == ALARM_PROTECTION);
}

static bool
has_alarm(const struct items *all, enum status_topic topic, const char *name)
{
	for (size_t i = 0; i < all->nalarms; i++)
		if (is_of_topic(all->alarms[i], topic) &&
		    str_same(all->alarms[i]->name, name))
			return true;
	return false;
}

static bool
has_kind(const struct items *all, enum alarm_kind kind)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].first->kind == kind)
			return true;
	return false;
}

static bool
is_said_by_alarms(const struct items *all, const struct status_line *l)
{
	char *names, *rest;
	bool is_said = l->subjects[0] != '\0';

	if (l->topic == STATUS_ALARMS || l->topic == STATUS_INCIDENTS)
		return l->grade == GRADE_PROBLEM;
	if (str_same(l->kind, "ha-unarmed") && l->topic == STATUS_HA)
		return has_kind(all, ALARM_HA_UNARMED);
	if (str_same(l->kind, "ha-hold"))
		return has_kind(all, ALARM_HA_HOLD);
	if (str_same(l->kind, "undelivered"))
		return has_kind(all, ALARM_MONITORING);
	for (rest = names = x_strdup(l->subjects); is_said && *rest != '\0';)
		is_said = has_alarm(all, l->topic, str_cut_word(&rest));
	x_free(names);
	return is_said;
}

/* Several topics have the same doubt. */
static bool
is_repeated(const struct status *s, const struct status_line *l)
{
	for (const struct status_line *above = s->v; above < l; above++)
		if (str_same(above->text, l->text))
			return true;
	return false;
}

/* --- The text --- */

struct section {
	struct buf *out;
	const char *heading;
	size_t n;
	const char *next; /* the last advice */
	struct arena mem;
};

/* Begins an item. False: there is no room for it. */
static bool
begin_item(struct section *to)
{
	if (to->n++ == 0)
		buf_printf(to->out, "\n%s\n", to->heading);
	if (to->n <= MOST_ITEMS)
		buf_puts(to->out, "- ");
	return to->n <= MOST_ITEMS;
}

static void
end_section(struct section *to)
{
	if (to->n > MOST_ITEMS)
		buf_printf(to->out, "- and %zu more: xendeck status\n",
		    to->n - MOST_ITEMS);
	arena_free(&to->mem);
}

static void
put_advice(struct section *to, const char *prompt, const char *next)
{
	if (next[0] == '\0' || str_same(next, to->next))
		return;
	buf_printf(to->out, "  Next: %s%s\n", prompt, next);
	to->next = arena_strdup(&to->mem, next);
}

static void
put_age(struct buf *out, int64_t since, const struct model *m)
{
	enum { NEW_MS = 120000 };
	int64_t ms = notice_since_ms(m, since);
	char age[UNITS_TEXT];

	if (ms >= NEW_MS && ms != INT64_MAX)
		buf_printf(out, "For %s: ", units_text_age(age, ms));
}

static void
put_item(struct section *to, const struct item *it, const struct status *s)
{
	const struct remedy remedy = alarm_remedy(s->alarms, it->first, s->m);
	size_t named = words_named(it->nothers);
	char text[SENTENCE + REMEDY_TEXT];

	put_age(to->out, it->since_ms, s->m);
	alarm_sentence(it->first, text, SENTENCE);
	buf_puts(to->out, text);
	for (size_t i = 0; i < named; i++)
		buf_printf(to->out, "%s%s",
		    i == 0 ? ". Likewise " : words_between(i, it->nothers),
		    it->others[i]->name);
	if (named < it->nothers)
		buf_printf(to->out, " and %zu more", it->nothers - named);
	if (it->acked_by != NULL && it->acked_by[0] != '\0')
		buf_printf(to->out, " (acknowledged by %s)", it->acked_by);
	buf_puts(to->out, "\n");
	put_advice(to, "", remedy_text(text, &remedy, "xendeck ", s->m));
}

static void
put_items(struct section *to, const struct items *all, bool known)
{
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].is_known == known && begin_item(to))
			put_item(to, &all->v[i], all->w->status);
}

/* A command with a caution is left to status, which prints both. */
static size_t
put_lines(struct section *to, const struct items *all)
{
	const struct status *s = all->w->status;
	size_t problems = 0;

	for (const struct status_line *l = s->v; l < s->v + s->n; l++) {
		if (l->grade < GRADE_UNKNOWN || is_said_by_alarms(all, l) ||
		    is_repeated(s, l))
			continue;
		problems += l->grade == GRADE_PROBLEM;
		if (!begin_item(to))
			continue;
		buf_printf(to->out, "%s%s\n",
		    l->grade == GRADE_UNKNOWN ? "Unknown: " : "", l->text);
		if (l->remedy == REMEDY_IS_MANUAL && l->note[0] != '\0')
			put_advice(to, "", l->note);
		else
			put_advice(to, "xendeck ",
			    l->caution[0] != '\0' ? "status" : l->next);
	}
	return problems;
}

static void
put_maintenance(struct section *to, const struct model *m)
{
	FOR_EACH_HOST (h, m) {
		if (!host_kept_empty(h) || !begin_item(to))
			continue;
		put_age(to->out, h->kept_ms, m);
		buf_printf(to->out, "%s is in maintenance\n", h->name);
	}
}

size_t
weekly_put_open(struct buf *out, const struct weekly *w)
{
	struct section open = { out, "Open", .n = 0 };
	struct section known = { out, "Acknowledged or on hold", .n = 0 };
	struct items all = { .w = w };
	size_t problems;

	collect(&all);
	put_items(&open, &all, false);
	problems = all.n + put_lines(&open, &all);
	end_section(&open);
	put_items(&known, &all, true);
	put_maintenance(&known, w->status->m);
	end_section(&known);
	x_free(all.v);
	/* An alarm that only follows from another may hide a line. */
	return problems > 0 ? problems : w->status->count[GRADE_PROBLEM];
}
