#ifndef TUI_ADHOC_H
#define TUI_ADHOC_H

#include "core/config/starter.h"

/* Adds this machine if it is a dom0. Returns whether it is. */
bool adhoc_add_dom0(struct starter *s);

/* Writes the configuration below the state directory. Returns its path, to be
 * freed; or NULL and why. */
char *adhoc_write(const struct starter *s, struct err *err);

#endif
