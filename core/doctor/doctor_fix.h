#ifndef CORE_DOCTOR_FIX_H
#define CORE_DOCTOR_FIX_H

#include "core/doctor/doctor.h"
#include "core/protect/remedy.h"

/* Adds a finding whose fix depends on the cluster's state. */
void doctor_fix_add(struct doctor *d, enum topic topic, enum grade grade,
    struct remedy r, const char *subject, const char *text);
/* After all checks: asks the planner of each fix that begins with a command. */
void doctor_fix_check(struct doctor *d);

#endif
