#ifndef TUI_CMD_HA_ENABLE_FENCE_PROMPT_H
#define TUI_CMD_HA_ENABLE_FENCE_PROMPT_H

#include "core/hosts/hastack.h"
#include "tui/term/words.h"

/* Asks on the terminal for the fence device of each host that has none. */

/* Starts zeroed. */
struct askfences {
	const struct conf *known; /* its hosts are skipped; or NULL */
	struct words files, passwords;
	const struct conf *conf; /* these two name the files */
	uint64_t seed;
	bool has_none; /* "none" was the answer for some host */
};

/* Appends changes of core/config/confedit.h. The seed names the files. */
int askfences_ask(struct askfences *a, struct buf *changes,
    const struct hastack *h, uint64_t seed, struct err *err);
/* Creates the password files. */
int askfences_store(const struct askfences *a, const struct conf *conf,
    struct err *err);
/* Removes them again, unless they are kept. */
void askfences_free(struct askfences *a, bool keep);

#endif
