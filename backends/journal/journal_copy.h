#ifndef BACKENDS_JOURNAL_COPY_H
#define BACKENDS_JOURNAL_COPY_H

#include "core/base/bytes.h"
#include "core/base/err.h"

/* What the next guard needs of a journal, as bytes for another host's journal:
 * see share/doc/internals/ha.md. All calls block. */

struct journal_copy;

/* Creates the journal if it is missing. NULL and why. */
struct journal_copy *journal_copy_open(const char *path, struct err *err);
void journal_copy_close(struct journal_copy *c);

/* For a journal that guard does not use. It gives no serial either. */
void journal_copy_omit_jobs(struct journal_copy *c);
/* Appends the tables that have changed since the last call. *serial grows with
 * each notice. */
int journal_copy_read(struct journal_copy *c, struct buf *out, int64_t *serial,
    struct err *err);
/* Appends more jobs than that does, for a host that was away for long. */
int journal_copy_read_old_jobs(struct journal_copy *c, struct buf *out,
    struct err *err);

/* Each takes such bytes, whole or not at all. */
typedef int
journal_copy_take(struct journal_copy *c, struct bytes_in *in, struct err *err);
/* They replace what this journal has. */
journal_copy_take journal_copy_write;
/* The same, but its own later decisions stay. */
journal_copy_take journal_copy_catch_up;
/* Only their later decisions, and the jobs that this journal lacks. */
journal_copy_take journal_copy_absorb;

/* How many jobs were running elsewhere at the last copy, or -1. */
int64_t journal_copy_running(struct journal_copy *c, struct err *err);
/* They count as lost from now on. If there are any, the notice of that key
 * names them. */
int
journal_copy_abandon(struct journal_copy *c, const char *key, struct err *err);

#endif
