#ifndef CORE_CONF_STORAGE_H
#define CORE_CONF_STORAGE_H

#include "core/config/conf.h"
#include "core/config/conf_errors.h"

void conf_storage_check(const struct conf *c, const char *file,
    struct conf_errors *errs);

#endif
