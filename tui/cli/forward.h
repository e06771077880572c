#ifndef TUI_FORWARD_H
#define TUI_FORWARD_H

#include "core/config/starter.h"
#include "tui/cli/verb.h"

typedef int forward_local(struct verb_ctx ctx, const struct words *line,
    struct verb_call *call);

/* With ha = "hosts", runs the call on guard's host; else with run_here. Returns
 * its exit code. line: all arguments, as they were typed. */
int forward_command(struct verb_ctx ctx, const struct words *line,
    struct verb_call *call, forward_local *run_here);
/* Whether this program's line was typed on another machine. */
bool forward_has_caller(void);

/* For -H, with the configuration that was generated from those hosts. If the
 * command belongs on their guard's host, returns the path of a configuration
 * that says so, to be freed; otherwise NULL. If some hosts of their HA cluster
 * are missing, it makes ctx read-only. */
char *forward_discover(const struct verb *v, struct verb_ctx *ctx,
    struct starter *hosts);

/* Notes the configuration as the hosts got it, to warn of later edits. */
void forward_note_settings(const struct verb_ctx *ctx);

#endif
