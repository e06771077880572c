#ifndef TUI_STORY_H
#define TUI_STORY_H

#include "core/jobs/jobs.h"
#include "tui/views/ui.h"
#include "tui/widgets/doc.h"

/* What is happening to the VMs, as rows that are ticked off. */

/* For home: the plan that runs, or the incident that nobody has acknowledged,
 * or nothing. */
void story_put(struct doc *d, const struct frame *f, int most_lines);
/* A whole screen about one plan's job. */
void story_put_job(struct doc *d, const struct frame *f, const struct job *job);

#endif
