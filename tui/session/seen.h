#ifndef TUI_SEEN_H
#define TUI_SEEN_H

#include "core/model/model.h"
#include "tui/term/words.h"

/* The names that sessions last saw on the hosts, for the shell's completion. */

enum seen_kind {
	SEEN_VMS,
	SEEN_POOLS,
	SEEN_VOLUMES,
	SEEN_TEMPLATES,
	SEEN_ISOS,
	SEEN_BACKUPS, /* "VM/ID" */
	SEEN_KINDS,
};

/* Both append. */
void
seen_in_model(struct words *out, const struct model *m, enum seen_kind kind);
void seen_read(struct words *out, const struct conf *conf, enum seen_kind kind);

void seen_save(const struct model *m);
/* True once a minute, for the caller that is to ask the hosts again. */
bool seen_claim_refresh(const struct conf *conf);

#endif
