/* The guest files and autostart entries that a host could not read. */
#ifndef CORE_MODEL_UNREAD_H
#define CORE_MODEL_UNREAD_H

#include "core/base/err.h"
#include "core/model/model.h"

/* The kind of their facts, which have a path and the cause. */
#define UNREAD_FACT "unread"

/* -1 if the host's report names such a path. */
int unread_check(const struct model *m, uint32_t host, struct err *err);
/* Whether the host's report is current and whole. Only then does a missing
 * definition prove that the host has none. */
bool unread_is_none(const struct model *m, uint32_t host);

#endif
