#ifndef TUI_PASSPHRASE_H
#define TUI_PASSPHRASE_H

#include "tui/session/order.h"

/* The passphrase of the backups, as the commands see it. */

/* To be freed; "" if none is set. NULL and why if it is unreadable or empty. */
char *passphrase_read(const struct conf *conf, struct err *err);
/* Gives the plan a random passphrase, and appends the change that names it. */
int passphrase_plan_new(struct plan *p, struct buf *changes,
    const struct conf *conf, struct err *err);
/* For a change of settings: says whether each new remote store will be
 * encrypted. -1: it names a passphrase that cannot be read. */
int passphrase_review(struct verb_result *out, const struct conf *before,
    const struct conf *after, struct err *err);

#endif
