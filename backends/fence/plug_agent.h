#ifndef BACKENDS_FENCE_PLUG_AGENT_H
#define BACKENDS_FENCE_PLUG_AGENT_H

#include "core/base/buf.h"
#include "core/base/err.h"

struct plug;

/* Runs a fence agent's action on the plug, and adds its answer to out. Returns
 * the agent's exit code, or -1. */
int plug_agent_act(struct buf *out, struct plug *p, const char *action,
    struct err *err);
/* The same with the options on standard input. It prints the answer. */
int plug_agent_run(struct err *err);
/* Adds a line with the options that pin the plug at that address. */
int plug_agent_identify(struct buf *out, const char *address,
    const char *password, struct err *err);

#endif
