#ifndef BACKENDS_USERDATA_H
#define BACKENDS_USERDATA_H

#include <stdbool.h>

#include "core/base/arena.h"
#include "core/base/err.h"

/* The user's own data for cloud-init. */

enum { USERDATA_MAX = 1 << 20 }; /* a seed disk has 4 MiB */

/* Returns the file's text, as a seed gets it. NULL and why, with the path and
 * the line, if cloud-init would discard it. */
const char *userdata_read(struct arena *a, const char *path, struct err *err);
/* The check of such a text. */
int userdata_check(const char *text, struct err *err);
bool userdata_is_mime(const char *text);

#endif
