#ifndef TUI_HAREVISION_H
#define TUI_HAREVISION_H

#include "core/config/conf.h"

/* Whether an older xendeck has set the hosts up: see HASTACK_REVISION. Both
 * return a sentence for the status, or NULL. */

/* On a host. */
const char *harevision_advice(const struct conf *conf);
/* On another machine, for a host whose xendeck is too old to report that. It
 * logs in there. */
const char *harevision_advice_for(const struct conf *conf, uint32_t host);

#endif
