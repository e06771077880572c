#ifndef CORE_ALARM_ADVICE_H
#define CORE_ALARM_ADVICE_H

#include "core/alarms/alarm.h"
#include "core/protect/remedy.h"

/* What to do about an alarm or an incident. A remedy holds until the model or
 * the alarms change. */
struct remedy alarm_remedy(const struct alarms *a, const struct alarm *x,
    const struct model *m);
struct remedy incident_remedy(const struct incident *i, const struct model *m);

/* The unreachable host that the alarm is about, or that holds up guard; or
 * NULL. */
const struct host *
alarm_lost_host(const struct alarm *x, const struct model *m);

/* The host whose update has failed, if that is the alarm; or NULL. */
const struct host *
alarm_updated_host(const struct alarm *x, const struct model *m);

/* Appends a line if an update is unfinished. No all-clear may hide that. */
void
alarm_put_updates(struct buf *out, uint32_t cluster, const struct model *m);
/* Appends the incident's story, what else follows from it, and its VMs. */
void incident_report(struct buf *out, const struct incident *i,
    const struct alarms *a, const struct model *m);

#endif
