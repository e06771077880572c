/* The alarm of a difference that no write explains. Its item is the time of the
 * finding, so a further difference sends a further message. */
#include <inttypes.h>
#include <stdio.h>

#include "core/alarms/alarm_priv.h"
#include "core/base/str.h"
#include "core/model/difference.h"

enum { ITEM = 24 };

static const char *
item_of(char out[ITEM], const struct difference *d)
{
	snprintf(out, ITEM, "%" PRId64, d->at_s);
	return out;
}

static void
note(struct alarms *a, const struct vm *vm, const struct difference_state *s,
    size_t i, const struct model *m)
{
	uint32_t host = vm->host < model_nhosts(m) ? vm->host : vm->def_host;
	char text[NOTICE_TEXT], why[NOTICE_TEXT + 48], item[ITEM];

	difference_describe(text, &s->v[i]);
	if (i > 0)
		snprintf(why, sizeof why,
		    "%s. That is the latest of %" PRId64 " differences", text,
		    s->count);
	if (host < model_nhosts(m))
		alarms_note(a,
		    &(struct finding){ ALARM_DIFFERENCE, model_host(m, host),
			vm, i > 0 ? why : text, .item = item_of(item, &s->v[i]),
			.unrelated = true, .seen_ms = s->v[i].at_s * 1000 });
}

void
alarms_judge_differences(struct alarms *a, const struct model *m)
{
	const struct uuid any = { { 0 } };

	for (const struct notice *n = NULL;
	     (n = notice_next(m, NOTICE_DIFFERENCE, n)) != NULL;) {
		const struct vm *vm =
		    model_find_vm(m, n->cluster, &any, n->name);
		struct difference_state s;

		if (vm == NULL ||
		    !difference_state_of(&s, m, n->cluster, n->name))
			continue;
		for (size_t i = 0; i < s.n; i++)
			note(a, vm, &s, i, m);
	}
}

/* Whether going back to the difference's point may help. A rewind keeps the
 * present disks, so that advice destroys neither version. */
static bool
may_go_back(const struct difference *d, const struct vm *vm,
    const struct model *m)
{
	const struct notice *back =
	    notice_find(m, NOTICE_REWOUND, vm->cluster, vm->name);

	return d->point[0] != '\0' && d->bad != DIFFERENCE_PEER &&
	    (back == NULL || notice_at_ms(back) < d->at_s * 1000);
}

struct remedy
alarm_difference_remedy(const struct alarm *x, const struct vm *vm,
    const struct model *m)
{
	struct difference_state s;
	char item[ITEM];

	difference_state_of(&s, m, vm->cluster, vm->name);
	for (const struct difference *d = s.v; d < s.v + s.n; d++)
		if (str_same(item_of(item, d), x->item) &&
		    may_go_back(d, vm, m))
			return (struct remedy){ REMEDY_OTHER_VERSION, vm,
				.item = d->point };
	return (struct remedy){ REMEDY_ACCEPT_DIFFERENCE, .vm = vm };
}
