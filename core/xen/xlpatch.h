#ifndef CORE_XLPATCH_H
#define CORE_XLPATCH_H

#include <stdbool.h>
#include <stdint.h>

#include "core/base/buf.h"
#include "core/base/err.h"

/* A change to a definition that fits any host's version of it. The journal
 * stores it. It has xl.cfg's syntax, and its statements apply in order:
 *
 *	memory = 4096           sets that key
 *	unset.maxmem = 1        removes it
 *	put.disk = "SPEC"       adds a device, or replaces the one of that name
 *	drop.vif = "NAME"       removes a device
 *
 * A disk's name is its virtual device, a NIC's its MAC address, and a PCI
 *device's its address. Applying a patch again changes no setting, and two
 *patches in a row are a patch. */

/* These append a statement. A NULL text unsets the key. */
void xlpatch_number(struct buf *patch, const char *key, int64_t n);
void xlpatch_text(struct buf *patch, const char *key, const char *text);
void xlpatch_put(struct buf *patch, const char *key, const char *spec);
void xlpatch_drop(struct buf *patch, const char *key, const char *name);

/* Appends what turns the settings of one text into those of the other. */
void xlpatch_diff(struct buf *patch, const char *was, const char *now);

/* Changes the text, which is not empty. -1: it has a syntax error or gets too
 * long, and is of no use now. */
int xlpatch_apply(struct buf *text, const char *patch, struct err *err);
/* Whether that would change the text, or fail. */
bool xlpatch_changes(const char *text, const char *patch);

#endif
