#ifndef BACKENDS_FENCE_DRBD_RESUME_H
#define BACKENDS_FENCE_DRBD_RESUME_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* For a host that has just been verified off, or confirmed down. */

/* Lets this host's mirrors go on without it. */
int drbd_resume_here(const struct conf *conf, uint32_t down, struct err *err);
/* The same on all members of Corosync. */
int
drbd_resume_everywhere(const struct conf *conf, uint32_t down, struct err *err);

#endif
