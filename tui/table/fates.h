#ifndef TUI_FATES_H
#define TUI_FATES_H

#include "core/alarms/alarm.h"
#include "core/alarms/incident.h"
#include "tui/widgets/checklist.h"

/* An incident as the console and the wall show it. */

/* The most urgent one that nobody has acknowledged, or NULL. */
const struct incident *fates_first(const struct alarms *a);
enum style fates_style(const struct incident *i);

/* "2 not running, 3 restarted on falke, 1 on bussard". Returns out. */
const char *fates_places(char out[INCIDENT_TEXT], const struct incident *i,
    const struct model *m);
/* "Up to 3 min of writes lost"; "" if none is. Returns out. */
const char *fates_loss(char out[INCIDENT_TEXT], const struct incident *i);
/* Adds a row for each of its VMs. */
void fates_list(struct checklist *l, const struct incident *i,
    const struct model *m);

/* Whether the VM was on a host that is proven off. It is down then, although
 * its last report says that it runs. */
bool fates_is_cut_off(const struct model *m, const struct vm *vm);
/* Whether it is stopped, and has not merely left its host a moment ago. */
bool fates_is_stopped(const struct model *m, const struct vm *vm);

#endif
