#ifndef CORE_DEFEDIT_H
#define CORE_DEFEDIT_H

#include <stddef.h>

#include "core/base/arena.h"
#include "core/base/buf.h"
#include "core/config/conf.h"
#include "core/xen/defs.h"
#include "core/base/err.h"
#include "core/model/model.h"

/* What an operator has made of a definition. */

/* Takes the text for that VM; *d, which points into it and the arena, is what
 * it says of it, without a name when it is not understood: xl then says what is
 * wrong. -1: it can be no definition, could not start, or is another VM's. */
int defedit_take(struct def *d, struct arena *a, const struct model *m,
    const struct vm *vm, const char *text, size_t len, struct err *err);

/* Where the definition of a VM that has none goes on that host, appended. -1:
 * that name makes no file's. */
int defedit_path(struct buf *out, const struct conf *conf, uint32_t host,
    const char *name, struct err *err);

/* The text with another name for its VM, appended. -1: where the name stands is
 * not clear, or it would not be read as that. */
int defedit_rename(struct buf *out, const struct def *d, const char *name);

/* The same for a VM that stays the same VM, into an empty buffer: the text names
 * its backup repository unless that is "" or the new name. */
int defedit_rename_keeping(struct buf *out, const struct def *d,
    const char *name, const char *repository, struct err *err);
/* That setting, as a statement of core/xen/xlpatch.h. */
void defedit_put_repository(struct buf *patch, const char *name,
    const char *repository);

/* Something to begin a new one from, appended. */
void defedit_template(struct buf *out, const char *name);

#endif
