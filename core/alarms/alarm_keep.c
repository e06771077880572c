/* What operators did about alarms, for longer than a console lives and for more
 * than one: as records that a journal keeps. A record is about what is wrong, by
 * name, not about an episode, which each console counts for itself; so it must
 * end with the trouble. Whoever sees that ends it; one that comes to no alarm
 * soon after it was heard of is over as well, or it would hide the next one. */
#include <stdio.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/mem.h"
#include "core/model/removal.h"

enum { UNMET_MS = 5 * 60 * 1000 };

static const char acked[] = "acked/", silenced[] = "silenced/";

static void
put_name(char out[ALARM_RECORD], const char *what, enum alarm_kind kind,
    const char *cluster, const struct uuid *uuid, const char *name)
{
	char text[UUID_STR];

	uuid_format(text, uuid);
	snprintf(out, ALARM_RECORD, "%s%s/%s/%s", what, alarm_kind_name(kind),
	    cluster, uuid_is_nil(uuid) ? name : text);
}

static void
name_of(const struct alarms *a, const struct alarm *x, const char *what,
    char out[ALARM_RECORD])
{
	static const struct uuid none;

	if (x->service != NULL) {
		snprintf(out, ALARM_RECORD, "%s%s/%s/%s/%s", what,
		    alarm_kind_name(x->kind), a->conf->clusters[x->cluster].name,
		    x->service->check->name, x->name);
		return;
	}
	if (x->item != NULL) {
		snprintf(out, ALARM_RECORD, "%s%s/%s/%s/%s", what,
		    alarm_kind_name(x->kind), a->conf->clusters[x->cluster].name,
		    x->name, x->item);
		return;
	}
	put_name(out, what, x->kind, a->conf->clusters[x->cluster].name,
	    x->vm != MODEL_NONE ? &x->uuid : &none, x->name);
}

/* That a VM is missing ends by that: the word is for other consoles alone, and
 * must not be there when it is missing again. */
static int64_t
kept_ms(enum alarm_kind kind)
{
	return kind == ALARM_VM_MISSING ? UNMET_MS : ALARM_KEPT_MS;
}

void
alarm_record_meant(struct alarm_record *r, enum alarm_kind kind,
    const char *cluster, const struct uuid *uuid, const char *name,
    int64_t wall_ms)
{
	*r = (struct alarm_record){ .until_ms = wall_ms + kept_ms(kind) };
	put_name(r->what, acked, kind, cluster, uuid, name);
}

void
alarm_record_read(struct alarm_record *r, const char *what, int64_t until_ms,
    const char *by)
{
	*r = (struct alarm_record){ .until_ms = until_ms };
	snprintf(r->what, sizeof r->what, "%s", what);
	snprintf(r->by, sizeof r->by, "%s", by);
}

static size_t
find(const struct alarms *a, const char *what)
{
	size_t i = 0;

	while (i < a->nkept && strcmp(a->kept[i].r.what, what) != 0)
		i++;
	return i;
}

static void
forget(struct alarms *a, size_t i)
{
	a->kept[i] = a->kept[--a->nkept];
}

/* --- To the journal --------------------------------------------------------- */

static void
put(struct alarms *a, const char *what, int64_t until_ms)
{
	struct alarm_record *r;

	if (a->nnew == ALARMS_LIVE_MAX)
		return; /* nobody keeps them */
	r = X_APPEND(a->new, a->nnew, a->new_cap);
	*r = (struct alarm_record){ .until_ms = until_ms };
	snprintf(r->what, sizeof r->what, "%s", what);
}

bool
alarms_take_record(struct alarms *a, struct alarm_record *r)
{
	if (a->nnew == 0)
		return false;
	*r = a->new[0];
	memmove(&a->new[0], &a->new[1], --a->nnew * sizeof *a->new);
	return true;
}

static void
put_notice(struct alarms *a, const struct alarm *x, enum notice_kind kind,
    const char *name, int64_t until_ms)
{
	char key[NOTICE_KEY];

	notice_key(key, a->conf, &(struct notice){ kind, x->cluster, .name = name });
	put(a, key, until_ms);
}

static enum notice_kind
ack_of_hold(const struct alarm *x)
{
	return x->kind == ALARM_SURGE ? NOTICE_SURGE_ACK : NOTICE_DIFFERENCE_ACK;
}

static void
end_removal(struct alarms *a, const struct alarm *x)
{
	put_notice(a, x, NOTICE_REMOVAL_ACK, x->item,
	    x->acked_wall_ms + REMOVAL_ACK_MS);
	put_notice(a, x, NOTICE_REMOVAL, x->item, 0);
}

/* An incident's is a notice, as it holds for more than a day. So are those of a
 * surge and a difference, which pruning must know of, and that of a VM on mixed
 * disks, which ends its debt. */
void
alarms_keep_ack(struct alarms *a, const struct alarm *x)
{
	char what[ALARM_RECORD];

	name_of(a, x, acked, what);
	if (x->kind == ALARM_INCIDENT || alarm_accepts_disks(x))
		put_notice(a, x, NOTICE_INCIDENT_ACK, x->item,
		    x->acked_wall_ms + NOTICE_LASTING_MS);
	else if (alarm_holds_backups(x) && alarm_hold_acked_ms(a, x) >= x->seen_ms)
		put_notice(a, x, ack_of_hold(x), x->name,
		    alarm_hold_acked_ms(a, x) + NOTICE_LASTING_MS);
	else if (x->kind == ALARM_REMOVAL)
		end_removal(a, x);
	else
		put(a, what, x->acked_wall_ms + kept_ms(x->kind));
	/* That is only news, so nothing else would end it. */
	if (alarm_is_about_lost_jobs(x))
		put_notice(a, x, NOTICE_LOST_JOBS, "", 0);
}

void
alarms_keep_unack(struct alarms *a, const struct alarm *x)
{
	char what[ALARM_RECORD];
	size_t at;

	name_of(a, x, acked, what);
	at = find(a, what);
	if (at < a->nkept)
		forget(a, at);
	if (x->kind == ALARM_INCIDENT)
		put_notice(a, x, NOTICE_INCIDENT_ACK, x->item, 0);
	else if (alarm_holds_backups(x) && alarm_hold_is_oldest(a, x))
		put_notice(a, x, ack_of_hold(x), x->name, 0);
	else
		put(a, what, ALARM_TAKEN_BACK);
}

void
alarms_keep_silence(struct alarms *a, const struct alarm *x)
{
	char what[ALARM_RECORD];
	int64_t left = mono_diff_ms(x->silenced_until, a->now);

	name_of(a, x, silenced, what);
	put(a, what, a->wall_ms + (left < ALARM_KEPT_MS ? left :
	    ALARM_KEPT_MS));
}

/* --- From the journal ------------------------------------------------------- */

/* That one has ended, so what was done about it has. */
void
alarms_keep_end(struct alarms *a, const struct alarm *x)
{
	const char *const both[] = { acked, silenced };
	char what[ALARM_RECORD];

	for (size_t i = 0; i < 2; i++) {
		size_t at;

		name_of(a, x, both[i], what);
		at = find(a, what);
		if (at < a->nkept)
			forget(a, at);
		else if (i == 0 ? !x->acked : !x->silenced)
			continue;
		if (x->kind != ALARM_VM_MISSING || !x->acked)
			put(a, what, 0);
	}
}

static void
apply(struct alarms *a, struct alarm *x, const struct alarm_record *r)
{
	struct mono until = mono_add_ms(a->now, r->until_ms - a->wall_ms);

	if (strncmp(r->what, silenced, sizeof silenced - 1) == 0) {
		if (!x->silenced || mono_before(x->silenced_until, until))
			x->silenced_until = until;
		x->silenced = true;
	} else if (!x->acked || x->acked_wall_ms < r->until_ms - kept_ms(x->kind)) {
		x->acked = true;
		x->acked_wall_ms = r->until_ms - kept_ms(x->kind);
		snprintf(x->acked_by, sizeof x->acked_by, "%s", r->by);
	}
}

/* One that begins to be told may be known to somebody. */
void
alarms_recall(struct alarms *a, struct alarm *x)
{
	const char *const both[] = { acked, silenced };
	char what[ALARM_RECORD];

	for (size_t i = 0; i < 2 && a->nkept > 0; i++) {
		size_t at;

		name_of(a, x, both[i], what);
		at = find(a, what);
		if (at == a->nkept)
			continue;
		if (a->kept[at].r.until_ms > a->wall_ms)
			apply(a, x, &a->kept[at].r);
		a->kept[at].met = true;
		if (x->kind == ALARM_VM_MISSING)
			forget(a, at);
	}
}

/* Unlike a word that is over: that may come from who does not see the trouble. */
static void
take_back(struct alarms *a, const char *what_acked)
{
	char what[ALARM_RECORD];

	for (size_t i = 0; i < a->nlive; i++) {
		name_of(a, a->live[i], acked, what);
		if (strcmp(what, what_acked) == 0)
			a->live[i]->acked = false;
	}
}

void
alarms_heard(struct alarms *a, const struct alarm_record *r, struct mono now,
    int64_t wall_ms)
{
	size_t at = find(a, r->what);

	a->now = now;
	a->wall_ms = wall_ms;
	if (at < a->nkept)
		forget(a, at);
	if (r->until_ms == ALARM_TAKEN_BACK)
		take_back(a, r->what);
	/* None is kept for longer, unless the clock was ahead when it was written. */
	if (r->until_ms <= wall_ms || a->nkept == ALARMS_LIVE_MAX ||
	    r->until_ms > wall_ms + ALARM_KEPT_MS + WALL_AHEAD_MS)
		return;
	*X_APPEND(a->kept, a->nkept, a->kept_cap) =
	    (struct alarm_kept){ .r = *r, .heard = now };
	for (size_t i = a->nlive; i-- > 0;) {
		struct alarm *x = a->live[i];
		bool was = x->acked;

		if (x->state != ALARM_ACTIVE)
			continue;
		alarms_recall(a, x);
		if (x->kind == ALARM_VM_MISSING && x->acked && !was)
			alarms_end(a, i, now);
	}
}

void
alarms_drop_unmet(struct alarms *a)
{
	int64_t hold = 0, wait;

	for (int k = 0; k < ALARM_NKINDS && a->nkept > 0; k++)
		if (hold < alarms_hold_ms(a, (enum alarm_kind)k))
			hold = alarms_hold_ms(a, (enum alarm_kind)k);
	wait = hold + UNMET_MS;
	for (size_t i = a->nkept; i-- > 0;) {
		const struct alarm_kept *k = &a->kept[i];

		if (k->met || mono_diff_ms(a->now, k->heard) < wait)
			continue;
		put(a, k->r.what, 0);
		forget(a, i);
	}
}
