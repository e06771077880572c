#ifndef CORE_STORAGE_STORE_USE_H
#define CORE_STORAGE_STORE_USE_H

#include "core/base/buf.h"
#include "core/config/confstore.h"

bool store_use_is_scheduled(const struct conf *conf, const char *store);
/* Puts the value of protect's --store that adds this one into an empty buf. */
void
store_use_put_list(struct buf *out, const struct conf *conf, const char *store);

#endif
