#ifndef TUI_HAREVISION_H
#define TUI_HAREVISION_H

#include "core/base/err.h"
#include "core/base/version.h"
#include "core/config/conf.h"

#define HAREVISION_ADVICE                                                      \
	"An older xendeck set up HA. To upgrade it, run: xendeck ha enable"

/* On a host: that sentence if it is true (see HASTACK_REVISION), or NULL. */
const char *harevision_advice(const struct conf *conf);
/* On a host: whether that peer has another version of xendeck, and which. */
bool harevision_peer_differs(char version[VERSION_TEXT],
    const struct conf *conf, const struct conf_host *peer);
/* While a peer has another version, refuses the changes (see confedit.h) that
 * the last release could not read. */
int
harevision_check(const struct conf *conf, const char *changes, struct err *err);

#endif
