#ifndef TUI_HAREVISION_H
#define TUI_HAREVISION_H

#include "core/config/conf.h"

#define HAREVISION_ADVICE                                                      \
	"An older xendeck set up HA. To upgrade it, run: xendeck ha enable"

/* On a host: that sentence if it is true (see HASTACK_REVISION), or NULL. */
const char *harevision_advice(const struct conf *conf);

#endif
