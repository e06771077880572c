#ifndef CORE_CONF_FENCE_H
#define CORE_CONF_FENCE_H

#include "core/config/conf.h"
#include "core/config/conf_errors.h"

void conf_fence_check(const struct conf_host *h, struct conf_errors *errs);

#endif
