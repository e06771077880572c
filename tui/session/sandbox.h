#ifndef TUI_SESSION_SANDBOX_H
#define TUI_SESSION_SANDBOX_H

#include "tui/session/wiring.h"

/* --demo=sandbox: the demo's pair, kept in a folder with its configuration, its
 * journal and its simulated world. */

/* Makes sure that the folder has a sandbox of this version, and takes it for
 * this process. If another process has it, *owner is that one, and this one may
 * only read; else 0. `afresh` discards what the folder has. */
int sandbox_enter(bool afresh, long *owner, struct err *err);

/* If it is the sandbox's, saves the simulated world from now on: whenever it
 * has changed, and when the wiring is closed. */
void sandbox_keep(struct wiring *w);

#endif
