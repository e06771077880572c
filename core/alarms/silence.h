#ifndef CORE_ALARMS_SILENCE_H
#define CORE_ALARMS_SILENCE_H

#include "core/alarms/alarm.h"
#include "core/model/notice.h"

/* The silence of a VM, for planned work. It is a NOTICE_SILENCE, and silences
 * the alarms that work on the VM can cause, also those that begin later. */

#define SILENCE_MAX_MS (INT64_C(7) * 86400000)

enum { SILENCE_TEXT = ALARM_BY + 40 };

/* Whether a silence of its VM would cover the alarm. None covers a crash, a
 * second copy, or data that is lost, damaged or in doubt. */
bool silence_may_cover(const struct alarm *x);
/* The silence that covers the alarm; or NULL. */
const struct notice *silence_of(const struct alarm *x, const struct model *m);
/* "until 14:30 by anna". Returns out. */
const char *silence_text(char out[SILENCE_TEXT], const struct notice *silence,
    const struct model *m);
/* Appends "db1 and db2 until 14:30", with the latest end. Returns how many
 * VMs are silenced, and appends nothing for 0. */
size_t silence_put_all(struct buf *out, const struct model *m);

#endif
