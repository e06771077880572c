#ifndef CORE_PROTECT_STORE_USE_H
#define CORE_PROTECT_STORE_USE_H

#include "core/base/buf.h"
#include "core/config/confstore.h"
#include "core/model/model.h"

#define STORE_USE_IDLE "the store %s gets no backups, as no rule names it"

bool store_use_is_scheduled(const struct conf *conf, const char *store);
/* Puts the value of protect's --store that adds this one into an empty buf. */
void
store_use_put_list(struct buf *out, const struct conf *conf, const char *store);
/* Whether no rule names that further store, and the journal knows of no backup
 * there. One that serves only manual backups is idle until the first. */
bool store_use_is_idle(const struct model *m, const char *store);
/* The first host of the first cluster that could use a store; or NULL. */
const struct host *store_use_host(const struct model *m);
/* Refuses while a rule names that further store. */
int store_use_check_removal(const struct conf *conf, const char *store,
    struct err *err);

#endif
