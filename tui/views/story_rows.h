#ifndef TUI_STORY_ROWS_H
#define TUI_STORY_ROWS_H

#include "core/alarms/incident.h"
#include "core/jobs/job_rows.h"
#include "tui/views/ui.h"
#include "tui/widgets/checklist.h"

/* Adds a job's rows in words. Its incident, if not NULL, knows what each VM has
 * lost. */
void story_rows_list(struct checklist *l, const struct job_rows *rows,
    const struct incident *incident, const struct frame *f);
/* The row of a host that is proven off, by a device or by an operator. */
struct tick story_rows_fenced(const char *host, bool confirmed);

#endif
