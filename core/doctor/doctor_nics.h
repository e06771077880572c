#ifndef CORE_DOCTOR_NICS_H
#define CORE_DOCTOR_NICS_H

#include "core/doctor/doctor.h"

/* Names the cluster's VMs whose NICs have no filter. */
void doctor_nics(struct doctor *d, uint32_t cluster);

/* Whether the host's rules for routed and NAT guests are current. */
void doctor_nics_ask(struct buf *lines, const struct model *m, uint32_t host);
void doctor_nics_host(struct doctor *d, const struct host *h);

#endif
