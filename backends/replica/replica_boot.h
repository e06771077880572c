#ifndef BACKENDS_REPLICA_BOOT_H
#define BACKENDS_REPLICA_BOOT_H

#include "backends/replica/record.h"

/* Returns the text as the definition of that replica: it names a copy of each
 * boot file that the replica's host lacks. New copies come from the host
 * `source`; if that is NULL, or fails, those of the last round serve. */
const char *replica_boot_carry(const struct record *replica, const char *source,
    const char *text);

/* The definition that a round stores: the text, or the replica's own if xl on
 * its host rejects the text. NULL and why if that one has other disks. */
const char *replica_boot_last_good(const struct record *replica,
    const char *text, const struct copyrecord_list *disks, struct err *err);

#endif
