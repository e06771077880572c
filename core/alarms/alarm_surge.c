/* The alarm of a surge. Its item is the last good backup. */
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/units.h"
#include "core/base/utc.h"
#include "core/model/lost.h"
#include "core/model/storestate.h"
#include "core/model/surgestate.h"

static const char *
describe(char out[NOTICE_TEXT], const struct surgestate *s,
    const struct model *m)
{
	const struct tm tm = alarm_local_time(m, s->held_s * 1000);
	char when[40], size[UNITS_TEXT], what[80] = "far more than usual";

	strftime(when, sizeof when, "%a %F %H:%M", &tm);
	if (s->kb > 0)
		snprintf(what, sizeof what, "%" PRId64 " %% of its data (%s)",
		    s->percent, units_text_kb(size, s->kb));
	snprintf(out, NOTICE_TEXT,
	    "%s changed after the backup of %s, which is now kept", what, when);
	return out;
}

static void
note(struct alarms *a, const struct vm *vm, const struct surgestate *s,
    const struct model *m)
{
	uint32_t host = vm->host < model_nhosts(m) ? vm->host : vm->def_host;
	char why[NOTICE_TEXT];

	if (host < model_nhosts(m))
		alarms_note(a,
		    &(struct finding){ ALARM_SURGE, model_host(m, host), vm,
			describe(why, s, m), .item = s->id, .is_urgent = true,
			.unrelated = true, .seen_ms = s->seen_ms });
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
		note(a, vm, &s, m);
		if (s.further_s == 0)
			continue;
		s = (struct surgestate){ .held_s = s.further_s,
			.seen_ms = s.seen_ms };
		surge_id(s.id, s.held_s);
		note(a, vm, &s, m);
	}
}

/* The VM's notice of that kind, if it is newer than its latest surge. */
static const struct notice *
since_surge(enum notice_kind kind, const struct vm *vm, const struct model *m)
{
	const struct notice *n = notice_find(m, kind, vm->cluster, vm->name);
	struct surgestate s;

	if (n == NULL || !surgestate_of(&s, m, vm->cluster, vm->name))
		return NULL;
	return notice_at_ms(n) > surgestate_latest_s(&s) * 1000 ? n : NULL;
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
	    !names_good_point(since_surge(NOTICE_REWOUND_TO, vm, m), x->item))
		return for_going_back(x->item, undone, vm, m);
	if (is_rejected)
		return remedy_for_replica(m, vm,
		    model_host(m, lost_replica(m, vm)->host));
	return (struct remedy){ REMEDY_ACCEPT_SURGE, vm, .item = x->item };
}
