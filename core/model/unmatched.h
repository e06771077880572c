#ifndef CORE_UNMATCHED_H
#define CORE_UNMATCHED_H

#include "core/model/model.h"

/* The names and patterns in rules, groups, checks and actions that match
 * nothing. */

typedef void unmatched_fn(void *arg, const char *key, const char *word);

/* conf may be a draft. The model gives the VMs that are known. */
void unmatched_each(const struct conf *conf, const struct model *m,
    unmatched_fn *found, void *arg);

#endif
