/* What is told of alarms, in which order, and what is done about them. */
#include "core/alarms/alarm.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/mem.h"
#include "core/base/str.h"

/* --- What is told ------------------------------------------------------------ */

bool
alarm_is_loud(const struct alarm *x)
{
	return x->state == ALARM_ACTIVE && !x->acked && !x->silenced &&
	    !alarm_is_folded(x);
}

bool
alarm_is_past(const struct alarm *x)
{
	return x->kind == ALARM_INCIDENT && x->level != NOTE_ALARM;
}

struct alarm_counts
alarms_count(const struct alarms *a)
{
	struct alarm_counts n = { .untold = a->untold };

	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *x = a->live[i];

		if (x->state != ALARM_ACTIVE)
			continue;
		n.active++;
		if (x->acked)
			n.acked++;
		else if (x->silenced)
			n.silenced++;
		else if (alarm_is_folded(x))
			n.folded[x->level]++;
		else
			n.loud[x->level]++;
	}
	return n;
}

struct alarm_kind_counts
alarms_count_kind(const struct alarms *a, enum alarm_kind kind)
{
	struct alarm_kind_counts n = { 0 };

	for (size_t i = alarms_position(a, kind, 0); i < a->nlive &&
	     a->live[i]->kind == kind; i++) {
		const struct alarm *x = a->live[i];

		if (alarm_is_past(x))
			continue;
		if (alarm_is_loud(x))
			n.loud[x->level]++;
		else if (x->state == ALARM_ACTIVE && alarm_is_folded(x))
			n.folded[x->level]++;
		else if (x->state == ALARM_ACTIVE)
			n.known++;
	}
	return n;
}

static int
compare_active(const void *p, const void *q)
{
	const struct alarm *a = *(const struct alarm *const *)p;
	const struct alarm *b = *(const struct alarm *const *)q;

	if (a->level != b->level)
		return a->level > b->level ? -1 : 1;
	if (alarm_is_loud(a) != alarm_is_loud(b))
		return alarm_is_loud(a) ? -1 : 1;
	if (alarm_is_folded(a) != alarm_is_folded(b))
		return alarm_is_folded(a) ? 1 : -1;
	return (a->id < b->id) - (a->id > b->id);
}

/* Moves the followers of the incident v[at] right below it. Returns where the
 * last of them is then. */
static size_t
gather(const struct incident *i, const struct alarm **v, size_t n, size_t at)
{
	const struct alarm **sorted = x_calloc(n, sizeof(const struct alarm *));
	size_t count = 0, last = at;

	for (size_t k = 0; k < n; k++) {
		if (!alarm_follows(v[k], i))
			sorted[count++] = v[k];
		for (size_t f = 0; k == at && f < n; f++)
			if (alarm_follows(v[f], i))
				sorted[count++] = v[f];
		if (k == at)
			last = count - 1;
	}
	memcpy(v, sorted, n * sizeof(const struct alarm *));
	x_free(sorted);
	return last;
}

size_t
alarms_list(const struct alarms *a, const struct alarm *v[], size_t most)
{
	const struct alarm **all = x_calloc(a->nlive,
	    sizeof(const struct alarm *));
	size_t n = 0;

	for (size_t i = 0; i < a->nlive; i++)
		if (a->live[i]->state == ALARM_ACTIVE)
			all[n++] = a->live[i];
	if (n > 1)
		qsort(all, n, sizeof(const struct alarm *), compare_active);
	for (size_t i = 0; i < n; i++)
		if (all[i]->kind == ALARM_INCIDENT && !all[i]->of_crash &&
		    alarms_incident_of(a, all[i]) != NULL)
			i = gather(alarms_incident_of(a, all[i]), all, n, i);
	n = n < most ? n : most;
	for (size_t i = 0; i < n; i++)
		v[i] = all[i];
	x_free(all);
	for (uint64_t i = 0; i < a->nended && i < ALARMS_ENDED_MAX &&
	     n < most; i++)
		v[n++] = a->ended[(a->nended - 1 - i) % ALARMS_ENDED_MAX];
	return n;
}

static size_t
find_live(const struct alarms *a, uint64_t id)
{
	size_t i = 0;

	while (i < a->nlive && (a->live[i]->state != ALARM_ACTIVE ||
	    a->live[i]->id != id))
		i++;
	return i;
}

const struct alarm *
alarms_find(const struct alarms *a, uint64_t id)
{
	size_t i = find_live(a, id);

	if (i < a->nlive)
		return a->live[i];
	for (i = 0; i < ALARMS_ENDED_MAX; i++)
		if (a->ended[i] != NULL && a->ended[i]->id == id)
			return a->ended[i];
	return NULL;
}

static bool
is_worse(const struct alarm *x, const struct alarm *than)
{
	return than == NULL || compare_active(&x, &than) < 0;
}

const struct alarm *
alarms_about(const struct alarms *a, uint32_t host, uint32_t vm)
{
	const struct alarm *worst = NULL;

	for (unsigned k = 0; a->nlive > 0 && k < ALARM_SERVICE; k++) {
		const struct alarm *x = alarms_live(a, k, host, vm);

		if (x != NULL && x->state == ALARM_ACTIVE && k != ALARM_INCIDENT &&
		    is_worse(x, worst))
			worst = x;
	}
	for (size_t i = alarms_position(a, ALARM_SERVICE, 0); i < a->nlive; i++) {
		const struct alarm *x = a->live[i];

		if (x->vm == vm && (vm != MODEL_NONE || x->host == host) &&
		    x->state == ALARM_ACTIVE && is_worse(x, worst))
			worst = x;
	}
	return worst;
}

const struct alarm *
alarms_worst(const struct alarms *a,
    bool (*is)(const void *arg, const struct alarm *x), const void *arg)
{
	const struct alarm *worst = NULL;

	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *x = a->live[i];

		if (x->state == ALARM_ACTIVE && is(arg, x) && is_worse(x, worst))
			worst = x;
	}
	return worst;
}

const struct alarm *
alarms_news(const struct alarms *a, uint64_t *seen)
{
	const struct alarm *worst = NULL;

	if (*seen == a->last_id)
		return NULL;
	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *x = a->live[i];

		if (alarm_is_loud(x) && x->id > *seen && is_worse(x, worst))
			worst = x;
	}
	*seen = a->last_id;
	return worst;
}

uint64_t
alarms_last(const struct alarms *a)
{
	return a->last_id;
}

size_t
alarms_count_since(const struct alarms *a, uint64_t id)
{
	size_t n = 0;

	for (size_t i = 0; i < a->nlive; i++)
		n += alarm_is_loud(a->live[i]) && a->live[i]->id > id;
	return n;
}

/* --- What is done about them -------------------------------------------------- */

/* A crash has two alarms, and what is done to one holds for both. Returns the
 * index of the other, or nlive. */
static size_t
find_twin(const struct alarms *a, const struct alarm *x)
{
	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *y = a->live[i];

		if (((x->of_crash && y->kind == ALARM_VM_CRASHED) ||
		    (y->of_crash && x->kind == ALARM_VM_CRASHED)) &&
		    x->cluster == y->cluster && strcmp(x->name, y->name) == 0)
			return i;
	}
	return a->nlive;
}

static void
ack(struct alarms *a, size_t i, const char *by, struct mono now,
    int64_t wall_ms)
{
	struct alarm *x = a->live[i];
	size_t twin = find_twin(a, x);

	x->acked = true;
	x->acked_wall_ms = wall_ms;
	snprintf(x->acked_by, sizeof x->acked_by, "%s", by);
	alarms_keep_ack(a, x);
	if (twin < a->nlive && !a->live[twin]->acked)
		ack(a, twin, by, now, wall_ms);
	if (x->kind == ALARM_VM_MISSING)
		alarms_end(a, i, now);
}

bool
alarms_ack(struct alarms *a, uint64_t id, const char *by, struct mono now,
    int64_t wall_ms)
{
	size_t i = find_live(a, id);

	if (i == a->nlive || a->live[i]->acked)
		return false;
	ack(a, i, by, now, wall_ms);
	return true;
}

/* The journal has all that of an incident. It also has a recent acknowledgement,
 * unless somebody has taken that back. */
void
alarms_resume(struct alarms *a, uint64_t id, int64_t since_wall_ms,
    int64_t ack_ms, const char *by)
{
	size_t i = find_live(a, id);
	struct alarm *x;

	if (i == a->nlive || (x = a->live[i])->kind == ALARM_INCIDENT)
		return;
	if (since_wall_ms < x->since_wall_ms)
		x->since_wall_ms = since_wall_ms;
	if (x->acked || ack_ms == 0 || a->wall_ms - ack_ms < ALARM_KEPT_MS)
		return;
	x->acked = true;
	x->acked_wall_ms = ack_ms;
	snprintf(x->acked_by, sizeof x->acked_by, "%s", by);
}

size_t
alarms_ack_all(struct alarms *a, const char *by, struct mono now,
    int64_t wall_ms)
{
	size_t n = 0;

	for (size_t i = a->nlive; i-- > 0;)
		if (a->live[i]->state == ALARM_ACTIVE && !a->live[i]->acked &&
		    !alarm_holds_backups(a->live[i]) &&
		    !alarm_accepts_disks(a->live[i])) {
			ack(a, i, by, now, wall_ms);
			n++;
		}
	return n;
}

static bool
is_incident_of(const struct incident *i, const char *name)
{
	return name[0] == '\0' || strcmp(i->subject, name) == 0;
}

/* The subject is NAME, CLUSTER/NAME, or "" for any. */
static bool
is_about(const struct alarms *a, const struct alarm *x, const char *subject)
{
	const char *rest = str_after(subject, a->conf->clusters[x->cluster].name);

	return subject[0] == '\0' || str_same(subject, x->name) ||
	    (str_begins(rest, "/") && str_same(rest + 1, x->name));
}

int
alarms_ack_named(struct alarms *a, const char *name, const char *by,
    struct buf *done, struct err *err)
{
	size_t len = strcspn(name, " ");
	enum alarm_kind kind = alarm_kind_named(name, len);
	const char *subject = name + len + strspn(name + len, " ");
	bool known = name[0] == '\0';
	char text[INCIDENT_TEXT];

	for (size_t i = 0; i < a->incidents.n; i++)
		known |= is_incident_of(&a->incidents.v[i], name);
	if (!known && kind == ALARM_NKINDS)
		return err_set(err, ERR_FAILED, "'%.100s' has no incident, and is "
		    "no kind of alarm; see xendeck alarms", name);
	for (size_t i = a->nlive; i-- > 0;) {
		const struct alarm *x = a->live[i];
		const struct incident *of = alarms_incident_of(a, x);

		/* A repeat renews it, for an alarm that has become urgent since. */
		if (x->state != ALARM_ACTIVE || (alarm_holds_backups(x) && !x->on) ||
		    (x->acked && (name[0] == '\0' || alarm_is_past(x))) ||
		    x->kind != (known ? ALARM_INCIDENT : kind) ||
		    (!known && !is_about(a, x, subject)) ||
		    (known && (of == NULL || !is_incident_of(of, name))))
			continue;
		if (alarm_accepts_disks(x) && subject[0] == '\0') {
			buf_printf(done, "To keep the half-changed disks of %s, run: "
			    "xendeck acknowledge job-unfinished %s\n", x->name, x->name);
			continue;
		}
		/* The operator may not have seen the later ones. */
		if (x->kind == ALARM_SURGE) {
			if (!alarm_hold_is_oldest(a, x))
				continue;
			ack(a, i, by, a->now, a->wall_ms);
			alarm_surge_put_acked(done, a, x);
			continue;
		}
		alarm_sentence(x, text, sizeof text);
		if (x->kind == ALARM_DIFFERENCE)
			buf_printf(done, "Acknowledged: %s.\nPruning may now delete "
			    "the backups from before that. A copy that was set aside "
			    "stays until you purge it.\n", text);
		else
			buf_printf(done, "Acknowledged: %s.\n", text);
		ack(a, i, by, a->now, a->wall_ms);
	}
	if (done->len == 0)
		buf_puts(done, "There is nothing to acknowledge.\n");
	return 0;
}

bool
alarms_unack(struct alarms *a, uint64_t id, struct mono now, int64_t wall_ms)
{
	size_t i = find_live(a, id);

	if (i == a->nlive || !a->live[i]->acked)
		return false;
	a->now = now;
	a->wall_ms = wall_ms;
	a->live[i]->acked = false;
	alarms_keep_unack(a, a->live[i]);
	if ((i = find_twin(a, a->live[i])) < a->nlive)
		alarms_unack(a, a->live[i]->id, now, wall_ms);
	return true;
}

bool
alarms_silence(struct alarms *a, uint64_t id, struct mono until)
{
	size_t i = find_live(a, id);

	if (i == a->nlive)
		return false;
	a->live[i]->silenced = true;
	a->live[i]->by_vm_silence = false;
	a->live[i]->silenced_until = until;
	alarms_keep_silence(a, a->live[i]);
	if ((i = find_twin(a, a->live[i])) < a->nlive &&
	    (!a->live[i]->silenced || a->live[i]->silenced_until.ns != until.ns))
		alarms_silence(a, a->live[i]->id, until);
	return true;
}
