#ifndef CORE_STRAY_H
#define CORE_STRAY_H

#include <stddef.h>
#include <stdint.h>

#include "core/model/model.h"

/* Rules that are for a VM by name which no host has: mostly its name is misspelt, and
 * the VM that is meant has no rule. Only hosts can tell, so that it is known once all of
 * them have answered. Into out the first of those that are about the cluster, one
 * sentence with its place in the file, ""; returns how many there are. */
size_t stray_rules(char *out, size_t size, const struct model *m,
    uint32_t cluster);

#endif
