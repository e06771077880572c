#ifndef CORE_ALARM_HOLD_H
#define CORE_ALARM_HOLD_H

#include "core/alarms/alarm.h"

/* Whether its acknowledgement lets pruning delete earlier backups. */
bool alarm_holds_backups(const struct alarm *x);
/* Whether acknowledging it accepts a VM's half-changed disks for good. */
bool alarm_accepts_disks(const struct alarm *x);

#endif
