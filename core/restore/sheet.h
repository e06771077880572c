#ifndef CORE_SHEET_H
#define CORE_SHEET_H

#include "core/base/buf.h"
#include "core/model/notice.h"

/* The emergency sheet: all that a stranger needs to restore a cluster. */

struct sheet {
	const struct model *m;
	uint32_t cluster;
	const char *passphrase; /* "": none; NULL: its file cannot be read */
	/* Only for sheet_print: */
	const char *kept_at; /* it stands in for the passphrase; or NULL */
	const char *fault;   /* why a backup cannot be read with it; or NULL */
	const char *machine; /* the name of the admin machine */
	const char *default_store;  /* the folder beside the journal */
	const char *const *earlier; /* the passphrases before the present one */
	size_t nearlier;
};

enum sheet_state {
	SHEET_NEEDLESS,
	SHEET_MISSING,
	SHEET_OUTDATED,
	SHEET_CURRENT
};

void sheet_print(struct buf *out, const struct sheet *s);
/* The text of NOTICE_SHEET for the present stores and passphrase. Returns out.
 */
const char *sheet_stamp(char out[NOTICE_TEXT], const struct sheet *s);
/* It is needless while the cluster has no backup, and no store is set to be
 * encrypted. */
enum sheet_state sheet_state(const struct sheet *s);

#endif
