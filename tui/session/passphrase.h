#ifndef TUI_PASSPHRASE_H
#define TUI_PASSPHRASE_H

#include "core/config/confstore.h"
#include "core/restore/sheet.h"
#include "tui/session/order.h"

/* The passphrase of the backups, as the commands see it. */

#define PASSPHRASE_ADVICE                                                      \
	"Without the passphrase, nobody can restore. Next, print it with: "    \
	"xendeck backup sheet"

/* To be freed; "" if none is set. NULL and why if it is unreadable or empty. */
char *passphrase_read(const struct conf *conf, struct err *err);
/* Gives the sheet the present passphrase and the earlier ones. It fails as
 * passphrase_read does. */
int passphrase_give_sheet(struct sheet *s, struct arena *mem,
    const struct conf *conf, struct err *err);
/* -1 if there is none to change, or if other hosts would not get the new one.
 */
int passphrase_check_change(const struct conf *conf, struct err *err);
/* Appends the change of that store's setting encrypt. */
void passphrase_put_choice(struct buf *changes, const char *store, bool yes);
/* For a change of settings: appends the changes that encrypt the stores which
 * need that, and gives the plan a passphrase if there is none. */
void passphrase_complete(struct verb_result *out, struct buf *changes,
    const struct conf *before, const struct conf *after);
/* For the completed change: says what becomes of each store's encryption. -1:
 * it names a passphrase that cannot be read, or that would lock backups away.
 */
int passphrase_review(struct verb_result *out, const struct conf *before,
    const struct conf *after, struct err *err);
/* Whether encrypted backups need a new emergency sheet after that request. */
bool
passphrase_outdates_sheet(const struct request *r, const struct conf *conf);
/* The stores that get unencrypted backups, although they are on other machines
 * or the operator has asked for encryption. */
struct confstore_list passphrase_exposed_stores(const struct model *m);
/* A file with the passphrase or a password that all users can read; or NULL. */
const char *passphrase_open_file(struct arena *mem, const struct conf *conf);

#endif
