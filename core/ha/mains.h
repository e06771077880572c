#ifndef CORE_MAINS_H
#define CORE_MAINS_H

#include "core/config/conf.h"

/* Whether the host has fence devices, but none that is known to work after the
 * host has lost its mains. */
bool mains_loss_needs_operator(const struct conf_host *h);

#endif
