#ifndef BACKENDS_AUTHKEYS_H
#define BACKENDS_AUTHKEYS_H

#include "core/base/arena.h"
#include "core/base/err.h"

/* A user's file of public keys, in the format of authorized_keys: sshd(8). */

enum { AUTHKEYS_MAX = 1 << 20 };

/* Returns a line for each key, with its options and comment, in valid UTF-8.
 * NULL and why, if there is no key, or a line that is neither a key nor a
 * comment. The error names the path, and quotes none of the text. */
const char *authkeys_parse(struct arena *a, const char *path, const char *text,
    struct err *err);

#endif
