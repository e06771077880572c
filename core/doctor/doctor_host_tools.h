#ifndef CORE_DOCTOR_HOST_TOOLS_H
#define CORE_DOCTOR_HOST_TOOLS_H

#include "core/doctor/doctor.h"

/* Adds the questions for one host. */
void doctor_host_tools_ask(struct buf *lines);
void doctor_host_tools(struct doctor *d, const struct host *h);

#endif
