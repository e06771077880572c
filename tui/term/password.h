#ifndef TUI_PASSWORD_H
#define TUI_PASSWORD_H

#include <stddef.h>

#include "core/base/err.h"

/* Reads one line of standard input; on a terminal with a prompt, and unseen. */
int password_read(char *out, size_t size, struct err *err);

#endif
