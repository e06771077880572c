#ifndef TUI_CMD_VM_REWIND_H
#define TUI_CMD_VM_REWIND_H

#include "core/restore/timeline.h"
#include "tui/call/form_fields.h"
#include "tui/term/text.h"

/* What the listing of a VM's points shares with the commands that go back. */

/* Reads the timeline of the VM that the call names. Free it even after -1. */
int verb_rewind_read(struct timeline *t, const struct verb_call *call,
    const struct model *m, struct err *err);
/* Plans the way to that point, whatever its kind, with the call's options. */
int verb_rewind_go(struct verb_result *out, const struct timeline *t,
    const struct timeline_point *p, const struct verb_call *call,
    const struct model *m, struct err *err);
/* In local time, to the minute; "" if it is unknown. Returns out. */
const char *
verb_rewind_date(char out[TEXT_MAX], const struct timeline_point *p);
/* Offers the points that a VM can go back to, the newest first. */
void verb_rewind_offer(struct field_offer *out, const struct verb_call *call,
    const struct model *m);

#endif
