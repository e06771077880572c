#ifndef CORE_MAINS_H
#define CORE_MAINS_H

#include "core/base/err.h"
#include "core/config/conf.h"

/* Refuses an agent that is known to cut no power. */
int mains_check_agent(const char *agent, struct err *err);
/* The host's first device with such an agent; or NULL. */
const struct conf_fence *mains_powerless_device(const struct conf_host *h);

/* Whether the host has fence devices, but none that is known to work after the
 * host has lost its mains. */
bool mains_loss_needs_operator(const struct conf_host *h);
/* Whether the device may be an outlet, which stays on when its host shuts down.
 */
bool mains_is_outlet(const struct conf_fence *f);
bool mains_has_outlet(const struct conf_host *h);

#endif
