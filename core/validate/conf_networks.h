#ifndef CORE_CONF_NETWORKS_H
#define CORE_CONF_NETWORKS_H

#include "core/config/conf.h"
#include "core/config/conf_errors.h"

void conf_networks_check(const struct conf *c, struct conf_errors *errs);

#endif
