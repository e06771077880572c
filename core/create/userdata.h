#ifndef CORE_CREATE_USERDATA_H
#define CORE_CREATE_USERDATA_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/err.h"

/* The user's own data for cloud-init. */

enum { USERDATA_MAX = 1 << 20 }; /* a seed disk has 4 MiB */

/* Whether a seed can take these n bytes, and cloud-init would use them. A NUL
 * must follow them. The error names the option. */
int userdata_check(const char *data, size_t n, struct err *err);
bool userdata_is_mime(const char *text);

#endif
