#ifndef CORE_DOCTOR_HARDWARE_H
#define CORE_DOCTOR_HARDWARE_H

#include "core/doctor/doctor.h"

/* lines: those of one host. */
void doctor_hardware_ask(struct buf *lines);
/* Needs the inventory of pools. */
void doctor_hardware(struct doctor *d, const struct host *h);

#endif
