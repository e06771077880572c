#ifndef BACKENDS_OVMF_H
#define BACKENDS_OVMF_H

#include <stddef.h>

#include "core/base/err.h"
#include "core/xen/firmware.h"

/* Each gives a firmware its name on the hosts; -1 if Xen cannot load it. */
int ovmf_identify(char name[FIRMWARE_NAME], const void *image, size_t bytes,
    struct err *err);
int
ovmf_identify_file(char name[FIRMWARE_NAME], const char *path, struct err *err);

#endif
