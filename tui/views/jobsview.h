#ifndef TUI_JOBSVIEW_H
#define TUI_JOBSVIEW_H

#include <stdbool.h>
#include <stddef.h>

#include "core/jobs/jobs.h"
#include "tui/term/style.h"
#include "tui/views/ui.h"

/* What those files share that show jobs. */

/* Whether the words of such a step, once it is done, are its difference. */
static inline bool
jobs_shows_change(enum request_op op)
{
	return op == REQ_CONFIGURE || op == REQ_DEF_WRITE;
}

/* By its id, whoever runs it; or NULL. */
const struct job *jobs_shown(const struct frame *f, uint64_t id);
/* The newest one of a plan that is not over; or NULL. */
const struct job *jobs_open_plan(const struct frame *f);

/* How long a job waits already, at most how long, and until which VMs are ready:
 * "45 of 120 s for db1 (tcp:5432)"; or why its next step cannot begin: "because
 * nobody can tell ..."; "": it does not wait. */
void job_awaits(char *out, size_t size, const struct job *job,
    int64_t wall_ms);
/* Per mille, by how long each step usually takes; -1: unknown. */
int job_progress_pm(const struct job *job);
/* "under way 35 %", "done", "partly done", "cancelling". */
void job_words(char *out, size_t size, const struct job *job);
/* "running 35 %, round 2". */
void step_words(char *out, size_t size, const struct job_step *s);
enum style job_style(const struct job *job);
enum style step_style(enum step_state s);

/* What a VM's row says instead of its state while a job is about it; false:
 * none is. */
bool jobs_vm_words(const struct frame *f, const struct vm *vm, char *out,
    size_t size);

#endif
