#ifndef TUI_ADHOC_H
#define TUI_ADHOC_H

#include "core/config/starter.h"

/* Adds this machine if it is a dom0. Returns whether it is. */
bool adhoc_add_dom0(struct starter *s);

/* Writes the configuration below the state directory. Returns its path, to be
 * freed; or NULL and why. */
char *adhoc_write(const struct starter *s, struct err *err);

/* Whether that has written this file. path may be NULL. */
bool adhoc_is_generated(const char *path);

/* Writes it as a lasting configuration, and never replaces one. */
int adhoc_save(const char *path, const struct starter *s, struct err *err);

#endif
