#ifndef CORE_GUESTPATH_H
#define CORE_GUESTPATH_H

#include "core/base/buf.h"
#include "core/base/err.h"

/* A guest's file names may hold any bytes. As text, each byte that could not be
 * shown or typed is \xHH, and so is a backslash. */

enum { GUESTPATH_MAX = 500 }; /* bytes of text */

/* Appends a name or path as text. */
void guestpath_put(struct buf *out, const char *bytes);
/* The path that the text means: absolute, without ".", ".." and empty parts. */
int
guestpath_read(char out[GUESTPATH_MAX + 2], const char *text, struct err *err);
/* What a copy of such a path is called. */
const char *guestpath_name(const char *path);

#endif
