/* The alarm of a surge. Its item is the last good backup. */
#include <inttypes.h>
#include <stdio.h>
#include <time.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/units.h"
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

struct remedy
alarm_surge_remedy(const struct alarm *x, const struct vm *vm,
    const struct model *m)
{
	const struct notice *n =
	    notice_find(m, NOTICE_REWOUND, vm->cluster, vm->name);
	struct surgestate s;
	bool is_back = n != NULL &&
	    surgestate_of(&s, m, vm->cluster, vm->name) &&
	    notice_at_ms(n) > surgestate_latest_s(&s) * 1000;

	return (struct remedy){ is_back ? REMEDY_ACCEPT_SURGE : REMEDY_REWIND,
		vm, .item = x->item };
}
