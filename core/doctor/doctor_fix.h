#ifndef CORE_DOCTOR_FIX_H
#define CORE_DOCTOR_FIX_H

#include "core/doctor/doctor.h"
#include "core/protect/remedy.h"

/* Adds a finding whose fix is a remedy, and asks that command's planner. */
void doctor_fix_add(struct doctor *d, enum topic topic, enum grade grade,
    struct remedy r, const char *subject, const char *fmt, ...)
    __attribute__((format(printf, 6, 7)));

#endif
