/* The alarm of a surge. Its item is the last good backup. After a way back, two
 * surges may share that, so the backup before the surge and a "+" come first.
 */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/units.h"
#include "core/base/utc.h"
#include "core/model/lost.h"
#include "core/model/storestate.h"
#include "core/model/surgestate.h"

static const char *
describe(char out[NOTICE_TEXT], const struct surgestate *s, size_t i,
    const struct model *m)
{
	const struct tm tm = alarm_local_time(m, s->holds[i].good_s * 1000);
	char when[40], size[UNITS_TEXT], what[80] = "far more than usual";

	strftime(when, sizeof when, "%a %F %H:%M", &tm);
	if (i == 0 && s->kb > 0)
		snprintf(what, sizeof what, "%" PRId64 " %% of its data (%s)",
		    s->percent, units_text_kb(size, s->kb));
	snprintf(out, NOTICE_TEXT,
	    "%s changed after the backup of %s, which is now kept", what, when);
	return out;
}

static void
note(struct alarms *a, const struct vm *vm, const struct surgestate *s,
    size_t i, const struct model *m)
{
	uint32_t host = vm->host < model_nhosts(m) ? vm->host : vm->def_host;
	const struct surgestate_hold *h = &s->holds[i];
	const bool is_after_way_back = h->good_s != h->at_s;
	char why[NOTICE_TEXT], item[2 * SURGE_ID], at[SURGE_ID], good[SURGE_ID];

	snprintf(item, sizeof item, "%s%s%s",
	    is_after_way_back ? surge_id(at, h->at_s) : "",
	    is_after_way_back ? "+" : "",
	    i == 0 ? s->id : surge_id(good, h->good_s));
	if (host < model_nhosts(m))
		alarms_note(a,
		    &(struct finding){ ALARM_SURGE, model_host(m, host), vm,
			describe(why, s, i, m), .item = item, .is_urgent = true,
			.unrelated = true,
			.seen_ms = surgestate_ack_ms(s, i) });
}

/* An upgrade that nobody has acknowledged must not hide a later attack. */
void
alarms_judge_surges(struct alarms *a, const struct model *m)
{
	const struct uuid any = { { 0 } };

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_SURGE, n)) != NULL;) {
		const struct vm *vm =
		    model_find_vm(m, n->cluster, &any, n->name);
		struct surgestate s;

		if (vm == NULL || !surgestate_of(&s, m, n->cluster, n->name))
			continue;
		for (size_t i = 0; i < s.nholds; i++)
			note(a, vm, &s, i, m);
	}
}

/* Returns the ID of its last good backup. */
static const char *
good_backup(const struct alarm *x)
{
	const char *plus = strchr(x->item, '+');

	return plus != NULL ? plus + 1 : x->item;
}

void
alarm_surge_put_acked(struct buf *done, const struct alarms *a,
    const struct alarm *x)
{
	const struct alarm *next = alarm_hold_first_open(a, x);

	buf_printf(done, "Acknowledged the surge of %s. ", x->name);
	if (next == NULL)
		buf_printf(done,
		    "Pruning may now delete backup %s and the earlier ones.\n",
		    good_backup(x));
	else
		buf_printf(done,
		    "A further surge came after backup %s, so the backups stay "
		    "held. If that change was intended too, or is undone, run "
		    "again: xendeck acknowledge surge %s\n",
		    good_backup(next), x->name);
}

/* The VM's notice of that kind, if it is newer than its latest surge. */
static const struct notice *
since_surge(enum notice_kind kind, const struct vm *vm, const struct model *m)
{
	const struct notice *n = notice_find(m, kind, vm->cluster, vm->name);
	struct surgestate s;

	if (n == NULL || !surgestate_of(&s, m, vm->cluster, vm->name))
		return NULL;
	return notice_at_ms(n) > surgestate_until_s(&s) * 1000 ? n : NULL;
}

/* Whether the notice names a point that is no later than that backup. */
static bool
names_good_point(const struct notice *n, const char *good_id)
{
	const int64_t ms = n != NULL ? utc_text_ms(n->text) : -1;

	return ms >= 0 && ms <= utc_parse_ms(good_id);
}

/* The host of one of the VM's stores, if all of them are down; else NULL. */
static const struct host *
absent_store_host(const struct vm *vm, const struct model *m)
{
	const struct confstore_list stores = backupstate_stores(m, vm);
	const struct host *h = NULL;

	for (size_t i = 0; i < stores.n; i++) {
		uint32_t host = storestate_host(m, vm->cluster, stores.v[i]);

		if (host == MODEL_NONE ||
		    (h = model_host(m, host))->health != HOST_DOWN)
			return NULL;
	}
	return h;
}

/* For a VM whose disks have the surge. Once a failover has undone its way back,
 * nobody needs to be asked whether the change was intended. */
static struct remedy
for_going_back(const char *good_id, const struct notice *undone,
    const struct vm *vm, const struct model *m)
{
	const struct host *absent = absent_store_host(vm, m);

	if (absent != NULL)
		return remedy_for_host(m, absent);
	if (names_good_point(undone, good_id))
		return remedy_for_undone(vm, undone);
	return (struct remedy){ undone != NULL ? REMEDY_REWIND_AGAIN :
						 REMEDY_REWIND,
		vm, .item = good_id };
}

/* An acknowledgement releases the good backup, so it is the step only while the
 * disks in use are good, and their replica too. */
struct remedy
alarm_surge_remedy(const struct alarm *x, const struct vm *vm,
    const struct model *m)
{
	const struct notice *undone = since_surge(NOTICE_UNDONE, vm, m);
	const bool is_rejected = lost_rejection(m, vm).cause != NULL;

	if (is_rejected && (lost_is(m, vm) || model_vm_stale(m, vm)))
		return remedy_for_down(m, vm);
	if (undone != NULL ||
	    !names_good_point(since_surge(NOTICE_REWOUND_TO, vm, m),
		good_backup(x)))
		return for_going_back(good_backup(x), undone, vm, m);
	if (is_rejected)
		return remedy_for_replica(m, vm,
		    model_host(m, lost_replica(m, vm)->host));
	return (struct remedy){ REMEDY_ACCEPT_SURGE, vm,
		.item = good_backup(x) };
}
