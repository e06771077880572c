#ifndef CORE_JOB_ROWS_H
#define CORE_JOB_ROWS_H

#include "core/base/arena.h"
#include "core/jobs/jobs.h"

/* A job as people follow it: one row for each VM and each fenced host, in the
 * order of their first steps. */

struct job_row {
	const char *name;
	bool is_host;
	/* WAITING, RUNNING, DONE, FAILED, UNKNOWN or SKIPPED. It is DONE only
	 * when all of its steps are. */
	enum step_state state;
	const struct job_step *first;
	const struct job_step *aim; /* the step that the others serve */
	const struct job_step *at;  /* the step that explains the state */
	int64_t ended_ms;           /* wall clock; 0: not yet */
};

struct job_rows {
	struct job_row *v; /* they point into the job */
	size_t n, cap;
	size_t vms, vms_done;
	struct arena mem;
};

void job_rows_make(struct job_rows *rows, const struct job *job,
    const struct conf *conf);
void job_rows_free(struct job_rows *rows);

#endif
