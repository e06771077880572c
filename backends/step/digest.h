#ifndef BACKENDS_DIGEST_H
#define BACKENDS_DIGEST_H

#include <stdbool.h>
#include <stddef.h>

#include "core/base/checksum.h"

/* The checksums that sources come with. */

/* -1 unless the file has that checksum. The error calls the file `name`. */
int digest_check_file(const char *path, const char *name,
    const struct checksum *expected, struct err *err);

/* Each returns `hex`, in lower case. */
const char *digest_sha1(char hex[CHECKSUM_HEX], const void *data, size_t n);
const char *digest_sha256(char hex[CHECKSUM_HEX], const void *data, size_t n);
const char *digest_xxh64(char hex[CHECKSUM_HEX], const void *data, size_t n);

enum { DIGEST_PIN = 45 };

/* The SHA-256 of the public key of the text's first PEM certificate, in base64,
 * as curl pins it. False if there is none. */
bool digest_pin(char out[DIGEST_PIN], const char *text);

#endif
