#ifndef TUI_SESSION_CHANGES_H
#define TUI_SESSION_CHANGES_H

#include "core/jobs/jobs.h"

/* Gives each step that saves settings or writes a definition the difference
 * that it has made, as its words. All zeroes at first. */
struct changes {
	struct changes_step *v; /* those that are under way */
	size_t n, cap;
};

/* Of each JOB_WRITE, before the journal gets it. */
void changes_record(struct changes *c, const struct job_effect *e,
    struct jobs *jobs, const struct model *m);
void changes_free(struct changes *c);

#endif
