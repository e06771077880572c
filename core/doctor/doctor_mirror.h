#ifndef CORE_DOCTOR_MIRROR_H
#define CORE_DOCTOR_MIRROR_H

#include "core/doctor/doctor.h"

/* A part of doctor_vm. */
void doctor_mirror(struct doctor *d, const struct vm *vm);

#endif
