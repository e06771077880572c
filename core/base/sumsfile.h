#ifndef CORE_SUMSFILE_H
#define CORE_SUMSFILE_H

#include <stdbool.h>

#include "core/base/checksum.h"

/* Checksums as publishers give them: lines "HEX  FILE" of sha256sum(1), or
 * "SHA256 (FILE) = HEX" of its --tag. */

enum { SUMSFILE_MAX = 1 << 20 };

/* One such line, whichever file it names; or what checksum_read takes. */
bool sumsfile_line(struct checksum *out, const char *line);
/* The strongest checksum of the file with that base name. Other lines, such as
 * those of a signature, are skipped. */
int sumsfile_find(struct checksum *out, const char *text, const char *name,
    struct err *err);

#endif
