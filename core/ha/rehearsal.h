#ifndef CORE_REHEARSAL_H
#define CORE_REHEARSAL_H

#include "core/model/model.h"

/* Turns a second copy of the model's configuration into one that simulates the
 * clusters as they are now, and can reach no real host. Returns how many VMs it
 * left out because another one has their name. */
size_t rehearsal_make(struct conf *copy, const struct model *m);

#endif
