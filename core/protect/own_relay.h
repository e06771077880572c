#ifndef CORE_OWN_RELAY_H
#define CORE_OWN_RELAY_H

#include "core/model/model.h"

enum { OWN_RELAY_TEXT = 200 };

/* Returns whether every receiver of conf is served by one of the model's VMs,
 * and then says so in out, without a full stop. */
bool own_relay_warning(char out[OWN_RELAY_TEXT], const struct conf *conf,
    const struct model *m);

#endif
