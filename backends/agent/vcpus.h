#ifndef BACKENDS_AGENT_VCPUS_H
#define BACKENDS_AGENT_VCPUS_H

#include "core/base/mono.h"
#include "core/xen/obs.h"
#include "core/xen/obsload.h"

/* What Xen's scheduler does to the guests: their waits, caps and pins. */

struct vcpus;

struct vcpus *vcpus_open(void); /* NULL if libxenctrl fails */
void vcpus_close(struct vcpus *v);

/* Counts the vCPUs that want to run, if that is due. Returns when to call it
 * again. */
struct mono vcpus_turn(struct vcpus *v, struct mono now);

/* Ends a span, and completes the domains of the meter's sample for o. load may
 * be NULL. The pins hold until the next call. */
void vcpus_fill(struct vcpus *v, struct obs_load *load, const struct obs *o);

#endif
