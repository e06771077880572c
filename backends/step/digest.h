#ifndef BACKENDS_DIGEST_H
#define BACKENDS_DIGEST_H

#include <stddef.h>

#include "core/base/checksum.h"

/* The checksums that sources come with. */

/* -1 unless the file has that checksum. The error calls the file `name`. */
int digest_check_file(const char *path, const char *name,
    const struct checksum *expected, struct err *err);

/* Each returns `hex`, in lower case. */
const char *digest_sha1(char hex[CHECKSUM_HEX], const void *data, size_t n);
const char *digest_xxh64(char hex[CHECKSUM_HEX], const void *data, size_t n);

#endif
