#ifndef CORE_STORERECIPE_H
#define CORE_STORERECIPE_H

#include "core/base/buf.h"
#include "core/config/confstore.h"

/* What to put on the server of a backup store, so that no machine which makes
 * backups can erase them. */

struct storerecipe_login {
	const char *machine;
	const char *key; /* "TYPE BASE64"; NULL if it is unknown */
};

struct storerecipe {
	struct confstore_url url;
	const char *script; /* where this machine has xendeck-store */
	/* The names of the clusters' folders. */
	const char *const *folders;
	size_t nfolders;
	const struct storerecipe_login *logins;
	size_t nlogins;
};

/* The store's folder on its server, as one word for a shell there. */
void storerecipe_put_folder(struct buf *out, const struct confstore_url *u);
/* The command that asks about the server's host key, and tries the login. */
void storerecipe_put_trial(struct buf *out, const struct confstore_url *u);
void storerecipe_print(struct buf *out, const struct storerecipe *r);

#endif
