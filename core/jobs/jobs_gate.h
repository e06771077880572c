#ifndef CORE_JOBS_GATE_H
#define CORE_JOBS_GATE_H

#include "core/base/err.h"
#include "core/jobs/jobs.h"

/* A further condition for each step, once the journal has its intent. */

enum jobs_gate_answer {
	JOBS_GATE_OPEN,
	JOBS_GATE_WAIT, /* the gate must set itself a limit */
	JOBS_GATE_SHUT, /* the step fails with that error, and has not run */
};

struct jobs_gate {
	enum jobs_gate_answer (*ask)(void *arg, const struct job *job,
	    size_t step, struct mono now, struct err *err);
	void *arg;
};

void jobs_set_gate(struct jobs *j, struct jobs_gate gate);

#endif
