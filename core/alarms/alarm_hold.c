/* Acknowledges the alarms that hold backups: surges and differences. One date
 * in the journal covers all of a VM's earlier ones of that kind. */
#include <string.h>

#include "core/alarms/alarm_priv.h"

bool
alarm_holds_backups(const struct alarm *x)
{
	return x->kind == ALARM_SURGE || x->kind == ALARM_DIFFERENCE;
}

bool
alarm_accepts_disks(const struct alarm *x)
{
	return x->kind == ALARM_UNFINISHED && x->vm != MODEL_NONE;
}

static bool
is_sibling(const struct alarm *y, const struct alarm *x)
{
	return y->kind == x->kind && y->on && y->cluster == x->cluster &&
	    strcmp(y->name, x->name) == 0;
}

const struct alarm *
alarm_hold_first_open(const struct alarms *a, const struct alarm *x)
{
	const struct alarm *first = NULL;

	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *y = a->live[i];

		if (is_sibling(y, x) && !y->acked &&
		    (first == NULL || y->seen_ms < first->seen_ms))
			first = y;
	}
	return first;
}

int64_t
alarm_hold_acked_ms(const struct alarms *a, const struct alarm *x)
{
	const struct alarm *open = alarm_hold_first_open(a, x);
	int64_t ms = 0;

	for (size_t i = 0; i < a->nlive; i++) {
		const struct alarm *y = a->live[i];

		if (is_sibling(y, x) && y->seen_ms > ms &&
		    (open == NULL || y->seen_ms < open->seen_ms))
			ms = y->seen_ms;
	}
	return ms;
}

bool
alarm_hold_is_oldest(const struct alarms *a, const struct alarm *x)
{
	for (size_t i = 0; i < a->nlive; i++)
		if (is_sibling(a->live[i], x) &&
		    a->live[i]->seen_ms < x->seen_ms)
			return false;
	return true;
}
