#ifndef CORE_XMCONVERT_H
#define CORE_XMCONVERT_H

#include <stddef.h>

#include "core/base/buf.h"
#include "core/base/err.h"

/* Appends a guest file of the xm era in xl's syntax. Each line keeps its
 * number. -1 names the first line that needs a person. */
int xmconvert(struct buf *out, const char *text, size_t len, struct err *err);

#endif
