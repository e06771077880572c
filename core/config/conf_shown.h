#ifndef CORE_CONFIG_CONF_SHOWN_H
#define CORE_CONFIG_CONF_SHOWN_H

#include "core/config/conf_print.h"

/* A setting's value as screens show it beside its title: "never", "daily",
 * "95%", "50M/s", "yes"; "default" if it has none. A text that may hold a
 * password is hidden. Returns out. */
const char *conf_shown(char out[CONF_PRINT_VALUE], const struct conf_setting *s,
    const void *at);

#endif
