#ifndef TUI_CMD_HA_ENABLE_VERIFY_PROMPT_H
#define TUI_CMD_HA_ENABLE_VERIFY_PROMPT_H

#include "tui/cli/verb.h"

/* The VMs that must be shut down while an outlet is tested. */
struct verify_guests {
	struct words names;
	struct err obstacle; /* why one would not come back; or ERR_NONE */
};

void
enable_verify_find_guests(struct verify_guests *out, const struct model *m);

/* Leads through the test of the fence devices that the hosts could not
 * identify, and waits for its end. Returns an exit code. */
int
enable_verify_prompt(const struct verb_ctx *ctx, const struct verify_guests *g);
/* For a new cluster, when nobody can be asked: names those devices. */
void enable_verify_remind(const struct verb_ctx *ctx);

#endif
