#ifndef XENDECK_CONF_MONITOR_H
#define XENDECK_CONF_MONITOR_H

#include "core/config/conf.h"
#include "core/config/conf_errors.h"

/* Adds the errors of checks, actions and history. */
void conf_monitor_check(const struct conf *c, struct conf_errors *errs);
bool conf_monitor_is_web_url(const char *url);
/* Whether it has only plain mail addresses, between commas or blanks. */
bool conf_monitor_has_addresses(const char *list);
/* Whether no filter keeps an alarm of its clusters from the action. */
bool conf_monitor_is_unfiltered(const struct conf_reaction *r);

#endif
