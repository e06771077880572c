#ifndef CORE_QUOTE_H
#define CORE_QUOTE_H

#include "core/base/buf.h"

/* A command line travels in one SSH packet, which libssh2 builds in 35000
 * bytes; OpenSSH takes more, but both ways must take the same. */
enum { QUOTE_MAX = 32 * 1024 };

/* Appends argv (NULL-terminated) to out as one command line for a POSIX shell
 * (XCU 2.2.2) that runs exactly argv: no expansion, no second command, no
 * reserved word. -1 when out is full. */
int quote_argv(struct buf *out, const char *const argv[]);

/* Appends the text with each byte that quotes or a login shell would mistake as
 * `lead` and three octal digits. */
int quote_as_line(struct buf *out, const char *text, const char *lead);

/* Appends n bytes in double quotes, with a backslash before each quote and
 * backslash: for the configuration and for queries, not for a shell. */
void quote_double(struct buf *out, const char *s, size_t n);

/* As quote_argv, for a login shell, which may be csh: there a newline or '!' does not
 * survive single quotes. */
int quote_for_login(struct buf *out, const char *const argv[]);

#endif
